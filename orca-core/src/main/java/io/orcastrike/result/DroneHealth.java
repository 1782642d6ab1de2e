package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/**
 * A drone's resource usage over a period.
 *
 * <p>Immutable.
 */
public interface DroneHealth {
  /** Returns the CPU time of the process divided by its quota, 0 to 1. */
  double cpuShare();

  /** Returns the share of the time spent in garbage collection, 0 to 1. */
  double gcShare();

  /** Returns the heap in use at the end. */
  long heapMegabytes();

  /** Returns the higher value of each figure. */
  @Experimental
  DroneHealth worst(DroneHealth other);
}
