package io.orcastrike.core.internal.export;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.CustomValues;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.CustomValuesData;
import io.orcastrike.result.internal.StatsData;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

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
    metrics.totals(progress.iterationTotals());
    if (!progress.recent().isEmpty()) {
      out.gauge("users", Map.of(), (double) progress.recent().getLast().users());
    }
    progress.thresholds().forEach(metrics::threshold);
    metrics.scenarios(progress.measured(), progress.disruptions());
    progress
        .disruptions()
        .forEach(each -> metrics.disruption(each, each.excuses(progress.elapsed())));
    progress.checks().forEach(metrics::check);
    progress.counters().forEach(metrics::counter);
    progress.distributions().forEach(metrics::distribution);
  }

  /** Writes the metrics of a run whose load has ended, and which has no outcome yet. */
  public static void write(RunReport report, MetricWriter out) {
    CommonMetrics metrics = new CommonMetrics(out);
    metrics.ended(report);
    metrics.totals(report.iterationTotals());
    out.gauge("users", Map.of(), 0);
    report.thresholds().forEach(metrics::threshold);
    metrics.scenarios(report.measured(), report.disruptions());
    report.disruptions().forEach(each -> metrics.disruption(each, false));
    report.checks().forEach(metrics::check);
    report.counters().forEach(metrics::counter);
    report.distributions().forEach(metrics::distribution);
    report.connections().forEach(metrics::connections);
  }

  /** Writes the verdict. It waits for the outcome, because a receiver forgets no earlier one. */
  public static void write(RunOutcome outcome, MetricWriter out) {
    out.gauge("verdict", Map.of("verdict", word(outcome)), 1);
  }

  private void ended(RunReport report) {
    out.gauge("verdict.warnings", Map.of(), report.warnings().size());
    out.gauge("complete", Map.of(), report.hasAllData() ? 1 : 0);
    out.count("iterations.not.reached", ITERATION, Map.of(), report.iterationTotals().notReached());
    out.count(
        "iterations.undelivered", ITERATION, Map.of(), report.iterationTotals().undelivered());
  }

  private void totals(IterationTotals totals) {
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

  /** Writes that a threshold is in none of the states, as a default that is no longer breached. */
  public static void clearThreshold(String expression, MetricWriter out) {
    for (ThresholdResult.State state : ThresholdResult.State.values()) {
      out.gauge("threshold.state", Map.of("threshold", expression, "state", word(state)), 0);
    }
  }

  private void disruption(DisruptionResult disruption, boolean isActive) {
    Map<String, String> its = Map.of("disruption", disruption.name());
    out.gauge("disruption.active", its, isActive ? 1 : 0);
    double seconds = disruption.recoveryTime().map(Durations::seconds).orElse(Double.NaN);
    out.gauge("disruption.recovery.seconds", its, seconds);
  }

  /** Includes the excused periods, or a dashboard would show no requests during an outage. */
  private void scenarios(Stats measured, List<DisruptionResult> disruptions) {
    StatsData.withExcused(measured, disruptions).children().forEach(this::scenario);
  }

  private void scenario(Stats scenario) {
    Map<String, String> its = Map.of("scenario", scenario.name());
    figures("request", its, scenario);
    figures("iteration", its, scenario.iterations());
    out.count("requests.sent.bytes", "By", its, scenario.sentBytes());
    out.count("requests.received.bytes", "By", its, scenario.receivedBytes());
    steps(its, "", scenario);
  }

  private void steps(Map<String, String> scenario, String parent, Stats within) {
    for (Stats step : within.children()) {
      if (!step.name().isEmpty()) {
        Map<String, String> its = new HashMap<>(scenario);
        its.putAll(Map.of("kind", word(step.kind()), "parent", parent, "step", step.name()));
        figures("step", its, step);
        step.statuses()
            .forEach(
                (status, count) ->
                    out.count("responses", "{response}", with(its, "status", status), count));
        steps(scenario, step.name(), step);
      }
    }
  }

  private void figures(String unit, Map<String, String> its, Stats node) {
    outcome(unit, with(its, "outcome", "succeeded"), node.succeeded(), node.timesMicros());
    outcome(unit, with(its, "outcome", "failed"), node.failed(), node.failureTimesMicros());
    if (node.interrupted() > 0) {
      outcome(unit, with(its, "outcome", "interrupted"), node.interrupted(), Distribution.EMPTY);
    }
  }

  /**
   * Writes a count of 0 too, since {@code rate()} misses the first failures of a scraped series
   * that is new.
   */
  private void outcome(String unit, Map<String, String> its, long count, Distribution micros) {
    out.count(unit + "s", "{" + unit + "}", its, count);
    if (!micros.isEmpty()) {
      out.times(unit + "s.duration", its, micros);
    }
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

  private void distribution(String name, CustomValues values) {
    Map<String, String> its = Map.of("name", name);
    if (values.isShare()) {
      long hits = Math.round(values.sum());
      out.count("custom.share", "{value}", with(its, "outcome", "hit"), hits);
      out.count("custom.share", "{value}", with(its, "outcome", "miss"), values.count() - hits);
    } else {
      out.distribution("custom.distribution", its, values);
    }
  }

  /** Returns how often each value of a custom distribution was recorded. */
  public static SortedMap<Double, Long> counts(CustomValues values) {
    SortedMap<Double, Long> counts = new TreeMap<>();
    for (Distribution.Bucket bucket : ((CustomValuesData) values).scaled().buckets()) {
      counts.merge(CustomValuesData.value(bucket.upTo()), bucket.count(), Long::sum);
    }
    return counts;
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

  /** Returns an outcome as the value of an attribute, such as {@code not_comparable}. */
  public static String word(RunOutcome outcome) {
    Verdict own = outcome.deliveries().outcome(outcome.report());
    return outcome.baselineVerdict().map(CommonMetrics::word).orElse(word(own));
  }

  /** Returns a constant as the value of an attribute. */
  public static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
