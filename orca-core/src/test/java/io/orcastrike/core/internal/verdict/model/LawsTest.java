package io.orcastrike.core.internal.verdict.model;

import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.failedTime;
import static io.orcastrike.api.Metric.p95;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.RandomCases;
import io.orcastrike.result.Fault.Hang;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Laws that must hold whatever the rules are, so they do not share the blind spots of Truth. */
@Tag("slow")
class LawsTest {
  private static final int SEEDS = RandomCases.times(20);

  private static final Predicate<RunReport> FAILED = report -> report.verdict() == Verdict.FAILED;

  @Test
  void aStrictLimitOnErrorsNeverImprovesAVerdict() {
    List<Verdict> bestFirst =
        List.of(Verdict.PASSED, Verdict.INCONCLUSIVE, Verdict.INVALID, Verdict.FAILED);
    int failed = 0;
    for (long seed = 0; seed < 2 * SEEDS; seed++) {
      ModelRun run = ModelRun.of(seed);
      RandomGenerator random = new SplittableRandom(seed).split();
      String step = Design.oneOf(random, run.design().steps().toList()).name();
      Metric.ErrorRate all = errorRate();
      Threshold strict =
          Design.pick(random, all, all, all.iterations(), all.eachRequest(), all.step(step))
              .atMost(Design.pick(random, 0.01, 0.05));
      Verdict before = run.report().verdict();
      failed += before == Verdict.FAILED ? 1 : 0;

      assertThat(run.report(strict).verdict())
          .as("with %s in %s", strict, run)
          .isIn(bestFirst.subList(bestFirst.indexOf(before), bestFirst.size()));
    }
    assertThat(failed).as("runs that failed").isPositive();
  }

  @Test
  void theOrderInWhichDronesDeliverChangesNothing() {
    int checked = 0;
    for (long seed = 0; seed < 4 * SEEDS; seed++) {
      ModelRun run = ModelRun.of(seed);
      if (run.design().drones() > 1) {
        checked++;
        String first = run.reportWithSkew(5).toString();
        String second = run.reportWithSkew(-5).toString();
        int same = Arrays.mismatch(first.toCharArray(), second.toCharArray());
        assertThat(same)
            .as(() -> first.substring(Math.max(0, same - 300), same) + " in " + run)
            .isNegative();
      }
    }
    assertThat(checked).as("runs with several drones").isPositive();
  }

  /** Only runs that nothing but defaults failed can tell, since a limit excuses nothing else. */
  @ParameterizedTest
  @EnumSource(names = {"HANG", "WRONG_ANSWERS", "ERRORS", "SLOW"})
  void aStrictLimitExcusesNoHangNoCheckAndNoOtherStep(Fault.Type type) {
    int checked = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      ModelRun run = ModelRun.of(seed);
      RandomGenerator random = new SplittableRandom(seed).split();
      Fault fault = ofOneStep(type, random, run.design());
      RunReport report = run.reportWith(fault);
      if (!failedOnlyByDefault(report)) {
        continue;
      }
      List<Threshold> limits = new ArrayList<>();
      List<String> others =
          run.design().steps().map(Design.Step::name).filter(not(fault.step()::equals)).toList();
      if (!others.isEmpty()) {
        limits.addAll(strictLimitsOnStep(Design.oneOf(random, others)));
      }
      if (failures(report).anyMatch(LawsTest::isHangOrCheck)) {
        limits.addAll(strictLimitsOnStep(fault.step()));
        limits.addAll(strictLimitsOnAll(run.design()));
      }
      for (Threshold limit : limits) {
        RunReport variant = run.reportWith(fault, limit);
        checked += failedOnlyByDefault(variant) ? 1 : 0;
        assertThat(variant.verdict())
            .as("with %s, and %s instead of the fault of %s", limit, fault, run)
            .isNotEqualTo(Verdict.PASSED);
      }
    }
    assertThat(checked).as("runs that kept the added limit").isPositive();
  }

  /**
   * The outage must be what failed the run. If a plan allows all errors and is slightly too slow
   * anyway, the requests that a longer outage leaves can be fast enough by chance.
   */
  @Test
  void aLongerOutageNeverPasses() {
    assertNeverPasses(
        run -> !FAILED.test(run.baseline()),
        FAILED,
        (run, outage) ->
            run.reportWith(
                new Fault(
                    outage.type(),
                    outage.step(),
                    outage.from(),
                    outage.to() + run.design().end() / 3,
                    1)));
  }

  @Test
  void aLostDroneNeverMakesARunPass() {
    assertNeverPasses(FAILED, (run, outage) -> run.reportWithLostDrone(outage));
  }

  private static void assertNeverPasses(
      Predicate<RunReport> hasFailed, BiFunction<ModelRun, Fault, RunReport> variant) {
    assertNeverPasses(_ -> true, hasFailed, variant);
  }

  /** Gives each chosen plan an outage, and checks a variant of the runs that then fail. */
  private static void assertNeverPasses(
      Predicate<ModelRun> isChosen,
      Predicate<RunReport> hasFailed,
      BiFunction<ModelRun, Fault, RunReport> variant) {
    int checked = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      ModelRun run = ModelRun.of(seed);
      Fault outage = outage(new SplittableRandom(seed).split(), run.design());
      if (isChosen.test(run) && hasFailed.test(run.reportWith(outage))) {
        checked++;
        assertThat(variant.apply(run, outage).verdict())
            .as("%s instead of the fault of %s", outage, run)
            .isNotEqualTo(Verdict.PASSED);
      }
    }
    assertThat(checked).as("runs that failed").isPositive();
  }

  private static Fault outage(RandomGenerator random, Design design) {
    Fault.Type type = Design.pick(random, Fault.Type.REFUSALS, Fault.Type.ERRORS, Fault.Type.HANG);
    List<String> steps = design.steps().map(Design.Step::name).toList();
    String step = Design.pick(random, "", Design.oneOf(random, steps));
    double from = design.end() * random.nextDouble(0.1, 0.7);
    return new Fault(type, step, from, from + design.end() * random.nextDouble(0.05, 0.5), 1);
  }

  /** Draws a fault that lasts to the end. A hang begins late, so that few requests fail. */
  private static Fault ofOneStep(Fault.Type type, RandomGenerator random, Design design) {
    List<Design.Step> steps = design.steps().filter(step -> Fault.canStrike(type, step)).toList();
    String step = Design.oneOf(random, steps.isEmpty() ? design.steps().toList() : steps).name();
    double from =
        type == Fault.Type.HANG
            ? design.end() - random.nextDouble(7, 15)
            : design.end() * random.nextDouble(0.2, 0.5);
    double amount = type == Fault.Type.SLOW ? 3 : random.nextDouble(0.3, 1);
    return new Fault(type, step, from, Double.POSITIVE_INFINITY, amount);
  }

  private static List<Threshold> strictLimitsOnStep(String step) {
    return List.of(
        errorRate().step(step).below(0.045), p95().step(step).below(Duration.ofSeconds(1)));
  }

  private static List<Threshold> strictLimitsOnAll(Design design) {
    return Stream.concat(
            Stream.of(errorRate().below(0.045), errorRate().eachRequest().below(0.045)),
            design.loads().stream()
                .filter(Design.Load::hasUsers)
                .map(load -> failedTime(load.name()).below(0.19)))
        .toList();
  }

  private static Stream<ThresholdResult> failures(RunReport report) {
    return report.thresholds().stream().filter(it -> it.state() == ThresholdResult.State.FAILED);
  }

  private static boolean failedOnlyByDefault(RunReport report) {
    return FAILED.test(report)
        && report.thresholds().stream()
            .filter(result -> result.origin() == ThresholdResult.Origin.PLAN)
            .allMatch(result -> result.state() == ThresholdResult.State.PASSED);
  }

  private static boolean isHangOrCheck(ThresholdResult result) {
    return result.kind() == Threshold.Kind.CHECK_RATE
        || result.faults().stream().anyMatch(Hang.class::isInstance);
  }
}
