package io.orcastrike.testkit;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.StatsData;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Describes a run for the message of a failed assertion. */
final class ReportDescription {
  private static final int MAX_ERRORS = 3;
  private static final int MAX_LINES = 5;
  private static final int MAX_TIMES = 8;

  private ReportDescription() {}

  static String of(RunReport report) {
    return of(report, Deliveries.NONE);
  }

  static String of(RunReport report, Deliveries deliveries) {
    StringBuilder text = new StringBuilder();
    text.append("run %s of plan \"%s\": ".formatted(report.info().runId(), report.info().plan()));
    text.append(deliveries.outcome(report));
    deliveries.failures().forEach(failure -> line(text, "because", failure));
    report.reasons().stream().limit(MAX_LINES).forEach(r -> line(text, "because", r.toString()));
    line(text, "totals", totals(report.iterationTotals()));
    report.thresholds().forEach(threshold -> line(text, "threshold", threshold(threshold)));
    List<String> times =
        byName(report).entrySet().stream()
            .filter(each -> each.getValue().kind() != Stats.Kind.PHASE)
            .filter(each -> !each.getValue().timesMicros().isEmpty())
            .map(each -> times(each.getKey(), each.getValue()))
            .toList();
    times.stream().limit(MAX_TIMES).forEach(t -> line(text, "times", t));
    if (times.size() > MAX_TIMES) {
      line(text, "times", "and %s more".formatted(times.size() - MAX_TIMES));
    }
    report.errors().stream().limit(MAX_ERRORS).forEach(e -> line(text, "error", error(e)));
    if (report.errors().size() > MAX_ERRORS) {
      line(text, "error", "and %s more kinds".formatted(report.errors().size() - MAX_ERRORS));
    }
    report.warnings().stream().limit(MAX_LINES).forEach(w -> line(text, "warning", w.toString()));
    deliveries.warnings().stream().limit(MAX_LINES).forEach(w -> line(text, "warning", w));
    return text.toString();
  }

  /** Lists what was measured, for when an assertion names something else. */
  static String measured(RunReport report) {
    Map<String, Stats> named = byName(report);
    named.values().removeIf(each -> each.kind() == Stats.Kind.ITERATIONS);
    return String.join(", ", named.keySet());
  }

  /** Returns the figures of each scenario, its iterations and its steps, sorted by name. */
  private static Map<String, Stats> byName(RunReport report) {
    Map<String, Stats> all = new TreeMap<>();
    for (Stats scenario : report.measured().children()) {
      all.put(scenario.name(), scenario);
      all.put(scenario.name() + "/(iterations)", scenario.iterations());
      StatsData.nodes(scenario)
          .skip(1)
          .map(Stats::name)
          .filter(step -> !step.isEmpty())
          .forEach(step -> all.put(scenario.name() + "/" + step, scenario.step(step)));
    }
    return all;
  }

  /** Formats a share, 0 to 1, such as {@code 2.5%}. */
  static String percent(double share) {
    return Formats.number(share * 100, 6) + "%";
  }

  private static void line(StringBuilder text, String what, String line) {
    text.append("\n  ").append(what).append(": ").append(line);
  }

  private static String totals(IterationTotals totals) {
    return "%s planned, %s started, %s succeeded, %s failed, %s interrupted, %s dropped, %s not reached, %s undelivered"
        .formatted(
            Formats.count(totals.planned()),
            Formats.count(totals.started()),
            Formats.count(totals.succeeded()),
            Formats.count(totals.failed()),
            Formats.count(totals.interrupted()),
            Formats.count(totals.dropped().total()),
            Formats.count(totals.notReached()),
            Formats.count(totals.undelivered()));
  }

  private static String threshold(ThresholdResult threshold) {
    return "%s %s, observed %s%s"
        .formatted(
            threshold.expression(),
            Formats.words(threshold.state()).toLowerCase(Locale.ROOT),
            threshold.observed().isPresent() ? threshold.observedText() : "nothing",
            threshold.explanation().isEmpty() ? "" : ": " + threshold.explanation());
  }

  private static String error(ErrorGroup error) {
    ErrorKey key = error.key();
    String place = key.step().isEmpty() ? key.scenario() : key.scenario() + "/" + key.step();
    String line = key.place().isEmpty() ? "" : " (%s)".formatted(key.place());
    String times = error.count() == 1 ? "once" : Formats.plural(error.count(), "time");
    return "%s in %s: %s%s".formatted(times, place, error.message(), line);
  }

  private static String times(String name, Stats stats) {
    Distribution times = stats.timesMicros();
    return "%s: %s succeeded, p50 %s ms, p95 %s ms, p99 %s ms, max %s ms"
        .formatted(
            name,
            Formats.count(stats.succeeded()),
            Formats.millis(times.percentile(50)),
            Formats.millis(times.percentile(95)),
            Formats.millis(times.percentile(99)),
            Formats.millis(times.max()));
  }
}
