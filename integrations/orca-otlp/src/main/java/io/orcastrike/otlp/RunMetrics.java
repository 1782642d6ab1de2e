package io.orcastrike.otlp;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.resources.ResourceBuilder;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Totals;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Turns a report into metrics. Names and attributes follow those of orca-micrometer. */
final class RunMetrics {
  private static final String ITERATION = "{iteration}";
  private static final double MICROS_PER_SECOND = 1e6;

  private final MetricSet metrics;
  private final Attributes plan;

  private RunMetrics(RunReport report) {
    this.metrics = new MetricSet(report);
    this.plan = Attributes.builder().put("plan", report.info().plan()).build();
  }

  /** Returns the metrics. The attributes are added to the resource, and override the run's own. */
  static List<MetricData> of(RunReport report, Map<String, String> attributes, boolean delta) {
    RunMetrics run = new RunMetrics(report);
    run.outcome(report);
    run.totals(report.totals());
    report.series().stream().filter(series -> !series.key().warmUp()).forEach(run::series);
    report.checks().forEach(run::check);
    report.connections().forEach(run::connections);
    run.custom(report);
    report.thresholds().forEach(run::threshold);
    report.targetSeries().forEach(run::target);
    report.findings().forEach(run::finding);
    return run.metrics.toList(
        resource(report.info(), attributes),
        delta ? AggregationTemporality.DELTA : AggregationTemporality.CUMULATIVE);
  }

  private static Resource resource(RunInfo info, Map<String, String> attributes) {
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

  private void outcome(RunReport report) {
    metrics.gauge("verdict", "", with(plan, "verdict", word(report.verdict())), 1);
    metrics.gauge("complete", "", plan, report.complete() ? 1 : 0);
    metrics.gauge("elapsed", "s", plan, (double) report.elapsed().toNanos() / 1e9);
  }

  private void totals(Totals totals) {
    metrics.count("iterations.planned", ITERATION, plan, totals.planned());
    metrics.count("iterations.started", ITERATION, plan, totals.started());
    metrics.count("iterations.not.reached", ITERATION, plan, totals.notReached());
    metrics.count("iterations.undelivered", ITERATION, plan, totals.undelivered());
    dropped("limit", totals.dropped().limit());
    dropped("generator", totals.dropped().generator());
    dropped("late", totals.dropped().late());
  }

  private void dropped(String cause, long count) {
    metrics.count("iterations.dropped", ITERATION, with(plan, "cause", cause), count);
  }

  private void series(SeriesStats series) {
    SeriesKey key = series.key();
    AttributesBuilder names =
        plan.toBuilder()
            .put("workload", key.workload())
            .put("scenario", key.scenario())
            .put("outcome", word(key.outcome()));
    if (!key.hasResponseTimes()) {
      names.put("kind", word(key.kind())).put("step", key.step());
    }
    if (!key.parent().isEmpty()) {
      names.put("parent", key.parent());
    }
    Attributes its = names.build();
    String unit =
        switch (key.kind()) {
          case ITERATION -> "iteration";
          case ALL_REQUESTS -> "request";
          case REQUEST, GROUP, PHASE, WAITING -> "step";
        };
    String what = unit + "s";
    metrics.count(what, "{" + unit + "}", its, series.count());
    metrics.histogram(what + ".response.duration", "s", its, series.response(), MICROS_PER_SECOND);
    metrics.histogram(what + ".service.duration", "s", its, series.service(), MICROS_PER_SECOND);
  }

  private void check(CheckResult check) {
    Attributes its = with(with(plan, "scenario", check.scenario()), "check", check.name());
    metrics.count("checks", "{check}", with(its, "outcome", "passed"), check.passed());
    metrics.count("checks", "{check}", with(its, "outcome", "failed"), check.failed());
  }

  private void connections(ConnectionResult result) {
    Attributes its = with(with(plan, "scenario", result.scenario()), "protocol", result.protocol());
    metrics.count("connections.opened", "{connection}", its, result.opened());
    metrics.count("connections.ended", "{connection}", its, result.ended());
    metrics.count("connections.lost", "{connection}", its, result.lost());
  }

  /** Their names are attributes, since OpenTelemetry allows few characters in a metric's name. */
  private void custom(RunReport report) {
    report
        .counters()
        .forEach((name, sum) -> metrics.count("custom.counter", "", with(plan, "name", name), sum));
    report
        .distributions()
        .forEach(
            (name, values) ->
                metrics.histogram("custom.distribution", "", with(plan, "name", name), values, 1));
  }

  private void threshold(ThresholdResult threshold) {
    Attributes its = with(plan, "threshold", threshold.expression());
    metrics.gauge("threshold.bound", "", its, threshold.bound());
    metrics.gauge("threshold.observed", "", its, threshold.observed().orElse(Double.NaN));
    for (ThresholdResult.State state : ThresholdResult.State.values()) {
      Attributes withState = with(its, "state", word(state));
      metrics.gauge("threshold.state", "", withState, threshold.state() == state ? 1 : 0);
    }
  }

  private void target(TargetSeries series) {
    double seconds = 0;
    double sum = 0;
    double max = Double.NEGATIVE_INFINITY;
    for (TargetSeries.Point point : series.points()) {
      int length = point.toSecond() - point.fromSecond();
      seconds += length;
      sum += point.mean() * length;
      max = Math.max(max, point.max());
    }
    metrics.gauge("target.mean", "", attributes(series.metric()), sum / seconds);
    metrics.gauge("target.max", "", attributes(series.metric()), max);
  }

  private void finding(Finding finding) {
    Attributes its = with(attributes(finding.metric()), "finding", finding.text());
    metrics.gauge("finding.share", "1", its, finding.share());
  }

  private Attributes attributes(TargetMetric metric) {
    return plan.toBuilder()
        .put("source", metric.source())
        .put("metric", metric.name())
        .put("kind", word(metric.kind()))
        .build();
  }

  private static Attributes with(Attributes attributes, String name, String value) {
    return attributes.toBuilder().put(name, value).build();
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
