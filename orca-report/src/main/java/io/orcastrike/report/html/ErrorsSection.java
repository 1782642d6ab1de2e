package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.SeriesStats;
import java.util.List;

/** The table of errors. */
final class ErrorsSection {
  private static final int MAX_GROUPS = 100;

  private ErrorsSection() {}

  /**
   * Writes the table.
   *
   * @param run the series of the run
   */
  static void write(HtmlWriter html, List<ErrorGroup> errors, List<SeriesStats> run, RunInfo info) {
    html.begin("section", "id", "errors").element("h2", "Errors");
    if (errors.isEmpty()) {
      html.element("p", "None.", "class", "quiet").end();
      return;
    }
    HtmlTable table =
        HtmlTable.begin(
            html,
            "errors-table",
            "Errors by type, status and line",
            HtmlTable.Column.number("count"),
            HtmlTable.Column.number("% of calls"),
            HtmlTable.Column.text("scenario"),
            HtmlTable.Column.text("step"),
            HtmlTable.Column.text("line"),
            HtmlTable.Column.text("message and response"),
            HtmlTable.Column.number("first seen"),
            HtmlTable.Column.number("last seen"),
            HtmlTable.Column.number("iteration"));

    for (ErrorGroup group : errors.stream().limit(MAX_GROUPS).toList()) {
      table.row(
          "data-first",
          Long.toString(group.firstSecond()),
          "data-last",
          Long.toString(group.lastSecond()));
      table.count(group.count());
      table.share(group.share(run));
      table.cell(group.key().scenario()).cell(group.key().step()).cell(group.key().place());
      table.expandable(
          group.message(),
          group.response(),
          "other message",
          group.samples().stream().skip(1).toList());
      table.number(Formats.clock(group.firstSecond()), (double) group.firstSecond());
      table.number(Formats.clock(group.lastSecond()), (double) group.lastSecond());
      if (group.examples().isEmpty()) {
        table.cell("");
      } else {
        ErrorGroup.Example first = group.examples().getFirst();
        table.iteration(first.id(), first.number(), RerunSection.command(info, first.id()));
      }
      table.endRow();
    }
    table.end();
    html.end();
  }
}
