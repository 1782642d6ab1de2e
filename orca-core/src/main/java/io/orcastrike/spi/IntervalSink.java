package io.orcastrike.spi;

import io.orcastrike.result.Delivery;
import io.orcastrike.result.RecordedInterval;

/**
 * A sink that stores all recorded intervals of a run externally. Intervals are buffered in the
 * run's folder, so {@link #recorded} may block and retry without slowing the load or the leader. It
 * is interrupted once the run is over and the time limit for {@link #ended} has passed. Missing
 * intervals can be delivered later from the run's folder, any number of times. A sink must
 * therefore recognize duplicates by the intervals' identity.
 */
public interface IntervalSink extends ResultSink {

  /**
   * Wraps any sink so that it is {@linkplain #isRequired required}. A sink that takes no intervals
   * has nothing to check, and its delivery is complete once {@link #ended} has returned. A failure
   * in {@link #concluded} comes too late to count.
   */
  static IntervalSink required(ResultSink sink) {
    return new RequiredSink(sink);
  }

  /** Returns true, since {@link #delivery} describes one run. */
  @Override
  default boolean keepsRunState() {
    return true;
  }

  /**
   * Checks before a run whether results can be delivered. A failure causes a warning, or prevents
   * the run if the sink {@link #isRequired}.
   *
   * @throws Exception with the reason and a remedy
   */
  void check() throws Exception;

  /** Tells whether a run needs this sink in order to start and to count as complete. */
  boolean isRequired();

  /** Receives each interval once, between {@link #started} and {@link #ended}. */
  void recorded(RecordedInterval interval) throws Exception;

  /** Returns the delivery status so far. May be called from any thread. */
  Delivery delivery();
}
