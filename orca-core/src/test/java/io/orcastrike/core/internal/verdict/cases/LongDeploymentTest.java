package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.max;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.recovery;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A disruption whose code outlasts its excused period, which lasts from 00:05 to 00:15. */
class LongDeploymentTest extends Cases {
  @Case
  void passesIfNoUserNoticed(int drones) throws Exception {
    deploy(30, it -> call(it, "pay", 20));

    assertThat(assertPasses(drones).loadAnswer().headline()).endsWith("no request failed");
  }

  @Case
  void judgesLimitsDuringItUntilTheCodeReturns(int drones) throws Exception {
    deploy(30, it -> call(it, "pay", 20, it.number() == 300));

    RunReport report = assertFails(drones, Kind.ERROR_RATE);

    assertThat(failed(report)).map(ThresholdResult::during).containsExactly(Optional.of("deploy"));
    assertThat(report.disruptions().getFirst().excused().count()).isEqualTo(100);
    assertThat(report.measured().failed()).isOne();
    assertThat(report.loadAnswer().headline())
        .contains("\"pay\" failed 1 of 300 times")
        .endsWith("; the code of \"deploy\" was still running until 00:35");
  }

  @Case
  void judgesThemNoLonger(int drones) throws Exception {
    deploy(30, it -> call(it, "pay", 20, it.number() == 355));

    assertVerdict(drones, Verdict.PASSED);
  }

  @Case
  void judgesTheUsualLimitsAfterTheExcusedPeriod(int drones) throws Exception {
    deploy(30, it -> call(it, "pay", now() > 20 && now() < 30 ? 1_500 : 20));

    assertThat(assertFails(drones, Kind.LATENCY).loadAnswer().headline())
        .contains("was too slow", "the code of \"deploy\" was still running");
  }

  @Test
  void doesNotPassIfTheLoadEndsBeforeTheCode() throws Exception {
    deploy(50, it -> call(it, "pay", 20));

    assertVerdict(1, Verdict.INCONCLUSIVE);
  }

  private void deploy(int seconds, Scenario scenario) {
    run.codeTakes(ofSeconds(seconds));
    plan.load("shoppers", open(10, 50))
        .scenario("buy", scenario)
        .disrupt("deploy", ofSeconds(5), () -> {})
        .threshold(recovery("deploy").below(ofSeconds(10)))
        .threshold(errorRate().atMost(0).during("deploy"))
        .threshold(max().below(ofSeconds(2)).during("deploy"))
        .threshold(p95().below(ofSeconds(1)))
        .threshold(FEW_ERRORS);
  }
}
