package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/**
 * One interval of the run's timeline, warm-up included. Starts are counted when they actually
 * happen, and outcomes and times when an iteration or a request ends.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public interface Interval {
  /** Returns the interval's first second of the run. */
  int fromSecond();

  /** Returns the interval's end second, exclusive. */
  int toSecond();

  /** Returns how many iterations were due. */
  long dueIterations();

  /** Returns how many iterations began. */
  long startedIterations();

  /** Returns how many iterations succeeded. */
  long succeededIterations();

  /** Returns how many iterations failed. */
  long failedIterations();

  /** Returns how many iterations were dropped, whatever the cause. */
  long droppedIterations();

  /**
   * Returns how many users there were at the end of the interval, including those who were between
   * two iterations or still leaving. Each arrival that had not ended is a user.
   */
  long users();

  /** Returns the times of the iterations that succeeded, in microseconds. */
  Distribution iterationTimesMicros();

  /** Returns the times of the requests that succeeded, in microseconds. */
  Distribution requestTimesMicros();

  /**
   * Returns how many requests succeeded, as a {@linkplain Stats#throughput throughput} counts them.
   */
  long succeededRequests();

  /** Returns how many requests failed. */
  long failedRequests();

  /** Merges this interval with a later one. */
  Interval join(Interval later);

  /** Returns how many seconds it spans. */
  default int seconds() {
    return toSecond() - fromSecond();
  }
}
