package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.DistributionBuilder;

/**
 * What a threshold needs to know of one or more seconds. Samples can be added.
 *
 * <p>Used by one thread at a time.
 */
final class Sample {
  /** More than the rounding error of a share, and less than one case in any sample. */
  private static final double SLIGHTLY = 1e-12;

  /** The values of a time or a custom distribution. A long {@link Window} holds a few too many. */
  final DistributionBuilder values = new DistributionBuilder();

  /** The numerator of a share, a rate or a mean. */
  double amount;

  /** The denominator of a share, or the number of values. */
  double total;

  /** How many requests, iterations, checks or values count against the threshold. */
  double badCases;

  /** For how long there was measured load. */
  double seconds;

  /** For how much of that time no load was generated. */
  double idleSeconds;

  /** The longest earlier gap in the load that long iterations can have carried into this time. */
  double earlierGap;

  /** Iterations that were due. */
  long planned;

  /** Iterations that were due, and that Orca failed to start. */
  long lost;

  static Sample of(double amount, double total, double badCases) {
    Sample sample = new Sample();
    sample.amount = amount;
    sample.total = total;
    sample.badCases = badCases;
    return sample;
  }

  /** Returns the share of some events that were bad. */
  static Sample of(long bad, long total) {
    return of((double) bad, (double) total, (double) bad);
  }

  /** Adds another sample, and returns this one. */
  Sample add(Sample other) {
    values.add(other.values);
    return addCounts(other);
  }

  /** Adds all of another sample but its values, and returns this one. */
  Sample addCounts(Sample other) {
    amount += other.amount;
    total += other.total;
    badCases += other.badCases;
    seconds += other.seconds;
    idleSeconds += other.idleSeconds;
    earlierGap = Math.max(earlierGap, other.earlierGap);
    planned += other.planned;
    lost += other.lost;
    return this;
  }

  /** Returns a copy without the amount, the total and the bad cases of another sample. */
  Sample minus(Sample other) {
    return of(-other.amount, -other.total, -other.badCases).add(this);
  }

  /**
   * Returns by how much a part exceeds a share of the total.
   *
   * @param failsAtShare whether the result is also above 0 for a part of exactly that share
   */
  double excess(double part, double share, boolean failsAtShare) {
    return part - (share + (failsAtShare ? -SLIGHTLY : SLIGHTLY)) * total;
  }

  /** Returns the excess of its bad part, for a threshold on the amount as a share of the total. */
  double excessOfShare(Threshold threshold) {
    double bound = threshold.bound();
    boolean failsAtBound = !threshold.comparison().passes(bound, bound);
    return threshold.comparison().isMinimum()
        ? excess(total - amount, 1 - bound, failsAtBound)
        : excess(amount, bound, failsAtBound);
  }

  /** Returns the share of iterations whose outcome is known. It is above 0. */
  double known(long missing) {
    return planned + missing == 0
        ? 1
        : Math.max(1e-9, (double) (planned - lost) / (planned + missing));
  }
}
