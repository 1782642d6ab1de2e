package io.orcastrike.core.internal.verdict;

import static io.orcastrike.core.internal.verdict.Measurements.MIN_CASES;

import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * One version of a run, either as it was measured or in a best case: the sum of its seconds, and
 * its worst window. For a threshold that aborts and has no windows, the run so far serves as one.
 *
 * <p>Used by one thread at a time.
 */
final class Track {
  /** The key of the windows that count whichever workloads make the requests. */
  private static final String ANY_WORKLOAD = "";

  private final Criterion criterion;
  private final ToDoubleFunction<MetricReading> side;
  private final Optional<Window> window;
  private final Sample sum = new Sample();

  /** By the workload that must turn out to make the requests for those windows to count. */
  private final Map<String, Windows> judged = new HashMap<>();

  private List<Schedule> workloads = List.of();
  private boolean hasOutliers;

  /**
   * A second, and what is known of the load at its end.
   *
   * @param isExact false if it is not known what belongs to this second and what to the next
   * @param workloads those that make the selected requests
   */
  record Tick(int second, boolean isExact, LoadPeriods periods, List<Schedule> workloads) {
    int end() {
      return second + 1;
    }

    /** Returns for how much of this second some workloads had measured load. */
    double loadSeconds(List<Schedule> selected) {
      return periods.seconds(selected, second, end());
    }

    /** Tells whether some workloads have had measured load ever since an earlier second. */
    boolean hadLoadSince(int from, List<Schedule> selected) {
      return periods.seconds(selected, from, end()) == end() - from;
    }
  }

  /** The judged value of a window, or else of the whole run. */
  record Figure(double value, boolean fails, Optional<Stretch> window) {
    Figure in(Stretch seconds) {
      return new Figure(value, fails, Optional.of(seconds));
    }
  }

  /** The worst of some windows, and the first of them in a row that failed. */
  private record Windows(Figure worst, Optional<Stretch> failed) {
    Windows(Figure only) {
      this(only, only.fails ? only.window : Optional.empty());
    }
  }

  private Track(Criterion criterion, ToDoubleFunction<MetricReading> side) {
    this.criterion = criterion;
    this.side = side;
    this.window = criterion.windowSeconds().map(Window::new);
  }

  static Track measured(Criterion criterion) {
    return new Track(criterion, MetricReading::value);
  }

  /** Returns a track in which all load with an unknown outcome went well. */
  static Track bestCase(Criterion criterion) {
    return new Track(criterion, reading -> reading.best(criterion.threshold()));
  }

  /** Adds a second. Call once for each, in order. */
  void add(Tick tick, Sample sample) {
    workloads = tick.workloads;
    sum.add(sample);
    if (window.isPresent()) {
      Window moved = window.get();
      moved.add(sample, tick.isExact);
      for (String owner : owners(moved, tick)) {
        judge(owner, moved.sum(), new Stretch(moved.start(), tick.end()));
      }
    } else if (abortsOnSum()) {
      RunPlan plan = tick.periods.plan();
      long from = Math.max(plan.measuredFrom(), criterion.threshold().from().toSeconds());
      judge(ANY_WORKLOAD, sum, new Stretch((int) plan.excused().firstOutside(from), tick.end()));
    }
  }

  private boolean abortsOnSum() {
    return criterion.threshold().aborts()
        && !criterion.isMinimumTotal()
        && !criterion.isMinimumPeak()
        && criterion.hasCases(sum, MIN_CASES) // much cheaper than a percentile
        && figure(sum, MIN_CASES, 0).filter(Figure::fails).isPresent();
  }

  /**
   * Returns the keys under which a window is judged. A minimum is owed only within the measured
   * load of the workloads that make the requests, and a workload may make its first one later.
   */
  private List<String> owners(Window moved, Tick tick) {
    int from = moved.start();
    if (!moved.isExact()
        || !criterion.covers(from)
        || !criterion.covers(tick.second)
        || tick.periods.plan().excused().overlap(from, tick.end())
        || from < tick.periods.plan().measuredFrom()) {
      return List.of();
    }
    if (!criterion.isMinimumTotal() || tick.hadLoadSince(from, workloads)) {
      return List.of(ANY_WORKLOAD);
    }
    return Selection.workloads(tick.periods.plan(), criterion.of()).stream()
        .filter(each -> tick.hadLoadSince(from, List.of(each)))
        .map(Schedule::name)
        .toList();
  }

  private void judge(String owner, Sample sample, Stretch seconds) {
    figure(sample, MIN_CASES, 0).ifPresent(it -> keep(owner, it.in(seconds)));
  }

  private void keep(String owner, Figure figure) {
    if (figure.fails || criterion.passes(figure.value)) {
      judged.merge(owner, new Windows(figure), this::join);
    } else {
      hasOutliers = true;
    }
  }

  /** Returns the sum of all seconds, which the caller must not change. */
  Sample sum() {
    return sum;
  }

  /** Tells whether a window was beyond the bound, but had too few bad cases to fail. */
  boolean hasOutliers() {
    return hasOutliers;
  }

  private Optional<Figure> worstWindow() {
    return windows().map(Windows::worst);
  }

  boolean hasFailedWindow() {
    return worstWindow().filter(Figure::fails).isPresent();
  }

  /** Returns the first windows in a row that failed, if the threshold asks for windows. */
  Optional<Stretch> firstFailedWindows() {
    return window.isPresent() ? windows().flatMap(Windows::failed) : Optional.empty();
  }

  /** Returns the figure that decides: that of the whole run, or of the worst window. */
  Figure deciding(Sample whole, long minCases, long missing) {
    Figure all =
        figure(whole, minCases, missing).orElse(new Figure(Double.NaN, false, Optional.empty()));
    if (window.isEmpty() && all.fails) {
      return all;
    }
    return worstWindow()
        .map(worst -> criterion.isCountPerWindow() ? worst : worse(worst, all))
        .orElse(all);
  }

  private Optional<Figure> figure(Sample sample, long minCases, long missing) {
    boolean canFail = criterion.hasCases(sample, minCases);
    return criterion
        .reader()
        .read(sample, missing)
        .map(side::applyAsDouble)
        .map(value -> new Figure(value, canFail && !criterion.passes(value), Optional.empty()));
  }

  private Optional<Windows> windows() {
    return Stream.concat(Stream.of(ANY_WORKLOAD), Selection.names(workloads).stream())
        .flatMap(owner -> Stream.ofNullable(judged.get(owner)))
        .reduce(this::join);
  }

  private Windows join(Windows one, Windows other) {
    return new Windows(
        worse(one.worst, other.worst),
        Stream.concat(one.failed.stream(), other.failed.stream()).reduce(Stretch::firstInARow));
  }

  private Figure worse(Figure one, Figure other) {
    return criterion.isWorse(other.value, one.value) ? other : one;
  }
}
