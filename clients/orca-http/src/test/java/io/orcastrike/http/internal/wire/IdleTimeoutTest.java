package io.orcastrike.http.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdleTimeoutTest {
  private final IdleTimeout timeout = new IdleTimeout();

  @Test
  void forgetsAnEarlyCloseThatTheFirstTrialOutlives() {
    timeout.closedAfter(300, false);
    timeout.outlived();

    assertThat(timeout.learned()).isEqualTo(IdleTimeout.UNKNOWN);
  }

  @Test
  void keepsTheShorterTimeOfTwoServersThatTakeTurns() {
    timeout.closedAfter(1_000, false);
    for (int i = 0; i < 20; i++) {
      timeout.closedAfter(1_000, true);
      timeout.outlived();

      assertThat(timeout.learned()).isEqualTo(1_000);
    }
  }

  @Test
  void forgetsAConfirmedTimeThatSixTrialsInARowOutlive() {
    timeout.closedAfter(1_000, true);
    for (int i = 0; i < 6; i++) {
      timeout.outlived();
    }

    assertThat(timeout.learned()).isEqualTo(IdleTimeout.UNKNOWN);
  }
}
