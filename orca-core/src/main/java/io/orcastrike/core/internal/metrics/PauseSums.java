package io.orcastrike.core.internal.metrics;

import java.time.Duration;

/**
 * The pauses of one drone's share of a workload that were due to end during its measured load, and
 * the time that its users lost to failures.
 *
 * <p>Immutable.
 *
 * @param lateMillis by how much they ended late, in total
 * @param failedMillis the part of the measured load that users spent in failed requests, in the
 *     waits after failures, and away for good
 */
public record PauseSums(long count, long lateMillis, long failedMillis) {
  /** No pauses. */
  public static final PauseSums NONE = new PauseSums(0, 0, 0);

  /** Returns the pauses that were added to the earlier sums. */
  PauseSums since(PauseSums earlier) {
    return new PauseSums(
        Math.max(0, count - earlier.count),
        Math.max(0, lateMillis - earlier.lateMillis),
        Math.max(0, failedMillis - earlier.failedMillis));
  }

  /** Returns the total delay in seconds, or 0 if the mean delay is within the tolerated lag. */
  public double lateSeconds(Duration maxLag) {
    long ignored = Math.max(maxLag.toNanos() / 1_000, DelayHistory.Delay.PROMPT_MICROS);
    return lateMillis * 1e3 > (double) count * ignored ? lateMillis / 1e3 : 0;
  }
}
