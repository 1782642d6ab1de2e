package io.orcastrike.probes.internal.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PauseBudgetTest {
  private final PauseBudget budget = new PauseBudget();

  private Duration intervalAfter(int... millis) {
    for (int pause : millis) {
      budget.add(Duration.ofMillis(pause));
    }
    return budget.interval();
  }

  @Test
  void ignoresTwoLongPausesAmongFive() {
    assertThat(intervalAfter(10, 10, 10, 2_748, 459)).hasSeconds(2);
  }

  @Test
  void allowsTwoPercentIfMostPausesAreLong() {
    assertThat(intervalAfter(10, 10, 200, 200, 200)).hasSeconds(10);
  }

  @Test
  void protectsJvmWhoseDumpsAreAllExpensive() {
    assertThat(intervalAfter(500, 500, 500)).hasSeconds(25);
    assertThat(intervalAfter(500, 500)).hasSeconds(100);
  }

  @Test
  void recoversWhenDumpsAreCheapAgain() {
    assertThat(intervalAfter(500, 500, 500, 500, 500, 5, 5, 5)).hasSeconds(1);
  }
}
