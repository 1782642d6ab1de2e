package io.orcastrike.core;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whole runs whose workloads start later, on several drones. */
@Timeout(60)
@Tag("slow")
class LateWorkloadsTest {
  private final List<Integer> turns = new CopyOnWriteArrayList<>();

  /** Notes its turn when it begins and when it ends. The first iteration outlasts the others. */
  private Scenario turn(int turn) {
    return it -> {
      turns.add(turn);
      Script.step(it);
      it.pause(ofMillis(it.number() == 0 ? 300 : 10));
      turns.add(turn);
    };
  }

  private static Orca.Builder run(Plan.Builder plan) {
    return new Script().plan(_ -> plan.build()).run().drones(3);
  }

  @Test
  void startsEachWorkloadWhenAllJourneysOfTheOneBeforeHaveEnded() throws Exception {
    Plan.Builder plan =
        Plan.named("in turn")
            .load("last", iterations(7).users(2))
            .startAfter("users")
            .scenario("d", turn(4))
            .load("first", iterations(2))
            .scenario("a", turn(1))
            .load("arrivals", arrivalRate(perSecond(15)).hold(ofMillis(200)))
            .startAfter("first")
            .scenario("b", turn(2))
            .load("users", users(2).hold(ofSeconds(1)))
            .startAfter("arrivals")
            .scenario("c", turn(3));

    RunReport report = run(plan).start().await();

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
    assertThat(turns).isSorted().contains(1, 2, 3, 4);
    assertThat(report.workloads().get("arrivals").iterationTotals().succeeded()).isEqualTo(3);
    assertThat(report.workloads().get("last").iterationTotals().succeeded()).isEqualTo(7);
    assertThat(Durations.seconds(report.workloads().get("arrivals").loadTime()))
        .isCloseTo(0.2, within(1e-3));
    assertThat(report.workloads().keySet())
        .filteredOn(name -> report.workloads().get(name).lateStart().isPresent())
        .containsOnly("arrivals", "users", "last");
  }

  @Test
  void countsWaitingWorkloadsAsNotReachedWhenStopped() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    Plan.Builder plan =
        Plan.named("stopped")
            .load("first", arrivalRate(perSecond(5)).hold(ofHours(1)))
            .scenario("a", _ -> begun.countDown())
            .load("after", arrivalRate(perSecond(5)).hold(ofSeconds(20)))
            .startAfter("first")
            .scenario("b", Script::step)
            .load("delayed", iterations(7).users(2))
            .startAfter(ofHours(1))
            .scenario("c", Script::step);

    try (Run run = run(plan).start()) {
      begun.await();
      run.stop("enough");
      RunReport report = run.await();

      assertThat(report.iterationTotals().balanced()).isTrue();
      assertThat(report.iterationTotals().undelivered()).isZero();
      assertThat(report.workloads().get("after").iterationTotals().notReached()).isEqualTo(100);
      assertThat(report.workloads().get("delayed").iterationTotals().notReached()).isEqualTo(7);
    }
  }

  @Test
  void doesNotPassIfTheMaximumDurationLeavesNoTimeForAWorkload() throws Exception {
    Plan.Builder plan =
        Plan.named("cut")
            .load("first", iterations(2))
            .scenario("a", Script::step)
            .load("late", users(2).hold(ofSeconds(1)))
            .startAfter(ofHours(2))
            .scenario("b", Script::step)
            .load("later", iterations(5))
            .startAfter("late")
            .scenario("c", Script::step);

    RunReport report = run(plan).maxDuration(ofHours(1)).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.reasons())
        .containsExactly(
            "workload \"late\" did not start within the run's maximum duration",
            "workload \"later\" did not start within the run's maximum duration");
    assertThat(report.workloads().get("later").iterationTotals().notReached()).isEqualTo(5);
  }

  @Test
  void endsOnceAllUsersOfTheLastWorkloadHaveLeft() throws Exception {
    Plan.Builder plan =
        Plan.named("soak")
            .load("first", iterations(2))
            .scenario("a", Script::step)
            .load("staff", users(2).hold(ofHours(1)))
            .startAfter("first")
            .scenario("b", it -> it.leave("wrong password"));

    RunReport report = run(plan).start().await();

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.FAILED);
    assertThat(report.faults()).contains(new Fault.EndedWithoutUsers());
    assertThat(report.iterationTotals().balanced()).isTrue();
  }

  @Test
  void reportsRowsThatRanOutAlthoughAllOtherUsersLeft() throws Exception {
    Plan.Builder plan =
        Plan.named("soak")
            .load("fed", users(3).hold(ofHours(1)))
            .scenario("a", Script::step)
            .feed(Feeder.of("rows", List.of(1, 2, 3)).once())
            .load("staff", users(2).hold(ofHours(1)))
            .startAfter(ofSeconds(1))
            .scenario("b", it -> it.leave("wrong password"));

    RunReport report = run(plan).start().await();

    assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.faults(Fault.RunFailed.class)).singleElement().asString().contains("rows");
    assertThat(report.faults()).contains(new Fault.EndedWithoutUsers());
  }
}
