package io.orcastrike.probes.internal.jfr;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.probes.internal.jfr.Events.Throttling;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class EventsTest {
  @Test
  void limitsThrottledTimeToThrottledSlices() {
    Throttling then = new Throttling(Instant.EPOCH, 100, 7, 0);
    Throttling now = new Throttling(Instant.EPOCH.plusSeconds(1), 110, 11, 900_000_000);

    assertThat(now.secondsSince(then)).isEqualTo(0.4);
  }
}
