package io.orcastrike.core.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.leader.Termination.Stage;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.spi.Clock;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TerminationTest {
  private long millis;
  private final Termination termination =
      new Termination(
          new Clock() {
            @Override
            public long nanos() {
              return millis * 1_000_000;
            }

            @Override
            public long wallNanos() {
              return nanos();
            }

            @Override
            public void sleepUntil(long nanos) {
              throw new UnsupportedOperationException();
            }
          });

  @Test
  void leavesTearDownTheTimeThatEarlierStagesDidNotNeed() {
    termination.asked(StopReason.terminated("SIGTERM"));
    assertThat(hang(Stage.TEAR_DOWN)).isEqualTo(5_500);
  }

  @Test
  void leavesTimeForTheResultIfEverythingHangs() {
    termination.asked(StopReason.terminated("SIGTERM"));
    assertThat(Stream.of(Stage.values()).map(this::hang))
        .containsExactly(1_000L, 3_500L, 4_000L, 4_200L, 5_500L, 6_000L);
  }

  @Test
  void setsNoLimitAfterCtrlC() {
    termination.asked(StopReason.stopped("SIGINT"));
    assertThat(hang(Stage.TEAR_DOWN)).isEqualTo(60_000);
  }

  @Test
  void countsFromTheFirstOfGitHubsSignals() {
    termination.asked(StopReason.stopped("SIGINT"));
    millis = 7_500;
    termination.asked(StopReason.terminated("SIGTERM"));
    assertThat(hang(Stage.TEAR_DOWN)).isEqualTo(8_500);
  }

  /** Returns when the wait is given up; after a minute at the latest. */
  private long hang(Stage stage) {
    BooleanSupplier overdue = termination.begin(stage);
    while (!overdue.getAsBoolean() && millis < 60_000) {
      millis++;
    }
    return millis;
  }
}
