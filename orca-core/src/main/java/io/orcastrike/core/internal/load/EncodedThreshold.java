package io.orcastrike.core.internal.load;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.shaded.jackson.annotation.JsonSetter;
import io.orcastrike.shaded.jackson.annotation.Nulls;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Threshold} as messages and journals hold it, and as digests hash it. What a threshold
 * does not have is null.
 *
 * <p>Immutable.
 *
 * @param percent of a percentile
 * @param isMax without a percentile, whether it is a maximum rather than a mean
 * @param rate the bound of a throughput, with its unit
 */
@RecordBuilder
public record EncodedThreshold(
    Threshold.Kind kind,
    @JsonSetter(nulls = Nulls.SET) @Nullable String subject,
    @JsonSetter(nulls = Nulls.SET) @Nullable Anomaly anomaly,
    @JsonSetter(nulls = Nulls.SET) @Nullable Double percent,
    boolean isMax,
    @JsonSetter(nulls = Nulls.SET) @Nullable String scenario,
    Selector.Scope scope,
    List<String> exempted,
    boolean includesFailures,
    Threshold.Comparison comparison,
    double bound,
    @JsonSetter(nulls = Nulls.SET) @Nullable Rate rate,
    Duration from,
    @JsonSetter(nulls = Nulls.SET) @Nullable Duration until,
    @JsonSetter(nulls = Nulls.SET) @Nullable String during,
    @JsonSetter(nulls = Nulls.SET) @Nullable Duration over,
    boolean aborts,
    boolean isByCount) {
  /** Encodes a threshold. */
  public static EncodedThreshold of(Threshold threshold) {
    Metric metric = threshold.metric();
    Statistic statistic = metric.statistic().orElse(Statistic.Mean.MEAN);
    return EncodedThresholdBuilder.builder()
        .kind(metric.kind())
        .subject(metric.subject().orElse(null))
        .anomaly(metric instanceof Metric.OfLedger of ? of.anomaly() : null)
        .percent(statistic instanceof Statistic.Percentile(double at) ? at : null)
        .isMax(statistic == Statistic.Max.MAX)
        .scenario(Inspection.selector(metric).scenario().orElse(null))
        .scope(Inspection.selector(metric).scope())
        .exempted(Inspection.exempted(metric))
        .includesFailures(metric instanceof Metric.Latency time && time.includesFailures())
        .comparison(threshold.comparison())
        .bound(threshold.bound())
        .rate(threshold.boundRate().orElse(null))
        .from(threshold.from())
        .until(threshold.until().map(EncodedThreshold::capped).orElse(null))
        .during(threshold.during().orElse(null))
        .over(threshold.over().map(EncodedThreshold::capped).orElse(null))
        .aborts(threshold.aborts())
        .isByCount(Inspection.isByCount(threshold))
        .build();
  }

  /** Durations are written in nanoseconds, of which a long holds 292 years. */
  private static Duration capped(Duration time) {
    return Collections.min(List.of(time, Duration.ofDays(100 * 365)));
  }

  /**
   * Returns the threshold.
   *
   * @throws IllegalArgumentException if the values do not describe one
   */
  public Threshold decode() {
    Metric metric = metric();
    Threshold threshold =
        metric instanceof Metric.Throughput throughput
            ? throughput.compare(comparison, rate == null ? Rate.perSecond(bound) : rate)
            : metric.compare(comparison, bound);
    threshold = threshold.from(from);
    threshold = until == null ? threshold : threshold.until(until);
    threshold = during == null ? threshold : threshold.during(during);
    threshold = over == null ? threshold : threshold.over(over);
    threshold = isByCount ? threshold.byCount() : threshold;
    return aborts ? threshold.abort() : threshold;
  }

  private Metric metric() {
    return switch (kind) {
      case LATENCY -> narrowed(includesFailures ? time().includingFailures() : time());
      case THROUGHPUT -> narrowed(Metric.throughput());
      case COUNT -> narrowed(Metric.count());
      case ERROR_RATE -> narrowed(Metric.errorRate());
      case SLOWDOWN -> narrowed(Metric.slowdown());
      case INTERRUPTED -> narrowed(Metric.interrupted());
      case LOST_CONNECTIONS -> narrowed(Metric.lostConnections());
      case DROPPED -> subject == null ? Metric.dropped() : Metric.dropped(subject);
      case FAILED_TIME -> Metric.failedTime(required(subject));
      case STALLED_TIME -> Metric.stalledTime(required(subject));
      case REDIRECTED -> Metric.redirected(required(subject));
      case CHECK_RATE -> Metric.checkRate(required(subject));
      case COUNTER -> Metric.counter(required(subject));
      case SHARE -> Metric.share(required(subject));
      case DISTRIBUTION -> distribution(required(subject));
      case TARGET ->
          isMax ? Metric.targetMax(required(subject)) : Metric.targetMean(required(subject));
      case COST -> Metric.perIteration(required(subject));
      case LEDGER -> required(anomaly).of(required(subject));
      case RECOVERY -> Metric.recovery(required(subject));
      case FINAL_CHECK -> throw new IllegalArgumentException("not a plan's kind: " + kind);
    };
  }

  private Metric.Latency time() {
    if (percent == null) {
      return isMax ? Metric.max() : Metric.mean();
    }
    return Metric.percentile(percent);
  }

  private Metric distribution(String name) {
    if (percent == null) {
      return isMax ? Metric.maxOf(name) : Metric.meanOf(name);
    }
    return Metric.percentileOf(name, percent);
  }

  private <M extends Metric.OfRequests<M>> M narrowed(M all) {
    M metric = scenario == null ? all : all.scenario(scenario);
    return switch (scope) {
      case REQUESTS -> metric;
      case STEP -> metric.step(required(subject));
      case EACH_REQUEST -> metric.eachRequest().except(exempted.toArray(String[]::new));
      case ITERATIONS -> metric.iterations();
    };
  }

  private Metric narrowed(Metric.OfScenarios all) {
    return scenario == null ? all : all.scenario(scenario);
  }

  private <T> T required(@Nullable T value) {
    if (value == null) {
      throw new IllegalArgumentException("malformed threshold of kind " + kind);
    }
    return value;
  }
}
