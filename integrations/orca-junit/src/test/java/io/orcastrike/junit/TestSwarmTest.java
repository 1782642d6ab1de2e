package io.orcastrike.junit;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Plan;
import io.orcastrike.core.Run;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.fixtures.TestDrone;
import io.orcastrike.fixtures.TestSwarm;
import io.orcastrike.result.DroneLoss;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.testkit.ProgressWatch;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests runs whose drones are stopped, killed or disconnected. */
@Timeout(60)
@Tag("machine")
class TestSwarmTest {
  private final Queue<Long> numbers = new ConcurrentLinkedQueue<>();
  private final Semaphore iterations = new Semaphore(0);

  private TestSwarm swarm(int drones, Duration length) throws Exception {
    return TestSwarm.of(
        drones,
        () ->
            _ ->
                Plan.named("steady")
                    .load("load", arrivalRate(perSecond(60)).hold(length))
                    .scenario(
                        "work",
                        it -> {
                          it.step("note", () -> numbers.add(it.number()));
                          iterations.release();
                        })
                    .build());
  }

  @Test
  void passesWithoutFaults() throws Exception {
    try (TestSwarm swarm = swarm(3, ofSeconds(1))) {
      RunReport report = LoadTestRunner.run(swarm.test());

      assertThat(report).passed().isBalanced().isComplete().hasNoWarnings();
      assertThat(report).succeededIterations().isEqualTo(60);
    }
  }

  @Test
  void endsRunAndNamesKilledDrone() throws Exception {
    try (TestSwarm swarm = swarm(3, ofSeconds(30))) {
      Run run = swarm.test().start();
      iterations.acquire(30);
      swarm.drone(2).kill();
      RunReport report = run.await();

      assertThat(report).hasVerdict(Verdict.NOT_COMPLETED).hasReason("drone-2 was lost");
      assertThat(report).isBalanced();
      assertThat(report.losses()).extracting(DroneLoss::drone).containsExactly("drone-2");
      assertThat(report).plannedIterations().isEqualTo(1_800);
      assertThat(numbers).doesNotHaveDuplicates();
    }
  }

  @Test
  void continuesWithoutKilledDrone() throws Exception {
    try (TestSwarm swarm = swarm(3, ofSeconds(4))) {
      Run run = swarm.test().onLoss(LossPolicy.carryOn(0.5)).start();
      iterations.acquire(20);
      swarm.drone(3).kill();
      RunReport report = run.await();

      assertThat(report).doesNotHaveVerdict(Verdict.NOT_COMPLETED).hasWarning("drone-3 was lost");
      assertThat(report).isBalanced();
      assertThat(report).plannedIterations().isEqualTo(240);
      assertThat(report).succeededIterations().isGreaterThanOrEqualTo(160); // of the two, all
      assertThat(report.iterationTotals().undelivered()).isPositive();
    }
  }

  @Test
  void reportsJourneysThatStoppedDroneCutOff() throws Exception {
    assertThat(afterLosingJourneys(TestDrone::stop))
        .hasReason("the run continued without drone-3, which ended with 6 iterations interrupted");
  }

  @Test
  void reportsJourneysThatKilledDroneCutOff() throws Exception {
    assertThat(afterLosingJourneys(TestDrone::kill))
        .hasReason(
            "the run continued without drone-3, which ended with 6 iterations interrupted; what"
                + " happened after the last report is unknown");
  }

  /** Loses one of three drones while its six users think. The others think until it is lost. */
  private static RunReport afterLosingJourneys(Consumer<TestDrone> lose) throws Exception {
    ProgressWatch watch = new ProgressWatch();
    AtomicBoolean isLost = new AtomicBoolean();
    Plan plan =
        Plan.named("journeys")
            .load("load", users(18).hold(ofSeconds(1)).grace(ofSeconds(50)))
            .scenario(
                "visit",
                it -> {
                  it.step("home", () -> {});
                  while (!isLost.get() || it.user() % 3 == 2) { // the third drone's never finish
                    it.pause(ofMillis(100));
                  }
                })
            .build();
    try (TestSwarm swarm = TestSwarm.of(3, () -> _ -> plan)) {
      Run run = swarm.test().onLoss(LossPolicy.carryOn(0.5)).sink(watch).start();
      watch.await(progress -> progress.iterationTotals().started() == 18);
      lose.accept(swarm.drone(3));
      watch.await(progress -> !progress.losses().isEmpty());
      isLost.set(true);
      RunReport report = run.await();

      assertThat(report).hasVerdict(Verdict.INCONCLUSIVE).isBalanced();
      assertThat(report).succeededIterations().isEqualTo(12);
      return report;
    }
  }

  @Test
  void losesNothingWhenPartitionHeals() throws Exception {
    try (TestSwarm swarm = swarm(2, ofSeconds(3))) {
      Run run = swarm.test().start();
      iterations.acquire(40);
      swarm.drone(1).link().cutOff();
      iterations.acquire(30); // half a second, of the 1.5 s after which it would be lost
      swarm.drone(1).link().reconnect();
      RunReport report = run.await();

      assertThat(report).passed().isBalanced().isComplete();
      assertThat(report).succeededIterations().isEqualTo(180);
      assertThat(report.losses()).isEmpty();
    }
  }

  @Test
  void resendsLostAndLateMessages() throws Exception {
    try (TestSwarm swarm = swarm(2, ofSeconds(2))) {
      swarm.leaderLink().lose(0.2);
      swarm.drone(1).link().delay(ofMillis(100));
      swarm.drone(2).link().lose(0.2);
      RunReport report = LoadTestRunner.run(swarm.test());

      assertThat(report).isBalanced().isComplete();
      assertThat(report).succeededIterations().isEqualTo(120);
    }
  }

  @Test
  void progressWatchAwaitsCondition() throws Exception {
    ProgressWatch watch = new ProgressWatch();
    try (TestSwarm swarm = swarm(2, ofSeconds(30))) {
      Run run = swarm.test().sink(watch).start();
      assertThat(watch.await(now -> now.iterationTotals().succeeded() > 0).drones()).hasSize(2);
      swarm.drone(1).stop();
      RunReport report = run.await();

      assertThat(report).hasVerdict(Verdict.NOT_COMPLETED).hasReason("drone-1 was lost");
      assertThatThrownBy(() -> watch.await(_ -> false))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("the run ended first");
      assertThatThrownBy(() -> swarm.drone(3)).hasMessage("drone number must be 1 to 2, was 3");
    }
  }
}
