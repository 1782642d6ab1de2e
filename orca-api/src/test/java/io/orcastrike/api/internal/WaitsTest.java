package io.orcastrike.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WaitsTest {

  @Test
  void goesOnAfterASliceHasRunOut() throws Exception {
    AtomicInteger slices = new AtomicInteger();

    assertThat(Waits.inSlices(Duration.ofSeconds(1), _ -> slices.incrementAndGet() == 2)).isTrue();
    assertThat(slices).hasValue(2);
  }

  @Test
  void givesUpAfterTheWholeTime() throws Exception {
    AtomicLong waited = new AtomicLong();

    assertThat(Waits.inSlices(Duration.ofSeconds(1), nanos -> waited.addAndGet(nanos) < 0))
        .isFalse();
    assertThat(waited).hasValue(1_000_000_000L);
  }
}
