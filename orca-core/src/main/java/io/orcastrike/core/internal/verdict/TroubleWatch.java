package io.orcastrike.core.internal.verdict;

import static io.orcastrike.core.internal.verdict.Measurements.MIN_CASES;

import io.orcastrike.api.Inspection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalInt;

/**
 * Watches the latest window of one threshold, and tells trouble from the bad cases that a service
 * always has. For a maximum on a total, every event is a bad case.
 *
 * <p>Used by one thread at a time.
 */
final class TroubleWatch {
  /** The seconds of a window. Those without a case do not count, since users may all pause. */
  static final int WINDOW = 5;

  /** By how many standard deviations bad cases must exceed the usual ones. */
  private static final double BEYOND_CHANCE = 3;

  /** A threshold that allows a smaller share of bad cases allows none. */
  private static final double NO_SHARE = 1e-9;

  private final Criterion criterion;
  private final boolean isTotal;
  private final int length;
  private final int firstStart;
  private final Deque<Sample> window = new ArrayDeque<>();
  private final Sample undisturbed = new Sample();

  /** The first of the latest seconds in a row that had bad cases, and whose windows failed. */
  private int failingFrom;

  private double failingCases;
  private boolean hadGoodCase;

  /**
   * Creates a watch.
   *
   * @param seconds of its window
   * @param firstStart the second until which it learns the usual bad cases
   */
  TroubleWatch(Criterion criterion, int seconds, int firstStart) {
    this.criterion = criterion;
    this.isTotal = Inspection.isTotal(criterion.threshold().metric().kind());
    this.length =
        criterion.isCountPerWindow()
            ? Math.min(seconds, criterion.windowSeconds().orElseThrow())
            : seconds;
    this.firstStart = firstStart;
  }

  Criterion criterion() {
    return criterion;
  }

  /** Adds the counts of a second, and tells whether it had trouble. */
  boolean add(int second, Sample counts) {
    Sample sample = isTotal ? ofTotal(counts.amount) : counts;
    if (sample.total == 0 || !criterion.covers(second)) {
      return false;
    }
    hadGoodCase |= !isTotal && sample.total > sample.badCases;
    // A service that always has a few bad cases is not still down because of a lone one.
    boolean isLone =
        undisturbed.badCases > 0
            && sample.badCases < 2
            && (window.isEmpty() || window.getLast().badCases == 0);
    if (window.size() == length) {
      window.removeFirst();
    }
    window.addLast(sample);
    Sample sum = window.stream().reduce(new Sample(), Sample::addCounts);
    boolean fails = sample.badCases > 0 && criterion.failsOnCounts(sum, 0);
    failingFrom = failingCases > 0 ? failingFrom : second;
    failingCases = fails ? failingCases + sample.badCases : 0;
    if (second < firstStart) {
      undisturbed.addCounts(sample);
      return false;
    }
    return fails && !isLone && isBeyondChance(sample, sum);
  }

  private static Sample ofTotal(double amount) {
    Sample sample = Sample.of(amount, 1, Math.max(0, amount));
    sample.seconds = 1;
    return sample;
  }

  /** A service that is just within a limit breaks it in some windows, by chance. */
  private boolean isBeyondChance(Sample second, Sample sum) {
    double usual = undisturbed.badCases / Math.max(1, undisturbed.total);
    if (isTotal) {
      return exceeds(second, usual, usual) && exceeds(sum, usual, usual);
    }
    double excess = criterion.reader().excess(sum, criterion.threshold()).orElse(Double.NaN);
    double allowed = (sum.badCases - excess) / sum.total; // not a number for a mean
    // A limit on a rare event allows mostly bad cases, and a window of only those is no proof.
    if (allowed > 0.5 + NO_SHARE && (usual > 0.5 || undisturbed.total == 0)) {
      return exceeds(sum, allowed, allowed * Math.max(0, 1 - allowed));
    }
    // More than half would be a failure of its own, and must not hide this one.
    double share = Math.min(0.5, usual);
    return criterion.hasCases(sum, allowed < NO_SHARE ? 1 : MIN_CASES)
        && isUnusual(second, share)
        && isUnusual(sum, share);
  }

  private static boolean isUnusual(Sample sample, double share) {
    return exceeds(sample, share, share * (1 - share)) || sample.badCases >= sample.total;
  }

  /** Takes the mean and the variance of the bad cases for each unit of the sample's total. */
  private static boolean exceeds(Sample sample, double mean, double variance) {
    return sample.badCases
        > mean * sample.total + BEYOND_CHANCE * Math.sqrt(variance * sample.total);
  }

  /** Tells whether it has had a good case. A test may record a check only when that fails. */
  boolean hadGoodCase() {
    return hadGoodCase;
  }

  /** Returns the second since which the threshold has failed without a break, if it has. */
  OptionalInt failingSince() {
    return failingCases >= MIN_CASES ? OptionalInt.of(failingFrom) : OptionalInt.empty();
  }
}
