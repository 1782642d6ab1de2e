package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.recovery;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import io.orcastrike.result.internal.period.ExcusedPeriods.Span;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which runs keep the disruptions of their plan. */
class RunPlanDisruptionsTest {
  private static RunPlan run(int start, PlanOverrides overrides) {
    Plan plan =
        Plan.named("shop")
            .load("long", users(2).hold(ofSeconds(60)))
            .scenario("buy", _ -> {})
            .load("short", users(2).hold(ofSeconds(30)))
            .scenario("browse", _ -> {})
            .disrupt("restart", ofSeconds(start), () -> {})
            .threshold(recovery("restart").below(ofSeconds(20)))
            .threshold(errorRate().atMost(0).during("restart"))
            .build();
    return RunPlan.of(plan, overrides, RunPlanDisruptionsTest.class.getClassLoader());
  }

  private static PlanOverrides overrides(Optional<SteadyLoad> steady, String... only) {
    return new PlanOverrides(
        1,
        SettingValues.USUAL.with(Setting.ONLY, List.of(only)),
        Optional.empty(),
        steady,
        List.of(),
        false);
  }

  private static void assertSkips(RunPlan run) {
    assertThat(run.disruptions()).isEmpty();
    assertThat(run.excused().spans()).isEmpty();
    assertThat(run.thresholds()).isEmpty();
  }

  @Test
  void aTrialOfASearchSkipsThem() {
    assertSkips(run(10, overrides(Optional.of(new SteadyLoad(8, ofSeconds(5), ofSeconds(90))))));
  }

  @Test
  void aMaximumDurationSkipsThemOnlyIfItCutsTheLoadShort() {
    assertSkips(run(10, new PlanOverrides(1, 1, Optional.of(ofSeconds(59)))));
    assertThat(run(10, new PlanOverrides(1, 1, Optional.of(ofSeconds(60)))).excused().spans())
        .containsExactly(new Span(10, 30));
  }

  @Test
  void aPartOfThePlanKeepsThemIfItLastsLongEnough() {
    assertThat(run(10, overrides(Optional.empty(), "long")))
        .satisfies(run -> assertThat(run.disruptions()).hasSize(1))
        .satisfies(run -> assertThat(run.thresholds()).hasSize(2));
    assertSkips(run(10, overrides(Optional.empty(), "short")));
  }

  @Test
  void aRunsOwnThresholdMustNameOneOfThem() {
    List<Threshold> own = List.of(errorRate().atMost(0).during("restrat"));
    PlanOverrides overrides =
        new PlanOverrides(1, SettingValues.USUAL, Optional.empty(), Optional.empty(), own, false);

    assertThatThrownBy(() -> run(10, overrides)).hasMessageContaining("unknown disruption");
  }

  @Test
  void theirStartIsAmongTheValuesThatDronesCompare() {
    assertThat(run(10, Plans.SHAPE).canonical()).isNotEqualTo(run(11, Plans.SHAPE).canonical());
  }
}
