package io.orcastrike.core.internal.verdict.model;

import static io.orcastrike.api.Metric.errorRate;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.RandomCases;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Laws that must hold whatever the rules are, so they do not share the blind spots of Truth. */
@Tag("slow")
class LawsTest {
  private static final int SEEDS = RandomCases.times(20);

  private static final Predicate<RunReport> FAILED = report -> report.verdict() == Verdict.FAILED;

  @Test
  void aStrictLimitOnErrorsExcusesNoOtherFailure() {
    Threshold strict = errorRate().below(0.01);

    assertNeverPasses(
        FAILED.and(report -> report.thresholds().stream().anyMatch(LawsTest::failedOnOtherMetric)),
        (run, outage) -> run.reportWith(outage, strict));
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
    assertNeverPasses(run -> true, hasFailed, variant);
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
      if (!run.hasPeriod() && isChosen.test(run) && hasFailed.test(run.reportWith(outage))) {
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

  private static boolean failedOnOtherMetric(ThresholdResult result) {
    return result.state() == ThresholdResult.State.FAILED
        && (result.kind() != Threshold.Kind.ERROR_RATE || result.step().isPresent());
  }
}
