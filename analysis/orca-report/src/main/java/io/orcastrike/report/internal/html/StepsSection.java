package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.BlamedRows;
import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.report.internal.table.StepTable;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The table of requests, with other times and the statuses folded below it. */
final class StepsSection {
  private static final int MAX_ROWS = 500;

  private StepsSection() {}

  /**
   * Writes the tables, with notes on their counts.
   *
   * @param thresholds those whose requests are marked if they failed
   */
  static void write(
      HtmlWriter html, List<StepRow> rows, Stream<ThresholdResult> thresholds, List<String> notes) {
    if (rows.isEmpty()) {
      return;
    }
    html.section("steps", "Requests");
    html.note(
        "A scenario's row is the sum of its requests. ok/s is the successful requests per second,"
            + " and 95% of those took no longer than p95.");
    html.element("p", "", "id", "covered");
    Set<StepRow> blamed = BlamedRows.of(rows, thresholds);
    IdentityHashMap<StepRow, Integer> indexes = new IdentityHashMap<>();
    rows.forEach(row -> indexes.put(row, indexes.size()));
    Function<StepRow, String[]> attributes =
        row ->
            new String[] {
              "data-row", String.valueOf(indexes.get(row)),
              "data-between", betweenRequests(row, rows),
              "class", style(row, blamed)
            };
    Table<StepRow> steps = StepTable.steps(rows, blamed, MAX_ROWS);
    HtmlTable.write(html, "steps-table", "Requests by scenario and name", steps, attributes);
    notes.forEach(note -> html.element("p", note, "class", "quiet unzoomed"));
    fold(
        html,
        "groups",
        "Times of whole iterations, groups, polls and streams",
        StepTable.groups(rows, blamed, MAX_ROWS),
        attributes);
    fold(
        html,
        "phases",
        "Phases of the requests, such as connect and first byte",
        StepTable.phases(rows, blamed, MAX_ROWS),
        attributes);
    Function<StepRow, String[]> unzoomed = _ -> new String[0];
    fold(
        html,
        "failures",
        "Times of the failures, for the whole run",
        StepTable.failures(rows, MAX_ROWS),
        unzoomed);
    fold(
        html,
        "statuses",
        "Statuses and sizes of the bodies, for the whole run",
        StepTable.responses(rows, MAX_ROWS),
        unzoomed);
    html.end();
  }

  private static String style(StepRow row, Set<StepRow> blamed) {
    if (row.isTotal()) {
      return "whole";
    }
    return blamed.contains(row) ? StatusStyle.BAD.styled() : "";
  }

  private static void fold(
      HtmlWriter html,
      String id,
      String summary,
      Table<StepRow> table,
      Function<StepRow, String[]> attributes) {
    if (!table.rows().isEmpty()) {
      html.begin("details", "id", id).element("summary", summary);
      HtmlTable.write(html, id + "-table", summary, table, attributes);
      html.end();
    }
  }

  /** Lists the indexes of the rows that are part of a total, but not of its count. */
  private static String betweenRequests(StepRow total, List<StepRow> rows) {
    return IntStream.range(0, total.isTotal() ? rows.size() : 0)
        .filter(i -> total.scenario().isEmpty() || total.scenario().equals(rows.get(i).scenario()))
        .filter(i -> rows.get(i).stats().kind() == Stats.Kind.UNNAMED)
        .filter(i -> rows.get(i).stats().timesMicros().isEmpty())
        .mapToObj(String::valueOf)
        .collect(Collectors.joining(" "));
  }
}
