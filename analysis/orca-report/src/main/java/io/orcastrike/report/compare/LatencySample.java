package io.orcastrike.report.compare;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Distribution;
import java.util.List;

/**
 * A sample of latencies, in microseconds.
 *
 * @param values the latencies of successes
 * @param pieces the same values, split by time span
 * @param failed the number of failures, which might have been the fastest or the slowest
 * @param delay how much of each value may be due to the machine
 * @param factor a multiplier for all values
 * @param isUndated whether it is unknown when the values were recorded, as for a custom metric
 */
record LatencySample(
    Distribution values,
    List<Distribution> pieces,
    long failed,
    double delay,
    double factor,
    boolean isUndated) {
  /** The minimum number of time spans for estimating the variance. */
  private static final int MIN_PIECES = 5;

  /** A percentile that grows by this factor is a change, even if a single spike causes it. */
  private static final double HUGE = 5;

  /**
   * Such a spike must slow down more than this share of the values, because any target pauses
   * briefly, for example for garbage collection.
   */
  private static final double PAUSES = 0.02;

  LatencySample(
      Distribution values, List<Distribution> pieces, long failed, double delay, double factor) {
    this(values, pieces, failed, delay, factor, false);
  }

  LatencySample times(double more) {
    return new LatencySample(values, pieces, failed, delay, factor * more, isUndated);
  }

  /** Returns the percentile as it was measured; NaN without values. */
  double percentile(double percent) {
    return factor * Formats.orNaN(values.percentile(percent));
  }

  /**
   * Tells whether a percentile is higher than before.
   *
   * <p>It draws a line between the two percentiles, at their geometric mean, and tests whether a
   * significantly larger share of the values is now above that line. This works for any
   * distribution.
   *
   * <p>Whatever is unknown counts against an increase. Earlier failures are taken as the slowest
   * values and later failures as the fastest, and the machine's delay is subtracted from the later
   * values.
   *
   * @param min the minimum increase
   * @param deviations the required significance, in standard deviations
   */
  boolean areLonger(LatencySample before, double percent, double min, double deviations) {
    double was = before.ranked(percent, 0);
    double is = ranked(percent, failed) - delay;
    if (!(is - was >= min) || isTooSmall(percent) || before.isTooSmall(percent)) {
      return false;
    }
    double middle = Math.sqrt(Math.max(1, was) * is);
    EventShare slower = new EventShare(above(middle + delay, values), all());
    EventShare slowerBefore =
        new EventShare(before.above(middle, before.values) + before.failed, before.all());
    double more = slower.value() - slowerBefore.value();
    double variance = variance(middle + delay) + before.variance(middle);
    boolean exceedsSamplingError = slower.isAbove(slowerBefore, deviations);
    boolean exceedsFluctuation = more > deviations * Math.sqrt(variance);
    boolean isHugeSpike = is > HUGE * was && more > PAUSES;
    return exceedsSamplingError && (exceedsFluctuation || isHugeSpike);
  }

  /** Tells whether no value lies beyond a percentile, as with the p95 of 19 values. */
  private boolean isTooSmall(double percent) {
    return all() * (100 - percent) < 100;
  }

  private double all() {
    return values.count() + failed;
  }

  /** Returns the percentile including failures, ranking the given number of them as the fastest. */
  private double ranked(double percent, long fastest) {
    double rank = Math.max(1, Math.ceil(percent / 100 * all())) - fastest;
    if (rank > values.count()) {
      return Double.POSITIVE_INFINITY;
    }
    return rank < 1
        ? 0
        : factor * values.percentile(100 * (rank - 0.5) / values.count()).orElseThrow();
  }

  private double above(double micros, Distribution of) {
    return of.count() * (1 - of.shareAtOrBelow((long) (micros / factor)).orElse(1));
  }

  /**
   * Returns the variance of the share above a latency. Slow values cluster, for example in a queue,
   * so it is estimated from the differences between consecutive time spans. A steady trend is not
   * noise and barely affects the estimate.
   */
  private double variance(double micros) {
    double share = above(micros, values) / values.count();
    if (isUndated) { // assume the worst: all values of a span lay on the same side
      return share * (1 - share) / RunSamples.MAX_PIECES;
    }
    if (pieces.size() < MIN_PIECES) {
      return 0;
    }
    double squares = 0;
    double last = Double.NaN;
    for (Distribution piece : pieces) {
      double more = above(micros, piece) - share * piece.count();
      squares += Double.isNaN(last) ? 0 : (more - last) * (more - last);
      last = more;
    }
    return squares / 2 * pieces.size() / (pieces.size() - 1) / (all() * all());
  }
}
