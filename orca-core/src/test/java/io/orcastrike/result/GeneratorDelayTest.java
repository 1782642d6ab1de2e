package io.orcastrike.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.internal.StatsData;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class GeneratorDelayTest {
  private final Stats run =
      StatsData.run(
          List.of(
              StatsData.builder(Stats.Kind.SCENARIO, "checkout")
                  .timesMicros(micros(5_000).plus(micros(23_900)))
                  .build()));
  private final GeneratorDelay delay = new GeneratorDelay(micros(11_900), Distribution.EMPTY);

  @Test
  void warnsWithRoundedTimes() {
    assertThat(delay.warning(run, Duration.ofMillis(10)))
        .contains(
            "the machine that generated the load was busy, so the p95 of \"checkout\" (23.9 ms) may"
                + " be up to 11.9 ms too high; for exact times, give Orca more free CPU");
  }

  @Test
  void addsLateStartsAndLateWakeUps() {
    assertThat(new GeneratorDelay(micros(700), micros(200)).micros(95)).isEqualTo(900);
  }

  @Test
  void isSilentWithinTheAllowedLag() {
    assertThat(delay.warning(run, Duration.ofMillis(20))).isEmpty();
  }

  private static Distribution micros(long value) {
    DistributionBuilder builder = new DistributionBuilder();
    builder.record(value);
    return builder.build();
  }
}
