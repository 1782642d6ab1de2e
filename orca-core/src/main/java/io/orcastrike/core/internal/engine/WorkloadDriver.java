package io.orcastrike.core.internal.engine;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Starts the iterations of a workload on a drone.
 *
 * <p>Implementations are safe for use by many threads.
 */
interface WorkloadDriver {

  /** Begins, on threads of its own that inherit the caller's context class loader. */
  void start();

  /** Stops starting iterations. */
  void stop();

  /** Tells whether it has stopped starting iterations. */
  boolean isStopped();

  /** Returns the failure that ended it early, if any. */
  Optional<Throwable> failure();

  /**
   * Returns how many of its iterations never became due, so were neither started nor dropped. For a
   * user profile, counts the one that found no row, or is empty. Final once stopped.
   */
  OptionalLong notReached();
}
