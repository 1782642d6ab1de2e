package io.orcastrike.report.compare;

import io.orcastrike.report.compare.TypicalTime.Ratio;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Distribution.Bucket;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Stats.Point;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

  private record Interval(double middle, double halfWidth) {}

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
    // A stall of one build must not hide what all other blocks show. So up to a fifth of them is
    // trimmed from each end, if that narrows the interval (Jaeckel, 1971).
    Interval best =
        IntStream.rangeClosed(0, shifts.length / 5)
            .mapToObj(trimmed -> interval(shifts, trimmed, falseAlarms))
            .min(Comparator.comparingDouble(Interval::halfWidth))
            .orElseThrow();
    double typical = Math.exp(best.middle());
    double factor = Math.exp(Math.min(best.halfWidth(), MAX_SHIFT)) * (1 + MARGIN);
    return Optional.of(new Ratio(typical, typical / factor, typical * factor));
  }

  /** Returns the t interval of a trimmed mean, with the standard error of Yuen (1974). */
  private static Interval interval(double[] sorted, int trimmed, double falseAlarms) {
    int end = sorted.length - trimmed;
    int kept = end - trimmed;
    double[] winsorized =
        Arrays.stream(sorted).map(it -> Math.clamp(it, sorted[trimmed], sorted[end - 1])).toArray();
    double mean = Arrays.stream(winsorized).average().orElseThrow();
    double squares = Arrays.stream(winsorized).map(it -> (it - mean) * (it - mean)).sum();
    return new Interval(
        Arrays.stream(sorted, trimmed, end).average().orElseThrow(),
        StudentT.exceededWith(falseAlarms, kept - 1) * Math.sqrt(squares / kept / (kept - 1)));
  }

  /** Returns the shift of each block in which both builds had a success, sorted. */
  private static double[] shifts(List<Point> old, List<Point> current) {
    // The points of two runs may differ in length, but the longer ones hold the shorter ones whole.
    int grain =
        Stream.concat(old.stream(), current.stream())
            .mapToInt(point -> point.toSecond() - point.fromSecond())
            .max()
            .orElse(1);
    Map<Integer, List<Point>> ofOld = bySpan(old, grain);
    Map<Integer, List<Point>> ofNew = bySpan(current, grain);
    List<Integer> spans = ofOld.keySet().stream().filter(ofNew::containsKey).sorted().toList();
    long values = Math.min(count(ofOld, spans), count(ofNew, spans));
    int blocks = Math.min(spans.size(), Math.clamp(values / VALUES_PER_BLOCK, 0, MAX_BLOCKS));
    return IntStream.range(0, blocks)
        .mapToObj(i -> spans.subList(i * spans.size() / blocks, (i + 1) * spans.size() / blocks))
        .mapToDouble(block -> shift(LogTimes.of(ofOld, block), LogTimes.of(ofNew, block)))
        .sorted()
        .toArray();
  }

  private static Map<Integer, List<Point>> bySpan(List<Point> points, int grain) {
    return points.stream()
        .filter(point -> !point.timesMicros().isEmpty())
        .collect(Collectors.groupingBy(point -> point.fromSecond() / grain));
  }

  private static Stream<Distribution> times(Map<Integer, List<Point>> points, List<Integer> spans) {
    return spans.stream().map(points::get).flatMap(List::stream).map(Point::timesMicros);
  }

  private static long count(Map<Integer, List<Point>> points, List<Integer> spans) {
    return times(points, spans).mapToLong(Distribution::count).sum();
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
    static LogTimes of(Map<Integer, List<Point>> points, List<Integer> spans) {
      DistributionBuilder all = new DistributionBuilder();
      times(points, spans).forEach(all::add);
      List<Bucket> buckets = all.build().buckets();
      return new LogTimes(
          buckets.stream().mapToDouble(it -> Math.log(Math.max(1, it.upTo()))).toArray(),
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
