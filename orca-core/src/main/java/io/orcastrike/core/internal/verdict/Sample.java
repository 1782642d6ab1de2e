package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationTotals;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a threshold needs to know of one or more seconds. Samples can be added.
 *
 * <p>Used by one thread at a time.
 */
final class Sample {
  /** The values of a time or a custom distribution. */
  final DistributionBuilder values = new DistributionBuilder();

  /** How many values there are. In a long {@link Window}, {@link #values} may hold a few more. */
  long size;

  /** How many of the values are on the upper side of the bound, tolerated or not. */
  long upper;

  /** The numerator of a share or rate. For a distribution, the values beyond the bound. */
  double count;

  /** The denominator of a share or rate. For the mean of a distribution, the sum of its values. */
  double total;

  /** The part of the count that the drones may have caused; for a mean, the part of the sum. */
  double excused;

  /** How many of the values beyond the bound are tolerated. */
  double tolerated;

  /** Iterations that were due. */
  long planned;

  /** Iterations that the drones dropped for reasons of their own. */
  long lost;

  /** For how long the drones stalled in these seconds. */
  long stalledMicros;

  /** The longest stall of the drones that can have affected one of these seconds. */
  long delayMicros;

  static Sample of(long count, double total) {
    Sample sample = new Sample();
    sample.count = count;
    sample.total = total;
    return sample;
  }

  static Sample of(long count, long total) {
    return of(count, (double) total);
  }

  static Sample sum(Stream<Sample> samples) {
    Sample sum = new Sample();
    samples.forEach(sum::add);
    return sum;
  }

  /** Adds another sample, and returns this one. */
  Sample add(Sample other) {
    values.add(other.values);
    return addCounts(other);
  }

  /** Adds all of another sample but its values, and returns this one. */
  Sample addCounts(Sample other) {
    size += other.size;
    upper += other.upper;
    count += other.count;
    total += other.total;
    excused += other.excused;
    tolerated += other.tolerated;
    planned += other.planned;
    lost += other.lost;
    stalledMicros += other.stalledMicros;
    delayMicros = Math.max(delayMicros, other.delayMicros);
    return this;
  }

  /** Tells whether nothing was counted. */
  boolean isEmpty() {
    return size == 0 && count == 0 && total == 0 && planned == 0 && lost == 0;
  }

  /** Returns a copy without the given breaches. */
  Sample without(Sample breaches) {
    Sample rest = new Sample().add(this);
    rest.count = Math.max(0, count - breaches.count);
    rest.total = Math.max(0, total - breaches.total);
    rest.tolerated += breaches.count;
    return rest;
  }

  /** Returns a copy with another numerator and denominator. */
  Sample withShare(double otherCount, double otherTotal) {
    Sample copy = new Sample().addCounts(this);
    copy.count = otherCount;
    copy.total = otherTotal;
    return copy;
  }

  /** Sets the counts of the load of some workloads in a second. */
  void load(List<Schedule> workloads, GeneratorLag lag) {
    IterationTotals load = Selection.totals(workloads, lag.second().counts(), false);
    planned = load.planned();
    lost = GeneratorLag.lost(load, lag.maxLag());
  }

  /** Returns the share of iterations whose outcome is unknown. */
  double unknown(long missing) {
    return planned + missing == 0
        ? 0
        : Math.min(1, ((double) lost + missing) / (planned + missing));
  }
}
