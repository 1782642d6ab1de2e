package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.ArrivalRate.Spacing;
import io.orcastrike.api.ArrivalRate.WhenFull;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.InvalidPlanException;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.result.internal.SettingValues;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SteadyLoadTest {
  private static final Feeder<String> FEEDER = Feeder.of("f", List.of("a", "b"));
  private static final Plan PLAN =
      Plan.named("shop")
          .load(
              "shoppers",
              arrivalRate(perSecond(0))
                  .rampTo(perSecond(90), ofSeconds(60))
                  .poisson()
                  .grace(ofSeconds(7)))
          .scenario("browse", 8, _ -> {})
          .feed(FEEDER)
          .scenario("checkout", 2, _ -> {})
          .load(
              "robots",
              arrivalRate(perSecond(10))
                  .spike(perSecond(30), ofSeconds(5))
                  .maxInFlight(50, WhenFull.QUEUE))
          .scenario("crawl", _ -> {})
          .load("office", users(1).rampTo(5, ofSeconds(60)).pacing(ofSeconds(1)))
          .scenario("export", _ -> {})
          .load("nightly", iterations(40).users(2))
          .scenario("clean", _ -> {})
          .threshold(Metric.p95().below(ofSeconds(1)))
          .build();

  @Test
  void splitsRateInProportionToPeakRates() {
    RunPlan run = shaped(PLAN, new SteadyLoad(240, ofSeconds(4), ofSeconds(20)));
    Schedule shoppers = run.schedules().get(0);
    Schedule robots = run.schedules().get(1);
    assertThat(SteadyLoad.highest(PLAN)).isEqualTo(120);
    assertThat(shoppers.targetAt(2)).isEqualTo(90);
    assertThat(shoppers.targetAt(4)).isEqualTo(180);
    assertThat(shoppers.targetAt(23.9)).isEqualTo(180);
    assertThat(robots.targetAt(10)).isEqualTo(60);
    assertThat(robots.planned()).hasValue(60 * 22);
    assertThat(run.duration()).isEqualTo(ofSeconds(24));
  }

  @Test
  void preservesSettingsOtherThanRate() {
    RunPlan run = shaped(PLAN, new SteadyLoad(240, ofSeconds(4), ofSeconds(20)));
    ArrivalRate shoppers = (ArrivalRate) profile(run, 0);
    assertThat(shoppers.spacing()).isEqualTo(Spacing.POISSON);
    assertThat(shoppers.bounds().grace()).contains(ofSeconds(7));
    ArrivalRate robots = (ArrivalRate) profile(run, 1);
    assertThat(robots.spacing()).isEqualTo(Spacing.EVEN);
    assertThat(robots.maxInFlight()).isEqualTo(50);
    assertThat(robots.whenFull()).isEqualTo(WhenFull.QUEUE);
    assertThat(Inspection.workloads(run.plan()).get(0).scenarios())
        .isEqualTo(Inspection.workloads(PLAN).get(0).scenarios());
    assertThat(run.plan().name()).isEqualTo("shop");
    assertThat(run.plan().thresholds()).isEqualTo(PLAN.thresholds());
  }

  @Test
  void keepsUsersAndFixedIterationsAsBackgroundLoad() {
    RunPlan run = shaped(PLAN, new SteadyLoad(240, ofSeconds(4), ofSeconds(20)));
    assertThat(profile(run, 2))
        .isEqualTo(
            users(0)
                .rampTo(5, ofSeconds(3))
                .hold(ofSeconds(21))
                .pacing(ofSeconds(1))
                .warmUp(ofSeconds(4)));
    assertThat(profile(run, 3))
        .isEqualTo(iterations(40).users(2).maxDuration(ofSeconds(24)).warmUp(ofSeconds(4)));
  }

  @Test
  void startsAtFullRateWithoutSettleTime() {
    Schedule shoppers =
        shaped(PLAN, new SteadyLoad(120, Duration.ZERO, ofSeconds(3))).schedules().get(0);
    assertThat(shoppers.targetAt(0)).isEqualTo(90);
    assertThat(shoppers.duration()).isEqualTo(ofSeconds(3));
  }

  @Test
  void replacesPlanThresholds() {
    Threshold other = Metric.errorRate().scenario("crawl").below(0.1);
    RunPlan run = RunPlan.of(PLAN, overrides(Optional.empty(), other), getClass().getClassLoader());
    assertThat(run.plan().thresholds()).containsExactly(other);
    assertThat(run.canonical())
        .map(PlanLine::text)
        .contains("threshold errorRate(scenario crawl) < 10%");
    assertThat(profile(run, 0)).isEqualTo(Inspection.workloads(PLAN).get(0).profile());
  }

  @Test
  void preservesTargets() {
    Threshold other = Metric.errorRate().below(0.1);
    RunPlan run =
        RunPlan.of(
            Plans.to("a:1", "[::1]:2"),
            overrides(Optional.empty(), other),
            getClass().getClassLoader());
    assertThat(run.plan().targets()).isEqualTo(Plans.to("a:1", "[::1]:2").targets());
  }

  @Test
  void rejectsThresholdsThatDoNotMatchPlan() {
    Threshold unknown = Metric.p95().scenario("chekout").below(ofSeconds(1));
    assertThatThrownBy(
            () ->
                RunPlan.of(PLAN, overrides(Optional.empty(), unknown), getClass().getClassLoader()))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("unknown scenario")
        .hasMessageContaining("\"chekout\"");
  }

  @Test
  void rejectsLateWorkload() {
    Plan late =
        Plan.named("late")
            .load("l", arrivalRate(perSecond(5)).hold(ofSeconds(9)))
            .startAfter(ofSeconds(1))
            .scenario("s", _ -> {})
            .build();
    assertThatThrownBy(() -> shaped(late, new SteadyLoad(10, ofSeconds(1), ofSeconds(1))))
        .hasMessageStartingWith("cannot hold a steady load: workload \"l\" has startAfter(...)");
  }

  @Test
  void rejectsPlanOfFixedIterations() {
    Plan fixed = Plans.of(iterations(5), _ -> {});
    assertThatThrownBy(() -> shaped(fixed, new SteadyLoad(10, ofSeconds(1), ofSeconds(1))))
        .hasMessageContaining("has only fixed iterations");
  }

  @Test
  void splitsUsersInProportionAndLeavesEachWorkloadOne() {
    assertThat(split(404)).containsExactly(300, 100, 4);
    assertThat(split(808)).containsExactly(600, 200, 8);
    assertThat(split(20)).containsExactly(15, 4, 1);
    assertThat(split(3)).containsExactly(1, 1, 1);
  }

  private static List<Integer> split(int total) {
    Plan plan =
        Plan.named("office")
            .load("readers", users(0).rampTo(300, ofSeconds(9)))
            .scenario("read", _ -> {})
            .load("writers", users(100).hold(ofSeconds(9)))
            .scenario("write", _ -> {})
            .load("admins", users(4).hold(ofSeconds(9)))
            .scenario("manage", _ -> {})
            .build();
    return shaped(plan, new SteadyLoad(total, ofSeconds(1), ofSeconds(1))).schedules().stream()
        .map(each -> (int) each.targetAt(1.5))
        .toList();
  }

  @Test
  void rampsUsersOverWholeCyclesWithinTheWarmUp() {
    assertThat(rampSeconds(0, 0)).isEqualTo(5);
    assertThat(rampSeconds(4, 0)).isEqualTo(8);
    assertThat(rampSeconds(60, 0)).isEqualTo(60);
    assertThat(rampSeconds(0, 2)).isEqualTo(2);
    assertThat(rampSeconds(60, 10)).isEqualTo(50);
    assertThat(rampSeconds(0, 60)).as("pacing spreads the first starts").isZero();
  }

  private static long rampSeconds(int journey, int pacing) {
    Plan plan = Plans.of(users(7).hold(ofSeconds(9)).pacing(ofSeconds(pacing)), _ -> {});
    SteadyLoad load = new SteadyLoad(90, ofSeconds(5), ofSeconds(journey), ofSeconds(30));
    Users steady = (Users) profile(shaped(plan, load), 0);
    assertThat(steady.maxUsers()).isEqualTo(90);
    assertThat(steady.pacing()).isEqualTo(ofSeconds(pacing));
    assertThat(steady.duration()).isEqualTo(load.duration());
    return steady.start() == 0 ? steady.stages().getFirst().duration().toSeconds() : 0;
  }

  @Test
  void rejectsInvalidArguments() {
    assertThatThrownBy(() -> new SteadyLoad(0, ofSeconds(1), ofSeconds(1)))
        .hasMessage("steady load must be positive, was 0.0");
    assertThatThrownBy(() -> new SteadyLoad(Double.NaN, ofSeconds(1), ofSeconds(1)))
        .hasMessageStartingWith("steady load must be positive");
    assertThatThrownBy(() -> new SteadyLoad(1, ofSeconds(1), Duration.ZERO))
        .hasMessageStartingWith("settle must be >= 0 and hold must be > 0");
    assertThatThrownBy(() -> new SteadyLoad(1, ofMillis(1).plusNanos(1), ofSeconds(1)))
        .hasMessageStartingWith("settle and hold must be whole milliseconds");
  }

  private static LoadProfile profile(RunPlan run, int load) {
    return run.schedules().get(load).profile();
  }

  static RunPlan shaped(Plan plan, SteadyLoad load) {
    return RunPlan.of(plan, overrides(Optional.of(load)), SteadyLoadTest.class.getClassLoader());
  }

  private static PlanOverrides overrides(Optional<SteadyLoad> load, Threshold... thresholds) {
    return new PlanOverrides(
        1, SettingValues.USUAL, Optional.empty(), load, List.of(thresholds), false);
  }
}
