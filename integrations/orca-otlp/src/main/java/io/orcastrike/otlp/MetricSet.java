package io.orcastrike.otlp;

import static io.opentelemetry.sdk.metrics.data.MetricDataType.DOUBLE_GAUGE;
import static io.opentelemetry.sdk.metrics.data.MetricDataType.EXPONENTIAL_HISTOGRAM;
import static io.opentelemetry.sdk.metrics.data.MetricDataType.LONG_SUM;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.Data;
import io.opentelemetry.sdk.metrics.data.DoublePointData;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramData;
import io.opentelemetry.sdk.metrics.data.ExponentialHistogramPointData;
import io.opentelemetry.sdk.metrics.data.GaugeData;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.metrics.data.SumData;
import io.opentelemetry.sdk.resources.Resource;
import io.orcastrike.core.internal.export.CommonMetrics;
import io.orcastrike.core.internal.export.Increase;
import io.orcastrike.core.internal.export.MetricWriter;
import io.orcastrike.otlp.LastPush.Series;
import io.orcastrike.result.CustomValues;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.RunInfo;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the points of one push, by metric. Of equal attributes, the last point wins. */
final class MetricSet implements MetricWriter {
  private static final double MICROS_PER_SECOND = 1e6;

  /** The percentiles that become gauges, by their attribute {@code quantile}. */
  private static final Map<String, Double> PERCENTILES =
      Map.of("0.5", 50.0, "0.95", 95.0, "0.99", 99.0, "1", 100.0);

  private final Map<Name, Map<Attributes, LongPointData>> counts = new LinkedHashMap<>();
  private final Map<Name, Map<Attributes, LongPointData>> sums = new LinkedHashMap<>();
  private final Map<Name, Map<Attributes, DoublePointData>> gauges = new LinkedHashMap<>();
  private final Map<Name, Map<Attributes, ExponentialHistogramPointData>> histograms =
      new LinkedHashMap<>();
  private final Resource resource;
  private final InstrumentationScopeInfo scope;
  private final Attributes run;
  private final LastPush previous;
  private final LastPush current;
  private final boolean delta;
  private final long start;
  private final long end;

  /**
   * Creates an empty set.
   *
   * @param elapsed the time of its points, from the start of the load
   * @param previous the last push that the collector accepted
   * @param delta whether sums and histograms cover only the time since then
   */
  MetricSet(RunInfo info, Resource resource, Duration elapsed, LastPush previous, boolean delta) {
    this.resource = resource;
    this.scope =
        InstrumentationScopeInfo.builder("io.orcastrike").setVersion(info.orcaVersion()).build();
    // Not every receiver turns the resource's attributes into labels.
    this.run = Attributes.builder().put("plan", info.plan()).put("run.id", info.runId()).build();
    this.previous = previous;
    this.current = new LastPush(elapsed, new HashMap<>(), new HashMap<>(), new HashMap<>());
    this.delta = delta;
    long loadStart = ChronoUnit.NANOS.between(Instant.EPOCH, info.startedAt());
    this.start = loadStart + (delta ? previous.elapsed().toNanos() : 0);
    this.end = loadStart + elapsed.toNanos();
  }

  /** Returns the totals that were written. */
  LastPush totals() {
    return current;
  }

  @Override
  public void count(String name, String unit, Map<String, String> attributes, long count) {
    total(points(counts, name, unit), series(name, attributes), count);
  }

  @Override
  public void sum(String name, Map<String, String> attributes, long sum) {
    total(points(sums, name, ""), series(name, attributes), sum);
  }

  private void total(Map<Attributes, LongPointData> points, Series series, long total) {
    current.sums().put(series, total);
    long value = delta ? total - previous.sums().getOrDefault(series, 0L) : total;
    points.put(series.attributes(), new Points.Count(start, end, series.attributes(), value));
  }

  @Override
  public void gauge(String name, Map<String, String> attributes, double value) {
    gauge(name, "", attributes, value);
  }

  /** Sets a gauge, unless the value is infinite or NaN. */
  void gauge(String name, String unit, Map<String, String> attributes, double value) {
    if (Double.isFinite(value)) {
      Attributes its = withRun(attributes);
      points(gauges, name, unit).put(its, new Points.Value(start, end, its, value));
    }
  }

  @Override
  public void times(String name, Map<String, String> attributes, Distribution micros) {
    Series series = series(name, attributes);
    current.times().put(series, micros);
    Distribution added =
        Increase.between(previous.times().getOrDefault(series, Distribution.EMPTY), micros);
    percentiles(name + ".overall", attributes, micros);
    percentiles(name + ".interval", attributes, added);

    Distribution sent = delta ? added : micros;
    SortedMap<Double, Long> seconds = new TreeMap<>();
    sent.buckets().forEach(each -> seconds.put(each.upTo() / MICROS_PER_SECOND, each.count()));
    histogram(name, "s", attributes, seconds, sent.sum() / MICROS_PER_SECOND);
  }

  /** Sets gauges, which unlike histograms look the same in every receiver. */
  private void percentiles(String name, Map<String, String> attributes, Distribution micros) {
    PERCENTILES.forEach(
        (quantile, percent) -> {
          Map<String, String> its = CommonMetrics.with(attributes, "quantile", quantile);
          micros
              .percentile(percent)
              .ifPresent(value -> gauge(name, "s", its, value / MICROS_PER_SECOND));
        });
  }

  @Override
  public void distribution(String name, Map<String, String> attributes, CustomValues values) {
    Series series = series(name, attributes);
    current.distributions().put(series, values);
    CustomValues earlier = previous.distributions().get(series);
    CustomValues sent = delta && earlier != null ? Increase.between(earlier, values) : values;
    histogram(name, "", attributes, CommonMetrics.counts(sent), sent.sum());
  }

  /** Sets a histogram from the count of each value, unless there are none. */
  private void histogram(
      String name,
      String unit,
      Map<String, String> attributes,
      SortedMap<Double, Long> counts,
      double sum) {
    if (!counts.isEmpty()) {
      Attributes its = withRun(attributes);
      long count = counts.values().stream().mapToLong(Long::longValue).sum();
      points(histograms, name, unit)
          .put(
              its,
              new Points.Histogram(
                  start,
                  end,
                  its,
                  Points.Buckets.of(counts),
                  count,
                  sum,
                  counts.firstKey(),
                  counts.lastKey()));
    }
  }

  private Series series(String name, Map<String, String> attributes) {
    return new Series(name, withRun(attributes));
  }

  /** Adds the run, and leaves out empty attributes, such as the parent of most steps. */
  private Attributes withRun(Map<String, String> attributes) {
    AttributesBuilder all = run.toBuilder();
    attributes.forEach(
        (name, value) -> {
          if (!value.isEmpty()) {
            all.put(name, value);
          }
        });
    return all.build();
  }

  private static <P> Map<Attributes, P> points(
      Map<Name, Map<Attributes, P>> metrics, String name, String unit) {
    return metrics.computeIfAbsent(new Name(name, unit), _ -> new LinkedHashMap<>());
  }

  /**
   * Returns the metrics.
   *
   * @param isContiguous whether the previous push was accepted. If not, the receiver may have
   *     stored it all the same, and would reject points from before it
   */
  List<MetricData> toList(boolean isContiguous) {
    AggregationTemporality temporality =
        delta ? AggregationTemporality.DELTA : AggregationTemporality.CUMULATIVE;
    List<MetricData> all = new ArrayList<>();
    counts.forEach(
        (name, points) -> {
          Collection<LongPointData> sent =
              isContiguous && !delta ? fromZero(name, points.values()) : points.values();
          all.add(metric(name, LONG_SUM, new Sum(sent, temporality, true)));
        });
    sums.forEach(
        (name, points) ->
            all.add(metric(name, LONG_SUM, new Sum(points.values(), temporality, false))));
    gauges.forEach(
        (name, points) -> all.add(metric(name, DOUBLE_GAUGE, new Gauge(points.values()))));
    histograms.forEach(
        (name, points) ->
            all.add(
                metric(name, EXPONENTIAL_HISTOGRAM, new Histograms(points.values(), temporality))));
    return all;
  }

  /** Lets each new count begin with 0, without which a rate would miss its first increase. */
  private List<LongPointData> fromZero(Name name, Collection<LongPointData> points) {
    long before = start + previous.elapsed().toNanos();
    Stream<LongPointData> zeros =
        points.stream()
            .map(LongPointData::getAttributes)
            .filter(its -> !previous.sums().containsKey(new Series(name.text(), its)))
            .map(its -> new Points.Count(start, before, its, 0));
    return Stream.concat(zeros, points.stream()).toList();
  }

  private MetricData metric(Name name, MetricDataType type, Data<?> data) {
    return new Metric(resource, scope, "orca." + name.text(), "", name.unit(), type, data);
  }

  private record Name(String text, String unit) {}

  // As in Points, components are named after the methods that they implement.

  private record Metric(
      Resource getResource,
      InstrumentationScopeInfo getInstrumentationScopeInfo,
      String getName,
      String getDescription,
      String getUnit,
      MetricDataType getType,
      Data<?> getData)
      implements MetricData {}

  private record Sum(
      Collection<LongPointData> getPoints,
      AggregationTemporality getAggregationTemporality,
      boolean isMonotonic)
      implements SumData<LongPointData> {}

  private record Gauge(Collection<DoublePointData> getPoints)
      implements GaugeData<DoublePointData> {}

  private record Histograms(
      Collection<ExponentialHistogramPointData> getPoints,
      AggregationTemporality getAggregationTemporality)
      implements ExponentialHistogramData {}
}
