package io.orcastrike.samples.shop;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static java.time.Duration.ofMillis;

import io.orcastrike.core.Orca;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.junit.LoadTestRunner;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whole runs, on three drones. */
@Tag("machine")
@Timeout(90)
class ShopRunTest {
  /** A machine that builds is busy: what is asked here is not whether it is fit to measure on. */
  private static final Duration BUSY = Duration.ofSeconds(1);

  @Test
  void runsAllShopperSteps() throws Exception {
    RunReport report = run(new FreezeProofClock(), Map.of("rate", "40", "duration", "6s"));

    assertThat(report).isBalanced().hasNoErrors();
    assertThat(report).checkRate("has items").isEqualTo(1);
    assertThat(report).scenario("checkout").step("pay").hasNoErrors();
    assertThat(report).scenario("export").iterations().count().isGreaterThan(30);
    assertThat(report).counter("orders").isPositive();
  }

  /**
   * One shopper at a time on each drone is stuck inside, too few to move a percentile. The wait of
   * those who could not start is in the time of their first request.
   */
  @Test
  void timesIncludeWaitOfShoppersWhoCouldNotStart() throws Exception {
    RunReport report =
        run(
            Clock.system(),
            Map.of(
                "rate", "60",
                "duration", "8s",
                "thinkTime", "0s",
                "maxInFlight", "3",
                "stall", "2s",
                "stallAt", "3s"));

    assertThat(report).hasVerdict(Verdict.FAILED).isBalanced().hasNoErrors();
    assertThat(report).hasThreshold("p95 < 500 ms", State.FAILED);
    assertThat(report).scenario("browse").p95().isGreaterThan(ofMillis(250));
    assertThat(report).scenario("browse").p99().isGreaterThan(ofMillis(1_500));
    assertThat(report).scenario("browse").step(Stats.WAITING).p99().isGreaterThan(ofMillis(1_000));
  }

  private static RunReport run(Clock clock, Map<String, String> parameters)
      throws InterruptedException {
    return LoadTestRunner.run(
        Orca.test(ShopTest::new).drones(3).parameters(parameters).maxLag(BUSY).clock(clock));
  }
}
