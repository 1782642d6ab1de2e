package io.orcastrike.core.internal.drone;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.internal.DroneHealthData;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HealthSamplerTest {

  @Test
  void computesSharesWhenNoTimeElapsed() {
    long now = System.nanoTime();
    HealthSampler health = new HealthSampler(now);
    for (DroneHealth sample :
        new DroneHealth[] {health.sample(now), health.sample(now + 1_000_000)}) {
      assertThat(sample.cpuShare()).isBetween(0.0, 1.0);
      assertThat(sample.gcShare()).isBetween(0.0, 1.0);
      assertThat(sample.heapMegabytes()).isPositive();
    }
  }

  @Test
  void countsNoCollectionDuringWhichTheClockStoodStill() {
    HealthSampler running = new HealthSampler(0);
    HealthSampler stopped = new HealthSampler(0);

    for (int i = 0; i < 3; i++) {
      System.gc();
    }

    assertThat(running.sample(Duration.ofHours(1).toNanos()).gcShare()).isPositive();
    // Each collector counts in whole milliseconds.
    assertThat(stopped.sample(0).gcShare()).isLessThan(0.003);
  }

  @Test
  void measuresCpuAgainstALimitThatCanBeReached() {
    HealthSampler limited = new HealthSampler(0, OptionalDouble.of(1e-6));
    DroneHealth busy =
        Stream.generate(() -> limited.sample(0))
            .limit(10_000_000)
            .filter(each -> each.cpuShare() > 0)
            .findFirst()
            .orElseThrow();

    assertThat(busy.cpuShare()).isEqualTo(1);
    assertThat(busy.cpuLimit()).hasValue(1e-6);
    assertThat(new HealthSampler(0, OptionalDouble.of(1e6)).sample(0).cpuLimit()).isEmpty();
  }

  @Test
  void reportsWorstValueOfEachMetric() {
    assertThat(new DroneHealthData(0.9, 0.1, 5).worst(new DroneHealthData(0.2, 0.3, 7)))
        .isEqualTo(new DroneHealthData(0.9, 0.3, 7));
  }
}
