package io.orcastrike.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.internal.SeriesStatsData;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class GeneratorDelayTest {
  private static final SeriesKey CHECKOUT =
      new SeriesKey("load", "checkout", "", IterationOutcome.SUCCEEDED, false);

  private final List<SeriesStats> series =
      List.of(new SeriesStatsData(CHECKOUT, micros(23_900), micros(12_000), 0));
  private final GeneratorDelay delay = new GeneratorDelay(micros(11_900), Distribution.EMPTY);

  @Test
  void warnsWithRoundedTimes() {
    assertThat(delay.warnings(series, Duration.ofMillis(10)))
        .containsExactly("checkout: p95 is 24 ms, including about 12 ms of generator lag");
  }

  @Test
  void isSilentWithinTheAllowedLag() {
    assertThat(delay.warnings(series, Duration.ofMillis(20))).isEmpty();
  }

  private static Distribution micros(long value) {
    DistributionBuilder builder = new DistributionBuilder();
    builder.record(value);
    return builder.build();
  }
}
