package io.orcastrike.testkit;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Totals;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes a run for the message of a failed assertion. */
final class ReportDescription {
  private static final int MAX_ERRORS = 3;
  private static final int MAX_LINES = 5;
  private static final int MAX_TIMES = 8;

  private ReportDescription() {}

  static String of(RunReport report) {
    StringBuilder text = new StringBuilder();
    text.append("run %s of plan \"%s\": ".formatted(report.info().runId(), report.info().plan()));
    text.append(report.verdict());
    report.reasons().stream().limit(MAX_LINES).forEach(r -> line(text, "because", r.toString()));
    line(text, "totals", totals(report.totals()));
    report.thresholds().forEach(threshold -> line(text, "threshold", threshold(threshold)));
    List<String> times = ReportTimes.of(report);
    times.stream().limit(MAX_TIMES).forEach(t -> line(text, "times", t));
    if (times.size() > MAX_TIMES) {
      line(text, "times", "and %s more".formatted(times.size() - MAX_TIMES));
    }
    report.errors().stream().limit(MAX_ERRORS).forEach(e -> line(text, "error", error(e)));
    if (report.errors().size() > MAX_ERRORS) {
      line(text, "error", "and %s more kinds".formatted(report.errors().size() - MAX_ERRORS));
    }
    report.warnings().stream().limit(MAX_LINES).forEach(w -> line(text, "warning", w.toString()));
    return text.toString();
  }

  /** Lists what was measured, for when an assertion names something else. */
  static String measured(RunReport report) {
    return report.series().stream()
        .filter(series -> !series.key().warmUp())
        .map(series -> series.key())
        .filter(key -> key.kind() != SeriesKey.Kind.ALL_REQUESTS)
        .map(ReportTimes::name)
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /** Formats a share, 0 to 1, such as {@code 2.5%}. */
  static String percent(double share) {
    return Formats.number(share * 100, 6) + "%";
  }

  private static void line(StringBuilder text, String what, String line) {
    text.append("\n  ").append(what).append(": ").append(line);
  }

  private static String totals(Totals totals) {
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
            threshold.state().name().toLowerCase(Locale.ROOT).replace('_', ' '),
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

  /** Formats the measured times, one line per scenario and step. */
  private static final class ReportTimes {
    private ReportTimes() {}

    static List<String> of(RunReport report) {
      Map<String, Distribution> times = new TreeMap<>();
      for (SeriesStats series : report.series()) {
        SeriesKey key = series.key();
        if (!key.warmUp()
            && (key.isIteration() || key.isRequestOrGroup())
            && key.outcome() == IterationOutcome.SUCCEEDED) {
          times.merge(name(key), series.judged(), Distribution::plus);
        }
      }
      return times.entrySet().stream()
          .filter(entry -> !entry.getValue().isEmpty())
          .map(entry -> line(entry.getKey(), entry.getValue()))
          .toList();
    }

    private static String name(SeriesKey key) {
      return key.isIteration() ? key.scenario() : "%s/%s".formatted(key.scenario(), key.step());
    }

    private static String line(String name, Distribution times) {
      return "%s: %s succeeded, p50 %s ms, p95 %s ms, p99 %s ms, max %s ms"
          .formatted(
              name,
              Formats.count(times.count()),
              Formats.millis(times.percentile(50)),
              Formats.millis(times.percentile(95)),
              Formats.millis(times.percentile(99)),
              Formats.millis(times.max()));
    }
  }
}
