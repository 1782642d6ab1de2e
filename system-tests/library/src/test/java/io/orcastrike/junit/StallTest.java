package io.orcastrike.junit;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static java.time.Duration.ofMillis;

import io.orcastrike.result.RunReport;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A target that answers at once, but stalls 2 s once in a 20 s run at 100/s. Who arrives x s into
 * the stall waits 2 s - x; that is every tenth of the run's arrivals, evenly from 0 to 2 s. So 5%
 * of all responses are longer than 1 s, 1% than 1.8 s, and the longest is 2 s. The clock waits for
 * each arrival, so the run ends only if arrivals go on during the stall.
 */
@Timeout(120)
class StallTest {

  @Test
  void measuresFullLengthOfStall() throws Exception {
    RunReport report =
        new Lockstep()
            .runCalls(
                Truth.rate(100, Duration.ofSeconds(20)),
                number -> number >= 800 && number < 1_000 ? (1_000 - number) * 10 : 0,
                number -> true);

    assertThat(report).passed().isComplete().isBalanced().hasNoErrors();
    assertThat(report).dropped().isZero();
    assertThat(report).succeeded().isEqualTo(2_000);
    // Times have three digits.
    assertThat(report).iterations().p90().isZero();
    assertThat(report).iterations().p95().isBetween(ofMillis(1_000), ofMillis(1_001));
    assertThat(report).iterations().p99().isBetween(ofMillis(1_800), ofMillis(1_802));
    assertThat(report).iterations().max().isBetween(ofMillis(2_000), ofMillis(2_002));
  }
}
