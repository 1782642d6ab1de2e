package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.core.internal.verdict.ThresholdParts;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Tests thresholds on each request that exempt some names. */
class ExemptionsTest extends Cases {
  private static final Threshold BUT_CHAT = p95().eachRequest().except("chat").below(ofSeconds(5));

  @Case
  void passesQuietlyIfOnlyAnExemptedStepIsSlow(int drones) throws Exception {
    times(() -> 10, () -> 6_000);

    assertThat(assertPasses(drones).thresholds().getFirst().requests())
        .map(ThresholdResult::step)
        .containsExactly(Optional.of("page"));
  }

  @Case
  void stillJudgesTheOtherSteps(int drones) throws Exception {
    times(() -> 5_500, () -> 6_000);

    assertThat(assertFails(drones, Kind.LATENCY).loadAnswer().headline())
        .contains("page")
        .doesNotContain("chat");
  }

  @Case
  void warnsOfANameThatNoStepHas(int drones) throws Exception {
    times(() -> 10, () -> 10);
    plan.threshold(errorRate().eachRequest().except("chta").below(0.01));

    assertThat(assertPasses(drones, Part.WARNING).faults())
        .containsExactly(new Fault.UnknownExemption("chta"));
  }

  @Case
  void doesNotPassALimitThatExemptsEveryStep(int drones) throws Exception {
    plan.load("visits", open(3, 5)).scenario("ask", it -> call(it, "chat", 10)).threshold(BUT_CHAT);

    assertThat(assertVerdict(drones, Verdict.INCONCLUSIVE).loadAnswer().headline())
        .contains("p95 of each request except \"chat\"");
  }

  @Case
  void failsAnExemptedStepThatSlowsDownLessThanAnother(int drones) throws Exception {
    times(() -> now() < 15 ? 10 : 4_000, () -> now() < 15 ? 10 : 2_000);

    assertThat(assertFails(drones, Kind.SLOWDOWN).loadAnswer().headline()).contains("chat");
  }

  @Case
  void failsAnExemptedStepThatSlowsDownBesideALimitOnAnother(int drones) throws Exception {
    times(() -> 10, () -> now() < 15 ? 10 : 2_000);
    plan.threshold(p95().step("page").below(ofSeconds(1)));

    assertFails(drones, Kind.SLOWDOWN);
  }

  @Case
  void doesNotDoubtANameThatFailuresKeptFromRunning(int drones) throws Exception {
    errors(100, 0);

    assertThat(assertVerdict(drones, Verdict.FAILED).faults(Fault.UnknownExemption.class))
        .isEmpty();
  }

  @Case
  void letsTheOtherStepsSlowDownWithinTheirLimit(int drones) throws Exception {
    times(() -> now() < 15 ? 10 : 2_000, () -> 6_000);

    assertPasses(drones);
  }

  @Case
  void letsAnExemptedStepSlowDownWithinItsOwnLimit(int drones) throws Exception {
    times(() -> 10, () -> now() < 15 ? 10 : 2_000);
    plan.threshold(p95().step("chat").below(ofSeconds(10)));

    assertPasses(drones);
  }

  @Case
  void keepsTheScenariosDefaultOnTheErrorsOfAnExemptedStep(int drones) throws Exception {
    errors(0, 20);

    assertFails(drones, Kind.ERROR_RATE);
  }

  @Case
  void keepsTheDefaultOnTheErrorsOfAnExemptedName(int drones) throws Exception {
    errors(0, 40);
    plan.threshold(errorRate().step("page").below(0.01));

    assertFails(drones, Kind.ERROR_RATE);
  }

  @Case
  void allowsTheErrorsOfOthersIfAnExemptedStepRarelyFails(int drones) throws Exception {
    errors(20, 1);

    assertVerdict(drones, Verdict.PASSED);
  }

  @Case
  void leavesAnExemptedStepOutOfTheDiagnosisOfManySlowNames(int drones) throws Exception {
    plan.load("visits", open(30, 3))
        .scenario(
            "ask",
            it -> call(it, it.number() % 30 == 0 ? "chat" : "page " + it.number() % 30, 6_000))
        .threshold(BUT_CHAT);

    RunReport report = assertFails(drones, Kind.LATENCY);

    assertThat(new ThresholdParts(List.of(BUT_CHAT)).failed(report.thresholds()).keySet())
        .map(Selector::step)
        .hasSize(29)
        .doesNotContain(Optional.empty(), Optional.of("chat"));
  }

  private void times(LongSupplier page, LongSupplier chat) {
    plan.load("visits", open(5, 30))
        .scenario(
            "ask",
            it -> {
              call(it, "page", page.getAsLong());
              call(it, "chat", chat.getAsLong());
            })
        .threshold(BUT_CHAT);
  }

  /** Lets so many of 100 visits fail at each step. */
  private void errors(int page, int chat) {
    plan.load("visits", open(10, 10))
        .scenario(
            "ask",
            it -> {
              call(it, "page", 10, it.number() < page);
              call(it, "chat", 10, it.number() >= 100 - chat);
            })
        .threshold(errorRate().eachRequest().except("chat").below(0.25));
  }
}
