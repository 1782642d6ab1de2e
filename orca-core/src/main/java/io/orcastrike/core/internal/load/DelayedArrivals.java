package io.orcastrike.core.internal.load;

/**
 * The arrivals of a workload that starts later than the run.
 *
 * @param own due times from the workload's own start
 * @param start of the workload, in nanoseconds from T0
 */
record DelayedArrivals(Arrivals own, long start) implements Arrivals {
  @Override
  public long total() {
    return own.total();
  }

  @Override
  public long dueNanos(long number) {
    return start + own.dueNanos(number);
  }
}
