package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Selector;
import java.util.Map;

/**
 * The load in one second of a run. In a run of more than two hours, a slot has several seconds.
 *
 * <p>Immutable.
 */
@Experimental
public interface LoadSlot {
  /** Returns the second of the run at which the slot begins. */
  int fromSecond();

  /** Returns the second at which the next slot begins. */
  int toSecond();

  /** Returns how many iterations started. */
  long started();

  /** Returns how many users were running at the slot's end. */
  long users();

  /** Returns how many requests ended. An iteration without steps counts as one. */
  long requests();

  /** Returns how many of those requests failed. */
  long failed();

  /** Returns the p95 of those requests in the slot's slowest second, in seconds. */
  double latency();

  /**
   * Returns the total time of those requests, in seconds. The time that a wait shares with its
   * trigger counts once.
   */
  double waited();

  /**
   * Returns how many of the slot's seconds were about as slow as its slowest one. A second in which
   * no request ended may count too.
   */
  int slowSeconds();

  /**
   * Returns the same three figures for each scenario and step with a threshold of its own, and for
   * the slot's 20 slowest request names. Those have the scope {@link Selector.Scope#EACH_REQUEST}.
   */
  Map<Selector, Part> parts();

  /**
   * The {@linkplain LoadSlot#latency latency}, {@linkplain LoadSlot#waited total time} and
   * {@linkplain LoadSlot#slowSeconds slow seconds} of some of the requests.
   */
  @Experimental
  record Part(double latency, double waited, int slowSeconds) {
    /** Creates the figures of a single second. */
    public Part(double latency, double waited) {
      this(latency, waited, 1);
    }
  }

  /**
   * Returns the figures of one of the {@link #parts}, or of {@link Selector#ALL}. Any other part
   * has no time.
   */
  default Part part(Selector of) {
    return of.equals(Selector.ALL)
        ? new Part(latency(), waited(), slowSeconds())
        : parts().getOrDefault(of, new Part(0, 0, seconds()));
  }

  /** Returns the slot's length. */
  default int seconds() {
    return toSecond() - fromSecond();
  }
}
