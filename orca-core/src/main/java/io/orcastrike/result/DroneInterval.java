package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.Optional;

/**
 * One drone's measurements for an interval. Each iteration and step is counted in exactly one
 * interval of one drone, so the intervals add up to the run's totals.
 *
 * <p>Immutable.
 */
@Experimental
public non-sealed interface DroneInterval extends RecordedInterval {
  /** Returns the drone's index in the team, from 0. */
  int drone();

  /** Returns the drone's display name. */
  String name();

  /** Returns the id of the drone process, new for each start. */
  String process();

  /** Returns the number that identifies the interval within the process; all its parts share it. */
  long number();

  /** Returns which part of the interval it is, from 0. One step can be in several parts. */
  int part();

  /** Returns the measured iterations and steps that ended. They have no throughput. */
  Stats measured();

  /** Returns those of the warm-up; otherwise as {@link #measured}. */
  Stats warmUp();

  /** Returns the iterations that were due, begun, dropped and ended. */
  IterationTotals iterationTotals();

  /** Tells whether it is the last part of an interval with very many steps. */
  boolean isLastPart();

  /** Returns the drone's own statistics; only set in the last part. */
  DroneStats stats();

  /** A drone's own statistics. */
  @Experimental
  interface DroneStats {
    /** Returns the microseconds that iterations started late, excluding warm-up. */
    Distribution lagMicros();

    /** Returns the microseconds that a virtual thread woken every 10 ms woke late. */
    Distribution wakeUpLagMicros();

    /** Returns the worst per-second values; empty if it reported none. */
    Optional<DroneHealth> health();

    /** Returns how many {@linkplain Interval#users users} the drone had at the end. */
    long users();
  }
}
