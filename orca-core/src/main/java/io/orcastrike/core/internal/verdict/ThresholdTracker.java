package io.orcastrike.core.internal.verdict;

import static io.orcastrike.core.internal.verdict.Measurements.MIN_CASES;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import io.orcastrike.result.internal.wording.Failures;
import io.orcastrike.result.internal.wording.MetricWords;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Evaluates a threshold on what the drones measure, each second during the run and at the end.
 *
 * <p>It judges the run twice in the same way: as it was measured, and in {@link GeneratorLag}'s
 * best case. The threshold fails if both fail, and is undecided if only the first does.
 *
 * <p>Used by one thread at a time.
 */
final class ThresholdTracker implements ThresholdEvaluator {

  /** The key of the windows that count whichever workloads make the requests. */
  private static final String ANY_WORKLOAD = "";

  private final Threshold threshold;
  private final Origin origin;
  private final Selector of;
  private final MetricReader reader;

  /** A minimum on a throughput or a count, which only a whole window or the whole run can fail. */
  private final boolean isMinimumTotal;

  /** A count with windows, whose bound applies to each window instead of the whole run. */
  private final boolean isCountPerWindow;

  private final Track measured;
  private final Track bestCase;

  /** The best case without the lag that the run ignores. It is the same track if there is none. */
  private Track excused;

  private final WorstStretch worstStretch = new WorstStretch();
  private final Bursts bursts = new Bursts();
  private final LastSeconds lastSeconds = new LastSeconds();
  private List<Schedule> makers = List.of();

  private int next;

  /** A judged value: that of the seconds between two times or, if both are 0, of the whole run. */
  private record Figure(double value, boolean fails, int from, int until) {}

  /** The worst of some windows, and the first of them in a row that failed. */
  private record Windows(Figure worst, Optional<Stretch> failed) {}

  /** The run as one of the two figures sees it. */
  private final class Track {
    final Sample sum = new Sample();
    final Optional<Window> window = windowSeconds().map(Window::new);
    final ToDoubleFunction<MetricReading> side;

    /** By the workload that must turn out to make the requests for those windows to count. */
    final Map<String, Windows> judged = new HashMap<>();

    /** Whether a window was beyond the bound, but had too few bad cases to fail. */
    boolean hasOutliers;

    Track(ToDoubleFunction<MetricReading> side) {
      this.side = side;
    }

    void add(Sample sample, boolean isExact, LoadPeriods periods) {
      sum.add(sample);
      if (window.isPresent()) {
        Window moved = window.get();
        moved.add(sample, isExact);
        owners(moved, periods).forEach(owner -> judge(owner, moved.sum(), moved.start()));
      } else if (threshold.aborts() && !isMinimumTotal && fails(sum, MIN_CASES)) {
        judge(
            ANY_WORKLOAD,
            sum,
            (int) Math.max(periods.plan().measuredFrom(), threshold.from().toSeconds()));
      }
    }

    private void judge(String owner, Sample sample, int from) {
      Optional<Figure> figure = figure(sample, MIN_CASES, 0);
      hasOutliers |= figure.filter(it -> !it.fails && !passes(it.value)).isPresent();
      figure
          .filter(it -> it.fails || passes(it.value))
          .map(it -> new Figure(it.value, it.fails, from, next))
          .ifPresent(
              it ->
                  judged.merge(
                      owner,
                      new Windows(
                          it, it.fails ? Optional.of(new Stretch(from, next)) : Optional.empty()),
                      this::join));
    }

    Optional<Windows> windows() {
      return Stream.concat(Stream.of(ANY_WORKLOAD), Selection.names(makers).stream())
          .flatMap(owner -> Stream.ofNullable(judged.get(owner)))
          .reduce(this::join);
    }

    private Windows join(Windows one, Windows other) {
      return new Windows(
          worse(one.worst, other.worst),
          Stream.concat(one.failed.stream(), other.failed.stream()).reduce(Stretch::firstInARow));
    }

    boolean fails(Sample sample, long minCases) {
      return hasCases(sample, minCases)
          && figure(sample, minCases, 0).filter(Figure::fails).isPresent();
    }

    private boolean hasCases(Sample sample, long minCases) {
      return reader instanceof TotalReader || minCases == 0 || sample.badCases > minCases - 1e-6;
    }

    private Optional<Figure> figure(Sample sample, long minCases, long missing) {
      return reader
          .read(sample, missing)
          .map(side::applyAsDouble)
          .map(value -> new Figure(value, hasCases(sample, minCases) && !passes(value), 0, 0));
    }

    /** Returns the figure that decides: that of the whole run, or of the worst window. */
    Figure deciding(Sample whole, long minCases, long missing) {
      Figure all = figure(whole, minCases, missing).orElse(new Figure(Double.NaN, false, 0, 0));
      return windows()
          .filter(any -> window.isPresent() || !all.fails)
          .map(it -> isCountPerWindow ? it.worst : worse(it.worst, all))
          .orElse(all);
    }
  }

  /** Creates a tracker with the usual reader of its threshold's metric. */
  ThresholdTracker(Threshold threshold, Origin origin, Selector of) {
    this(threshold, origin, of, reader(threshold, of));
  }

  /**
   * Creates a tracker.
   *
   * @param of the threshold's selector or, for a threshold on each request, one request
   */
  ThresholdTracker(Threshold threshold, Origin origin, Selector of, MetricReader reader) {
    this.threshold = threshold;
    this.origin = origin;
    this.of = of;
    this.reader = reader;
    this.isMinimumTotal = reader instanceof TotalReader && threshold.comparison().isMinimum();
    this.isCountPerWindow =
        reader instanceof TotalReader total && !total.isRate() && threshold.over().isPresent();
    this.measured = new Track(MetricReading::value);
    this.bestCase = new Track(reading -> reading.best(threshold));
    this.excused = bestCase;
  }

  @Override
  public void add(LoadPeriods periods, GeneratorLag lag) {
    Second second = lag.second();
    if (excused == bestCase && lag != lag.all()) {
      excused = new Track(bestCase.side);
    }
    makers = Selection.makers(periods.plan(), of, second.whole());
    while (next < second.number() && threshold.over().isPresent()) {
      add(
          periods,
          new Sample(),
          track -> new Sample(),
          true); // before the first request of this name
    }
    next = second.number();
    Sample sample = reader.sample(periods.plan(), second);
    lastSeconds.add(periods, next, sample);
    if (!isInPeriod(next)) {
      add(periods, new Sample(), track -> new Sample(), second.endsExactly());
      return;
    }

    Function<Track, Sample> best =
        track -> {
          GeneratorLag its = track == bestCase ? lag.all() : lag;
          return its.bestCase(reader, of, makers, sample).add(its.load(makers));
        };
    add(periods, lag.load(makers).add(sample), best, second.endsExactly());
  }

  private void add(
      LoadPeriods periods, Sample sample, Function<Track, Sample> bestCases, boolean isExact) {
    int second = next++;
    sample.seconds =
        isInPeriod(second)
            ? periods.seconds(Selection.workloads(periods.plan(), of), second, next)
            : 0;
    measured.add(sample, isExact, periods);
    for (Track track : excused == bestCase ? List.of(bestCase) : List.of(bestCase, excused)) {
      Sample best = bestCases.apply(track);
      best.seconds = sample.seconds;
      best.idleSeconds = periods.seconds(makers, second, next) > 0 ? best.idleSeconds : 0;
      track.add(best, isExact, periods);
    }
    OptionalDouble excess = reader.excess(sample, threshold);
    excess.ifPresent(it -> worstStretch.add(second, it, isExact));
    if (sample.total > 0) {
      excess.ifPresent(it -> bursts.add(second, it));
    }
  }

  /** Returns the length of the windows. One that is longer than the period is the whole period. */
  private Optional<Integer> windowSeconds() {
    long period =
        threshold
            .until()
            .map(until -> until.minus(threshold.from()).toSeconds())
            .orElse(Long.MAX_VALUE);
    return threshold
        .over()
        .map(over -> Math.clamp(Math.min(over.toSeconds(), period), 1, Integer.MAX_VALUE));
  }

  /**
   * Returns the keys under which a window is judged. A minimum is owed only within the measured
   * load of the workloads that make the requests, and a workload may make its first one later.
   */
  private List<String> owners(Window window, LoadPeriods periods) {
    int from = window.start();
    if (!window.isExact()
        || !isInPeriod(from)
        || !isInPeriod(next - 1)
        || from < periods.plan().measuredFrom()) {
      return List.of();
    }
    if (!isMinimumTotal || periods.seconds(makers, from, next) == next - from) {
      return List.of(ANY_WORKLOAD);
    }
    return Selection.workloads(periods.plan(), of).stream()
        .filter(each -> periods.seconds(List.of(each), from, next) == next - from)
        .map(each -> each.workload().name())
        .toList();
  }

  private boolean isInPeriod(int second) {
    return second >= threshold.from().toSeconds()
        && threshold.until().map(until -> second < until.toSeconds()).orElse(true);
  }

  /** Returns the worst stretch or, for a metric without an allowance, the first failing windows. */
  private Optional<Stretch> failedSeconds() {
    return worstStretch
        .stretch()
        .or(() -> measured.window.flatMap(any -> measured.windows()).flatMap(Windows::failed));
  }

  @Override
  public boolean heldAtEnd(Measurements run) {
    if (needsWholeRun()) {
      return ThresholdEvaluator.super.heldAtEnd(run);
    }
    int start = LastSeconds.start(run.periods());
    boolean applies = threshold.until().map(until -> until.toSeconds() > start).orElse(true);
    return !applies || !failsOn(atEnd(run), origin == Origin.DEFAULT ? MIN_CASES : 0);
  }

  /** Tells whether the last seconds had data that meets the limit, even if its period was over. */
  private boolean metAtEnd(Measurements run) {
    Sample last = atEnd(run);
    return (last.total > 0 || last.amount > 0) && !needsWholeRun() && !failsOn(last, 0);
  }

  /** The bound of a count is not meant for a few seconds, and interruptions have no seconds. */
  private boolean needsWholeRun() {
    return reader instanceof ShareReader.Interrupted
        || (reader instanceof TotalReader total && !total.isRate());
  }

  private Sample atEnd(Measurements run) {
    Sample last = lastSeconds.sum();
    last.seconds =
        run.periods().seconds(makers, LastSeconds.start(run.periods()), Double.POSITIVE_INFINITY);
    return last;
  }

  /** Judges a sample that has only counts, from which no percentile can be read. */
  private boolean failsOn(Sample counts, long minCases) {
    OptionalDouble excess = reader.excess(counts, threshold);
    return measured.hasCases(counts, minCases)
        && (excess.isPresent() ? excess.getAsDouble() > 0 : measured.fails(counts, 0));
  }

  @Override
  public Optional<Threshold> abortDemanded() {
    boolean aborts =
        threshold.aborts()
            && Stream.of(measured, excused)
                .allMatch(each -> each.windows().filter(it -> it.worst.fails).isPresent());
    return aborts ? Optional.of(threshold) : Optional.empty();
  }

  @Override
  public ThresholdResult result(Measurements run, long missing, FailurePeriods periods) {
    Optional<Sample> totals = Selection.hasPeriod(threshold) ? Optional.empty() : reader.whole(run);
    Sample whole = whole(measured, totals, run);
    boolean isDefault = origin == Origin.DEFAULT;
    boolean needsCases = isDefault && reader.needsCases(run);
    long minCases = needsCases && whole.badCases > 0 ? run.minCases(threshold.metric()) : 0;
    if (needsCases && whole.badCases < Math.max(1, minCases)) {
      return ThresholdResultData.builder(threshold, origin, State.PASSED).build();
    }
    Optional<Remark> unknownName =
        threshold
            .metric()
            .subject()
            .filter(name -> !isDefault)
            .flatMap(name -> RecordedNames.of(run.whole()).unknown(threshold.metric()));
    boolean isUnrecorded =
        switch (threshold.metric().kind()) {
          case THROUGHPUT -> run.select(of).throughput().isEmpty();
          case SHARE -> unknownName.isPresent(); // the name may be that of a distribution
          default -> false;
        };
    ThresholdResultDataBuilder result =
        ThresholdResultData.builder(threshold, origin, State.NO_DATA)
            .step(of.step())
            .words(Optional.of(MetricWords.of(threshold, of)));
    if (reader.read(whole, 0).isEmpty() || isUnrecorded) {
      return result
          .faults(new Causes(run).ofNoData(threshold, of))
          .remark(unknownName.orElseGet(Remark.NotMeasured::new))
          .build();
    }
    Figure figure = measured.deciding(whole, minCases, 0);
    LongFunction<Figure> best =
        unknown ->
            figure.fails
                ? excused.deciding(whole(excused, totals, run), minCases, unknown)
                : figure;
    State state = state(figure, whole, best.apply(0), 0);
    result
        .state(state)
        .observed(
            reader instanceof ShareReader.Errors errors && errors.needsSuccess()
                ? run.select(errors.of()).errorRate()
                : OptionalDouble.of(figure.value));
    if (figure.until > 0) {
      result.windowStart(Optional.of(Duration.ofSeconds(figure.from)));
      result.windowEnd(Optional.of(Duration.ofSeconds(figure.until)));
    }
    if (figure.fails) {
      result.period(failedSeconds().map(it -> periods.of(it, metAtEnd(run), bursts.starts())));
    }
    if (state == State.PASSED && couldFailInSkippedTime(run)) {
      return result.state(State.INCONCLUSIVE).remark(new Remark.HeldUntilUsersLeft()).build();
    }
    if (missing > 0 && state != state(figure, whole, best.apply(missing), missing)) {
      return result.state(State.INCONCLUSIVE).remark(new Remark.DataMissing()).build();
    }
    if (state == State.FAILED) {
      result.faults(new Causes(run).of(threshold, reader, figure.value));
      if (reader instanceof ShareReader.Errors
          && of.step().isEmpty()
          && of.scope() != Selector.Scope.ITERATIONS
          && Failures.failedOnlyBetweenRequests(run.select(of))) {
        result.words(Optional.of(MetricWords.betweenRequests(threshold, of)));
      }
    }
    if (figure.fails && !bestCase.hasOutliers) {
      result.bestCase(
          shown(bestCase.deciding(whole(bestCase, totals, run), minCases, 0).value, whole));
    }
    boolean isOnRamp =
        isMinimumTotal && figure.until > 0 && state != State.PASSED && run.hasRamps();
    Optional<Remark> remark =
        figure.until > 0
            ? Optional.<Remark>of(new Remark.RampsJudged()).filter(any -> isOnRamp)
            : reader.remark(whole, run, state == State.PASSED);
    return result.remark(unknownName.or(() -> remark)).build();
  }

  /** Tells whether the idle time that the run did not wait for could have failed the threshold. */
  private boolean couldFailInSkippedTime(Measurements run) {
    return isMinimumTotal
        && (isCountPerWindow || (reader instanceof TotalReader total && total.isRate()))
        && run.uncut().seconds(makers, threshold) > run.periods().seconds(makers, threshold);
  }

  /**
   * Returns the figure of a best case that passes. If it can, it stays above the fastest call
   * measured.
   */
  private OptionalDouble shown(double best, Sample whole) {
    if (threshold.metric().kind() != Threshold.Kind.LATENCY) {
      return DoubleStream.of(best).filter(it -> Double.isFinite(it) && passes(it)).findAny();
    }
    double fastest = whole.values.build().min().orElse(0) / 1e3;
    return DoubleStream.of(passes(fastest) || best == 0 ? Math.max(best, fastest) : best)
        .filter(this::passes)
        .findAny();
  }

  /** Returns the sum of a track's seconds, with what only the run's totals have. */
  private Sample whole(Track track, Optional<Sample> totals, Measurements run) {
    Sample whole =
        totals
            .map(all -> track.sum.minus(measured.sum).add(all))
            .orElseGet(() -> new Sample().add(track.sum));
    List<Schedule> known = Selection.makers(run.plan(), of, run.whole());
    whole.seconds =
        run.periods()
            .seconds(known.isEmpty() ? Selection.workloads(run.plan(), of) : known, threshold);
    return whole;
  }

  /** A pass is undecided too if the iterations with an unknown outcome could have failed it. */
  private State state(Figure figure, Sample whole, Figure best, long missing) {
    boolean judgesWhole = !isCountPerWindow || measured.windows().isEmpty();
    boolean couldFail =
        judgesWhole && !passes(reader.read(whole, missing).orElseThrow().worst(threshold));
    return ThresholdEvaluator.state(figure.fails || couldFail, best.fails);
  }

  private Figure worse(Figure one, Figure other) {
    boolean isWorse =
        threshold.comparison().isMinimum() ? other.value < one.value : other.value > one.value;
    return isWorse ? other : one;
  }

  private boolean passes(double value) {
    return threshold.comparison().passes(value, threshold.bound());
  }

  /** Returns the reader of a threshold on what the drones measure. */
  private static MetricReader reader(Threshold threshold, Selector of) {
    Metric metric = threshold.metric();
    return switch (metric.kind()) {
      case LATENCY, DISTRIBUTION, SHARE -> new StatisticReader(threshold, of);
      case THROUGHPUT, COUNT, COUNTER ->
          new TotalReader(metric, of, Selection.hasPeriod(threshold));
      case ERROR_RATE -> new ShareReader.Errors(of, false);
      case INTERRUPTED -> new ShareReader.Interrupted(of, any -> true);
      case LOST_CONNECTIONS -> new ShareReader.LostConnections(of);

      case CHECK_RATE -> new ShareReader.Checks(metric.subject().orElseThrow());
      case DROPPED -> new ShareReader.Dropped(name -> metric.subject().orElse(name).equals(name));
      case FAILED_TIME -> new ShareReader.FailedTime(metric.subject().orElseThrow());
      case SLOWDOWN, TARGET, COST, LEDGER, FINAL_CHECK ->
          throw new IllegalArgumentException("not read from samples: " + metric);
    };
  }
}
