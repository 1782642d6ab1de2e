package io.orcastrike.probes.internal.jfr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.probes.internal.jfr.Events.Limit;
import io.orcastrike.probes.internal.jfr.Events.Throttling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventsTest {
  /** In each of ten slices of 100 ms, some processors use up the quota and then stand still. */
  @ParameterizedTest
  @CsvSource({"1, 40, 0.6", "2, 40, 0.8", "8, 720, 0.1"})
  void countsThrottledTimeOnceForAllProcessors(int processors, int quotaMillis, double seconds) {
    long nanos = 10 * (processors * 100L - quotaMillis) * 1_000_000;
    Throttling now = new Throttling(17, 5 + nanos);

    assertThat(now.secondsSince(new Throttling(7, 5), new Limit(quotaMillis / 1e3, 0.1)))
        .isCloseTo(seconds, within(1e-9));
  }

  @Test
  void limitsThrottledTimeToThrottledSlices() {
    Throttling then = new Throttling(7, 0);
    Throttling now = new Throttling(11, 900_000_000);

    assertThat(now.secondsSince(then, Limit.UNKNOWN)).isCloseTo(0.4, within(1e-9));
  }
}
