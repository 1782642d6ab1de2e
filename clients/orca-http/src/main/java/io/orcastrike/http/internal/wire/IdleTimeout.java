package io.orcastrike.http.internal.wire;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * What a client has learned about the time after which an origin closes an idle connection: the
 * shortest rest that a close has ended lately.
 *
 * <p>A restart or a crash teaches a time that is too short, and a client that avoids longer rests
 * would never notice. So one connection at a time is put on <em>trial</em>: it rests until the
 * server closes it. If it outlives the learned time by far, that time is forgotten.
 *
 * <p>Safe for use by many threads. Times are in nanoseconds.
 */
final class IdleTimeout {
  static final long UNKNOWN = Long.MAX_VALUE;

  /** Some servers, such as Tomcat and gunicorn, look for idle connections only once a second. */
  private static final long TICK = Duration.ofSeconds(1).toNanos();

  /** A close counts until this many trials have ended after it, or at most twice as many. */
  private static final int TRIALS = 3;

  private volatile long learned = UNKNOWN;
  private long recent = UNKNOWN;
  private int trials;
  private boolean isConfirmed;
  private long nextTrial = System.nanoTime();

  /** Returns the time, or {@link #UNKNOWN}. */
  long learned() {
    return learned;
  }

  /** Notes that the server closed a connection after this rest. */
  synchronized void closedAfter(long rest, boolean wasTrial) {
    learned = Math.min(learned, rest);
    recent = Math.min(recent, rest);
    if (wasTrial) {
      isConfirmed = true;
      endTrial();
    }
  }

  /**
   * Begins a trial, unless one is under way or nothing has been learned.
   *
   * @param restingSince the {@link System#nanoTime} of the connection's last response
   * @return the {@link System#nanoTime} at which the trial ends
   */
  synchronized OptionalLong beginTrial(long restingSince) {
    if (learned == UNKNOWN || System.nanoTime() - nextTrial < 0) {
      return OptionalLong.empty();
    }
    nextTrial = restingSince + 2 * learned + TICK;
    return OptionalLong.of(nextTrial);
  }

  /**
   * Notes that a connection was still open at the end of its trial. If other trials have confirmed
   * the time, it may just have reached another server behind the same address.
   */
  synchronized void outlived() {
    if (isConfirmed) {
      endTrial();
    } else {
      learned = UNKNOWN;
      recent = UNKNOWN;
    }
    isConfirmed &= learned != UNKNOWN;
  }

  private void endTrial() {
    nextTrial = System.nanoTime();
    if (++trials % TRIALS == 0) {
      learned = recent;
      recent = UNKNOWN;
    }
  }
}
