package io.orcastrike.otlp;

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
import io.orcastrike.core.internal.export.MetricWriter;
import io.orcastrike.result.CustomValues;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.RunReport;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects points that cover a whole run, by metric. Of equal attributes, the last point wins. */
final class MetricSet implements MetricWriter {
  private static final double MICROS_PER_SECOND = 1e6;

  private final Map<Name, Map<Attributes, LongPointData>> sums = new LinkedHashMap<>();
  private final Map<Name, Map<Attributes, DoublePointData>> gauges = new LinkedHashMap<>();
  private final Map<Name, Map<Attributes, ExponentialHistogramPointData>> histograms =
      new LinkedHashMap<>();
  private final InstrumentationScopeInfo scope;
  private final String plan;
  private final long start;
  private final long end;

  MetricSet(RunReport report) {
    this.scope =
        InstrumentationScopeInfo.builder("io.orcastrike")
            .setVersion(report.info().orcaVersion())
            .build();
    this.plan = report.info().plan();
    this.start = ChronoUnit.NANOS.between(Instant.EPOCH, report.info().startedAt());
    this.end = start + report.elapsed().toNanos();
  }

  @Override
  public void count(String name, String unit, Map<String, String> attributes, long count) {
    Attributes its = withPlan(attributes);
    points(sums, name, unit).put(its, new Points.Count(start, end, its, count));
  }

  @Override
  public void sum(String name, Map<String, String> attributes, long sum) {
    count(name, "", attributes, sum);
  }

  @Override
  public void gauge(String name, Map<String, String> attributes, double value) {
    gauge(name, "", attributes, value);
  }

  /** Sets a gauge, unless the value is infinite or NaN. */
  void gauge(String name, String unit, Map<String, String> attributes, double value) {
    if (Double.isFinite(value)) {
      Attributes its = withPlan(attributes);
      points(gauges, name, unit).put(its, new Points.Value(start, end, its, value));
    }
  }

  @Override
  public void times(String name, Map<String, String> attributes, Distribution micros) {
    SortedMap<Double, Long> counts = new TreeMap<>();
    micros.buckets().forEach(each -> counts.put(each.upTo() / MICROS_PER_SECOND, each.count()));
    histogram(name, "s", attributes, counts, micros.sum() / MICROS_PER_SECOND);
  }

  @Override
  public void distribution(String name, Map<String, String> attributes, CustomValues values) {
    histogram(name, "", attributes, CommonMetrics.counts(values), values.sum());
  }

  /** Sets a histogram from the count of each value, unless there are none. */
  private void histogram(
      String name,
      String unit,
      Map<String, String> attributes,
      SortedMap<Double, Long> counts,
      double sum) {
    if (!counts.isEmpty()) {
      Attributes its = withPlan(attributes);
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

  /** Adds the plan, and leaves out empty attributes, such as the parent of most steps. */
  private Attributes withPlan(Map<String, String> attributes) {
    AttributesBuilder all = Attributes.builder().put("plan", plan);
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
    return metrics.computeIfAbsent(new Name("orca." + name, unit), key -> new LinkedHashMap<>());
  }

  List<MetricData> toList(Resource resource, AggregationTemporality temporality) {
    List<MetricData> all = new ArrayList<>();
    sums.forEach(
        (name, points) ->
            all.add(
                metric(
                    resource,
                    name,
                    MetricDataType.LONG_SUM,
                    new Sum(points.values(), temporality))));
    gauges.forEach(
        (name, points) ->
            all.add(
                metric(resource, name, MetricDataType.DOUBLE_GAUGE, new Gauge(points.values()))));
    histograms.forEach(
        (name, points) ->
            all.add(
                metric(
                    resource,
                    name,
                    MetricDataType.EXPONENTIAL_HISTOGRAM,
                    new Histograms(points.values(), temporality))));
    return all;
  }

  private MetricData metric(Resource resource, Name name, MetricDataType type, Data<?> data) {
    return new Metric(resource, scope, name.text(), "", name.unit(), type, data);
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
      Collection<LongPointData> getPoints, AggregationTemporality getAggregationTemporality)
      implements SumData<LongPointData> {
    @Override
    public boolean isMonotonic() {
      return getPoints.stream().allMatch(point -> point.getValue() >= 0);
    }
  }

  private record Gauge(Collection<DoublePointData> getPoints)
      implements GaugeData<DoublePointData> {}

  private record Histograms(
      Collection<ExponentialHistogramPointData> getPoints,
      AggregationTemporality getAggregationTemporality)
      implements ExponentialHistogramData {}
}
