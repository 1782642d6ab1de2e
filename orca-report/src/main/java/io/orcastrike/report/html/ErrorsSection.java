package io.orcastrike.report.html;

import io.orcastrike.report.ErrorGroup;
import io.orcastrike.report.format.HtmlWriter;
import io.orcastrike.report.format.NumberFormatter;
import java.util.List;

/** The table of errors. */
final class ErrorsSection {
  private static final int MAX_GROUPS = 100;

  private ErrorsSection() {}

  /**
   * Writes the table.
   *
   * @param ended the number of iterations that ended, with any outcome
   */
  static void write(HtmlWriter html, List<ErrorGroup> errors, long ended) {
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
            HtmlTable.Column.number("of iterations %"),
            HtmlTable.Column.text("scenario"),
            HtmlTable.Column.text("step"),
            HtmlTable.Column.text("line"),
            HtmlTable.Column.text("message and response"),
            HtmlTable.Column.number("first at"),
            HtmlTable.Column.number("last at"));
    double iterations = Math.max(1, ended);
    for (ErrorGroup group : errors.stream().limit(MAX_GROUPS).toList()) {
      table.row(
          "data-first",
          Long.toString(group.firstSecond()),
          "data-last",
          Long.toString(group.lastSecond()));
      table.count(group.count());
      table.share(group.count() / iterations);
      table.cell(group.key().scenario()).cell(group.key().step()).cell(group.key().place());
      table.expandable(
          group.message(),
          group.response(),
          "other message",
          group.samples().stream().skip(1).toList());
      table.number(NumberFormatter.clock(group.firstSecond()), (double) group.firstSecond());
      table.number(NumberFormatter.clock(group.lastSecond()), (double) group.lastSecond());
      table.endRow();
    }
    table.end();
    html.end();
  }
}
