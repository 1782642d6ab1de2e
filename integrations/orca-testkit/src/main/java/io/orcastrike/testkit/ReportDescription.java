package io.orcastrike.testkit;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes a run in a few lines, for the message of a failed assertion. */
final class ReportDescription {
  private static final int MAX_LINES = 3;

  private ReportDescription() {}

  static String of(RunReport report) {
    return of(report, Deliveries.NONE);
  }

  static String of(RunReport report, Deliveries deliveries) {
    return "run %s of plan \"%s\": %s"
            .formatted(report.info().runId(), report.info().plan(), deliveries.outcome(report))
        + lines("load", List.of(report.loadAnswer().headline()))
        + lines("because", deliveries.failures())
        + lines("because", report.reasons())
        + lines("iterations", List.of(totals(report.iterationTotals())))
        + lines("error", report.errors().stream().map(ReportDescription::error).toList())
        + lines("warning", report.warnings())
        + lines("warning", deliveries.warnings());
  }

  /** Lists what was measured, for when an assertion names something else. */
  static String measured(RunReport report) {
    Set<String> names = new TreeSet<>();
    for (Stats scenario : report.measured().children()) {
      names.add(scenario.name());
      StatsData.nodes(scenario)
          .skip(1)
          .map(Stats::name)
          .filter(step -> !step.isEmpty())
          .forEach(step -> names.add(scenario.name() + "/" + step));
    }
    return String.join(", ", names);
  }

  /** Formats a share, 0 to 1, such as {@code 2.5%}. */
  static String percent(double share) {
    return Formats.number(share * 100, 6) + "%";
  }

  private static String lines(String label, List<?> all) {
    String start = "\n  " + label + ": ";
    String rest =
        all.size() > MAX_LINES ? start + "and %s more".formatted(all.size() - MAX_LINES) : "";
    return all.stream()
        .limit(MAX_LINES)
        .map(each -> start + each)
        .collect(Collectors.joining("", "", rest));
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

  private static String error(ErrorGroup error) {
    ErrorKey key = error.key();
    String place = key.step().isEmpty() ? key.scenario() : key.scenario() + "/" + key.step();
    String line = key.place().isEmpty() ? "" : " (%s)".formatted(key.place());
    String times = error.count() == 1 ? "once" : Formats.plural(error.count(), "time");
    return "%s in %s: %s%s".formatted(times, place, error.message(), line);
  }
}
