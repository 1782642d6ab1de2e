package io.orcastrike.probes.internal.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class PauseBudgetTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final PauseBudget budget = new PauseBudget();

  private Duration intervalAfter(int... millis) {
    for (int pause : millis) {
      budget.add(START, Duration.ofMillis(pause));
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
  void keepsToTwoPercentIfFewPausesAreVeryLong() {
    Instant now = START;
    Duration paused = Duration.ZERO;
    for (int dump = 0; dump < 100; dump++) {
      Duration pause = Duration.ofMillis(dump % 5 == 0 ? 700 : 5);
      paused = paused.plus(pause);
      budget.add(now, pause);
      now = now.plus(Collections.max(List.of(budget.interval(), budget.delay(now, Duration.ZERO))));
    }

    assertThat(1.0 * paused.toMillis() / Duration.between(START, now).toMillis())
        .isBetween(0.018, 0.0202);
  }

  @Test
  void recoversWhenDumpsAreCheapAgain() {
    assertThat(intervalAfter(500, 500, 500, 500, 500, 5, 5, 5)).hasSeconds(1);
  }
}
