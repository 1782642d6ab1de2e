package io.orcastrike.otlp;

import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.resources.ResourceBuilder;
import io.orcastrike.core.internal.export.CommonMetrics;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Turns a run into the {@link CommonMetrics}, and those that only OpenTelemetry receives. */
final class RunMetrics {

  private RunMetrics() {}

  /** Writes the metrics of a run so far. */
  static void write(Progress progress, MetricSet metrics) {
    CommonMetrics.write(progress, metrics);
    elapsed(progress.elapsed(), metrics);
  }

  /** Writes the metrics of a run that has ended. */
  static void write(RunReport report, MetricSet metrics) {
    CommonMetrics.write(report, metrics);
    elapsed(report.elapsed(), metrics);
    report.targetSeries().forEach(series -> target(series, metrics));
    report.findings().forEach(finding -> finding(finding, metrics));
  }

  /** Returns the run's resource. The attributes are added to it, and override the run's own. */
  static Resource resource(RunInfo info, Map<String, String> attributes) {
    ResourceBuilder resource =
        Resource.getDefault().toBuilder()
            .put("service.name", info.plan())
            .put("service.instance.id", info.runId()) // keeps the counts of two runs apart
            .put("orca.run.id", info.runId());
    info.tags().forEach((name, value) -> resource.put(tagKey(name), value));
    attributes.forEach(resource::put);
    return resource.build();
  }

  /** The SDK allows at most 255 printable ASCII characters in a resource's keys. */
  private static String tagKey(String name) {
    String key = "orca.tag." + URLEncoder.encode(name, StandardCharsets.UTF_8);
    return key.substring(0, Math.min(key.length(), 255));
  }

  private static void elapsed(Duration elapsed, MetricSet metrics) {
    metrics.gauge("elapsed", "s", Map.of(), (double) elapsed.toNanos() / 1e9);
  }

  private static void target(TargetSeries series, MetricSet metrics) {
    double seconds = 0;
    double sum = 0;
    double max = Double.NEGATIVE_INFINITY;
    for (TargetSeries.Point point : series.points()) {
      int length = point.toSecond() - point.fromSecond();
      seconds += length;
      sum += point.mean() * length;
      max = Math.max(max, point.max());
    }
    metrics.gauge("target.mean", attributes(series.metric()), sum / seconds);
    metrics.gauge("target.max", attributes(series.metric()), max);
  }

  private static void finding(Finding finding, MetricSet metrics) {
    Map<String, String> its = new HashMap<>(attributes(finding.metric()));
    its.put("finding", finding.text());
    its.put("finding.kind", CommonMetrics.word(finding.kind()));
    finding.method().ifPresent(method -> its.put("finding.method", method));
    finding.resource().ifPresent(resource -> its.put("finding.resource", resource));
    finding.handler().ifPresent(handler -> its.put("finding.handler", handler));
    metrics.gauge("finding.share", "1", its, finding.share());
  }

  private static Map<String, String> attributes(TargetMetric metric) {
    return Map.of(
        "source",
        metric.source(),
        "metric",
        metric.name(),
        "kind",
        CommonMetrics.word(metric.kind()));
  }
}
