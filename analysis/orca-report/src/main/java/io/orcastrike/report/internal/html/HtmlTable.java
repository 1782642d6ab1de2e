package io.orcastrike.report.internal.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.Cell;
import io.orcastrike.report.internal.table.Column;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.internal.wording.ErrorQuote;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Lays out a table that a reader can sort, with or without a style sheet. */
final class HtmlTable {
  private static final String[] NO_ATTRIBUTES = {};

  /** A word that may be broken to keep a table on the screen. Orca's own words are shorter. */
  private static final Pattern LONG_WORD = Pattern.compile("\\S{13}");

  private HtmlTable() {}

  static <R> void write(HtmlWriter html, String id, String caption, Table<R> table) {
    write(html, id, caption, table, _ -> NO_ATTRIBUTES);
  }

  /**
   * Writes a table, unless it is empty.
   *
   * @param caption a description for screen readers
   * @param attributes of a row: names and values in turn
   */
  static <R> void write(
      HtmlWriter html,
      String id,
      String caption,
      Table<R> table,
      Function<R, String[]> attributes) {
    if (table.rows().isEmpty()) {
      return;
    }
    List<Column<R>> columns = table.columns();
    html.begin("div", "class", "wide", "tabindex", "0", "role", "region", "aria-label", caption);
    html.begin("table", "id", id, "class", "sortable", "cellpadding", "4");
    html.element("caption", caption, "class", "unseen");
    html.begin("thead").begin("tr");
    for (Column<R> column : columns) {
      html.element("th", title(column), "scope", "col", "align", side(column));
    }
    html.end().end().begin("tbody");
    for (R row : table.rows()) {
      html.begin("tr", attributes.apply(row));
      columns.forEach(column -> write(html, column, column.cell(row)));
      html.end();
    }
    html.end().end().end();
    if (!table.omitted().isEmpty()) {
      html.element("p", table.omitted() + ".");
    }
  }

  /** Writes a table under a small heading, unless it is empty. */
  static void writeTitled(HtmlWriter html, String id, String heading, Table<?> table) {
    if (!table.rows().isEmpty()) {
      write(html.element("h3", heading), id, heading, table);
    }
  }

  /** The percent sign is in the title, as in "errors %" and "% of opened", and not in the cells. */
  private static String title(Column<?> column) {
    if (column.kind() != Column.Kind.SHARE) {
      return column.title();
    }
    return column.title().startsWith("of ") ? "% " + column.title() : column.title() + " %";
  }

  private static void write(HtmlWriter html, Column<?> column, Cell cell) {
    String side = side(column);
    switch (cell) {
      case Cell.Text(String text) ->
          html.element(
              "td",
              text,
              "align",
              side,
              "dir",
              column.isNumeric() ? "" : "auto",
              "class",
              LONG_WORD.matcher(text).find() ? "long" : "");
      case Cell.Code(String text) -> html.begin("td", "align", side).code(text).end();
      case Cell.Link(String text, String url) -> {
        html.begin("td", "align", side).begin("a", "href", url, "rel", "noreferrer");
        html.element("code", text, "dir", "ltr").end().end();
      }
      case Cell.Figure(String text, double value) -> number(html, text, value, "");
      case Cell.Share(double value, boolean isHigh) ->
          number(html, Formats.percentNumber(value), value, isHigh ? "high" : "");
      case Cell.Expandable(
              String text,
              List<ErrorQuote> quotes,
              String summary,
              List<String> items) -> {
        html.begin("td", "align", side).element("div", text, "dir", "auto");
        for (ErrorQuote quote : quotes) {
          if (!quote.seen().isEmpty()) {
            html.element("div", quote.seen() + ":", "class", "seen");
          }
          html.element("pre", quote.text(), "class", "quoted", "dir", "auto");
        }
        if (!items.isEmpty()) {
          html.begin("details").element("summary", summary);
          html.begin("ul", "class", "samples");
          items.forEach(item -> html.element("li", item, "dir", "auto"));
          html.end().end();
        }
        html.end();
      }
      case Cell.Repeatable(String _, String command) -> {
        html.begin("td", "align", side);
        html.begin("details", "class", "repeat").element("summary", "command");
        html.element("pre", command, "dir", "ltr").end().end();
      }
    }
  }

  private static void number(HtmlWriter html, String text, double value, String style) {
    if (Double.isFinite(value)) {
      html.element("td", text, "align", "right", "data-v", sortKey(value), "class", style);
    } else {
      html.element("td", "–", "align", "right");
    }
  }

  private static String sortKey(double value) {
    return value == Math.rint(value) && Math.abs(value) < 1e15
        ? Long.toString((long) value)
        : Float.toString((float) value);
  }

  private static String side(Column<?> column) {
    return column.isNumeric() ? "right" : "left";
  }
}
