package io.orcastrike.report.compare;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Selector;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * How the time of a request differs between the two builds of a pair. Immutable. Later versions may
 * add components.
 *
 * @param key the request, or a scenario without steps
 * @param oldMillis the median of the old build's successes; empty if it has none
 * @param ratio the new build's times divided by the old build's; empty if there are too few values
 */
@Experimental
public record TypicalTime(
    Selector key, OptionalDouble oldMillis, Optional<Ratio> ratio, Rating rating) {
  /** Tells whether the request is rated slower, faster or without a clear change. */
  public boolean isJudged() {
    return rating != Rating.TOO_FEW_VALUES && rating != Rating.NOT_IN_OLD_BUILD;
  }

  /**
   * A ratio of times with its interval, in which 1.2 means 20% slower. The interval includes a
   * margin for the difference between two processes of one build.
   */
  @Experimental
  public record Ratio(double typical, double low, double high) {}

  /** How a request is rated. Later versions may add ratings. */
  @Experimental
  public enum Rating {
    /** The whole interval is above 1, and the change is large enough to matter. */
    SLOWER,
    /** The whole interval is below 1, and the change is large enough to matter. */
    FASTER,
    /** The interval includes 1, or the change is too small to matter. */
    NO_CLEAR_CHANGE,
    /** The builds had too few successes at the same time, or the interval has both 1 and 2. */
    TOO_FEW_VALUES,
    /** The old build never answered it successfully, so none of its figures is compared. */
    NOT_IN_OLD_BUILD
  }
}
