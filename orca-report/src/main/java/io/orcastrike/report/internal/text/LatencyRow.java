package io.orcastrike.report.internal.text;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.format.StepSummary;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Rates;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * The summary table's lines for one scenario or step.
 *
 * @param rates of the run
 */
record LatencyRow(StepSummary summary, Rates rates) {
  private static final double[] PERCENTS = {50, 90, 95, 99, 99.9, 100};
  private static final double SAME_SHARE = 0.1;
  private static final long SAME_MICROS = 1_000;

  /** Returns a row per scenario, each followed by its steps. Omits HTTP phases. */
  static List<LatencyRow> of(RunReport report) {
    return StepSummary.of(report.series()).stream()
        .filter(summary -> !summary.isPhase())
        .map(summary -> new LatencyRow(summary, report.rates()))
        .toList();
  }

  /** Returns the {@code max} slowest rows, in their original order. */
  static List<LatencyRow> slowest(List<LatencyRow> rows, int max) {
    if (rows.size() <= max) {
      return rows;
    }
    Set<LatencyRow> slowest =
        rows.stream()
            .sorted(Comparator.comparingLong((LatencyRow row) -> -row.judged().percentile(99)))
            .limit(max)
            .collect(Collectors.toSet());
    return rows.stream().filter(slowest::contains).toList();
  }

  private boolean failsOften() {
    return StatusStyle.isHighErrorRate(summary.errorRate());
  }

  private Distribution judged() {
    return summary.isIteration() ? summary.response() : summary.service();
  }

  /** Tells whether service time is close enough to response time to omit its line. */
  private boolean isOnTime() {
    return summary.isIteration()
        && !summary.response().isEmpty()
        && DoubleStream.of(PERCENTS)
            .allMatch(
                percent -> {
                  long responded = summary.response().percentile(percent);
                  long apart = responded - summary.service().percentile(percent);
                  return apart <= SAME_MICROS || apart <= SAME_SHARE * responded;
                });
  }

  void addTo(TextTable table, TerminalCapabilities capabilities) {
    boolean whole = summary.isIteration();
    String name = whole ? summary.scenario() : "  " + summary.step();
    String stepKind = summary.isWaiting() ? "waiting" : "service";
    row(table, capabilities.brief(name, 36), whole ? "response" : stepKind, judged(), true);
    if (whole && !isOnTime()) {
      row(table, "", "service", summary.service(), false);
    }
  }

  private void row(TextTable table, String name, String kind, Distribution values, boolean first) {
    long count = summary.count();
    List<String> cells = new ArrayList<>(List.of(name, kind));
    cells.add(first ? Formats.count(count) : "");
    cells.add(first ? Formats.threeDigits(rates.perSecond(summary.workload(), count)) : "");
    cells.add(first ? Formats.percent(summary.errorRate()) : "");
    for (double percent : PERCENTS) {
      cells.add(values.isEmpty() ? "-" : Formats.millis(values.percentile(percent)));
    }
    table.row(
        first && failsOften() ? TextStyle.BAD : TextStyle.PLAIN, cells.toArray(String[]::new));
  }
}
