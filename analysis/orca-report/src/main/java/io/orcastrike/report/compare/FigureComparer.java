package io.orcastrike.report.compare;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Statistic;
import io.orcastrike.report.compare.Comparison.Change.Kind;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.CheckResult;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;

/**
 * Rates the change of one figure. A change must be larger than the sampling error of the two runs.
 * Except for errors, it must also exceed the {@link Allowance}. Each figure is compared with the
 * run that sets its level in the {@link History}. There is no rating if one side lacks the figure.
 *
 * <p>A parameter named {@code deviations} is the significance threshold in standard deviations.
 */
record FigureComparer(
    List<RunSamples> allBefore,
    List<RunSamples> allAfter,
    History history,
    CompareSettings settings) {
  /**
   * The significance for error rates, in standard deviations. It is low, because a healthy run has
   * no errors at all: a rise from 0 of 40 to 5 of 40 must count.
   */
  private static final double DEVIATIONS_OF_ERRORS = 2.1;

  /** The smallest change in error rate that matters. */
  private static final double MIN_ERRORS = 0.001;

  /** The smallest relative change in error rate that matters. */
  private static final double MIN_MORE_ERRORS = 0.1;

  /** Slower builds raise both the level and the allowance, so a time also has this limit. */
  private static final double MAX_DRIFT = 2;

  /** A time has no allowance if not even this multiple would be significant. */
  private static final double MAX_FACTOR = 100;

  /**
   * The smallest change that matters in a distribution of unknown unit, as a share of its limit.
   */
  private static final double MIN_OF_LIMIT = 0.02;

  /** The end of a name such as {@code delay ms}, {@code delay_ms} or {@code delayMillis}. */
  private static final Pattern MILLIS = Pattern.compile("((\\b|_)(ms|millis)|Ms|Millis)\\W?$");

  private static final int BISECTIONS = 20;

  /**
   * How a figure changed.
   *
   * @param tendency the outcome that the change would have with the smallest allowance
   */
  record Rating(ChangeData change, Outcome tendency) {
    Rating withoutGain() {
      return new Rating(change.rated(atBestNoise(change.outcome())), atBestNoise(tendency));
    }

    /** Returns this rating with no higher an allowed value than another has. */
    Rating limitedBy(Rating other) {
      double allowed = other.change.allowed();
      if (Double.isNaN(allowed)
          || allowed >= change.allowed()
          || change.outcome() == Outcome.WORSE) {
        return this;
      }
      return other.change.outcome() == Outcome.WORSE
          ? other
          : new Rating(change.allowing(allowed), tendency);
    }

    private static Outcome atBestNoise(Outcome outcome) {
      return outcome == Outcome.BETTER ? Outcome.NOISE : outcome;
    }
  }

  /**
   * The run that sets a figure's level, the run that is judged, and the factor allowed between
   * them.
   */
  private record Pair(RunSamples was, RunSamples is, double factor) {}

  /**
   * A percentile to compare.
   *
   * @param minMicros the smallest difference that matters
   */
  private record Percentile(Selector key, Kind kind, double percent, double minMicros) {}

  Optional<Rating> errors(Selector key) {
    return share(key, Kind.ERRORS, "errors", run -> run.errors(key));
  }

  Optional<Rating> check(String scenario, CheckResult check) {
    String figure = "check \"%s\"".formatted(check.name());
    return share(Subjects.requests(scenario), Kind.CHECK, figure, run -> run.failed(check));
  }

  /** Rates a throughput. One that is planned does not vary with the speed of the machine. */
  Optional<Rating> throughput(Selector key, boolean isPlanned, double deviations) {
    return pair(run -> run.total(key) > 0 ? -run.throughput(key).value() : Double.NaN)
        .filter(pair -> pair.was().throughput(key).value() + pair.is().throughput(key).value() > 0)
        .map(pair -> rateThroughput(key, pair, isPlanned, deviations));
  }

  Optional<Rating> latency(Selector key, double percent, double deviations) {
    Percentile figure = new Percentile(key, Kind.LATENCY, percent, settings.minDifferenceMicros());
    return time(
        figure, run -> run.millis(key, percent), run -> run.times(key, percent), deviations);
  }

  /** Rates a custom distribution as a time. Only its name can tell its unit. */
  Optional<Rating> distribution(String name, double limit, double percent, double deviations) {
    boolean isMillis = MILLIS.matcher(name).find();
    Percentile figure =
        new Percentile(
            new Selector(Optional.empty(), Optional.of(name)),
            Kind.DISTRIBUTION,
            percent,
            isMillis ? settings.minDifferenceMicros() : 1e3 * MIN_OF_LIMIT * limit);
    Function<RunSamples, LatencySample> values = run -> run.values(name, percent, isMillis);
    return time(figure, run -> values.apply(run).percentile(percent), values, deviations);
  }

  /** Rates a time against its level or, if that allows less, against its {@link History#anchor}. */
  private Optional<Rating> time(
      Percentile figure,
      ToDoubleFunction<RunSamples> value,
      Function<RunSamples, LatencySample> sample,
      double deviations) {
    return pair(value)
        .map(
            pair -> {
              Rating ofLevel = rate(figure, pair, sample, deviations);
              OptionalInt anchor = history.anchor(allBefore.stream().mapToDouble(value).toArray());
              if (anchor.isEmpty()) {
                return ofLevel;
              }
              Pair first = new Pair(allBefore.get(anchor.getAsInt()), pair.is(), MAX_DRIFT);
              return ofLevel.limitedBy(rate(figure, first, sample, deviations));
            });
  }

  /** Rates latency that grows during the run, as with a leaking or overloaded target. */
  Optional<Rating> growth(Selector key, double deviations) {
    return pair(run -> run.growth(key)).map(pair -> rateGrowth(key, pair, deviations));
  }

  /**
   * Returns the runs in which to compare a figure, unless one side lacks it.
   *
   * @param figure the higher the worse; NaN if a run does not have it
   */
  private Optional<Pair> pair(ToDoubleFunction<RunSamples> figure) {
    Allowance allowance = Allowance.ofTimes(settings.minChange());
    return history
        .level(allBefore.stream().mapToDouble(figure).toArray())
        .flatMap(
            level ->
                History.judged(allAfter, figure)
                    .map(
                        later ->
                            new Pair(
                                allBefore.get(level.run()),
                                later,
                                allowance.factor(level.changes()))));
  }

  private Optional<Rating> share(
      Selector key, Kind kind, String figure, Function<RunSamples, EventShare> share) {
    return pair(run -> share.apply(run).value())
        .map(pair -> rateShare(key, kind, figure, share.apply(pair.was()), share.apply(pair.is())));
  }

  private static Rating rateShare(
      Selector key, Kind kind, String figure, EventShare was, EventShare is) {
    DoublePredicate isWorse = value -> isMore(new EventShare(value * is.all(), is.all()), was);
    double allowed = allowed(was.value(), is.value(), 1, isWorse);
    Outcome outcome = outcome(is.value() > allowed, isMore(was, is));
    return new Rating(
        new ChangeData(key, kind, figure, was.value(), is.value(), allowed, outcome), outcome);
  }

  private static boolean isMore(EventShare errors, EventShare than) {
    double min = Math.max(MIN_ERRORS, MIN_MORE_ERRORS * than.value());
    return errors.value() - than.value() >= min && errors.isAbove(than, DEVIATIONS_OF_ERRORS);
  }

  private Rating rateThroughput(Selector key, Pair pair, boolean isPlanned, double deviations) {
    EventRate was = pair.was().throughput(key);
    EventRate is = pair.is().throughput(key);
    double factor = isPlanned ? 1 + settings.minChange() : pair.factor();
    // Negated, because a lower throughput is worse.
    double allowed =
        -allowed(
            -was.value() / factor,
            -is.value(),
            0,
            negated -> was.isAbove(new EventRate(-negated, is.seconds()), deviations));
    Outcome outcome =
        outcome(
            is.value() < allowed, is.value() > factor * was.value() && is.isAbove(was, deviations));
    boolean isLower =
        was.value() > (1 + settings.minChange()) * is.value() && was.isAbove(is, deviations);
    return new Rating(
        new ChangeData(
            key, Kind.THROUGHPUT, "throughput", was.value(), is.value(), allowed, outcome),
        outcome(isLower, false));
  }

  private Rating rate(
      Percentile figure, Pair pair, Function<RunSamples, LatencySample> sample, double deviations) {
    LatencySample earlier = sample.apply(pair.was());
    LatencySample later = sample.apply(pair.is());
    double was = earlier.percentile(figure.percent()) / 1e3;
    double is = later.percentile(figure.percent()) / 1e3;
    boolean isFaster = isLonger(earlier, later, figure, deviations);
    // Scaling up a much faster run would magnify its jitter, and with it the allowance.
    DoublePredicate isSlower =
        value ->
            isLonger(
                isFaster ? earlier.times(value / was) : later.times(value / is),
                earlier,
                figure,
                deviations);
    double max = MAX_FACTOR * (was + figure.minMicros() / 1e3);
    double allowed = allowed(pair.factor() * was, is, max, isSlower);
    Outcome outcome = outcome(is > allowed, isFaster && was > pair.factor() * is);
    String name = new Statistic.Percentile(figure.percent()).toString();
    return new Rating(
        new ChangeData(figure.key(), figure.kind(), name, was, is, allowed, outcome),
        outcome(isSlower.test(is), isFaster));
  }

  private Rating rateGrowth(Selector key, Pair pair, double deviations) {
    Percentile median = new Percentile(key, Kind.GROWTH, 50, settings.minDifferenceMicros());
    double was = pair.was().growth(key);
    double is = pair.is().growth(key);
    double usual = Math.max(1, was);
    LatencySample expected = pair.is().atFirst(key).times(usual);
    LatencySample last = pair.is().atLast(key);
    double allowed =
        allowed(
            pair.factor() * usual,
            is,
            MAX_FACTOR * usual,
            value -> isLonger(last.times(value / is), expected, median, deviations));
    return new Rating(
        new ChangeData(key, Kind.GROWTH, "growth", was, is, allowed, outcome(is > allowed, false)),
        outcome(isLonger(last, expected, median, deviations), false));
  }

  private boolean isLonger(
      LatencySample times, LatencySample than, Percentile figure, double deviations) {
    double min =
        Math.max(settings.minChange() * than.percentile(figure.percent()), figure.minMicros());
    return times.areLonger(than, figure.percent(), min, deviations);
  }

  static Outcome outcome(boolean worse, boolean better) {
    if (worse) {
      return Outcome.WORSE;
    }
    return better ? Outcome.BETTER : Outcome.NOISE;
  }

  /**
   * Returns the value above which a figure is both more than tolerated and significant, or NaN if
   * not even {@code max} is. The search starts at the measured value, so that value exceeds the
   * result exactly if it meets both conditions.
   */
  private static double allowed(
      double tolerated, double measured, double max, DoublePredicate isSignificant) {
    boolean isWorse = measured > tolerated && isSignificant.test(measured);
    double low = isWorse ? tolerated : Math.max(tolerated, measured);
    double high = isWorse ? measured : max;
    if (isSignificant.test(low)) {
      return low;
    }
    if (high <= low || !isSignificant.test(high)) {
      return Double.NaN;
    }
    for (int i = 0; i < BISECTIONS; i++) {
      double middle = (low + high) / 2;
      if (isSignificant.test(middle)) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return low;
  }
}
