package io.orcastrike.junit;

import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate.WhenFull;
import io.orcastrike.api.Plan;
import io.orcastrike.fixtures.StubClient;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Whose fault it is: a run is INVALID for what the generator did, never for what the target did.
 */
@Timeout(120)
class TrustTest {

  @Test
  void healthyRunOnThreeDronesIsValid() throws Exception {
    Patience.untilUndisturbed(
        () -> {
          try (StubServer server = StubServer.start(StubScript.after(Duration.ofMillis(5)));
              StubClient client = new StubClient(server)) {
            var load = Truth.rate(500, Duration.ofSeconds(4));

            RunReport report = LoadTestRunner.run(Truth.run(Truth.calls(load, client).build()));

            assertThat(report).passed().hasNoErrors();
            assertThat(report).dropped().isZero();
            assertThat(server.log()).hasSize(2_000);
          }
        });
  }

  @Test
  void doesNotBlameGeneratorForSlowTarget() throws Exception {
    Patience.untilUndisturbed(
        () -> {
          try (StubServer server = StubServer.start(StubScript.after(Duration.ofSeconds(1)));
              StubClient client = new StubClient(server)) {
            var load = Truth.rate(100, Duration.ofSeconds(3)).maxInFlight(60, WhenFull.DROP);

            RunReport report = LoadTestRunner.run(Truth.run(Truth.calls(load, client).build()));

            assertThat(report).doesNotHaveVerdict(Verdict.INVALID).isBalanced();
            assertThat(report.totals().dropped().limit()).isGreaterThan(80);
            assertThat(report.totals().dropped().generator()).isZero();
            assertThat(report).started().isEqualTo(server.log().size());
          }
        });
  }

  @Test
  @Tag("machine")
  void unreachableRateMakesRunInvalid() throws Exception {
    Plan plan =
        Plan.named("too much")
            .load("load", Truth.rate(8_000_000, Duration.ofSeconds(3)))
            .scenario("nothing", it -> {})
            .build();

    RunReport report = LoadTestRunner.run(Truth.run(plan).drones(1));

    assertThat(report)
        .hasVerdict(Verdict.INVALID)
        .hasReason("the drones could not keep up")
        .isBalanced();
    assertThat(report).planned().isEqualTo(24_000_000);
  }

  @Test
  @Tag("machine")
  void cpuSaturationMakesRunInvalid() throws Exception {
    int processors = Runtime.getRuntime().availableProcessors();
    Plan plan =
        Plan.named("burning")
            .load("load", Truth.rate(150 * processors, Duration.ofSeconds(2)))
            .scenario("burn", it -> burn(Duration.ofMillis(10)))
            .threshold(p95("burn").below(Duration.ofMillis(250)))
            .build();

    RunReport report = LoadTestRunner.run(Truth.run(plan));

    assertThat(report)
        .hasVerdict(Verdict.INVALID)
        .hasReason("give the drones more CPU")
        .isBalanced();
    assertThat(report.thresholds().getFirst())
        .extracting(ThresholdResult::expression, ThresholdResult::state)
        .containsExactly("p95(burn) < 250 ms", ThresholdResult.State.UNDECIDED);
  }

  @Test
  void lateDroneStillStartsDueIterations() throws Exception {
    Plan plan =
        Plan.named("late")
            .load("load", Truth.rate(200, Duration.ofSeconds(2)))
            .scenario("nothing", it -> {})
            .threshold(p95("nothing").below(Duration.ofMillis(100)))
            .build();

    RunReport report = LoadTestRunner.run(Truth.run(plan).clock(new LateClock()));

    assertThat(report).hasVerdict(Verdict.INVALID).isBalanced().started().isEqualTo(400);
    assertThat(report.thresholds().getFirst())
        .extracting(ThresholdResult::state, ThresholdResult::explanation)
        .containsExactly(ThresholdResult.State.UNDECIDED, "generator lag could explain it");
  }

  /** Wakes those who start arrivals 0.4 s late. */
  private static final class LateClock implements Clock {
    private final Clock system = Clock.system();

    @Override
    public long nanos() {
      return system.nanos();
    }

    @Override
    public long wallNanos() {
      return system.wallNanos();
    }

    @Override
    public void sleepUntil(long nanos) throws InterruptedException {
      boolean starts = Thread.currentThread().getName().equals("orca-arrivals-load");
      system.sleepUntil(starts ? nanos + 400_000_000 : nanos);
    }
  }

  private static void burn(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() < end) {
      Thread.onSpinWait();
    }
  }
}
