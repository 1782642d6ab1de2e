package io.orcastrike.probes.internal.threads;

import java.time.Duration;
import java.util.Arrays;

/**
 * Decides from the latest pauses how often a JVM can afford a dump.
 *
 * <p>A busy machine makes some pauses far longer than the dump's own work, and none shorter. So the
 * shortest tells what a dump costs, and the median limits the harm if most are longer.
 *
 * <p>Safe for use by many threads.
 */
final class PauseBudget {
  // Shares of the time.
  private static final double FOR_SHORTEST = 0.005;
  private static final double FOR_MEDIAN = 0.02;

  private static final Duration ASSUMED_AT_FIRST = Duration.ofMillis(2);

  private final long[] latestNanos = new long[5];
  private int oldest;

  PauseBudget() {
    Arrays.fill(latestNanos, ASSUMED_AT_FIRST.toNanos());
  }

  synchronized void add(Duration pause) {
    latestNanos[oldest] = pause.toNanos();
    oldest = (oldest + 1) % latestNanos.length;
  }

  /** Returns the mean time to leave between two dumps. */
  synchronized Duration interval() {
    long[] sorted = Arrays.stream(latestNanos).sorted().toArray();
    return Duration.ofNanos(
        Math.round(Math.max(sorted[0] / FOR_SHORTEST, sorted[sorted.length / 2] / FOR_MEDIAN)));
  }
}
