package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.metrics.PauseSums;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The schedule of a workload that starts later, and a drone's share of it. */
@Timeout(30)
class LateLoadTest {
  private static final long SECOND = 1_000_000_000L;
  private static final ArrivalRate TEN = arrivalRate(perSecond(10)).hold(ofSeconds(10));

  private static Plan.Builder two(LoadProfile first, LoadProfile second) {
    return Plan.named("plan")
        .load("first", first)
        .scenario("a", _ -> {})
        .load("second", second)
        .scenario("b", _ -> {});
  }

  @Test
  void shiftsDueTimesWithoutChangingThem() {
    RunPlan plan = Plans.runPlan(two(TEN, TEN.poisson()).startAfter("first").build());
    Arrivals atOnce = Plans.runPlan(two(TEN, TEN.poisson()).build()).schedule("second").arrivals();

    Arrivals late = plan.with(Map.of("first", 12_345L)).schedule("second").arrivals();

    assertThat(late.total()).isEqualTo(atOnce.total());
    for (long number = 0; number < late.total(); number++) {
      assertThat(late.dueNanos(number)).isEqualTo(12_345 + atOnce.dueNanos(number));
    }
  }

  @Test
  void endsWithTheRunsMaximumDuration() {
    RunPlan plan =
        RunPlan.of(
                two(iterations(1), TEN).startAfter("first").startAfter(ofSeconds(1)).build(),
                new PlanOverrides(0, 1, Optional.of(ofSeconds(7))),
                getClass().getClassLoader())
            .with(Map.of("first", 2 * SECOND));

    assertThat(plan.duration()).isEqualTo(ofSeconds(7));
    assertThat(plan.schedule("second").planned()).hasValue(40);
  }

  @Test
  void addsUpOnlyRatesThatCanCoincide() {
    assertThat(highestRate(two(TEN, TEN).startAfter(ofSeconds(9)))).isEqualTo(20);
    assertThat(highestRate(two(TEN, TEN).startAfter(ofSeconds(10)))).isEqualTo(10);
    assertThat(highestRate(two(TEN, TEN).startAfter("first"))).isEqualTo(10);
  }

  private static double highestRate(Plan.Builder plan) {
    return Plans.runPlan(plan.build()).highestRate();
  }

  @Test
  void distinguishesPlansByTheirStarts() {
    assertThat(
            List.of(
                two(iterations(1), iterations(1)),
                two(iterations(1), iterations(1)).startAfter("first"),
                two(iterations(1), iterations(1)).startAfter(ofSeconds(1))))
        .map(
            plan -> Plans.runPlan(plan.build()).canonical().stream().map(PlanLine::values).toList())
        .doesNotHaveDuplicates();
  }

  @Test
  void plansOnlyItsOwnShareOfAFollower() {
    Bench bench = new Bench(two(iterations(1), TEN).startAfter("first").build(), 0, 2);
    bench.load.start();
    bench.at(0).until(() -> bench.load.finished().contains("first"));

    bench.load.follow("first", 2 * SECOND);

    assertThat(bench.stop().counts().checkBalance().notReached()).isEqualTo(50);
  }

  @Test
  void countsTheTimeThatUsersLoseByALateAnnouncement() {
    Bench bench =
        Bench.started(
            two(iterations(1), LoadProfile.users(3).hold(ofSeconds(2)))
                .startAfter("first")
                .build());
    bench.at(0).until(() -> bench.load.finished().contains("first"));
    bench.at(5_000);

    bench.load.follow("first", SECOND);
    assertThat(bench.ended().drone().pauses()).containsEntry("second", new PauseSums(3, 6_000, 0));
  }

  @Test
  void ignoresAStartWhileTheWorkloadBeforeStillRuns() {
    Bench bench = Bench.started(two(TEN, TEN).startAfter("first").build());

    bench.load.follow("first", 0);

    assertThat(bench.stop().counts().checkBalance().notReached()).isEqualTo(200);
    assertThat(bench.ended().drone().stoppedMicros()).containsOnlyKeys("first");
  }
}
