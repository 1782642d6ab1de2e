package io.orcastrike.core.internal.metrics;

/**
 * The pauses of a workload that were due to end during its measured load.
 *
 * <p>Immutable.
 *
 * @param millis their total length, including the delays
 * @param lateMillis by how much they ended late, in total
 */
public record PauseSums(long count, long millis, long lateMillis) {
  /** No pauses. */
  public static final PauseSums NONE = new PauseSums(0, 0, 0);

  /** Returns the sums of both. */
  public PauseSums plus(PauseSums other) {
    return new PauseSums(count + other.count, millis + other.millis, lateMillis + other.lateMillis);
  }
}
