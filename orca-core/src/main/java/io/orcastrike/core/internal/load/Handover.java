package io.orcastrike.core.internal.load;

/**
 * The transfer of a lost drone's load to others. It covers the numbers due from an instant on,
 * except any that the lost drone may have reached.
 *
 * <p>Immutable.
 *
 * @param instant nanoseconds from T0, by which the lost drone has stopped
 * @param known how many load changes the drone is known to have received in time
 */
record Handover(long instant, int known) {
  /** Returns the first number handed over. */
  long first(Arrivals arrivals) {
    return arrivals.reached(instant, known);
  }
}
