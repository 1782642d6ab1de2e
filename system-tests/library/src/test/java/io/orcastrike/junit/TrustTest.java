package io.orcastrike.junit;

import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate.WhenFull;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.fixtures.StubClient;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A run is INVALID only for faults of the generator, never for those of the target. */
@Timeout(120)
class TrustTest {

  @Test
  void healthyRunOnThreeDronesIsValid() throws Exception {
    var load = Truth.rate(100, Duration.ofSeconds(4));

    RunReport report = new Lockstep().runCalls(load, _ -> 10, _ -> true);

    assertThat(report).passed().hasNoErrors();
    assertThat(report).droppedIterations().isZero();
    assertThat(report).succeededIterations().isEqualTo(400);
  }

  /** With the default limit on lag. Needs an otherwise idle machine. */
  @Test
  @Tag("long")
  void healthyRunInRealTimeIsValid() throws Exception {
    try (StubServer server =
            StubServer.start(StubScript.after(Duration.ofMillis(5)), Clock.system());
        StubClient client = new StubClient(server)) {
      var load = Truth.rate(500, Duration.ofSeconds(4));

      RunReport report = LoadTestRunner.run(Truth.run(Truth.calls(load, client).build()));

      assertThat(report).passed().hasNoErrors();
      assertThat(report).droppedIterations().isZero();
      assertThat(server.log()).hasSize(2_000);
    }
  }

  @Test
  void doesNotBlameGeneratorForSlowTarget() throws Exception {
    var load = Truth.rate(100, Duration.ofSeconds(3)).maxInFlight(60, WhenFull.DROP);

    // The first 60 arrivals take all places, which are free again from 1.5 s on.
    RunReport report = new Lockstep().runCalls(load, _ -> 1_490, number -> number % 150 < 60);

    assertThat(report).hasVerdict(Verdict.FAILED).isBalanced();
    assertThat(report.faults(Fault.LoadNotGenerated.class)).isEmpty();
    assertThat(report.iterationTotals().dropped())
        .isEqualTo(new IterationTotals.Dropped(180, 0, 0));
    assertThat(report).startedIterations().isEqualTo(120);
  }

  @Test
  @Tag("machine")
  void unreachableRateMakesRunInvalid() throws Exception {
    Plan plan =
        Plan.named("too much")
            .load("load", Truth.rate(8_000_000, Duration.ofSeconds(3)))
            .scenario("nothing", _ -> {})
            .build();

    RunReport report = LoadTestRunner.run(Truth.run(plan).drones(1));

    assertThat(report)
        .hasVerdict(Verdict.INVALID)
        .hasReason("iterations never started")
        .isBalanced();
    assertThat(report).plannedIterations().isEqualTo(24_000_000);
  }

  @Test
  @Tag("machine")
  void cpuSaturationMakesRunInvalid() throws Exception {
    int processors = Runtime.getRuntime().availableProcessors();
    Plan plan =
        Plan.named("burning")
            .load("load", Truth.rate(150 * processors, Duration.ofSeconds(2)))
            .scenario("burn", _ -> burn(Duration.ofMillis(10)))
            .threshold(p95().below(Duration.ofMillis(250)))
            .build();

    RunReport report = LoadTestRunner.run(Truth.run(plan));

    assertThat(report)
        .hasVerdict(Verdict.INVALID)
        .hasReason("give Orca more free CPU")
        .isBalanced();
    assertThat(report.thresholds().getFirst())
        .extracting(ThresholdResult::expression, ThresholdResult::state)
        .containsExactly("p95 < 250 ms", ThresholdResult.State.UNDECIDED);
  }

  @Test
  void lateDroneStillStartsDueIterations() throws Exception {
    Plan plan =
        Plan.named("late")
            .load("load", Truth.rate(200, Duration.ofSeconds(2)))
            .scenario("nothing", _ -> {})
            .threshold(p95().below(Duration.ofMillis(100)))
            .build();
    Lockstep lockstep = new Lockstep();
    Orca.Builder late = lockstep.builder(plan).clock(new LateClock(lockstep.clock()));

    RunReport report = lockstep.run(late, Duration.ofSeconds(2), 0);

    assertThat(report)
        .hasVerdict(Verdict.INVALID)
        .hasThreshold("p95 < 100 ms", ThresholdResult.State.UNDECIDED)
        .hasReason("ms without Orca's own delays");
    assertThat(report).isBalanced().startedIterations().isEqualTo(400);
    ThresholdResult p95 = report.thresholds().getFirst();
    assertThat(p95.state()).isEqualTo(ThresholdResult.State.UNDECIDED);
    assertThat(p95.explanation()).matches("it might be [\\d,.]+ ms without Orca's own delays");
  }

  /** Wakes those who start arrivals 0.4 s late. */
  private record LateClock(Clock clock) implements Clock {
    @Override
    public long nanos() {
      return clock.nanos();
    }

    @Override
    public long wallNanos() {
      return clock.wallNanos();
    }

    @Override
    public void sleepUntil(long nanos) throws InterruptedException {
      boolean starts = Thread.currentThread().getName().equals("orca-arrivals-load");
      clock.sleepUntil(starts ? nanos + 400_000_000 : nanos);
    }
  }

  private static void burn(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() < end) {
      Thread.onSpinWait();
    }
  }
}
