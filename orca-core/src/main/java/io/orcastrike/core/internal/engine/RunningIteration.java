package io.orcastrike.core.internal.engine;

import io.orcastrike.core.internal.load.Grace;

/**
 * An iteration as the drone sees it, which watches it and may end it.
 *
 * <p>Safe for use by many threads.
 */
interface RunningIteration {
  /** Records a running iteration as interrupted, and interrupts it, also if it is cleaning up. */
  void abort();

  /** Records a running iteration as interrupted, and interrupts it once. */
  boolean cutOff(long now);

  /**
   * Cuts off the iteration if it is stuck or its grace period is over, and aborts it if it has not
   * ended some time after that.
   *
   * @param sinceLoad nanoseconds since the load ended for its user
   * @param isStopped whether the run was stopped early
   */
  void endIfOverdue(Grace grace, long now, long sinceLoad, boolean isStopped);

  /** Cuts off the iteration if its request is stuck by the rule for an aborted run. */
  void failIfStuck(long now);

  boolean isPolling();

  long due();

  long number();

  /** Tells whether it waits for the end of the load. */
  boolean holds();

  boolean isOwnThread();

  boolean wasCutOff();

  /** Tells whether it has ended, and has no time left to clean up. */
  boolean isOutOfTime();
}
