package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * When a threshold failed. A period describes a failure, and never decides one.
 *
 * <p>A threshold on a percentile or a share allows some bad cases, such as 5% for a p95. Its period
 * is the stretch of seconds in which the bad cases exceeded that allowance by the most. For any
 * other threshold, it begins with the first window, or other measurement, that failed, and lasts
 * while the next ones fail too. A request counts in the second in which it ended, but a failure
 * that a stall led to begins with that stall.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public interface FailurePeriod {
  /** The most {@link #bursts} that are listed. */
  int MAX_BURSTS = 100;

  /** Returns when it began, in whole seconds since the start of the run. */
  Duration from();

  /**
   * Returns when it ended, in whole seconds since the start of the run. It is empty if the failure
   * lasted to the end of the load or, during a run, until now.
   */
  Optional<Duration> until();

  /**
   * Returns the planned arrivals a second of all workloads in its first second. It is 0 if only
   * users ran, and if the period began after the load, as that of timeouts can.
   */
  double arrivalRate();

  /** Returns the planned users of all workloads in that second; 0 if there were only arrivals. */
  long users();

  /**
   * Tells whether the service recovered: the period ended at least 5 s before the load did, and in
   * those last 5 s requests succeeded and every threshold held. It is false if the run does not
   * show that, and always while the run is in progress. Errors also end if the users who got them
   * leave, so look for {@link Fault.UsersLeft} too.
   */
  boolean recovered();

  /** Tells whether the planned load had not changed in the 5 s before it began. */
  boolean beganInSteadyLoad();

  /**
   * Returns when each burst began, if the threshold failed in several separate bursts; otherwise it
   * is empty. It lists the first 100 of the whole run, including those outside this period.
   */
  List<Duration> bursts();
}
