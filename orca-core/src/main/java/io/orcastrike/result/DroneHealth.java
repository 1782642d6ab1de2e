package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.OptionalDouble;

/**
 * A drone's resource usage over a period.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public interface DroneHealth {
  /**
   * Returns the CPU time of the process as a share of its limit, or else of all processors, 0 to 1.
   */
  double cpuShare();

  /** Returns the CPU limit of the drone's container in processors, such as 0.25, if it has one. */
  OptionalDouble cpuLimit();

  /** Returns the share of the time spent in garbage collection, 0 to 1. */
  double gcShare();

  /** Returns the heap in use at the end. */
  long heapMegabytes();

  /** Returns the higher value of each figure, and the lower limit. */
  DroneHealth worst(DroneHealth other);
}
