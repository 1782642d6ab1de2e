package io.orcastrike.report.internal.text;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.CheckCount;
import io.orcastrike.report.internal.table.ConnectionTables;
import io.orcastrike.report.internal.table.ErrorTable;
import io.orcastrike.report.internal.table.LedgerTable;
import io.orcastrike.report.internal.table.RedirectTable;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.report.internal.table.StepTable;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/** The summary's tables. Each is empty if there is nothing to show. */
record SummaryTables(RunReport report, TerminalCapabilities capabilities) {
  private static final int MAX_STEPS = 20;
  private static final int MAX_ERRORS = 10;
  private static final int MAX_DRONES = 10;
  private static final int MAX_CHECKS = 20;
  private static final int MAX_CONNECTIONS = 10;
  private static final int MAX_TEXT = 47;
  private static final int MAX_NAME = 36;

  List<String> latency() {
    return TextTable.layOut(
        StepTable.brief(report.measured(), MAX_STEPS),
        capabilities,
        MAX_NAME,
        row -> StatusStyle.isHighErrorRate(row.errorRate()) ? TextStyle.BAD : TextStyle.PLAIN);
  }

  /** Leaves out the requests that always failed, since the errors have all their statuses. */
  List<String> statuses() {
    List<StepRow> rows =
        StepRow.of(report.measured()).stream().filter(row -> row.stats().succeeded() > 0).toList();
    return plain(StepTable.notableStatuses(rows, MAX_STEPS));
  }

  List<String> redirects() {
    return plain(RedirectTable.of(report.redirects(), MAX_STEPS));
  }

  List<String> errors() {
    return TextTable.layOut(
        ErrorTable.brief(report, MAX_ERRORS),
        capabilities,
        MAX_TEXT,
        _ -> TextStyle.PLAIN,
        (group, table) -> {
          ErrorText text = new ErrorText(group, capabilities, capabilities.textColumns() - 4);
          table.note(TextStyle.PLAIN, text.message());
          text.more().forEach(line -> table.note(TextStyle.DIM, line));
        });
  }

  List<String> connections() {
    return TextTable.layOut(
        ConnectionTables.counts(report.connections(), MAX_CONNECTIONS),
        capabilities,
        MAX_NAME,
        each -> each.lost() > 0 ? TextStyle.DOUBTFUL : TextStyle.PLAIN);
  }

  List<String> connectionEnds() {
    return plain(ConnectionTables.reasons(report.connections(), MAX_CONNECTIONS));
  }

  List<String> ledgers() {
    return TextTable.layOut(
        LedgerTable.brief(report.ledgers(), LedgerResult::name),
        capabilities,
        MAX_NAME,
        _ -> TextStyle.PLAIN,
        (ledger, table) -> {
          String note = LedgerTable.note(ledger);
          if (!note.isEmpty()) {
            table.note(TextStyle.DOUBTFUL, note);
          }
        });
  }

  /** Lists the checks that failed, and counts the others. */
  List<String> checks() {
    List<CheckCount> failed =
        CheckCount.of(report).stream().filter(c -> c.failed() + c.failedAsRequest() > 0).toList();
    Table<CheckCount> table =
        RunTables.checks(failed, MAX_CHECKS, "more failed checks").withoutDetails();
    List<String> lines =
        new ArrayList<>(TextTable.layOut(table, capabilities, MAX_NAME, _ -> TextStyle.DOUBTFUL));
    int passed = report.checks().size() - failed.size();
    if (passed > 0) {
      lines.add(
          failed.isEmpty()
              ? "  no check failed"
              : "  %s never failed".formatted(Formats.plural(passed, "other check")));
    }
    return lines;
  }

  List<String> customMetrics() {
    TextTable table = new TextTable(capabilities, "", "").left(0, 1);
    List<RunTables.CustomMetric> metrics =
        RunTables.customMetrics(report, Integer.MAX_VALUE).rows();
    List<String> names = metrics.stream().map(RunTables.CustomMetric::name).toList();
    int figures = metrics.stream().mapToInt(each -> each.summary().length()).max().orElse(0);
    int room = Math.max(TextTable.MIN_TEXT, capabilities.textColumns() - figures - 4);
    for (RunTables.CustomMetric metric : metrics) {
      table.row(TextStyle.PLAIN, TerminalText.brief(metric.name(), names, room), metric.summary());
    }
    return table.lines();
  }

  List<String> drones() {
    Table<DroneResult> table = RunTables.drones(report, MAX_DRONES).withoutDetails();
    List<String> lines =
        new ArrayList<>(
            TextTable.layOut(
                table,
                capabilities,
                MAX_NAME,
                drone -> isComplete(drone) ? TextStyle.PLAIN : TextStyle.BAD,
                (drone, text) -> {
                  if (!isComplete(drone)) {
                    text.note(TextStyle.BAD, "incomplete data");
                  }
                }));
    start().ifPresent(lines::add);
    return lines;
  }

  private List<String> plain(Table<?> table) {
    return TextTable.layOut(table, capabilities, MAX_TEXT, _ -> TextStyle.PLAIN);
  }

  private static boolean isComplete(DroneResult drone) {
    return drone.state() == DroneResult.State.COMPLETE;
  }

  /** Describes the drones' start skew and its uncertainty. */
  private Optional<String> start() {
    LongSummaryStatistics skews =
        report.drones().stream()
            .flatMap(drone -> drone.startSkew().stream())
            .mapToLong(Durations::micros)
            .summaryStatistics();
    LongSummaryStatistics bounds =
        report.drones().stream()
            .flatMap(drone -> drone.startSkewBound().stream())
            .mapToLong(Durations::micros)
            .summaryStatistics();
    return skews.getCount() < 2 || bounds.getMax() == 0
        ? Optional.empty()
        : Optional.of(
            "  started within %s ms of each other (clock accuracy %s ms)"
                .formatted(
                    Formats.millis(skews.getMax() - skews.getMin()),
                    Formats.millis(2 * bounds.getMax())));
  }
}
