package io.orcastrike.result.internal;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.MetricWords;
import io.orcastrike.result.internal.wording.ThresholdLabels;
import io.orcastrike.result.internal.wording.ThresholdWording;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The implementation of {@link ThresholdResult}.
 *
 * @param words the metric with any period, for people, such as: p95 of "pay"
 * @param successTimes the figure that it limits, if that is one of the times of successes
 */
@RecordBuilder
@RecordBuilder.Options(
    addConcreteSettersForOptional = RecordBuilder.ConcreteSettersForOptionalMode.ENABLED,
    prefixEnclosingClassNames = false,
    enableWither = false,
    enableGetters = false,
    useUnmodifiableCollections = true)
public record ThresholdResultData(
    String expression,
    String metric,
    String limit,
    Optional<String> words,
    Threshold.Kind kind,
    Optional<String> subject,
    Optional<String> scenario,
    Optional<String> step,
    boolean ofIterations,
    Optional<String> during,
    Optional<SuccessTimes> successTimes,
    Origin origin,
    Threshold.Comparison comparison,
    double bound,
    Optional<Rate> boundRate,
    Threshold.Unit unit,
    State state,
    OptionalDouble observed,
    Optional<Duration> windowStart,
    Optional<Duration> windowEnd,
    OptionalDouble bestCase,
    Optional<FailurePeriod> period,
    Optional<Remark> remark,
    List<Fault> faults,
    List<ThresholdResult> requests)
    implements ThresholdResult {

  /** Copies the lists. */
  public ThresholdResultData {
    faults = List.copyOf(faults);
    requests = List.copyOf(requests);
  }

  /**
   * A figure of the times of successes.
   *
   * @param percentile 100 for the maximum; empty for the mean
   */
  public record SuccessTimes(OptionalDouble percentile) {}

  private static Optional<SuccessTimes> successTimesOf(Metric metric) {
    if (!(metric instanceof Metric.Latency latency) || latency.includesFailures()) {
      return Optional.empty();
    }
    return Optional.of(
        new SuccessTimes(
            switch (metric.statistic().orElseThrow()) {
              case Statistic.Percentile(double percent) -> OptionalDouble.of(percent);
              case Statistic.Max _ -> OptionalDouble.of(100);
              case Statistic.Mean _ -> OptionalDouble.empty();
            }));
  }

  /** Returns a builder with the rule and the state set. The rest is empty. */
  public static ThresholdResultDataBuilder builder(
      Threshold threshold, Origin origin, State state) {
    Metric metric = threshold.metric();
    return ThresholdResultDataBuilder.builder()
        .expression(threshold + (origin == Origin.DEFAULT ? " by default" : ""))
        .metric(metric.toString())
        .limit(threshold.limitText())
        .words(MetricWords.of(threshold, Inspection.selector(metric)))
        .kind(metric.kind())
        .subject(metric.subject())
        .scenario(Inspection.selector(metric).scenario())
        .step(Inspection.selector(metric).step())
        .ofIterations(Inspection.selector(metric).scope() == Selector.Scope.ITERATIONS)
        .during(threshold.during())
        .successTimes(successTimesOf(metric))
        .origin(origin)
        .comparison(threshold.comparison())
        .bound(threshold.bound())
        .boundRate(threshold.boundRate())
        .unit(metric.kind().unit())
        .state(state);
  }

  /** Returns a builder for a final check, as a threshold on its violations. */
  public static ThresholdResultDataBuilder ofFinalCheck(String name, State state) {
    String metric = "violations(" + name + ")";
    return ThresholdResultDataBuilder.builder()
        .expression(metric + " <= 0")
        .metric(metric)
        .limit("0")
        .words(MetricWords.ofFinalCheck(name))
        .kind(Threshold.Kind.FINAL_CHECK)
        .subject(name)
        .origin(Origin.PLAN)
        .comparison(Threshold.Comparison.AT_MOST)
        .unit(Threshold.Unit.NONE)
        .state(state);
  }

  @Override
  @DerivedProperty
  public String explanation() {
    return ThresholdWording.explanation(this);
  }

  @Override
  public String description() {
    return words.orElse(metric);
  }

  @Override
  public String observedText() {
    return new ThresholdLabels(this).observed();
  }

  /** Returns a builder that begins with the values of another. */
  public static ThresholdResultDataBuilder toBuilder(ThresholdResult from) {
    return ThresholdResultDataBuilder.builder((ThresholdResultData) from);
  }
}
