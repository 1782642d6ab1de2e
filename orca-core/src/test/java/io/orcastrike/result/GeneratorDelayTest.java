package io.orcastrike.result;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GeneratorDelayTest {

  @Test
  void addsLateStartsAndLateWakeUps() {
    assertThat(new GeneratorDelay(micros(700), micros(200)).percentile(95)).hasNanos(900_000);
  }

  private static Distribution micros(long value) {
    DistributionBuilder builder = new DistributionBuilder();
    builder.record(value);
    return builder.build();
  }
}
