package io.orcastrike.core.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaderLagTest {
  private final LeaderLag lag = new LeaderLag();
  private int second;
  private long idleNanos;

  /** Lets ten seconds pass, in which the newest figures have the given age. */
  private void pass(double idleShare, int age) {
    for (int i = 0; i < 10; i++) {
      second++;
      idleNanos += (long) (idleShare * 1e9);
      Duration received = Duration.ofSeconds(Math.max(0, second - age));
      lag.update(Duration.ofSeconds(second), received, idleNanos);
    }
  }

  @Test
  void reportsABusyLeaderWithOldFigures() {
    pass(0.05, 8);

    assertThat(lag.isBehind()).isTrue();
    assertThat(lag.warning(true).orElseThrow())
        .contains("up to 8 s late", "aborted", "more free processors");
  }

  @Test
  void doesNotWarnIfNoAbortHadToWait() {
    pass(0.05, 8);

    assertThat(lag.isBehind()).isTrue();
    assertThat(lag.warning(false)).isEmpty();
  }

  @Test
  void doesNotBlameTheLeaderForAnOutage() {
    pass(0.9, 1);
    pass(0.9, 30);
    assertThat(lag.isBehind()).isFalse();
    pass(0, 12); // it catches up

    assertThat(lag.isBehind()).isTrue();
    assertThat(lag.warning(true)).isEmpty();
  }

  @Test
  void acceptsABusyLeaderThatKeepsUp() {
    pass(0, 2);

    assertThat(lag.warning(true)).isEmpty();
  }

  @Test
  void keepsTheWarningAfterTheLeaderHasCaughtUp() {
    pass(0.9, 1);
    pass(0, 12);
    pass(0, 7);
    pass(0.5, 1);

    assertThat(lag.isBehind()).isFalse();
    assertThat(lag.warning(true).orElseThrow()).contains("up to 12 s late");
  }

  @Test
  void doesNotCountTheWaitForDronesAsIdleTime() {
    idleNanos = Duration.ofMinutes(5).toNanos();
    lag.update(Duration.ZERO, Duration.ZERO, idleNanos);

    lag.update(Duration.ofSeconds(6), Duration.ZERO, idleNanos);

    assertThat(lag.isBehind()).isTrue();
  }
}
