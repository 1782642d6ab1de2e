package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.report.internal.file.ReportMapper;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Interval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.CustomValuesData;
import io.orcastrike.result.internal.LedgerResultData;
import io.orcastrike.result.internal.LoadPeriod;
import io.orcastrike.result.internal.RatesDataBuilder;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.wording.FaultWording;
import io.orcastrike.shaded.jackson.core.JsonPointer;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A result survives a round trip through JSON, and invalid input is rejected with a reason. */
@Tag("slow")
class ResultJsonTest {
  @TempDir Path folder;

  private RunReport read(String text) throws IOException {
    return ResultJson.read(
            Files.write(folder.resolve("result.json"), text.getBytes(StandardCharsets.UTF_8)))
        .report();
  }

  private static ObjectNode document() throws IOException {
    return (ObjectNode) ReportMapper.JSON.readTree(ResultJson.text(Reports.full()));
  }

  @Test
  void roundTripsReport() throws IOException {
    List<RunReport> reports =
        new ArrayList<>(
            List.of(
                RandomReports.neverBegan(),
                RandomReports.big(),
                Reports.full(),
                Reports.unmeasured()));
    for (int seed = 0; seed < 12; seed++) {
      reports.add(RandomReports.of(seed));
    }
    for (RunReport report : reports) {
      String text = ResultJson.text(report);
      assertThat(read(text).equals(report)).as("%s", report.info()).isTrue();
      assertThat(ResultJson.text(read(text)).equals(text)).isTrue();
    }
  }

  @Test
  void keepsDistributionsPacked() throws IOException {
    assertThat(read(ResultJson.text(Reports.full())).timeline())
        .extracting(Interval::requestTimesMicros)
        .anyMatch(times -> times.count() > 64)
        .allSatisfy(times -> assertThat(times.packed()).isSameAs(times));
  }

  @Test
  void readsMissingListsMapsAndOptionalValuesAsEmpty() throws IOException {
    ObjectNode earlier = document().without(List.of("targetSeries", "checks", "counters"));
    earlier
        .get("thresholds")
        .forEach(each -> ((ObjectNode) each).remove(List.of("observed", "period")));

    RunReport report = read(earlier.toString());

    assertThat(report.iterationTotals()).isEqualTo(Reports.full().iterationTotals());
    assertThat(report.targetSeries()).isEmpty();
    assertThat(report.checks()).isEmpty();
    assertThat(report.counters()).isEmpty();
    assertThat(report.thresholds())
        .isNotEmpty()
        .allMatch(each -> each.observed().isEmpty() && each.period().isEmpty());
  }

  @Test
  void readsErrorsWithoutExamples() throws IOException {
    ObjectNode earlier = document();
    earlier.get("errors").forEach(each -> ((ObjectNode) each).remove("examples"));

    assertThat(read(earlier.toString()).errors())
        .isNotEmpty()
        .allMatch(group -> group.examples().isEmpty());
  }

  @Test
  void ignoresFieldsOfALaterVersionAtAnyDepth() throws IOException {
    ObjectNode later = document();
    for (String path : List.of("", "/thresholds/0", "/faults/2")) {
      ((ObjectNode) later.at(path)).put("mood", "SPLENDID");
    }

    assertThat(read(later.toString())).isEqualTo(read(document().toString()));
  }

  @ParameterizedTest
  @CsvSource({
    "'', verdict, verdict, value",
    "/thresholds/0, state, thresholds.[].state, value",
    "/thresholds/0, kind, thresholds.[].kind, value",
    "/drones/0, state, drones.[].state, value",
    "/faults/2, topic, faults.[].topic, value",
    "/faults/0, kind, faults.[], kind",
    "/thresholds/0/remark, kind, thresholds.[].remark, kind"
  })
  void namesTheOrcaThatWroteAnUnknownConstantOrKind(
      String parent, String field, String path, String what) throws IOException {
    ObjectNode later = document();
    later.withObject("/info").put("orcaVersion", "7.1.0");
    later.withObject(JsonPointer.compile(parent)).put(field, "LATER");

    assertThatThrownBy(() -> read(later.toString()))
        .isInstanceOf(IOException.class)
        .hasMessage(
            "invalid result at \"%s\": unknown %s LATER; read the unmodified file with Orca 7.1.0,"
                + " which wrote it: %s",
            path, what, folder.resolve("result.json"));
  }

  @Test
  void readsALaterWarningAsAMessage() throws IOException {
    List<Fault> faults =
        List.of(
            new Fault.DuplicateReplies(9),
            new Fault.DroneFrozen("north", 0.6),
            new Fault.NoSteps("a"));
    RunReport written = RunReportData.toBuilder(Reports.full()).faults(faults).build();
    JsonNode later = ReportMapper.JSON.readTree(ResultJson.text(written));
    later.get("faults").forEach(fault -> ((ObjectNode) fault).put("kind", "Later"));

    RunReport read = read(later.toString());

    assertThat(read.faults()).hasOnlyElementsOfType(Fault.Message.class);
    assertThat(read.faults(Fault.Message.class))
        .map(Fault.Message::topic)
        .containsExactly(Fault.Topic.SERVICE, Fault.Topic.LAG, Fault.Topic.TEST);
    assertThat(read.faults(Fault.Message.class).getFirst().text())
        .isEqualTo(FaultWording.ALONE.sentence(faults.getFirst()).inFull());
    assertThat(read.warnings()).hasSameSizeAs(written.warnings());
  }

  @Test
  void indexesScenariosAndStepsByName() throws IOException {
    Stats pay = request("pay", 10, 10, 10);
    Stats checkout = StatsData.builder(Stats.Kind.GROUP, "checkout").children(List.of(pay)).build();
    Stats run =
        StatsData.run(
            List.of(
                StatsData.scenario("buy", List.of(request("cart", 1), checkout)),
                StatsData.scenario("renew", List.of(request("pay", 500)))));
    RunReport report = RunReportData.toBuilder(Reports.full()).measured(run).build();

    JsonNode json = ReportMapper.JSON.readTree(ResultJson.text(report)).get("measured");

    assertThat(json.get("count").asLong()).isEqualTo(5);
    assertThat(json.at("/steps/pay/count").asLong()).isEqualTo(4);
    assertThat(json.at("/steps/pay/timesMs/p95").asDouble()).isBetween(500.0, 500.5);
    assertThat(json.at("/scenarios/buy/timesMs/min").asDouble()).isEqualTo(1);
    assertThat(json.at("/scenarios/buy/steps/pay/timesMs/p95").asDouble()).isBetween(10.0, 10.01);
    assertThat(json.get("steps").findValues("histogram")).isEmpty();
    assertThat(json.get("scenarios").findValues("histogram")).isEmpty();
  }

  private static Stats request(String name, long... millis) {
    return StatsData.builder(Stats.Kind.REQUEST, name)
        .succeeded(millis.length)
        .timesMicros(Reports.millis(millis))
        .build();
  }

  @Test
  void writesCustomValuesInTheAuthorsUnit() throws IOException {
    String text = ResultJson.text(Reports.withPrices(0.42, 3));
    JsonNode price = ReportMapper.JSON.readTree(text).at("/distributions/price");

    assertThat(price.get("min").asDouble()).isEqualTo(0.42);
    assertThat(price.get("max").asDouble()).isEqualTo(3);
    assertThat(price.get("sum").asDouble()).isEqualTo(3.42);
  }

  @Test
  void writesKeyFieldsFirst() throws IOException {
    JsonNode json = document();
    assertThat(json.get("schema").asText()).isEqualTo("orca.result/16");
    assertThat(json.get("verdict").asText()).isEqualTo("FAILED");
    assertThat(json.get("exitCode").asInt()).isEqualTo(99);
    assertThat(json.at("/totals/dropped/limit").asInt()).isEqualTo(1);
    assertThat(json.at("/info/runId").asText()).isNotEmpty();
  }

  @Test
  void writesTimesInMilliseconds() throws IOException {
    JsonNode parts = document().at("/measured/children/0/children");
    assertThat(parts.at("/0/timesMs/p50").asDouble()).isBetween(7.0, 7.01);
    assertThat(parts.at("/0/timesMs/max").asDouble()).isBetween(9.0, 9.01);
    assertThat(parts.at("/0/pausedSeconds").asDouble()).isEqualTo(0.0015);
    assertThat(parts.at("/1/failureTimesMs/max").asDouble()).isBetween(3.0, 3.01);
    assertThat(parts.at("/1/errorRate").asDouble()).isEqualTo(1);
    assertThat(document().get("elapsedSeconds").isNumber()).isTrue();
  }

  @Test
  void writesMissingNumbersAsNull() throws IOException {
    JsonNode json = ReportMapper.JSON.readTree(ResultJson.text(Reports.unmeasured()));

    assertThat(json.at("/measured/timesMs/count").asText()).isEqualTo("0");
    assertThat(List.of("mean", "min", "p50", "p90", "p95", "p99", "p999", "max"))
        .allMatch(figure -> json.at("/measured/timesMs/" + figure).isNull())
        .allMatch(figure -> json.at("/measured/failureTimesMs/" + figure).asDouble() > 0);
    assertThat(
            List.of(
                "/measured/throughput",
                "/warmUp/errorRate",
                "/rates/started",
                "/ledgers/0/found",
                "/ledgers/0/lost",
                "/drones/0/lagMs/p99",
                "/drones/0/startSkewMicros",
                "/drones/0/health"))
        .allMatch(path -> json.at(path).isNull());
  }

  @Test
  void keepsMeasuredZeros() throws IOException {
    RunReport missing = Reports.unmeasured();
    RunReport report =
        RunReportData.toBuilder(missing)
            .rates(
                RatesDataBuilder.builder()
                    .seconds(10)
                    .startedPerSecond(OptionalDouble.of(0))
                    .build())
            .ledgers(
                List.of(
                    LedgerResultData.toBuilder(missing.ledgers().get(0))
                        .lost(Optional.of(AffectedWrites.NONE))
                        .build()))
            .distributions(Map.of("queue", new CustomValuesData(false, Reports.millis(0))))
            .build();

    JsonNode json = ReportMapper.JSON.readTree(ResultJson.text(report));

    assertThat(List.of("/rates/started", "/ledgers/0/lost/count", "/distributions/queue/max"))
        .allMatch(path -> json.at(path).isNumber() && json.at(path).asDouble() == 0);
  }

  @Test
  void survivesHostileTexts() throws IOException {
    String text = ResultJson.text(Reports.full());
    assertThat(text).isASCII();
    assertThat(document().at("/errors/0/samples/0").asText()).isEqualTo(Reports.HOSTILE);
  }

  @Test
  void writesFileAtomically() throws Exception {
    Path made = folder.resolve("a/b");
    ResultJson.write(made.resolve(ResultJson.NAME), Reports.full());
    ResultJson.write(made.resolve(ResultJson.NAME), Reports.full());
    try (var files = Files.list(made)) {
      assertThat(files.map(file -> file.getFileName().toString())).containsExactly("result.json");
    }
  }

  private void assertRefused(Consumer<ObjectNode> mistake, String where) throws IOException {
    ObjectNode document = document();
    mistake.accept(document);
    assertThatThrownBy(() -> read(document.toString()))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("invalid result at \"" + where)
        .hasMessageEndingWith(folder.resolve("result.json").toString());
  }

  @Test
  void reportsPathOfInvalidField() throws IOException {
    assertRefused(json -> json.remove("totals"), "totals");
    assertRefused(json -> json.remove("validity"), "validity");
    assertRefused(json -> ((ObjectNode) json.at("/totals")).remove("failed"), "totals.failed");
    assertRefused(json -> ((ObjectNode) json.at("/info")).remove("runId"), "info.runId");
    assertRefused(json -> json.withArray("errors").addNull(), "errors.[]");
    assertRefused(json -> json.put("verdict", "not a constant"), "verdict");
    assertRefused(json -> ((ObjectNode) json.at("/totals")).put("planned", "x"), "totals.planned");
    assertRefused(json -> ((ObjectNode) json.at("/info")).putNull("plan"), "info.plan");
    assertRefused(
        json -> ((ObjectNode) json.at("/measured/timesMs")).put("histogram", "AAAA"),
        "measured.timesMs");
  }

  @Test
  void refusesResultOfAnotherSchemaAsNotComparable() throws IOException {
    ObjectNode earlier = document().put("schema", "orca.result/3");

    assertThatThrownBy(() -> read(earlier.toString()))
        .hasMessageStartingWith(
            "unsupported schema (expected \"orca.result/16\", found \"orca.result/3\"")
        .hasMessageContaining("not comparable");
  }

  @Test
  void advisesAnUpgradeForALaterSchema() throws IOException {
    ObjectNode later = document().put("schema", "orca.result/100");
    ((ObjectNode) later.at("/info")).put("orcaVersion", "7.0.0");

    assertThatThrownBy(() -> read(later.toString())).hasMessageContaining("upgrade to Orca 7.0.0");
  }

  @Test
  void blamesNoVersionForAnotherKindOfDocument() {
    for (String text : List.of("{}", "{\"schema\": \"orca.comparison/4\"}")) {
      assertThatThrownBy(() -> read(text)).hasMessageContaining("not the result of a run");
    }
  }

  @Test
  void reportsLocationOfJsonSyntaxError() {
    assertThatThrownBy(() -> read("{\n  \"schema\": oops}"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("invalid JSON at line 2, column ")
        .hasMessageEndingWith(folder.resolve("result.json").toString());
    for (String text : List.of("{}{}", "{\"schema\": 1, \"schema\": 2}", "[".repeat(5_000))) {
      assertThatThrownBy(() -> read(text)).hasMessageStartingWith("invalid JSON");
    }
  }

  @Test
  void needsNoTreeForAResultOfThisRelease() throws IOException {
    ObjectNode document = document();
    Path file =
        Files.write(
            folder.resolve("this.json"), document.toString().getBytes(StandardCharsets.UTF_8));
    document.put("schema", "orca.result/10");
    Path earlier =
        Files.write(
            folder.resolve("earlier.json"), document.toString().getBytes(StandardCharsets.UTF_8));

    assertThat(ResultJson.streamed(earlier)).isEmpty();
    assertThat(ResultJson.streamed(file).map(ResultJson::text))
        .contains(ResultJson.text(ResultJson.readConclusion(earlier)));
  }

  @Test
  void rejectsOtherFileOfAnySizeByItsStart() throws IOException {
    assertThatThrownBy(() -> read("")).hasMessageContaining("not the result of a run");
    Path file = folder.resolve("result.json");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(300 << 20);
    }
    assertThatThrownBy(() -> ResultJson.read(file))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("invalid JSON at line 1");
  }

  @Test
  void reportsMissingFile() {
    Path file = folder.resolve("result.json");
    assertThatThrownBy(() -> ResultJson.read(file))
        .isInstanceOf(NoSuchFileException.class)
        .hasMessageContaining(file.toString());
  }

  @Test
  void escapesCiCommandsWithoutChangingTheText() throws Exception {
    String text = ReportMapper.text(ReportMapper.document("##[a] ###[b]"));

    assertThat(text).doesNotContain("##");
    assertThat(ReportMapper.JSON.readTree(text).get("schema").asText()).isEqualTo("##[a] ###[b]");
  }

  @Test
  void keepsThroughputsAndWorkloadsWhenReadBack(@TempDir Path own) throws IOException {
    Stats steady = paying("buy", 50, new LoadPeriod("steady", 0, 5));
    Stats burst = paying("buy", 10, new LoadPeriod("burst", 2, 2.014));
    Stats shared =
        StatsData.toBuilder(StatsData.run(List.of(steady, burst)).scenario("buy"))
            .byWorkload(Map.of("steady", steady, "burst", burst))
            .build();
    Stats late = paying("renew", 20, new LoadPeriod("late", 9, 12));
    Path file = own.resolve("result.json");
    ResultJson.write(
        file,
        RunReportData.toBuilder(Reports.unmeasured())
            .measured(StatsData.run(List.of(shared, late)))
            .build());

    Stats read = ResultJson.read(file).report().measured();

    assertThat(read.scenario("buy").step("pay").throughput()).hasValue(60 / 5.0);
    assertThat(read.step("pay").throughput()).hasValue(80 / 8.0);
    assertThat(read.requests().getFirst().throughput()).hasValue(80 / 8.0);
    assertThat(read.iterations().throughput()).hasValue(80 / 8.0);
    assertThat(read.workload("burst").scenario("buy")).isEqualTo(burst);
    assertThat(
            ReportMapper.JSON
                .readTree(file.toFile())
                .at("/measured/workloads/burst/steps/pay/count")
                .asLong())
        .isEqualTo(10);
  }

  private static Stats paying(String scenario, int count, LoadPeriod period) {
    Stats pay =
        StatsData.builder(Stats.Kind.REQUEST, "pay")
            .succeeded(count)
            .periods(List.of(period))
            .served(OptionalLong.of(count))
            .build();
    return StatsData.scenario(
        scenario,
        List.of(StatsData.toBuilder(pay).kind(Stats.Kind.ITERATIONS).name("").build(), pay));
  }
}
