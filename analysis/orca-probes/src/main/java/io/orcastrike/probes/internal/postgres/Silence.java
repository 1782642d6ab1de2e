package io.orcastrike.probes.internal.postgres;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the periods in which a database did not answer.
 *
 * <p>One timeout proves nothing: Orca itself may have been paused, or a firewall may have dropped
 * that connection. Then a new connection is answered at once. So a silence counts only if the next
 * attempt has to wait as well. It lasts from the reading that timed out until the next answer.
 *
 * <p>Used by one thread at a time.
 */
final class Silence {
  /** Far more than a login takes, even on a busy machine. */
  private static final Duration CONFIRMING_WAIT = Duration.ofSeconds(2);

  private final BiConsumer<Instant, Instant> periods;

  /** The start of what is not reported yet; null while the database answers. */
  private @Nullable Instant from;

  private boolean isConfirmed;
  private int unconfirmed;

  /** Takes the receiver of each period's start and end. A long silence comes in adjacent parts. */
  Silence(BiConsumer<Instant, Instant> periods) {
    this.periods = periods;
  }

  /** Notes a reading, or an attempt to connect, that got no answer. */
  void timedOut(Instant asked, Instant now) {
    if (from == null) {
      from = asked;
      unconfirmed++;
    } else {
      report(from, asked, now);
    }
  }

  /** Notes an answer, even a refusal. */
  void answered(Instant asked, Instant now) {
    if (from != null) {
      report(from, asked, now);
    }
    from = null;
    isConfirmed = false;
  }

  private void report(Instant start, Instant asked, Instant now) {
    if (!isConfirmed && !now.isBefore(asked.plus(CONFIRMING_WAIT))) {
      isConfirmed = true;
      unconfirmed--;
    }
    if (isConfirmed) {
      periods.accept(start, now);
      from = now;
    }
  }

  /** Tells whether nothing has been answered since the last timeout. */
  boolean lasts() {
    return from != null;
  }

  /** Returns how many timeouts belong to no period. */
  int unconfirmed() {
    return unconfirmed;
  }
}
