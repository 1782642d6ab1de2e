package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.FailurePeriod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds out whether a threshold failed in separate bursts, as it does if a periodic job stalls the
 * service.
 *
 * <p>Used by one thread at a time.
 */
final class Bursts {
  /** A burst is over when the threshold has held for this many seconds in a row. */
  private static final int GAP_SECONDS = 5;

  /** A smaller excess of bad cases may be chance. */
  private static final int MIN_EXCESS = 3;

  /** The bursts together must have this share of the whole excess. */
  private static final double NEARLY_ALL = 0.8;

  private final List<Duration> starts = new ArrayList<>();
  private int seconds;
  private double excess;
  private int secondsInBursts;
  private double excessInBursts;
  private double largest;

  /** The most seconds between two bursts. */
  private int longestCalm;

  /** How many seconds had been added when the latest burst last failed. */
  private int lastBurstEnd;

  /** The seconds since the threshold last failed. */
  private int held = GAP_SECONDS;

  private Burst current = new Burst(0, 0, 0);

  private record Burst(int from, int seconds, double excess) {
    boolean counts() {
      return excess >= MIN_EXCESS;
    }
  }

  /**
   * Adds a second. Call it in ascending order, and only for seconds with data, since silence does
   * not show that a threshold held.
   *
   * @param value by how much its bad cases exceeded the limit's allowance
   */
  void add(int second, double value) {
    seconds++;
    if (value <= 0) {
      held++;
      return;
    }
    if (held >= GAP_SECONDS) {
      current = new Burst(second, 0, 0);
      held = 0;
    }
    Burst longer = new Burst(current.from, current.seconds + held + 1, current.excess + value);
    if (current.counts()) {
      secondsInBursts += held + 1;
      excessInBursts += value;
    } else if (longer.counts()) {
      secondsInBursts += longer.seconds;
      excessInBursts += longer.excess;
      if (!starts.isEmpty()) {
        longestCalm = Math.max(longestCalm, seconds - longer.seconds - lastBurstEnd);
      }
      if (starts.size() < FailurePeriod.MAX_BURSTS) {
        starts.add(Duration.ofSeconds(longer.from));
      }
    }
    if (longer.counts()) {
      lastBurstEnd = seconds;
    }
    excess += value;
    largest = Math.max(largest, longer.excess);
    current = longer;
    held = 0;
  }

  /**
   * Returns when the bursts began, if they describe the failure better than its period does. Bad
   * cases that come at random also leave gaps, but their clusters are small, or fill much of the
   * time with only short gaps.
   */
  List<Duration> starts(Stretch period) {
    boolean periodHasSeveral =
        starts.stream()
            .skip(1)
            .map(Duration::toSeconds)
            .anyMatch(it -> period.from() < it && it < period.until());
    boolean recurred = periodHasSeveral || largest < NEARLY_ALL * excess;
    // A long burst that has not ended is an outage, which its start alone would hide.
    boolean areApart = 3L * secondsInBursts <= seconds || (3L * longestCalm >= seconds && held > 0);
    return recurred && areApart && excessInBursts >= NEARLY_ALL * excess
        ? List.copyOf(starts)
        : List.of();
  }
}
