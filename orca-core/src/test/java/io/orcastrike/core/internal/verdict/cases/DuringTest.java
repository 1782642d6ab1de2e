package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.checkRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.recovery;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the thresholds that apply during "deploy", whose period lasts from 10 s to 30 s. */
class DuringTest extends Cases {
  private static final Threshold NO_ERRORS = errorRate().atMost(0).during("deploy");

  private Plan.Builder deploy(Scenario scenario) {
    return plan.load("shoppers", open(10, 50))
        .scenario("buy", scenario)
        .disrupt("deploy", ofSeconds(10), () -> {})
        .threshold(recovery("deploy").below(ofSeconds(20)));
  }

  private static List<ThresholdResult> during(RunReport report) {
    return report.thresholds().stream().filter(each -> each.during().isPresent()).toList();
  }

  @ParameterizedTest
  @CsvSource({"99, PASSED", "100, FAILED", "299, FAILED", "300, PASSED"})
  void oneFailedRequestBreaksALimitOfZeroOnlyWithinThePeriod(long failed, Verdict verdict)
      throws Exception {
    deploy(it -> call(it, "pay", 10, it.number() == failed)).threshold(NO_ERRORS);

    assertVerdict(3, verdict);
  }

  @ParameterizedTest
  @CsvSource({"250, true, FAILED", "250, false, FAILED", "320, true, PASSED", "320, false, PASSED"})
  void aBadRequestThatOutlastsThePeriodFailsTheRecovery(long bad, boolean fails, Verdict verdict)
      throws Exception {
    deploy(it -> call(it, "pay", it.number() == bad ? 10_000 : 10, fails && it.number() == bad))
        .threshold(NO_ERRORS)
        .threshold(Metric.max().below(ofSeconds(1)).during("deploy"));

    assertThat(failed(assertVerdict(3, verdict))).allMatch(it -> it.kind() == Kind.RECOVERY);
  }

  @ParameterizedTest
  @CsvSource({"4, PASSED", "14, FAILED"})
  void judgesSlowRequestsThatOutlastItAsAShareOfThePeriod(int slow, Verdict verdict)
      throws Exception {
    deploy(it -> call(it, "pay", it.number() >= 289 - slow && it.number() < 289 ? 3_000 : 10))
        .threshold(p95().below(ofSeconds(1)).during("deploy"));

    assertVerdict(3, verdict);
  }

  @Case
  void aFailureBeforeThePeriodDoesNotExcuseOneThatOutlastsIt(int drones) throws Exception {
    deploy(it -> call(it, "pay", it.number() == 250 ? 10_000 : 10, it.number() % 200 == 50))
        .threshold(NO_ERRORS);

    assertFails(drones, Kind.RECOVERY);
  }

  @Case
  void doesNotDefineTheRecoveryWithinThePeriod(int drones) throws Exception {
    deploy(it -> call(it, "pay", now() >= 29 && now() < 29.5 ? 400 : 10))
        .threshold(p95().below(ofMillis(300)).during("deploy"));

    assertPasses(drones);
  }

  @Case
  void isInconclusiveIfAllUsersPauseThroughThePeriod(int drones) throws Exception {
    plan.load("shoppers", users(4).hold(ofSeconds(70)).pauseBetween(ofSeconds(33), ofSeconds(33)))
        .scenario("buy", it -> call(it, "pay", 10))
        .disrupt("deploy", ofSeconds(10), () -> {})
        .threshold(recovery("deploy").below(ofSeconds(20)))
        .threshold(NO_ERRORS);

    assertThat(assertVerdict(drones, Verdict.INCONCLUSIVE).loadAnswer().next().toString())
        .contains("more users");
  }

  @Case
  void namesTheFailuresOfThePeriodAlone(int drones) throws Exception {
    deploy(it -> call(it, "pay", 10, it.number() / 2 == 60 || it.number() == 400))
        .threshold(NO_ERRORS);

    RunReport report = assertFails(drones, Kind.ERROR_RATE);

    assertThat(report.loadAnswer().headline())
        .isEqualTo("case had errors during \"deploy\": \"pay\" failed 2 of 200 times");
    assertThat(report.loadAnswer().cause().toString()).contains("refused");
  }

  @Case
  void judgesEveryKindThatHasPeriodsOnThePeriodAlone(int drones) throws Exception {
    deploy(
        it -> {
          boolean inside = now() >= 10 && now() < 30;
          it.check("paid", !inside || it.number() % 50 > 0);
          it.count("retries", inside ? 2 : 1);
          it.record("size", inside ? 7 : 1);
          it.record("cached", inside);
          call(it, "pay", inside ? 20 : 10);
        });
    Stream.of(
            "mean(each request) < 1 s",
            "throughput >= 1/s",
            "count(step pay) > 1",
            "dropped <= 0%",
            "checkRate(paid) > 90%",
            "counter(retries) < 999",
            "mean(size) > 5",
            "share(cached) >= 100%")
        .forEach(text -> plan.threshold(Threshold.parse(text + " during deploy")));

    assertThat(during(assertPasses(drones)))
        .map(ThresholdResult::observedText)
        .containsExactly("20 ms", "10/s", "200", "0%", "98%", "400", "7", "100%");
  }

  @Case
  void judgesTheWindowsWithinThePeriod(int drones) throws Exception {
    deploy(it -> call(it, "pay", 10, now() >= 12 && now() < 14))
        .threshold(errorRate().below(0.2).during("deploy"))
        .threshold(errorRate().below(0.2).during("deploy").over(ofSeconds(5)));

    assertThat(during(assertFails(drones, Kind.ERROR_RATE)))
        .map(each -> each.observed().orElseThrow())
        .containsExactly(0.1, 0.4);
  }

  @Case
  void replacesAndNarrowsNoDefault(int drones) throws Exception {
    deploy(
            it -> {
              it.check("paid", now() < 40);
              call(it, "pay", 10, now() >= 36 && now() < 40);
            })
        .threshold(errorRate().atMost(1).during("deploy"))
        .threshold(checkRate("paid").atLeast(0).during("deploy"));

    assertThat(failed(assertFails(drones, Kind.ERROR_RATE)))
        .map(ThresholdResult::kind)
        .containsExactlyInAnyOrder(Kind.ERROR_RATE, Kind.CHECK_RATE);
  }

  @Case
  void judgesOnlyItsOwnDisruption(int drones) throws Exception {
    deploy(it -> call(it, "pay", 10, now() >= 30 && now() < 32))
        .threshold(NO_ERRORS)
        .disrupt("kill", ofSeconds(30), () -> {})
        .threshold(recovery("kill").below(ofSeconds(5)));

    assertPasses(drones);
  }

  @Case
  void doesNotBlameTheServiceForAFreezeOfTheDrones(int drones) throws Exception {
    run.throttle(ofMillis(900), ofMillis(15_005), ofSeconds(17));
    deploy(it -> call(it, "pay", 10)).threshold(Metric.max().below(ofMillis(200)).during("deploy"));

    assertThat(during(assertVerdict(drones, Verdict.INVALID)))
        .map(ThresholdResult::state)
        .containsExactly(ThresholdResult.State.UNDECIDED);
  }

  @Case
  void hasNoDataForAStepThatOccursOnlyAtOtherTimes(int drones) throws Exception {
    deploy(it -> call(it, now() < 5 ? "log in" : "pay", 10))
        .threshold(p95().step("log in").below(ofSeconds(1)).during("deploy"));

    assertThat(during(assertVerdict(drones, Verdict.INCONCLUSIVE)).getFirst().explanation())
        .isEqualTo("nothing was measured for this metric");
  }
}
