package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What a workload's iterations may still do when its load has ended. Times are in nanoseconds.
 *
 * <p>Immutable.
 *
 * @param period after which an iteration is interrupted, once its current request has ended
 * @param perRequest after which a request without an answer is stuck, unless it has a longer
 *     timeout
 * @param deadline after which every iteration has been cut off, even if its request had time left
 * @param firstAnswer after which a request is stuck if there is no time to wait at all, and its
 *     step has never succeeded
 */
public record Grace(long period, long perRequest, long deadline, long firstAnswer) {
  private static final long USUAL = Duration.ofSeconds(30).toNanos();

  /** How long arrivals get unless the plan or a maximum duration says otherwise. */
  public static final long JOURNEY = Duration.ofMinutes(10).toNanos();

  /**
   * Lets a client report its own timeout, a failure reach the end of its iteration, and a scenario
   * handle a part of an answer.
   */
  public static final long MOMENT = Duration.ofSeconds(1).toNanos();

  private static final long AFTER_STOP = Duration.ofSeconds(5).toNanos();
  private static final int OVERDUE = 3;

  /** The grace of an aborted run, which only tells stuck requests from young ones. */
  public static final Grace ABORTED = new Grace(0, 0, 0, Duration.ofSeconds(2).toNanos());

  private Grace(long period, long perRequest, long deadline) {
    this(period, perRequest, deadline, USUAL);
  }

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
   * @param maxDuration what is left of the run's when the load starts. After it, only the plan's
   *     grace period is left, or else 30 s
   */
  static Grace of(LoadProfile profile, Optional<Duration> maxDuration) {
    Optional<Long> planned = profile.bounds().grace().map(Duration::toNanos);
    long perRequest = planned.orElse(USUAL);
    if (perRequest < USUAL) {
      return new Grace(perRequest, perRequest, perRequest);
    }
    Grace unbounded =
        patient(planned.orElse(profile instanceof ArrivalRate ? JOURNEY : USUAL), perRequest);
    long deadline =
        Stream.concat(maxDuration.stream(), profile.bounds().maxDuration().stream())
            .mapToLong(
                max ->
                    TimeUnit.NANOSECONDS.convert(
                        max.minus(profile.duration()).plusNanos(perRequest)))
            .reduce(unbounded.deadline, Math::min);
    return new Grace(Math.min(unbounded.period, deadline), perRequest, deadline);
  }

  /** Returns a grace whose last requests get all of their time. */
  private static Grace patient(long period, long perRequest) {
    return new Grace(period, perRequest, period + Math.max(perRequest, JOURNEY + MOMENT));
  }

  /** Returns a grace that shows how long journeys are, however short the plan's own is. */
  Grace awaitingJourneys() {
    return patient(Math.max(period, JOURNEY), Math.max(perRequest, USUAL));
  }

  /** Returns a grace that lets requests finish as usual, since the run goes on anyway. */
  public Grace inRampDown() {
    return patient(period, Math.max(perRequest, USUAL));
  }

  /** Returns a grace that waits only for the requests that are under way when the load ends. */
  Grace endingJourneys() {
    return patient(0, Math.max(perRequest, USUAL));
  }

  /**
   * Returns the grace of a run that was stopped, which does not wait for journeys.
   *
   * @param sinceLoad when it was stopped; 0 if that ended the load
   */
  public Grace stopped(long sinceLoad) {
    return new Grace(
        Math.min(period, sinceLoad + AFTER_STOP),
        Math.min(perRequest, USUAL),
        Math.min(deadline, sinceLoad + undisturbed()));
  }

  /** Returns how long after the load every decision is to wait. */
  public long undisturbed() {
    return Math.min(period, USUAL);
  }

  /**
   * Tells whether a step has lasted so much longer than any that succeeded that it looks lost. Such
   * a poll counts as a request without an answer.
   *
   * @param longestSuccess 0 if none has succeeded
   */
  public static boolean isOverdue(long lasted, long longestSuccess) {
    return longestSuccess > 0 && lasted / OVERDUE > longestSuccess;
  }

  /** Decides about an iteration that is waiting for no request. */
  public Decision decide(long sinceLoad) {
    return sinceLoad < period ? Decision.WAIT : Decision.INTERRUPT;
  }

  /** Tells whether an iteration whose request has just failed gets the time to fail as well. */
  public boolean awaitsFailure(long sinceLoad, long sinceFailure) {
    return sinceLoad < deadline && sinceFailure < MOMENT;
  }

  /**
   * Decides about an iteration that is waiting for a request. If there is no time left to wait for
   * it, it is stuck if it is overdue.
   *
   * @param unanswered for how long the request has had no answer
   * @param timeout the request's own; 0 if it has none
   * @param longestSuccess of its step; 0 if there was none
   */
  public Decision decide(long sinceLoad, long unanswered, long timeout, long longestSuccess) {
    if (sinceLoad >= deadline && looksLost(unanswered, longestSuccess)) {
      return Decision.STUCK;
    }
    if (deadline == 0) { // no request can take all of it, so its time before the end counts
      return longestSuccess == 0 && unanswered >= firstAnswer ? Decision.STUCK : Decision.INTERRUPT;
    }
    long allowance =
        timeout == 0 ? perRequest : Math.max(perRequest, Math.min(timeout, JOURNEY) + MOMENT);
    if (Math.min(sinceLoad, unanswered) >= Math.min(allowance, deadline)) {
      return Decision.STUCK;
    }
    boolean beganInTime = sinceLoad - unanswered <= period;
    return beganInTime && sinceLoad < deadline ? Decision.WAIT : Decision.INTERRUPT;
  }

  /**
   * Decides about an iteration that is reading a response. That gets the time of any request, but
   * it does not fail merely for outlasting a short grace period.
   *
   * @param age the time since the request began
   * @param lasted how long the response is known to have lasted
   */
  public Decision decideArriving(
      long sinceLoad, long age, long lasted, long timeout, long longestSuccess) {
    if (sinceLoad < deadline) {
      return decide(sinceLoad, age, timeout, longestSuccess);
    }
    return looksLost(lasted, longestSuccess) ? Decision.STUCK : Decision.INTERRUPT;
  }

  /**
   * Tells whether a request has lasted at least a moment, and is {@linkplain #isOverdue overdue}.
   */
  public static boolean looksLost(long lasted, long longestSuccess) {
    return lasted >= MOMENT && isOverdue(lasted, longestSuccess);
  }
}
