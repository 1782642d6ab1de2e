package io.orcastrike.core.internal.leader;

import io.orcastrike.api.internal.Formats;
import java.time.Duration;
import java.util.Optional;

/**
 * Notices when the leader cannot keep up with its drones: its newest figures are old, although it
 * is nearly always busy. When the drones or the transport are late, the leader is idle instead.
 *
 * <p>Used by one thread at a time.
 */
final class LeaderLag {
  private static final Duration MAX_AGE = Duration.ofSeconds(5);

  /** Over how long the leader's idle time is measured. */
  private static final Duration PERIOD = Duration.ofSeconds(5);

  private static final double MIN_IDLE_SHARE = 0.2;

  private Duration periodStart = Duration.ZERO;
  private long idleBefore;
  private Duration ageBefore = Duration.ZERO;
  private boolean isBehind;
  private Duration worst = Duration.ZERO;

  /**
   * Updates the state, at most once in each period.
   *
   * @param elapsed since the start of the load
   * @param received the latest second that the leader has received from any drone
   * @param idleNanos how long it has waited for messages, in all
   */
  void update(Duration elapsed, Duration received, long idleNanos) {
    Duration period = elapsed.minus(periodStart);
    if (elapsed.isZero() || period.compareTo(PERIOD) >= 0) {
      Duration age = elapsed.minus(received);
      boolean isBusy = idleNanos - idleBefore < MIN_IDLE_SHARE * period.toNanos();
      isBehind = isBusy && age.compareTo(MAX_AGE) > 0;
      // A leader that is catching up, as after an outage, is not too slow.
      if (isBehind && age.compareTo(ageBefore) > 0 && age.compareTo(worst) > 0) {
        worst = age;
      }
      ageBefore = age;
      periodStart = elapsed;
      idleBefore = idleNanos;
    }
  }

  boolean isBehind() {
    return isBehind;
  }

  /**
   * Returns a warning if the leader was too slow at any time, and that bore on the run. No figure
   * depends on when it is read, so only an abort can come too late.
   *
   * @param hadToAbort whether a threshold that aborts the run has failed
   */
  Optional<String> warning(boolean hadToAbort) {
    return worst.isZero() || !hadToAbort
        ? Optional.empty()
        : Optional.of(
            ("Orca read its measurements up to %s late, so the load may have gone on for that long"
                 + " after a threshold should have aborted it; give Orca more free processors, or"
                 + " use fewer request names")
                .formatted(Formats.duration(Duration.ofSeconds(worst.toSeconds()))));
  }
}
