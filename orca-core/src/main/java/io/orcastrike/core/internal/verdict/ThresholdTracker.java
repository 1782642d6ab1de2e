package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Evaluates a threshold on what the drones measure, each second during the run and at the end.
 *
 * <p>A threshold with {@code over} is also judged on a moving {@link Window}. One that tolerates
 * breaches is judged without its {@link WorstSeconds}.
 *
 * <p>Each {@link MetricReading} is a range that allows for the drones' delays. The threshold fails
 * if even the best value of the range fails, and is undecided if only a part of the range fails.
 *
 * <p>Used by one thread at a time.
 */
final class ThresholdTracker implements ThresholdEvaluator {
  /** A breach needs this many values beyond the bound, so one unlucky request cannot cause it. */
  static final long MIN_BEYOND = 3;

  private final Threshold threshold;
  private final Origin origin;
  private final MetricReader reader;

  /** Empty if the run so far is evaluated instead. */
  private final Optional<Window> window;

  private final Sample seconds = new Sample();
  private final WorstSeconds worstSeconds;

  /** Breaches that the drones cannot have caused. */
  private final BreachTracker certain;

  /** All breaches, including those that the drones may have caused or hidden. */
  private final BreachTracker possible;

  private final BreachOnset onset = new BreachOnset();

  private OptionalDouble worstBreach = OptionalDouble.empty();
  private OptionalDouble worstPass = OptionalDouble.empty();

  ThresholdTracker(Threshold threshold, Origin origin, MetricReader reader) {
    this.threshold = threshold;
    this.origin = origin;
    this.reader = reader;
    this.window =
        threshold
            .over()
            .map(over -> new Window(Math.clamp(over.toSeconds(), 1, Integer.MAX_VALUE)));
    this.worstSeconds = new WorstSeconds(threshold, reader.isTotal());
    this.certain = breachTracker(reading -> reading.best(threshold));
    this.possible = breachTracker(reading -> reading.worst(threshold));
  }

  private BreachTracker breachTracker(ToDoubleFunction<MetricReading> value) {
    // Without windows, the tolerated seconds are already left out of what is evaluated.
    long tolerated = window.isEmpty() ? 0 : Duration.ZERO.toSeconds();
    return new BreachTracker(tolerated, from -> isBreachedFrom(from, value));
  }

  private boolean isBreachedFrom(long end, ToDoubleFunction<MetricReading> value) {
    Window current = window.orElseThrow();
    if (reader.isTotal()) {
      return current.start() + 1 >= end; // only a full window can be compared with the bound
    }
    return reader
        .read(current.sum().without(current.breachesBefore((int) end - 1)), 0)
        .filter(reading -> isBreach(reading, value))
        .isPresent();
  }

  @Override
  public void add(RunPlan plan, GeneratorLag lag) {
    Map<Integer, Sample> breaches = new HashMap<>();
    MetricReader.Breaches collector = (at, breach) -> breaches.merge(at, breach, Sample::add);
    Sample sample = reader.sample(plan, lag, Optional.of(collector).filter(any -> tolerates()));
    int second = lag.second().number();
    int end = lag.second().end();
    if (!isInPeriod(second)) {
      skip(second < threshold.from().toSeconds() ? 1 : 0);
      return;
    }
    if (hasPeriod(threshold)) {
      reader.addToPeriod(lag.second());
    }
    if (tolerates() && reader.isBreach(sample, second)) {
      breaches.put(second, Sample.of((long) sample.count, 1));
    }
    breaches.forEach(worstSeconds::add);
    // After a stall, slow calls end in the same second although they crossed the bound in different
    // seconds. Date the breach back by that many seconds.
    long began = end - (window.isPresent() ? Math.max(0, breaches.size() - 1L) : 0);
    seconds.add(sample);
    watchOnset(lag.second(), sample);
    window.ifPresent(
        it -> it.add(sample, Sample.sum(breaches.values().stream()), lag.second().endsExactly()));
    (window.isPresent() ? sum(window.get(), plan) : runSoFar())
        .flatMap(sum -> reader.read(sum, 0))
        .ifPresent(
            reading -> {
              remember(reading);
              certain.observe(isBreach(reading, it -> it.best(threshold)), end, began);
              possible.observe(isBreach(reading, it -> it.worst(threshold)), end, began);
            });
  }

  private boolean isInPeriod(int second) {
    return second >= threshold.from().toSeconds()
        && threshold.until().map(until -> second < until.toSeconds()).orElse(true);
  }

  /** Passes over seconds at the start of the run, in which the metric had no values. */
  void skip(int count) {
    for (int i = 0; i < count && window.isPresent(); i++) {
      window.get().add(new Sample(), new Sample(), true);
    }
  }

  private void watchOnset(Second second, Sample sample) {
    if (reader.isCumulative() && threshold.comparison().isMinimum()) {
      return; // too low a total has no time
    }
    Optional<MetricReading> read =
        reader.readSecond(reader.isCumulative() ? seconds : sample, second);
    if (read.isEmpty()) {
      return;
    }
    if (passes(read.get().value())) {
      onset.passed();
    } else {
      double events = reader.isTotal() ? MIN_BEYOND : read.get().beyond();
      onset.failed(
          second.end(), !tolerates() && reader.failsAtOnce(threshold.bound()) ? 0 : events);
    }
  }

  /** Returns the sum of a window if it can be evaluated. */
  private Optional<Sample> sum(Window moved, RunPlan plan) {
    boolean isMeasured =
        plan.schedules().stream().anyMatch(each -> moved.start() >= LoadPeriods.start(each));
    return isMeasured
            && isInPeriod(moved.start())
            && moved.isExact()
            && reader.accepts(moved.start())
        ? Optional.of(moved.sum())
        : Optional.empty();
  }

  /**
   * Returns the run so far, for a threshold without a window that aborts the run or tolerates
   * breaches. Other thresholds are judged only on the whole run. So is a minimum on a total, which
   * can still be reached later.
   */
  private Optional<Sample> runSoFar() {
    boolean canStillRise = reader.isTotal() && threshold.comparison().isMinimum();
    return (threshold.aborts() || tolerates()) && !canStillRise
        ? Optional.of(rest(seconds))
        : Optional.empty();
  }

  private Sample rest(Sample whole) {
    return tolerates() ? whole.without(worstSeconds.sum()) : whole;
  }

  private void remember(MetricReading reading) {
    if (isBreach(reading, MetricReading::value)) {
      worstBreach = worse(worstBreach, reading.value());
    } else if (window.isPresent() && passes(reading.value())) {
      worstPass = worse(worstPass, reading.value());
    }
  }

  private OptionalDouble worse(OptionalDouble one, double other) {
    return OptionalDouble.of(
        threshold.comparison().isMinimum()
            ? Math.min(one.orElse(other), other)
            : Math.max(one.orElse(other), other));
  }

  @Override
  public Optional<Threshold> abortDemanded() {
    return threshold.aborts() && certain.held() ? Optional.of(threshold) : Optional.empty();
  }

  Threshold threshold() {
    return threshold;
  }

  /** Reads the metric for the whole run, without the tolerated seconds. */
  Optional<MetricReading> reading(Measurements run) {
    return reader.read(rest(whole(run)), 0);
  }

  private Sample whole(Measurements run) {
    return hasPeriod(threshold) ? reader.period(seconds, run) : reader.whole(seconds, run);
  }

  static boolean hasPeriod(Threshold threshold) {
    return !threshold.from().isZero() || threshold.until().isPresent();
  }

  @Override
  public ThresholdResult result(Measurements run, long missing) {
    Sample whole = whole(run);
    // If leaving out the tolerated seconds leaves no data, judge the whole run.
    Sample judged = tolerates() && reader.read(rest(whole), 0).isEmpty() ? whole : rest(whole);
    Optional<MetricReading> read = reader.read(judged, 0);
    boolean isNoShare =
        threshold.metric().kind() == Threshold.Kind.SHARE && unknownName(run).isPresent();
    if (read.isEmpty() || isNoShare) {
      String why = unknownName(run).orElseGet(() -> reader.explainAbsence(run));
      return result(State.NO_DATA, OptionalDouble.empty(), run, why);
    }
    State state = state(read.get(), judged);
    double observed = observed(state, read.get());
    if (missing > 0 && state(reader.read(judged, missing).orElseThrow(), judged) != state) {
      return result(
          State.INCONCLUSIVE,
          OptionalDouble.of(observed),
          run,
          "missing data could change the result");
    }
    String why = unknownName(run).orElseGet(() -> explain(state, observed, whole, run));
    return result(state, OptionalDouble.of(observed), run, why);
  }

  /** Says so if the threshold names a step, check or custom metric that was not recorded. */
  private Optional<String> unknownName(Measurements run) {
    Metric metric = threshold.metric();
    return metric.subject().flatMap(name -> RecordedNames.of(run.whole()).missing(metric));
  }

  private State state(MetricReading whole, Sample sample) {
    // A default needs enough bad cases that the drones cannot have caused.
    double cases = whole.beyond() * (1 - sample.excused / sample.count);
    boolean isFew = origin == Origin.DEFAULT && cases < MIN_BEYOND - 1e-6;
    if (certain.held() || (wholeRunCounts() && !isFew && !passes(whole.best(threshold)))) {
      return State.FAILED;
    }
    boolean inDoubt = !passes(whole.worst(threshold)) || !passes(whole.value());
    return possible.held() || (wholeRunCounts() && inDoubt) ? State.UNDECIDED : State.PASSED;
  }

  /**
   * Tells whether the whole run must meet the bound too. Usually it must, because rare failures may
   * never be enough to fail one window. The exception is a count with windows, whose bound applies
   * to each window.
   */
  private boolean wholeRunCounts() {
    boolean hasWindows = window.isPresent() && (worstPass.isPresent() || worstBreach.isPresent());
    return !(reader.isCumulative() && hasWindows);
  }

  /** Returns the value that explains the state. */
  private double observed(State state, MetricReading whole) {
    if (state != State.PASSED && possible.held() && worstBreach.isPresent()) {
      return worstBreach.getAsDouble();
    }
    if (!wholeRunCounts()) {
      return worstPass.orElseGet(worstBreach::getAsDouble);
    }
    return state == State.PASSED ? worse(worstPass, whole.value()).getAsDouble() : whole.value();
  }

  private String explain(State state, double observed, Sample whole, Measurements run) {
    if (state == State.UNDECIDED) {
      OptionalLong delay =
          run.drones().stream().flatMapToLong(it -> it.lag().plus(it.probe()).max().stream()).max();
      return passes(observed)
          ? ValidityCheck.TOO_BUSY + ", and the iterations that it never started could change this"
          : "%s, and its delays of up to %s ms could explain this"
              .formatted(ValidityCheck.TOO_BUSY, Formats.millis(delay));
    }
    boolean wasTolerated =
        worstBreach.isPresent()
            || reader
                .read(whole, 0)
                .filter(all -> wholeRunCounts() && !passes(all.value()))
                .isPresent();
    return state == State.PASSED && wasTolerated
        ? "without the worst seconds, which the threshold tolerates"
        : reader.explain(whole, run, state == State.PASSED);
  }

  private ThresholdResult result(
      State state, OptionalDouble observed, Measurements run, String explanation) {
    return ThresholdResultData.builder(threshold, origin, state)
        .observed(observed)
        .firstBreach(state == State.PASSED ? OptionalLong.empty() : firstBreach(state, run))
        .explanation(explanation)
        .build();
  }

  /** Returns the end of the first window that failed or, without one, the onset. */
  private OptionalLong firstBreach(State state, Measurements run) {
    if (possible.held() ? window.isPresent() : state != State.FAILED) {
      return possible.first();
    }
    return Stream.of(reader.onset(run), onset.second(), possible.first())
        .flatMapToLong(OptionalLong::stream)
        .min();
  }

  private boolean isBreach(MetricReading reading, ToDoubleFunction<MetricReading> value) {
    return reading.beyond() >= MIN_BEYOND && !passes(value.applyAsDouble(reading));
  }

  private boolean passes(double value) {
    return threshold.comparison().passes(value, threshold.bound());
  }

  private boolean tolerates() {
    return !Duration.ZERO.isZero();
  }
}
