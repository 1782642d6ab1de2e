package io.orcastrike.core.internal.protocol;

/**
 * How far from T0 a drone's load began, by the leader's clock. It compares the clock offset used at
 * the start with better measurements from the following seconds.
 *
 * <p>Used by one thread at a time.
 */
final class StartSkew {
  private final long offsetAtStart;
  private long later;
  private long bound;

  /** Starts from the initial clock offset and its error bound, in nanoseconds. */
  StartSkew(long offsetAtStart, long bound) {
    this.offsetAtStart = offsetAtStart;
    this.bound = bound;
  }

  /** Takes a later measurement, if it is better. */
  void measured(long offset, long errorBound) {
    if (errorBound <= bound) {
      later = offset - offsetAtStart;
      bound = errorBound;
    }
  }

  /** Returns the final report corrected to the leader's clock. */
  Message.FinalReport of(Message.FinalReport last) {
    return last.skewed(later / 1_000, (bound + 999) / 1_000);
  }
}
