package io.orcastrike.result;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Something that went wrong in a run, as a value that a program can read. A {@link Notice} puts it
 * into words. Its {@linkplain Kind kind} says which figures it has; the others are empty. Counts
 * cover the whole run after the warm-up, unless the kind says otherwise.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods. Faults with the same
 * values are equal.
 */
public interface Fault {
  /** What went wrong. Later versions may add kinds. */
  enum Kind {
    /**
     * A step failed count of total times. Without a step, the figures are of the scenario's
     * requests.
     */
    STEP_FAILED,
    /**
     * Count of total iterations failed outside of a step, or in an unknown one. The subject is the
     * line in the test.
     */
    ITERATIONS_FAILED,
    /** The check that is the subject failed count of total times. */
    CHECK_FAILED,
    /** Count checks, such as the subject, never passed, but each ran too rarely to fail the run. */
    RARE_CHECKS_FAILED,
    /** A threshold on time failed. The time is the figure that it observed. */
    TOO_SLOW,
    /** The mean time of a step rose from the earlier time to the time. */
    SLOWDOWN,
    /** No request of a workload finished for the time, while the step was waiting. */
    STALL,
    /** Count of total sockets and streams were lost. The subject is their protocol. */
    CONNECTIONS_LOST,
    /**
     * The target ended count of total connections that were held. The subject is their protocol.
     */
    CONNECTIONS_ENDED,
    /** Count of total HTTP requests got no answer, and were retried. */
    REQUESTS_RETRIED,
    /** Count replies answered a request that was already answered. */
    DUPLICATE_REPLIES,
    /** Count of total iterations, warm-up included, were cut off after their grace period. */
    ITERATIONS_INTERRUPTED,
    /** Count of total arrivals were not started. The part is those at the in-flight limit. */
    ARRIVALS_DROPPED,
    /** Users started only count of total iterations. The time is their pacing. */
    PACE_MISSED,
    /** The named drones used up their share of the rows, while others had rows left. */
    ROWS_USED_UP,
    /** The users whose numbers are named had count of their workload's total errors. */
    FEW_USERS_FAILED,
    /** The share of the requests' time was spent waiting for one of Orca's own connections. */
    POOL_WAIT,
    /** A scenario was never measured. */
    SCENARIO_NOT_RUN,
    /** A scenario succeeded without recording a step. */
    NO_STEPS,
    /** There were too many step names to keep apart. */
    TOO_MANY_NAMES,
    /** No request was measured. */
    NOTHING_MEASURED,
    /**
     * Late drones dropped count of total iterations. The subject is the drone that dropped most,
     * and the part is those that it dropped.
     */
    DRONES_LATE,
    /** The drone that is the subject stood still for the time, which is the share of the run. */
    DRONE_FROZEN,
    /** Users lost up to the share of their time because the drones were late. */
    USERS_DELAYED,
    /** The load was valid, but the drones' delays could change the outcome of a threshold. */
    THRESHOLDS_UNDECIDED,
    /** Up to the time of a scenario's p95 may be the drones' own delay. */
    TIMES_INFLATED,
    /** The drone that is the subject used up to the share of its container's CPU limit. */
    CPU_LIMITED,
    /**
     * In the slow seconds, other processes used the share of the CPU of the target's machine. They
     * include Orca, if it runs there. The subject is the probe's source.
     */
    TARGET_MACHINE_BUSY,
    /**
     * Orca's thread dumps paused the JVM that is the subject for the share of the run, warm-up
     * included.
     */
    TARGET_PAUSED_BY_DUMPS,
    /**
     * The drone that is the subject lacked a resource count times, warm-up included. The resource
     * is named {@code FILES}, {@code PORTS}, {@code BUFFERS}, {@code MEMORY} or, for DNS, {@code
     * NAME}.
     */
    DRONE_SHORTAGE,
    /** The drone that is the subject learned of a load change late, and started count too many. */
    STARTED_EARLY,
    /** Count of total failed iterations ran on the drone that is the subject. */
    ONE_DRONE_FAILED,
    /**
     * The named drones were lost. Count of their total unfinished iterations were interrupted, and
     * the others are undelivered. The subject is one whose last results are missing, if any.
     */
    DRONES_LOST,
    /** The run's maximum duration was over before a workload could start. */
    WORKLOAD_NOT_STARTED,
    /**
     * Only count of total fixed iterations, warm-up included, started in their maximum duration.
     */
    OUT_OF_TIME,
    /** Count iterations did not stop when they were interrupted. */
    ITERATIONS_ENDLESS,
    /** Data from a drone is missing. */
    DATA_MISSING,
    /** The counts of the iterations do not balance. */
    UNBALANCED,
    /** A kind that only a later version knows. It occurs only in results read from files. */
    OTHER;

    /** Tells whether it slowed the target down from outside, so that the times may be too high. */
    public boolean disturbsTarget() {
      return this == TARGET_MACHINE_BUSY || this == TARGET_PAUSED_BY_DUMPS;
    }
  }

  /** Returns what went wrong. */
  Kind kind();

  /** Returns the workload in which it happened; empty if it is not about one workload. */
  Optional<String> workload();

  /** Returns the scenario in which it happened; empty if it is not about one scenario. */
  Optional<String> scenario();

  /** Returns the step in which it happened; empty if it is not about one step. */
  Optional<String> step();

  /** Returns the check, drone, protocol or line of code that it is about, if any. */
  Optional<String> subject();

  /** Returns the drones, users or resources that its kind names. */
  List<String> names();

  /** Returns how often it happened. */
  OptionalLong count();

  /** Returns the number that the count is a part of. */
  OptionalLong total();

  /** Returns the part of the count that its kind singles out. */
  OptionalLong part();

  /** Returns a share of time or of CPU, 0 to 1. */
  OptionalDouble share();

  /** Returns how long something took or lasted. */
  Optional<Duration> time();

  /** Returns how long it took before the fault. */
  Optional<Duration> earlierTime();

  /** Returns when it began, in whole seconds from the start of the run, if that is known. */
  Optional<Duration> since();

  /** Returns the HTTP error status of the most frequent failure, if it had one. */
  OptionalInt status();

  /** Returns the message of the most frequent failure, unless it has a status. */
  Optional<String> cause();

  /** Returns how many of the count had that status or cause, if that is known. */
  OptionalLong causeCount();
}
