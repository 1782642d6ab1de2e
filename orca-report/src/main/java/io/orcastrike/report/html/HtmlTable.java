package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StatusStyle;
import java.util.List;

/**
 * A table with its units in the headers and its numbers right-aligned, with or without a style
 * sheet.
 *
 * <p>Used by one thread at a time.
 */
final class HtmlTable {
  /** A column of texts, or of numbers. */
  record Column(String title, boolean isNumber) {
    static Column text(String title) {
      return new Column(title, false);
    }

    static Column number(String title) {
      return new Column(title, true);
    }
  }

  private final HtmlWriter html;
  private final List<Column> columns;
  private int column;

  private HtmlTable(HtmlWriter html, List<Column> columns) {
    this.html = html;
    this.columns = columns;
  }

  /**
   * Begins a table that a reader can sort.
   *
   * @param caption a description for screen readers
   */
  static HtmlTable begin(HtmlWriter html, String id, String caption, Column... columns) {
    html.begin("div", "class", "wide", "tabindex", "0", "role", "region", "aria-label", caption);
    html.begin("table", "id", id, "class", "sortable", "cellpadding", "4");
    html.element("caption", caption, "class", "unseen");
    html.begin("thead").begin("tr");
    for (Column column : columns) {
      html.element("th", column.title(), "scope", "col", "align", side(column));
    }
    html.end().end().begin("tbody");
    return new HtmlTable(html, List.of(columns));
  }

  HtmlTable row(String... attributes) {
    html.begin("tr", attributes);
    column = 0;
    return this;
  }

  /** Adds a cell that is sorted by its text. */
  HtmlTable cell(String text) {
    return cell(text, "");
  }

  /**
   * Adds a cell.
   *
   * @param sortedAs the numeric sort key; empty to sort by text
   */
  HtmlTable cell(String text, String sortedAs) {
    Column its = columns.get(column++);
    html.element(
        "td", text, "align", side(its), "data-v", sortedAs, "dir", its.isNumber() ? "" : "auto");
    return this;
  }

  /**
   * Adds a text cell with a collapsible list below it.
   *
   * @param kind the noun for one list item
   */
  HtmlTable expandable(String text, String kind, List<String> others) {
    return expandable(text, "", kind, others);
  }

  /**
   * Adds a text cell with a collapsible list below it.
   *
   * @param quoted a verbatim quote below the text; may be empty
   * @param kind the noun for one list item
   */
  HtmlTable expandable(String text, String quoted, String kind, List<String> others) {
    Column its = columns.get(column++);
    html.begin("td", "align", side(its)).element("div", text, "dir", "auto");
    if (!quoted.isEmpty()) {
      html.element("pre", quoted, "class", "quoted", "dir", "auto");
    }
    if (!others.isEmpty()) {
      html.begin("details").element("summary", Formats.plural(others.size(), kind));
      html.begin("ul", "class", "samples");
      others.forEach(other -> html.element("li", other, "dir", "auto"));
      html.end().end();
    }
    html.end();
    return this;
  }

  /** Adds a cell with the name of an iteration, which expands to the command that repeats it. */
  HtmlTable iteration(String id, long number, String command) {
    html.begin("td", "align", side(columns.get(column++)), "data-v", Long.toString(number));
    html.begin("details", "class", "repeat").element("summary", id, "dir", "auto");
    html.element("pre", command, "dir", "ltr").end().end();
    return this;
  }

  HtmlTable number(String text, double value) {
    return Double.isFinite(value) ? cell(text, number(value)) : cell("–");
  }

  HtmlTable count(long count) {
    return number(Formats.count(count), (double) count);
  }

  /** Adds microseconds as milliseconds. */
  HtmlTable millis(long micros) {
    return number(Formats.millis(micros), micros / 1e3);
  }

  /** Adds a share as percent. */
  HtmlTable share(double share) {
    return number(Formats.percentNumber(share), share);
  }

  /** Adds a share of failures as percent. A high one stands out. */
  HtmlTable errorRate(double share) {
    column++;
    String style = StatusStyle.isHighErrorRate(share) ? "high" : "";
    html.element(
        "td",
        Formats.percentNumber(share),
        "align",
        "right",
        "data-v",
        Double.isFinite(share) ? number(share) : "",
        "class",
        style);
    return this;
  }

  HtmlTable endRow() {
    html.end();
    return this;
  }

  void end() {
    html.end().end().end();
  }

  private static String number(double value) {
    return value == Math.rint(value) && Math.abs(value) < 1e15
        ? Long.toString((long) value)
        : Float.toString((float) value);
  }

  private static String side(Column column) {
    return column.isNumber() ? "right" : "left";
  }
}
