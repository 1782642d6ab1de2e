package io.orcastrike.report.compare;

import io.orcastrike.report.compare.TypicalTime.Ratio;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Distribution.Bucket;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Stats.Point;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Estimates the ratio of two builds' times for one request, from loads that ran at the same time.
 *
 * <p>The measured time is cut into blocks. Noise that both builds meet in a block cancels out in
 * that block's ratio, and the scatter of the blocks gives the interval. All of this is done with
 * logarithms.
 */
final class PairedRatio {
  /**
   * How far an interval is widened, as a share. Two processes of one build differ for as long as
   * they live, which no number of blocks reveals. The benchmark of pairs judges this value.
   */
  static final double MARGIN = 0.03;

  private static final int MAX_BLOCKS = 15;
  private static final int MIN_BLOCKS = 4;

  /** With fewer values in a block, its ratio is mostly chance. */
  private static final int VALUES_PER_BLOCK = 6;

  /** No two times are further apart than this logarithm. */
  private static final double MAX_SHIFT = 32;

  private static final int BISECTIONS = 24;

  private PairedRatio() {}

  /**
   * Returns the ratio; empty if there are too few values.
   *
   * @param falseAlarms the probability with which equal times may have an interval above 1
   */
  static Optional<Ratio> of(List<Point> old, List<Point> current, double falseAlarms) {
    double[] shifts = shifts(old, current);
    if (shifts.length < MIN_BLOCKS) {
      return Optional.empty();
    }
    int blocks = shifts.length;
    double mean = Arrays.stream(shifts).average().orElseThrow();
    double squares = Arrays.stream(shifts).map(it -> (it - mean) * (it - mean)).sum();
    // A stall of one build widens a t interval, and must not hide what all blocks show. So the
    // interval ends at the extreme blocks, if chance rarely puts all of them on one side.
    double allOnOneSide = Math.pow(0.5, blocks);
    boolean isBounded = allOnOneSide <= falseAlarms / 2;
    double halfWidth =
        StudentT.exceededWith(isBounded ? falseAlarms - allOnOneSide : falseAlarms, blocks - 1)
            * Math.sqrt(squares / blocks / (blocks - 1));
    double low = Math.max(mean - halfWidth, isBounded ? shifts[0] : -MAX_SHIFT);
    double high = Math.min(mean + halfWidth, isBounded ? shifts[blocks - 1] : MAX_SHIFT);
    return Optional.of(
        new Ratio(Math.exp(mean), Math.exp(low) / (1 + MARGIN), Math.exp(high) * (1 + MARGIN)));
  }

  /** Returns the shift of each block in which both builds had a success, sorted. */
  private static double[] shifts(List<Point> old, List<Point> current) {
    // The points of two runs may differ in length, but the longer ones hold the shorter ones whole.
    int grain =
        Stream.concat(old.stream(), current.stream())
            .mapToInt(point -> point.toSecond() - point.fromSecond())
            .max()
            .orElse(1);
    NavigableMap<Integer, Distribution> ofOld = bySpan(old, grain);
    NavigableMap<Integer, Distribution> ofNew = bySpan(current, grain);
    if (ofOld.isEmpty() || ofNew.isEmpty()) {
      return new double[0];
    }
    int from = Math.max(ofOld.firstKey(), ofNew.firstKey());
    int spans = Math.max(0, Math.min(ofOld.lastKey(), ofNew.lastKey()) + 1 - from);
    long values = Math.min(count(ofOld, from, from + spans), count(ofNew, from, from + spans));
    int blocks = Math.min(spans, Math.clamp(values / VALUES_PER_BLOCK, 0, MAX_BLOCKS));
    DoubleStream.Builder shifts = DoubleStream.builder();
    for (int i = 0; i < blocks; i++) {
      int start = from + i * spans / blocks;
      int end = from + (i + 1) * spans / blocks;
      LogTimes was = LogTimes.of(ofOld.subMap(start, end).values());
      LogTimes is = LogTimes.of(ofNew.subMap(start, end).values());
      if (was.total() > 0 && is.total() > 0) {
        shifts.add(shift(was, is));
      }
    }
    return shifts.build().sorted().toArray();
  }

  private static NavigableMap<Integer, Distribution> bySpan(List<Point> points, int grain) {
    NavigableMap<Integer, Distribution> spans = new TreeMap<>();
    points.stream()
        .filter(point -> !point.timesMicros().isEmpty())
        .forEach(it -> spans.merge(it.fromSecond() / grain, it.timesMicros(), Distribution::plus));
    return spans;
  }

  private static long count(NavigableMap<Integer, Distribution> spans, int from, int to) {
    return spans.subMap(from, to).values().stream().mapToLong(Distribution::count).sum();
  }

  /**
   * Returns the median of all differences between a new and an old value (Hodges and Lehmann,
   * 1963). Taking it from both sides gives the middle of two middle values.
   */
  private static double shift(LogTimes old, LogTimes current) {
    return (current.lowMedianAbove(old) - old.lowMedianAbove(current)) / 2;
  }

  /** The logarithms of a histogram's values in ascending order, and how many there are of each. */
  @SuppressWarnings("ArrayRecordComponent") // never compared or handed out
  private record LogTimes(double[] values, long[] counts, long total) {
    static LogTimes of(Collection<Distribution> spans) {
      DistributionBuilder all = new DistributionBuilder();
      spans.forEach(all::add);
      List<Bucket> buckets = all.build().buckets();
      return new LogTimes(
          buckets.stream().mapToDouble(it -> Math.log(Math.max(1, (double) it.upTo()))).toArray(),
          buckets.stream().mapToLong(Bucket::count).toArray(),
          all.count());
    }

    double lowMedianAbove(LogTimes other) {
      double low = -MAX_SHIFT;
      double high = MAX_SHIFT;
      for (int i = 0; i < BISECTIONS; i++) {
        double middle = (low + high) / 2;
        if (2 * pairsApart(other, middle) > (double) total * other.total) {
          low = middle;
        } else {
          high = middle;
        }
      }
      return high;
    }

    /** Counts the pairs in which this side's value exceeds the other's by more than a shift. */
    private double pairsApart(LogTimes other, double shift) {
      double pairs = 0;
      double below = 0;
      for (int i = 0, next = 0; i < values.length; i++) {
        while (next < other.values.length && values[i] - other.values[next] > shift) {
          below += other.counts[next++];
        }
        pairs += below * counts[i];
      }
      return pairs;
    }
  }
}
