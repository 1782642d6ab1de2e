package io.orcastrike.report.internal.chart;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.ThresholdResult;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The target's series as lanes, the most telling first, on one grid that starts at second 0. Series
 * that are always zero are left out.
 *
 * @param step the seconds of a cell
 * @param cells how many each lane has
 * @param open how many of the first lanes are unfolded
 * @param omitted how many series did not fit into the page
 */
public record Lanes(int step, int cells, List<Lane> all, int open, int omitted) {
  private static final int MAX_LANES = 400;
  private static final int MAX_CELLS = 300;

  /** Limits the page's size: many lanes get fewer cells. */
  private static final int MAX_VALUES = 30_000;

  /** How many are unfolded of the series that thresholds name, of the delays and of the shares. */
  private static final int OPEN_EACH = 3;

  private static final List<String> BYTES = List.of(" B", " KiB", " MiB", " GiB", " TiB");

  /** No lanes. */
  public static final Lanes NONE = new Lanes(1, 0, List.of(), 0, 0);

  /** A series, ready to be drawn. */
  public static final class Lane {
    private final int number;
    private final TargetSeries series;
    private final double peak;
    private final double sum;

    private Lane(int number, TargetSeries series) {
      this.number = number;
      this.series = series;
      this.peak = series.points().stream().mapToDouble(TargetSeries.Point::max).max().orElse(0);
      this.sum =
          series.points().stream()
              .mapToDouble(point -> point.mean() * (point.toSecond() - point.fromSecond()))
              .sum();
    }

    /** Returns its name in the page, which stays the same while the run goes on. */
    public String id() {
      return "lane-" + number;
    }

    public TargetMetric metric() {
      return series.metric();
    }

    public String title() {
      String description = metric().description();
      if (description.isBlank()) {
        return metric().name();
      }
      return switch (metric().kind()) {
        case WAITING, RUNNING -> "threads " + description;
        case PENDING -> "calls " + description;
        default -> description;
      };
    }

    /** Tells whether its values are shown in percent. */
    public boolean isShare() {
      return List.of(Kind.PAUSED, Kind.SHARE, Kind.RETAINED_SHARE).contains(metric().kind());
    }

    /** Returns what follows a value. */
    public String unit() {
      return switch (metric().kind()) {
        case PAUSED, SHARE, RETAINED_SHARE -> "%";
        case BYTES, RETAINED_BYTES -> BYTES.get(magnitude());
        case RATE -> "/s";
        case WAITING, PENDING, RUNNING, NUMBER, RETAINED_COUNT -> "";
      };
    }

    /** Returns its highest value, with the unit. */
    public String peak() {
      return Formats.number(peak * scale()) + unit();
    }

    double scale() {
      return switch (metric().kind()) {
        case PAUSED, SHARE, RETAINED_SHARE -> 100;
        case BYTES, RETAINED_BYTES -> Math.pow(1024, -magnitude());
        case WAITING, PENDING, RUNNING, RATE, NUMBER, RETAINED_COUNT -> 1;
      };
    }

    private int magnitude() {
      return Math.min((int) (Math.log(Math.max(1, peak)) / Math.log(1024)), BYTES.size() - 1);
    }

    private boolean isZero() {
      return series.points().stream().allMatch(point -> point.mean() == 0 && point.max() == 0);
    }

    private boolean shows(TargetMetric other) {
      return metric().source().equals(other.source()) && metric().name().equals(other.name());
    }

    boolean isIn(ThresholdResult threshold) {
      return threshold.kind() == Threshold.Kind.TARGET
          && threshold.subject().filter(metric()::isNamed).isPresent();
    }
  }

  public static Lanes of(RunReport report) {
    return of(report.targetSeries(), report.findings(), report.thresholds());
  }

  /** Selects and orders the lanes. */
  public static Lanes of(
      List<TargetSeries> series, List<Finding> findings, List<ThresholdResult> thresholds) {
    List<Lane> lanes =
        IntStream.range(0, series.size())
            .mapToObj(i -> new Lane(i, series.get(i)))
            .filter(lane -> !lane.isZero())
            .sorted(
                Comparator.comparing((Lane lane) -> lane.metric().source())
                    .thenComparing(lane -> lane.metric().kind())
                    .thenComparingDouble(lane -> lane.metric().kind().isDelay() ? -lane.sum : 0))
            .toList();
    Set<Lane> first = new LinkedHashSet<>();
    findings.forEach(finding -> first.addAll(some(lanes, lane -> lane.shows(finding.metric()))));
    first.addAll(some(lanes, lane -> thresholds.stream().anyMatch(lane::isIn)));
    List<Lane> largestFirst =
        lanes.stream().sorted(Comparator.comparingDouble(lane -> -lane.sum)).toList();
    addNew(first, largestFirst, lane -> lane.metric().kind().isDelay());
    addNew(first, largestFirst, lane -> lane.metric().kind() == Kind.SHARE);
    addNew(first, lanes, _ -> first.size() < OPEN_EACH);
    int open = first.size();
    first.addAll(lanes);
    List<Lane> kept = first.stream().limit(MAX_LANES).toList();
    int end =
        kept.stream().mapToInt(lane -> lane.series.points().getLast().toSecond()).max().orElse(1);
    int step = Math.ceilDiv(end, Math.min(MAX_CELLS, MAX_VALUES / Math.max(1, kept.size())));
    return new Lanes(step, Math.ceilDiv(end, step), kept, open, lanes.size() - kept.size());
  }

  private static List<Lane> some(List<Lane> lanes, Predicate<Lane> selected) {
    return lanes.stream().filter(selected).limit(OPEN_EACH).toList();
  }

  /** Two probes may measure the same thing, so a title is added only once. */
  private static void addNew(Set<Lane> open, List<Lane> lanes, Predicate<Lane> selected) {
    Set<String> titles = new HashSet<>();
    for (Lane lane : lanes) {
      boolean isNew = open.stream().map(Lane::title).noneMatch(lane.title()::equals);
      if (titles.size() < OPEN_EACH && selected.test(lane) && titles.add(lane.title()) && isNew) {
        open.add(lane);
      }
    }
  }

  /** Returns the lane that shows a metric. */
  public Optional<Lane> find(TargetMetric metric) {
    return all.stream().filter(lane -> lane.shows(metric)).findFirst();
  }

  /** Returns a lane's mean in each cell, in its unit; NaN where nothing was measured. */
  public double[] values(Lane lane) {
    double[] sums = new double[cells];
    int[] seconds = new int[cells];
    for (TargetSeries.Point point : lane.series.points()) {
      for (int cell = point.fromSecond() / step; cell * step < point.toSecond(); cell++) {
        int overlap =
            Math.min(point.toSecond(), (cell + 1) * step)
                - Math.max(point.fromSecond(), cell * step);
        sums[cell] += point.mean() * overlap;
        seconds[cell] += overlap;
      }
    }
    double scale = lane.scale();
    return IntStream.range(0, cells).mapToDouble(i -> scale * sums[i] / seconds[i]).toArray();
  }

  double[] middles() {
    return IntStream.range(0, cells).mapToDouble(i -> (i + 0.5) * step).toArray();
  }
}
