package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What became of a {@linkplain io.orcastrike.api.Plan.Builder#disrupt disruption}, and how soon the
 * service was back. The threshold on its recovery is among the run's other thresholds.
 *
 * <p>A moment is counted from the start of the run. A request counts in the second in which it
 * ended, so all times but those of the code are whole seconds.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public interface DisruptionResult {
  /** Returns the disruption's name. */
  String name();

  /** Returns its planned start, which is also that of its excused period. */
  Duration start();

  /** Returns how long the service may take to recover, which is as long as the excused period. */
  Duration limit();

  /** Returns how far its code has come. */
  State state();

  /**
   * Returns when its code began, which is after the {@link #start} if the leader was late. It is
   * empty if the code has not begun, and in results before format 13.
   */
  Optional<Duration> begunAt();

  /** Returns when its code returned or threw; empty if it has done neither. */
  Optional<Duration> endedAt();

  /** Returns what its code threw, with secrets masked; empty unless it threw. */
  Optional<String> thrown();

  /**
   * Returns the time from its start until a request showed that the service had recovered, which
   * can exceed the limit. It is zero if the service showed no trouble, and empty if the run does
   * not show that the service is back. During a run, it can still grow or become empty again.
   */
  Optional<Duration> recoveryTime();

  /**
   * Returns the time from its start until the end of the last trouble; empty if the {@link
   * #recoveryTime} is. The service recovered between the two, which differ if requests were rare.
   */
  Optional<Duration> minRecoveryTime();

  /** Returns how many requests failed from its start until the service had recovered. */
  long failedRequests();

  /** Returns the start of the first second in which one of those requests failed, if any did. */
  Optional<Duration> failedFrom();

  /** Returns the end of the last second in which one of those requests failed, if any did. */
  Optional<Duration> failedUntil();

  /**
   * Returns the figures of what ended in its excused period, which {@link RunReport#measured}
   * leaves out. They have no points.
   */
  Stats excused();

  /**
   * Returns the checks of its excused period, which {@link RunReport#checks} leaves out. Results
   * before format 13 have none.
   */
  List<CheckResult> excusedChecks();

  /**
   * Returns the sockets and streams of its excused period, which {@link RunReport#connections}
   * leaves out. Results before format 13 have none.
   */
  List<ConnectionResult> excusedConnections();

  /**
   * Returns the counters of its excused period, which {@link RunReport#counters} leaves out.
   * Results before format 13 have none.
   */
  Map<String, Long> excusedCounters();

  /** Tells whether its code was called. */
  default boolean hasBegun() {
    return state() != State.SKIPPED && state() != State.NOT_BEGUN;
  }

  /** Returns when its excused period ends. */
  default Duration excusedUntil() {
    return start().plus(limit());
  }

  /** Tells whether it has begun, and a moment is in its excused period. */
  default boolean excuses(Duration moment) {
    return hasBegun() && moment.compareTo(start()) >= 0 && moment.compareTo(excusedUntil()) < 0;
  }

  /** Returns when the service had recovered; empty if the {@link #recoveryTime} is. */
  default Optional<Duration> recoveredAt() {
    return recoveryTime().map(start()::plus);
  }

  /** How far the code of a disruption has come. */
  @Experimental
  enum State {
    /** The run leaves it out, with its threshold and its excused period, as a smoke run does. */
    SKIPPED,
    /**
     * Its time has not come, the run was stopped before, the leader was too late for it, or the
     * code of an earlier disruption still ran.
     */
    NOT_BEGUN,
    /**
     * Its code still runs. In a report, it did so when Orca stopped waiting, or the leader died.
     */
    UNFINISHED,
    /** Its code has returned. */
    RETURNED,
    /** Its code threw an exception. */
    THREW
  }
}
