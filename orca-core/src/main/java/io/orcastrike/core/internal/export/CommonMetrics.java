package io.orcastrike.core.internal.export;

import io.orcastrike.result.CheckResult;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Totals;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The names and attributes of the metrics that every monitoring system receives. */
public final class CommonMetrics {
  private static final String ITERATION = "{iteration}";
  private static final String CONNECTION = "{connection}";

  private final MetricWriter out;

  private CommonMetrics(MetricWriter out) {
    this.out = out;
  }

  /** Writes the metrics of a run so far. */
  public static void write(Progress progress, MetricWriter out) {
    CommonMetrics metrics = new CommonMetrics(out);
    metrics.totals(progress.totals());
    progress.thresholds().forEach(metrics::threshold);
    progress.series().forEach(metrics::series);
    progress.checks().forEach(metrics::check);
    progress.counters().forEach(metrics::counter);
    progress.distributions().forEach(metrics::distribution);
  }

  /** Writes the metrics of a run that has ended. */
  public static void write(RunReport report, MetricWriter out) {
    CommonMetrics metrics = new CommonMetrics(out);
    metrics.outcome(report);
    metrics.totals(report.totals());
    report.thresholds().forEach(metrics::threshold);
    report.series().stream().filter(series -> !series.key().warmUp()).forEach(metrics::series);
    report.checks().forEach(metrics::check);
    report.counters().forEach(metrics::counter);
    report.distributions().forEach(metrics::distribution);
    report.connections().forEach(metrics::connections);
  }

  private void outcome(RunReport report) {
    out.gauge("verdict", Map.of("verdict", word(report.verdict())), 1);
    out.gauge("complete", Map.of(), report.complete() ? 1 : 0);
    out.count("iterations.not.reached", ITERATION, Map.of(), report.totals().notReached());
    out.count("iterations.undelivered", ITERATION, Map.of(), report.totals().undelivered());
  }

  private void totals(Totals totals) {
    out.count("iterations.planned", ITERATION, Map.of(), totals.planned());
    out.count("iterations.started", ITERATION, Map.of(), totals.started());
    dropped("limit", totals.dropped().limit());
    dropped("generator", totals.dropped().generator());
    dropped("late", totals.dropped().late());
  }

  private void dropped(String cause, long count) {
    out.count("iterations.dropped", ITERATION, Map.of("cause", cause), count);
  }

  private void threshold(ThresholdResult threshold) {
    Map<String, String> its = Map.of("threshold", threshold.expression());
    out.gauge("threshold.bound", its, threshold.bound());
    out.gauge("threshold.observed", its, threshold.observed().orElse(Double.NaN));
    for (ThresholdResult.State state : ThresholdResult.State.values()) {
      out.gauge(
          "threshold.state", with(its, "state", word(state)), threshold.state() == state ? 1 : 0);
    }
  }

  private void series(SeriesStats series) {
    SeriesKey key = series.key();
    Map<String, String> its = new HashMap<>();
    its.put("workload", key.workload());
    its.put("scenario", key.scenario());
    its.put("outcome", word(key.outcome()));
    if (!key.hasResponseTimes()) {
      its.put("kind", word(key.kind()));
      its.put("parent", key.parent());
      its.put("step", key.step());
    }
    String unit =
        switch (key.kind()) {
          case ITERATION -> "iteration";
          case ALL_REQUESTS -> "request";
          case REQUEST, GROUP, PHASE, WAITING -> "step";
        };
    out.count(unit + "s", "{" + unit + "}", its, series.count());
    out.times(unit + "s", its, series);
  }

  private void check(CheckResult check) {
    Map<String, String> its = Map.of("scenario", check.scenario(), "check", check.name());
    out.count("checks", "{check}", with(its, "outcome", "passed"), check.passed());
    out.count("checks", "{check}", with(its, "outcome", "failed"), check.failed());
  }

  /** A custom name is an attribute, since few characters are allowed in a metric's name. */
  private void counter(String name, long sum) {
    out.sum("custom.counter", Map.of("name", name), sum);
  }

  private void distribution(String name, Distribution values) {
    out.distribution("custom.distribution", Map.of("name", name), values);
  }

  private void connections(ConnectionResult result) {
    Map<String, String> its = Map.of("scenario", result.scenario(), "protocol", result.protocol());
    out.count("connections.opened", CONNECTION, its, result.opened());
    out.count("connections.ended", CONNECTION, its, result.ended());
    out.count("connections.lost", CONNECTION, its, result.lost());
  }

  /** Returns the attributes and one more. */
  public static Map<String, String> with(
      Map<String, String> attributes, String name, String value) {
    Map<String, String> all = new HashMap<>(attributes);
    all.put(name, value);
    return all;
  }

  /** Returns a constant as the value of an attribute. */
  public static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
