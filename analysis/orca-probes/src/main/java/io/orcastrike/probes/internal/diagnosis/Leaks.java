package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Averages.median;
import static java.util.stream.Collectors.toSet;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Finding;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import io.orcastrike.spi.LoadSlot;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds what keeps growing under a steady load: clearly higher in each quarter of the run than in
 * the one before, and within the last quarter at no less than half of its overall rate.
 *
 * <p>A rate is the slope between the medians of two halves (Brown and Mood, 1951), which spikes do
 * not move.
 */
record Leaks(int from, int length) {
  private static final int MIN_SECONDS = 600;
  private static final int PARTS = 4;

  /** The least growth over the run, as a share of the value at its start. */
  private static final double MIN_GROWTH = 0.1;

  /** Pools add a few threads or files by chance. */
  private static final int MIN_COUNT = 10;

  /**
   * Returns a warning for each leak and each heap that cannot be judged, given the load after
   * warm-up, which is not empty.
   */
  static List<String> of(List<LoadSlot> load, List<TargetSeries> series) {
    int from = load.getFirst().fromSecond();
    int to = end(load);
    Leaks whole = new Leaks(from, to - from);
    if (whole.length < MIN_SECONDS
        || whole.requests(load, PARTS - 1) > whole.requests(load, 1) * (1 + MIN_GROWTH)) {
      return List.of(); // a rising load needs more of everything
    }
    List<String> warnings = new ArrayList<>();
    Set<String> judgedHeaps = new HashSet<>();
    for (TargetSeries each : series) {
      // The old generation may be collected only once it has filled.
      int first = Math.max(from, each.points().getFirst().fromSecond());
      Leaks rest = new Leaks(first, to - first);
      if (isRetained(each) && rest.length >= whole.length / PARTS && rest.isCoveredBy(each)) {
        rest.warning(each).ifPresent(warnings::add);
        if (each.metric().kind() == Kind.RETAINED_BYTES) {
          judgedHeaps.add(each.metric().source());
        }
      }
    }
    heaps(series).stream()
        .filter(heap -> !judgedHeaps.contains(heap.metric().source()) && !whole.isLevel(heap))
        .forEach(heap -> warnings.add(unjudged(heap)));
    return List.copyOf(warnings);
  }

  private static boolean isRetained(TargetSeries series) {
    Kind kind = series.metric().kind();
    return kind == Kind.RETAINED_BYTES || kind == Kind.RETAINED_COUNT;
  }

  /**
   * Returns the heaps in use, garbage included. If some sources report retained values, only their
   * heaps count, because a metrics page may show the same heap again.
   */
  private static List<TargetSeries> heaps(List<TargetSeries> series) {
    Set<String> jvms =
        series.stream()
            .filter(Leaks::isRetained)
            .map(one -> one.metric().source())
            .collect(toSet());
    return series.stream()
        .filter(one -> one.metric().kind() == Kind.BYTES)
        .filter(one -> one.metric().cause() == Finding.Kind.HEAP)
        .filter(one -> jvms.isEmpty() || jvms.contains(one.metric().source()))
        .toList();
  }

  /**
   * Tells whether the heap's lowest use stays level after the first quarter, which rules out a
   * leak. A rise proves nothing: garbage in the old generation looks the same until it is
   * collected.
   */
  private boolean isLevel(TargetSeries heap) {
    DoubleSummaryStatistics floors =
        parts(heap).stream()
            .skip(1)
            .mapToDouble(part -> part.stream().mapToDouble(Point::mean).min().orElse(Double.NaN))
            .summaryStatistics();
    return floors.getMax() <= floors.getMin() * (1 + MIN_GROWTH / 2);
  }

  private static String unjudged(TargetSeries heap) {
    return ("cannot tell whether %s leaks memory: its heap was not seen to level off, and too few"
            + " collections of the old generation were seen; in a run with --jvm, give it a"
            + " smaller heap, or run jcmd PID GC.run once a minute")
        .formatted(heap.metric().source());
  }

  /** Returns the second from which the load only dies away, as the last iterations end. */
  private static int end(List<LoadSlot> load) {
    int last = load.size() - 1;
    while (last > 0 && load.get(last).started() == 0) {
      last--;
    }
    long running = load.get(last).users();
    while (last + 1 < load.size() && load.get(last + 1).users() >= running) {
      last++; // users can stay in one iteration for the whole load
    }
    return load.get(last).toSecond();
  }

  private long requests(List<LoadSlot> load, int part) {
    return load.stream()
        .filter(slot -> partOf(slot.fromSecond()) == part)
        .mapToLong(LoadSlot::requests)
        .sum();
  }

  private long partOf(int second) {
    return Math.floorDiv((long) (second - from) * PARTS, length);
  }

  private List<List<Point>> parts(TargetSeries series) {
    return IntStream.range(0, PARTS)
        .mapToObj(
            part -> series.points().stream().filter(at -> partOf(at.fromSecond()) == part).toList())
        .toList();
  }

  private boolean isCoveredBy(TargetSeries series) {
    List<List<Point>> parts = parts(series);
    return parts.stream().noneMatch(List::isEmpty) && parts.getLast().size() >= 2;
  }

  private Optional<String> warning(TargetSeries series) {
    Kind kind = series.metric().kind();
    List<List<Point>> parts = parts(series);
    List<Point> all = parts.stream().flatMap(List::stream).toList();
    double[] levels = parts.stream().mapToDouble(part -> median(part, Point::mean)).toArray();
    double rate = rate(all);
    double least = Math.max(MIN_GROWTH * levels[0], kind == Kind.RETAINED_COUNT ? MIN_COUNT : 0);
    double meanStep = (levels[PARTS - 1] - levels[0]) / (PARTS - 1);
    if (IntStream.range(1, PARTS).anyMatch(part -> levels[part] - levels[part - 1] <= meanStep / 4)
        || rate(parts.getLast()) < rate / 2
        || rate * length < least) {
      return Optional.empty();
    }
    return Optional.of(
        "%s may leak: %s kept growing to the end, by %s a minute, to %s"
            .formatted(
                series.metric().source(),
                series.metric().description(),
                amount(kind, rate * 60),
                amount(kind, all.getLast().mean())));
  }

  private static String amount(Kind kind, double value) {
    return kind == Kind.RETAINED_BYTES ? Formats.bytes(Math.round(value)) : Formats.number(value);
  }

  private static double rate(List<Point> points) {
    List<Point> early = points.subList(0, points.size() / 2);
    List<Point> late = points.subList(points.size() / 2, points.size());
    return (median(late, Point::mean) - median(early, Point::mean))
        / (median(late, Point::fromSecond) - median(early, Point::fromSecond));
  }
}
