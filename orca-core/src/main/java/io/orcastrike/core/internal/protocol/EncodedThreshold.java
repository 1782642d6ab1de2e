package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;

/**
 * A {@link Threshold} as messages and journals hold it. A list has one element, or none for what a
 * threshold does not have.
 *
 * <p>Immutable.
 *
 * @param percent of a percentile
 * @param isMax without a percentile, whether it is a maximum rather than a mean
 */
@RecordBuilder
public record EncodedThreshold(
    Threshold.Kind kind,
    List<String> subject,
    List<Anomaly> anomaly,
    List<Double> percent,
    boolean isMax,
    List<String> scenario,
    Selector.Scope scope,
    boolean includesFailures,
    Threshold.Comparison comparison,
    double bound,
    Duration from,
    List<Duration> until,
    List<Duration> over,
    boolean aborts) {
  /** Encodes a threshold. */
  public static EncodedThreshold of(Threshold threshold) {
    Metric metric = threshold.metric();
    Statistic statistic = metric.statistic().orElse(Statistic.Mean.MEAN);
    return EncodedThresholdBuilder.builder()
        .kind(metric.kind())
        .subject(metric.subject().stream().toList())
        .anomaly(metric instanceof Metric.OfLedger of ? List.of(of.anomaly()) : List.of())
        .percent(statistic instanceof Statistic.Percentile(double at) ? List.of(at) : List.of())
        .isMax(statistic == Statistic.Max.MAX)
        .scenario(Inspection.selector(metric).scenario().stream().toList())
        .scope(Inspection.selector(metric).scope())
        .includesFailures(metric instanceof Metric.Latency time && time.includesFailures())
        .comparison(threshold.comparison())
        .bound(threshold.bound())
        .from(threshold.from())
        .until(threshold.until().stream().toList())
        .over(threshold.over().stream().toList())
        .aborts(threshold.aborts())
        .build();
  }

  /**
   * Returns the threshold.
   *
   * @throws IllegalArgumentException if the values do not describe one
   */
  Threshold decode() {
    Threshold threshold = metric().compare(comparison, bound).from(from);
    threshold = until.isEmpty() ? threshold : threshold.until(until.getFirst());
    threshold = over.isEmpty() ? threshold : threshold.over(over.getFirst());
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
      case DROPPED -> subject.isEmpty() ? Metric.dropped() : Metric.dropped(only(subject));
      case FAILED_TIME -> Metric.failedTime(only(subject));
      case CHECK_RATE -> Metric.checkRate(only(subject));
      case COUNTER -> Metric.counter(only(subject));
      case SHARE -> Metric.share(only(subject));
      case DISTRIBUTION -> distribution(only(subject));
      case TARGET -> isMax ? Metric.targetMax(only(subject)) : Metric.targetMean(only(subject));
      case COST -> Metric.perIteration(only(subject));
      case LEDGER -> only(anomaly).of(only(subject));
      case FINAL_CHECK, OTHER -> throw new IllegalArgumentException("not a plan's kind: " + kind);
    };
  }

  private Metric.Latency time() {
    if (percent.isEmpty()) {
      return isMax ? Metric.max() : Metric.mean();
    }
    return Metric.percentile(only(percent));
  }

  private Metric distribution(String name) {
    if (percent.isEmpty()) {
      return isMax ? Metric.maxOf(name) : Metric.meanOf(name);
    }
    return Metric.percentileOf(name, only(percent));
  }

  private <M extends Metric.OfRequests<M>> M narrowed(M all) {
    M metric = scenario.isEmpty() ? all : all.scenario(only(scenario));
    return switch (scope) {
      case REQUESTS -> metric;
      case STEP -> metric.step(only(subject));
      case EACH_REQUEST -> metric.eachRequest();
      case ITERATIONS -> metric.iterations();
    };
  }

  private Metric narrowed(Metric.OfScenarios all) {
    return scenario.isEmpty() ? all : all.scenario(only(scenario));
  }

  private <T> T only(List<T> value) {
    if (value.size() != 1) {
      throw new IllegalArgumentException("malformed threshold of kind " + kind);
    }
    return value.getFirst();
  }
}
