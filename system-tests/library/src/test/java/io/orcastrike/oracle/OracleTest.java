package io.orcastrike.oracle;

import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.core.Orca;
import io.orcastrike.core.RandomCases;
import io.orcastrike.fixtures.Checkout;
import io.orcastrike.oracle.Oracle.Range;
import io.orcastrike.oracle.Oracle.Row;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.TextSummary;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.testkit.OrcaAssertions;
import io.orcastrike.testkit.StatsAssert;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every output of a drawn plan has the figures that the {@link Oracle} finds in its request log.
 */
@Timeout(120)
class OracleTest {
  private static final List<Integer> PERCENTS = List.of(50, 90, 95, 99, 100);

  /** What a threshold of the plan must observe. */
  private final Map<Threshold, Function<Oracle, Optional<Range>>> thresholds =
      new LinkedHashMap<>();

  static LongStream seeds() {
    return LongStream.range(0, RandomCases.times(4));
  }

  @Test
  void oracleUsesOnlyTheJdk() throws Exception {
    Path source =
        Checkout.root()
            .resolve("system-tests/library/src/test/java/io/orcastrike/oracle/Oracle.java");

    assertThat(Files.readAllLines(source))
        .filteredOn(line -> line.startsWith("import ") || line.contains("orcastrike"))
        .allMatch(line -> line.startsWith("import java.") || line.startsWith("package "));
  }

  @Tag("machine")
  @ParameterizedTest
  @MethodSource("seeds")
  void everyOutputAgreesWithTheRequestLog(long seed, @TempDir Path logs, @TempDir Path out)
      throws Exception {
    DrawnPlan drawn = new DrawnPlan(seed);
    addThresholds();
    thresholds.keySet().forEach(drawn.plan()::threshold);
    Plan plan = drawn.plan().build();

    RunReport report =
        Orca.test(() -> _ -> plan)
            .drones(seed % 3 == 1 ? 1 : 3)
            .seed(seed)
            .maxLag(ofHours(1))
            .requestLog(logs)
            .results(ResultFiles.in(out))
            .start()
            .await();

    Oracle log = Oracle.read(logs, report.info().startedAt(), skewMillis(report), drawn.loads());
    assertThat(report.hasAllData()).isTrue();
    checkLog(log, drawn);
    checkTree(report.measured(), log, "", "measured");
    checkTree(report.warmUp(), log.warmUp(), "", "warm-up");
    checkThresholds(report, log);
    checkTestkit(report, log);
    checkJson(new ObjectMapper().readTree(out.resolve("result.json").toFile()), log);
    checkTable("text", PrintedTable.ofText(TextSummary.of(report).truncate(false).text()), log);
    checkTable(
        "Markdown", PrintedTable.ofMarkdown(Files.readString(out.resolve("summary.md"))), log);
    checkTable("HTML", PrintedTable.ofHtml(Files.readString(out.resolve("report.html"))), log);
  }

  private static double skewMillis(RunReport report) {
    return report.drones().stream()
            .mapToLong(
                each ->
                    Math.abs(Durations.micros(each.startSkew().orElseThrow()))
                        + Durations.micros(each.startSkewBound().orElseThrow()))
            .max()
            .orElseThrow()
        / 1e3;
  }

  /** The log has what the scenarios did, and its column warmUp follows from its times. */
  private static void checkLog(Oracle log, DrawnPlan drawn) {
    assertThat(log.rows())
        .filteredOn(row -> !row.has("label", Oracle.UNNAMED))
        .map(
            row ->
                Stream.of("scenario", "group", "label", "success").map(row.cells()::get).toList())
        .containsExactlyInAnyOrderElementsOf(drawn.sent());
    assertThat(log.rows().stream().filter(Row::failed).map(row -> row.cells().get("iteration")))
        .containsAll(drawn.thrown());
    assertThat(log.rows())
        .filteredOn(row -> !row.has("label", Oracle.UNTIMED))
        .allMatch(
            row ->
                row.has("warmUp", "true")
                    ? row.begin().low() <= row.load().warmUpEnd()
                    : row.begin().high() >= row.load().warmUpEnd());
  }

  /** The log has no rows for groups and iterations. */
  private static void checkTree(Stats node, Oracle around, String group, String path) {
    String here = path + " / " + node.name();
    Oracle log =
        node.kind() == Stats.Kind.SCENARIO ? around.where("scenario", node.name()) : around;
    switch (node.kind()) {
      case RUN, WORKLOAD, SCENARIO -> checkNode(node, log, here);
      case REQUEST -> checkNode(node, log.where("group", group).where("label", node.name()), here);
      case UNNAMED -> checkNode(node, log.where("label", Oracle.UNNAMED), here);
      case GROUP, ITERATIONS, PHASE -> {}
    }
    node.children()
        .forEach(
            child ->
                checkTree(child, log, node.kind() == Stats.Kind.GROUP ? node.name() : "", here));
  }

  private static void checkNode(Stats node, Oracle log, String path) {
    check(path + " count", node.count(), log.count());
    check(path + " failed", node.failed(), log.count(Row::failed));
    check(
        path + " timeouts",
        node.timeouts(),
        log.count(row -> row.has("responseMessage", "timeout")));
    check(path + " after the load", node.afterLoad(), log.afterLoad());
    check(path + " error rate", node.errorRate(), log.errorRate());
    check(path + " throughput", node.throughput().orElse(0), log.throughput());
    check(path + " mean", millis(node.mean()), log.mean());
    for (int percent : PERCENTS) {
      check(path + " p" + percent, millis(node.percentile(percent)), log.percentile(percent));
    }
    assertThat(node.statuses()).as(path).isEqualTo(log.statuses());
    assertThat(node.sentBytes()).as(path).isEqualTo(log.sum("sentBytes"));
    assertThat(node.receivedBytes()).as(path).isEqualTo(log.sum("bytes"));
  }

  private void addThresholds() {
    Duration ample = ofHours(1);
    thresholds.put(Metric.count().above(0), log -> Optional.of(log.requests()));
    thresholds.put(Metric.errorRate().atMost(1), Oracle::errorRate);
    thresholds.put(Metric.throughput().above(perSecond(1)), log -> Optional.of(log.throughput()));
    thresholds.put(Metric.p95().below(ample), log -> log.percentile(95));
    thresholds.put(Metric.mean().below(ample), Oracle::mean);
    thresholds.put(
        Metric.p90().includingFailures().below(ample),
        log -> log.percentile(90, row -> row.succeeded() || row.failed()));
    thresholds.put(
        Metric.errorRate().scenario("shop").atMost(1),
        log -> log.where("scenario", "shop").errorRate());
    thresholds.put(
        Metric.throughput().scenario("ping").above(perSecond(1)),
        log -> Optional.of(log.where("scenario", "ping").throughput()));
    thresholds.put(
        Metric.p50().step("pay").below(ample), log -> log.where("label", "pay").percentile(50));
    thresholds.put(
        Metric.p90().eachRequest().below(ample),
        log ->
            DrawnPlan.REQUESTS.stream()
                .flatMap(name -> log.where("label", name).percentile(90).stream())
                .max(Comparator.comparingDouble(Range::high)));
    thresholds.put(
        inPeriod(Metric.count().above(0)), log -> Optional.of(log.period(1, 3).requests()));
    thresholds.put(inPeriod(Metric.errorRate().atMost(1)), log -> log.period(1, 3).errorRate());
    thresholds.put(inPeriod(Metric.p95().below(ample)), log -> log.period(1, 3).percentile(95));
    thresholds.put(
        Metric.throughput().above(perSecond(1)).from(ofSeconds(2)).until(ofSeconds(3)),
        log -> Optional.of(log.period(2, 3).throughput()));
  }

  private static Threshold inPeriod(Threshold threshold) {
    return threshold.from(ofSeconds(1)).until(ofSeconds(3));
  }

  private void checkThresholds(RunReport report, Oracle log) {
    Map<String, OptionalDouble> observed = new HashMap<>();
    report.thresholds().forEach(each -> observed.put(each.expression(), each.observed()));
    thresholds.forEach(
        (rule, figure) -> check(rule.toString(), observed.get(rule.toString()), figure.apply(log)));
  }

  private static void checkTestkit(RunReport report, Oracle log) {
    checkTestkit(OrcaAssertions.assertThat(report).requests(), log);
    for (String scenario : DrawnPlan.SCENARIOS) {
      checkTestkit(
          OrcaAssertions.assertThat(report).scenario(scenario), log.where("scenario", scenario));
    }
    for (String step : measuredRequests(log)) {
      checkTestkit(OrcaAssertions.assertThat(report).step(step), log.where("label", step));
    }
  }

  private static void checkTestkit(StatsAssert figures, Oracle log) {
    check("testkit count", figures.count().actual(), log.count());
    check("testkit error rate", figures.errorRate().actual(), log.errorRate().orElseThrow());
    check("testkit throughput", figures.throughput().actual(), log.throughput());
    check("testkit p95", figures.p95().actual().toNanos() / 1e6, log.percentile(95).orElseThrow());
  }

  private static List<String> measuredRequests(Oracle log) {
    return DrawnPlan.REQUESTS.stream()
        .filter(name -> log.where("label", name).count(Row::succeeded).low() > 0)
        .toList();
  }

  private static void checkJson(JsonNode result, Oracle log) {
    checkJson("run", result.path("measured"), log);
    checkJson("warm-up", result.path("warmUp"), log.warmUp());
    for (String scenario : DrawnPlan.SCENARIOS) {
      JsonNode its = result.at("/measured/scenarios").path(scenario);
      Oracle within = log.where("scenario", scenario);
      checkJson(scenario, its, within);
      measuredRequests(within)
          .forEach(
              step ->
                  checkJson(
                      scenario + " / " + step,
                      its.path("steps").path(step),
                      within.where("label", step)));
    }
    measuredRequests(log)
        .forEach(
            step ->
                checkJson(step, result.at("/measured/steps").path(step), log.where("label", step)));
  }

  private static void checkJson(String name, JsonNode node, Oracle log) {
    String path = "result.json, " + name;
    check(path + " count", node.required("count").asLong(), log.count());
    check(path + " error rate", number(node.required("errorRate")), log.errorRate());
    check(path + " throughput", node.required("throughput").asDouble(), log.throughput());
    for (int percent : PERCENTS) {
      check(
          path + " p" + percent,
          number(node.required("timesMs").required(title(percent))),
          log.percentile(percent));
    }
  }

  private static void checkTable(String output, List<PrintedTable.Line> lines, Oracle all) {
    assertThat(lines)
        .as(output)
        .map(PrintedTable.Line::scenario)
        .contains("")
        .containsAll(DrawnPlan.SCENARIOS);
    assertThat(lines).as(output).map(PrintedTable.Line::name).containsAll(measuredRequests(all));
    for (PrintedTable.Line line : lines) {
      Oracle within = all.where("scenario", line.scenario());
      switch (line.name()) {
        case "all requests" -> checkLine(output, line, all);
        case "" -> checkLine(output, line, within);
        case "(between requests)" -> checkLine(output, line, within.where("label", Oracle.UNNAMED));
        default -> checkLine(output, line, within.where("label", line.name()));
      }
    }
  }

  private static void checkLine(String output, PrintedTable.Line line, Oracle log) {
    Map<String, Optional<Range>> figures = new HashMap<>();
    boolean isTotal = line.name().isEmpty() || line.name().equals("all requests");
    figures.put("count", Optional.of(isTotal ? log.requests() : log.count()));
    figures.put("ok/s", Optional.of(log.throughput()));

    figures.put("mean", log.mean());
    PERCENTS.forEach(percent -> figures.put(title(percent), log.percentile(percent)));
    boolean isPage = output.equals("HTML");
    String failed = isPage ? "failed" : "errors";
    figures.put(failed, log.errorRate().map(rate -> rate.dividedBy(0.01)));
    figures.put("median", log.percentile(50));
    assertThat(line.cells()).containsKeys("count", "ok/s", failed, "median", "p95", "p99", "max");
    figures.keySet().retainAll(line.cells().keySet()); // only the report has all columns
    figures.forEach(
        (column, expected) -> {
          Optional<BigDecimal> printed = line.number(column);
          double rounding = printed.map(number -> number.ulp().doubleValue() / 2).orElse(0.0);
          check(
              "%s, %s of %s".formatted(output, column, line),
              printed.stream().mapToDouble(BigDecimal::doubleValue).findAny(),
              expected.map(range -> range.plus(new Range(-rounding, rounding))));
        });
  }

  private static String title(int percent) {
    return percent == 100 ? "max" : "p" + percent;
  }

  private static OptionalDouble number(JsonNode node) {
    return node.isNull() ? OptionalDouble.empty() : OptionalDouble.of(node.asDouble());
  }

  private static OptionalDouble millis(Optional<Duration> time) {
    return time.stream().mapToDouble(each -> each.toNanos() / 1e6).findAny();
  }

  static void check(String what, OptionalDouble actual, Optional<Range> expected) {
    assertThat(actual.isPresent())
        .as("%s is known: %s, %s", what, actual, expected)
        .isEqualTo(expected.isPresent());
    expected.ifPresent(range -> check(what, actual.orElseThrow(), range));
  }

  /** Allows for the order in which floating-point numbers are added. */
  static void check(String what, double actual, Range expected) {
    assertThat(actual).as(what).isBetween(expected.low() - 1e-9, expected.high() + 1e-9);
  }
}
