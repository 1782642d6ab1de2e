package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What a workload's iterations may still do when its load has ended. Times are in nanoseconds.
 *
 * <p>Immutable.
 *
 * @param period after which an iteration that is making progress is interrupted
 * @param perRequest after which a request without an answer is stuck, unless it has a longer
 *     timeout
 * @param isFirm whether the period also ends a request that has time left
 */
public record Grace(long period, long perRequest, boolean isFirm) {
  private static final long USUAL = Duration.ofSeconds(30).toNanos();
  private static final long JOURNEY = Duration.ofMinutes(10).toNanos();

  /** Lets a client report its own timeout, which says more and which the test may catch. */
  private static final long AFTER_TIMEOUT = Duration.ofSeconds(1).toNanos();

  private static final int OVERDUE = 3;

  /** What becomes of an iteration that is still running. */
  public enum Decision {
    /** It may go on. */
    WAIT,
    /** Its request has failed, and so has the iteration. */
    STUCK,
    /** It is cut off, which is no failure. */
    INTERRUPT
  }

  /**
   * Returns the grace of a profile.
   *
   * @param maxDuration of the run, which bounds the wait for journeys as well
   */
  static Grace of(LoadProfile profile, Optional<Duration> maxDuration) {
    Optional<Duration> bound =
        Stream.concat(maxDuration.stream(), profile.bounds().maxDuration().stream())
            .min(Comparator.naturalOrder());
    if (profile.bounds().grace().isPresent()) {
      long planned = profile.bounds().grace().get().toNanos();
      return new Grace(planned, planned, planned < USUAL || bound.isPresent());
    }
    long spare =
        bound
            .map(max -> TimeUnit.NANOSECONDS.convert(max.minus(profile.duration())))
            .orElse(JOURNEY);
    long period = profile instanceof ArrivalRate ? USUAL + Math.min(spare, JOURNEY - USUAL) : USUAL;
    return new Grace(period, USUAL, bound.isPresent() && spare < JOURNEY);
  }

  /**
   * Tells whether a poll has lasted so much longer than any that succeeded that its job looks lost.
   * It then counts as a request without an answer.
   *
   * @param longestSuccess 0 if none has succeeded
   */
  public static boolean isOverdue(long polled, long longestSuccess) {
    return longestSuccess > 0 && polled / OVERDUE > longestSuccess;
  }

  /** Returns a grace that shows how long journeys are, however short the plan's own is. */
  Grace awaitingJourneys() {
    return new Grace(Math.max(period, JOURNEY), Math.max(perRequest, USUAL), false);
  }

  /** Returns a grace that waits only for the requests that are under way when the load ends. */
  Grace endingJourneys() {
    return new Grace(0, Math.max(perRequest, USUAL), false);
  }

  /** Returns the grace of a run that was stopped, which does not wait for journeys. */
  public Grace stopped() {
    return new Grace(Math.min(period, USUAL), Math.min(perRequest, USUAL), true);
  }

  /** Returns how long after the load the last iteration ends at the latest. */
  public long longest() {
    return isFirm ? period : period + allowance(JOURNEY);
  }

  /** Returns how long after the load every decision is to wait. */
  public long undisturbed() {
    return Math.min(period, USUAL);
  }

  /** Decides about an iteration that is waiting for no request. */
  public Decision decide(long sinceLoad) {
    return sinceLoad < period ? Decision.WAIT : Decision.INTERRUPT;
  }

  /**
   * Decides about an iteration that is waiting for a request. One that already looks stuck when the
   * period ends gets the rest of its time.
   *
   * @param unanswered for how long the request has had no answer
   * @param timeout the request's own; 0 if it has none
   */
  public Decision decide(long sinceLoad, long unanswered, long timeout) {
    if (period == 0 && isFirm) { // no request can take all of it, so its time before the end counts
      return unanswered >= Math.max(USUAL, timeout) ? Decision.STUCK : Decision.INTERRUPT;
    }
    long waited = Math.min(sinceLoad, unanswered);
    if (waited >= (isFirm ? Math.min(period, allowance(timeout)) : allowance(timeout))) {
      return Decision.STUCK;
    }
    boolean isAwaited = waited >= (period == 0 ? sinceLoad : USUAL);
    return !isFirm && isAwaited ? Decision.WAIT : decide(sinceLoad);
  }

  private long allowance(long timeout) {
    return timeout == 0
        ? perRequest
        : Math.max(perRequest, Math.min(timeout, JOURNEY) + AFTER_TIMEOUT);
  }
}
