package io.orcastrike.probes.internal.threads;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;

/**
 * Decides from the latest pauses how often a JVM can afford a dump.
 *
 * <p>A busy machine makes some pauses far longer than the dump's own work, and none shorter. So the
 * shortest tells what a dump costs, and the median limits the harm if most are longer. Beyond that,
 * every pause is a debt: no dump follows until the pauses are back within 2% of the time.
 *
 * <p>Safe for use by many threads.
 */
final class PauseBudget {
  // Shares of the time.
  private static final double FOR_SHORTEST = 0.005;
  private static final double LIMIT = 0.02;

  private static final Duration ASSUMED_AT_FIRST = Duration.ofMillis(2);

  /** How much quiet time can be saved up, so that one longer pause leaves no gap. */
  private static final Duration MAX_CREDIT = Duration.ofSeconds(5);

  private final long[] latestNanos = new long[5];
  private int oldest;
  private Instant paidAt = Instant.EPOCH;

  PauseBudget() {
    Arrays.fill(latestNanos, ASSUMED_AT_FIRST.toNanos());
  }

  synchronized void add(Instant time, Duration pause) {
    paidAt = time.plus(delay(time, pause));
    latestNanos[oldest] = pause.toNanos();
    oldest = (oldest + 1) % latestNanos.length;
  }

  /** Returns how long the next dump must wait after a further pause; negative if it need not. */
  synchronized Duration delay(Instant now, Duration pause) {
    Duration debt =
        paidAt.isAfter(now.minus(MAX_CREDIT))
            ? Duration.between(now, paidAt)
            : MAX_CREDIT.negated();
    return debt.plusNanos(Math.round(pause.toNanos() / LIMIT));
  }

  /** Returns the mean time to leave between two dumps. */
  synchronized Duration interval() {
    long[] sorted = Arrays.stream(latestNanos).sorted().toArray();
    return Duration.ofNanos(
        Math.round(Math.max(sorted[0] / FOR_SHORTEST, sorted[sorted.length / 2] / LIMIT)));
  }
}
