package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.iterations;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class OnlyTest {
  private final Plan.Builder plan =
      Plan.named("shop")
          .load("shoppers", iterations(40).users(8))
          .scenario("look", 3, it -> it.step("list", () -> {}))
          .scenario("buy", 1, it -> it.step("pay", () -> {}));

  private Orca.Builder test() {
    return new Script().plan(_ -> plan.build()).run();
  }

  @Test
  void runsShareOnAllDronesAndNamesOmittedThresholds() throws Exception {
    List<String> omitted =
        List.of("p95(scenario look) < 1 ms", "count >= 40", "p95(step list) < 1 ms");
    omitted.forEach(rule -> plan.threshold(Threshold.parse(rule)));
    plan.threshold(Metric.count().scenario("buy").atLeast(10));
    plan.verify(Ledger.named("views"), Duration.ZERO, (_, _) -> {});

    RunReport report = test().only("buy").drones(2).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.iterationTotals().started()).isEqualTo(10);
    assertThat(report.thresholds())
        .extracting(ThresholdResult::expression)
        .contains("count(scenario buy) >= 10")
        .doesNotContainAnyElementsOf(omitted);
    assertThat(report.faults(Fault.ThresholdsOmitted.class).toString())
        .contains(omitted)
        .contains("views");
    assertThat(SummaryMarkdown.text(report))
        .contains("only \"buy\" of the plan", "without 4 thresholds");
  }

  @Test
  void omitsALimitThatExemptsAllSelectedRequests() throws Exception {
    plan.threshold(Metric.p95().eachRequest().except("pay", "list").below(ofHours(1)));

    RunReport report = test().only("buy").start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.warnings()).isEmpty();
    assertThat(SummaryMarkdown.text(report)).contains("without 1 threshold", "except pay, list");
  }

  @Test
  void doesNotPassWithAMissingStepOfTheSelectedScenario() throws Exception {
    plan.threshold(Metric.p95().scenario("buy").step("typo").below(ofHours(1)));

    assertThat(test().only("buy").start().await().verdict()).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  void repeatsIterationsWithSelectionOfRun() throws Exception {
    RunReport report = test().only("buy").start().await();

    for (int number = 0; number < 2; number++) {
      assertThat(DebugRun.repeat(test(), report, "shoppers:" + number).results())
          .extracting(DebugRun.ScenarioResult::scenario)
          .containsExactly("buy");
    }
  }

  @Test
  void keepsBaselinesApart(@TempDir Path folder) throws Exception {
    Baseline baseline = Baseline.in(folder);

    assertThat(baseline.check(test().start().await()).baseline().orElseThrow().storage())
        .isEqualTo(BaselineResult.Storage.STORED);
    assertThat(
            baseline.check(test().only("buy").start().await()).baseline().orElseThrow().reference())
        .isEmpty();
  }
}
