package io.orcastrike.cli.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.cli.source.ProjectTemplate.Protocol;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Stats.Kind;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.internal.CostResultData;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.LedgerResultDataBuilder;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.RunReportDataBuilder;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.testkit.SampleReports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recipes in a new project's AGENTS.md with the real jq. .ci/team runs its commands. */
@Tag("machine")
@Timeout(30)
class JqRecipesTest {
  private static final List<String> RECIPES =
      ProjectTemplate.files("shop-load", "1", false, Protocol.HTTP, Optional.empty())
          .getOrDefault("AGENTS.md", "")
          .lines()
          .filter(line -> line.startsWith("jq "))
          .toList();

  @TempDir Path folder;

  @Test
  void showsTheVerdict() throws Exception {
    assertThat(jq(0, SampleReports.failed(), 0).get("verdict").asText()).isEqualTo("FAILED");
  }

  @Test
  void listsTheTimesOfSteps() throws Exception {
    JsonNode step = jq(1, passed(step(millis(120))), 0);

    assertThat(step.get("step").asText()).isEqualTo("pay");
    assertThat(step.get("p95").asDouble()).isCloseTo(120, within(0.2));
  }

  @Test
  void passesOnlyIfStepsWereMeasuredAndFast() throws Exception {
    jq(2, passed(step(millis(120))), 0);
    jq(2, passed(step(millis(120)), step(millis(600))), 1);
    jq(2, passed(step(millis(120)), step(Kind.PHASE, "pay > connect", millis(600))), 0);
    jq(2, passed(step(millis(120)), step(Kind.GROUP, "buy", millis(600))), 0);
    Stats group = StatsData.builder(Kind.GROUP, "buy").children(List.of(step(millis(600)))).build();
    jq(2, passed(step(millis(120)), group), 1);
    jq(2, passed(step(Distribution.EMPTY)), 1);
    jq(2, passed(), 1);
    jq(2, SampleReports.neverBegan(), 1);
  }

  @Test
  void listsFindings() throws Exception {
    TargetMetric pool = new TargetMetric("shop", "pending", TargetMetric.Kind.WAITING, "waiting");
    Finding finding =
        FindingData.builder("4 threads were waiting", pool, 0.75)
            .evidence(List.of("in pay"))
            .build();

    JsonNode shown = jq(3, report().findings(List.of(finding)).build(), 0).get(0);

    assertThat(shown)
        .map(JsonNode::toString)
        .containsExactly("\"4 threads were waiting\"", "[\"in pay\"]", "0.75");
    assertThat(jq(3, passed(), 0)).isEmpty();
  }

  @Test
  void countsLostAndDuplicatedWrites() throws Exception {
    assertThat(jq(4, withLedger(3, 2, ""), 0))
        .map(JsonNode::asText)
        .containsExactly("orders", "100", "3", "2", "", "");
  }

  @Test
  void showsNoCountsForUnreadLedger() throws Exception {
    assertThat(jq(4, withLedger(0, 0, "connection refused"), 0))
        .map(JsonNode::asText)
        .containsExactly("orders", "100", "null", "null", "connection refused", "");
  }

  @Test
  void listsCostsWithTheirMethods() throws Exception {
    CostResult.Method method = new CostResult.Method("shop.Cart.add", "Cart.add", 0.6, 0.01);
    CostResult cost = new CostResultData("allocatedBytes", 758.5, 1, 0.9, List.of(method));

    JsonNode shown = jq(5, report().costs(List.of(cost)).build(), 0);

    assertThat(shown).map(JsonNode::asText).startsWith("allocatedBytes", "758.5", "0.9");
    assertThat(shown.at("/methods/0").asText()).isEqualTo("Cart.add");
  }

  @Test
  void coversEveryRecipe() {
    assertThat(RECIPES).as("a new recipe needs a test here").hasSize(6);
  }

  private static RunReport withLedger(int lost, int duplicated, String failure) {
    LedgerResultDataBuilder orders =
        LedgerResultDataBuilder.builder()
            .name("orders")
            .prefix("run-")
            .attempted(110)
            .acknowledged(100)
            .failure(failure)
            .gap("");
    if (failure.isEmpty()) {
      orders
          .lost(Optional.of(new AffectedWrites(lost, List.of(), List.of())))
          .duplicated(Optional.of(new AffectedWrites(duplicated, List.of(), List.of())))
          .unexpected(Optional.of(AffectedWrites.NONE))
          .recovered(Optional.of(AffectedWrites.NONE));
    }
    return report().ledgers(List.of(orders.build())).build();
  }

  private JsonNode jq(int recipe, RunReport report, int exitCode) throws Exception {
    for (String out : List.of("orca-out/run", "target/change")) {
      Path run = Files.createDirectories(folder.resolve(out));
      ResultJson.write(run.resolve(ResultJson.NAME), report);
    }
    Process jq =
        new ProcessBuilder("sh", "-c", RECIPES.get(recipe))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(jq.getInputStream().readAllBytes(), UTF_8);
    assertThat(jq.waitFor()).as(output).isEqualTo(exitCode);
    return new ObjectMapper().readTree(output);
  }

  private static RunReportDataBuilder report() {
    return RunReportData.toBuilder(SampleReports.passed());
  }

  private static RunReport passed(Stats... steps) {
    return report()
        .measured(StatsData.run(List.of(StatsData.scenario("buy", List.of(steps)))))
        .build();
  }

  private static Stats step(Distribution times) {
    return step(Kind.REQUEST, "pay", times);
  }

  private static Stats step(Kind kind, String name, Distribution times) {
    return StatsData.builder(kind, name).succeeded(times.count()).timesMicros(times).build();
  }

  private static Distribution millis(long time) {
    DistributionBuilder values = new DistributionBuilder();
    values.record(time * 1_000);
    return values.build();
  }
}
