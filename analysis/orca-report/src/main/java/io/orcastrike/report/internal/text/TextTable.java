package io.orcastrike.report.internal.text;

import io.orcastrike.report.internal.table.Cell;
import io.orcastrike.report.internal.table.Column;
import io.orcastrike.report.internal.table.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Text in columns as wide as they need to be; numbers to the right.
 *
 * <p>Used by one thread at a time.
 */
public final class TextTable {
  static final int MIN_TEXT = 10;
  private static final int MAX_TEXT = 48;

  private record Row(TextStyle paint, List<String> cells) {}

  private final TerminalCapabilities capabilities;
  private final int columns;
  private final List<Row> rows = new ArrayList<>();
  private final Set<Integer> left = new HashSet<>();
  private int maxWidth = Integer.MAX_VALUE;

  public TextTable(TerminalCapabilities capabilities, String... titles) {
    this.capabilities = capabilities;
    this.columns = titles.length;
    if (Arrays.stream(titles).anyMatch(title -> !title.isEmpty())) {
      row(TextStyle.DIM, titles);
    }
  }

  /**
   * Lays out a table, without titles above its names.
   *
   * @param maxText the width at which a terminal truncates a text
   */
  static <R> List<String> layOut(
      Table<R> table,
      TerminalCapabilities capabilities,
      int maxText,
      Function<R, TextStyle> style) {
    return layOut(table, capabilities, maxText, style, (_, _) -> {});
  }

  /** Lays out a table, and lets the caller add lines below each row. */
  static <R> List<String> layOut(
      Table<R> table,
      TerminalCapabilities capabilities,
      int maxText,
      Function<R, TextStyle> style,
      BiConsumer<R, TextTable> below) {
    if (table.rows().isEmpty()) {
      return List.of();
    }
    int max = capabilities.terminal() ? maxText : TextPage.COLUMNS;
    while (max > MIN_TEXT && width(table, max) > capabilities.textColumns()) {
      max -= 2;
    }
    int fitting = max;
    List<Column<R>> columns = table.columns();
    TextTable text = titled(columns, capabilities);
    for (R row : table.rows()) {
      Stream<String> cells =
          columns.stream().map(column -> fitted(column, row, table.rows(), fitting));
      text.row(style.apply(row), cells.toArray(String[]::new));
      below.accept(row, text);
    }
    List<String> lines = new ArrayList<>(text.lines());
    if (!table.omitted().isEmpty()) {
      lines.add("  and " + table.omitted());
    }
    return List.copyOf(lines);
  }

  /** Lays out a table in which one column is wrapped, and not shortened, to make it fit. */
  static <R> List<String> wrapping(
      Table<R> table,
      int wrapped,
      TerminalCapabilities capabilities,
      Function<R, TextStyle> style) {
    Column<R> names = table.columns().get(wrapped);
    int others = width(table, MAX_TEXT) - width(names, table.rows(), MAX_TEXT);
    int room = Math.max(MIN_TEXT, capabilities.textColumns() - others);
    TextTable text = titled(table.columns(), capabilities);
    for (R row : table.rows()) {
      String[] cells =
          table.columns().stream()
              .map(column -> fitted(column, row, table.rows(), MAX_TEXT))
              .toArray(String[]::new);
      for (String line : TerminalText.wrapped(names.cell(row).text(), room, Integer.MAX_VALUE)) {
        cells[wrapped] = line;
        text.row(style.apply(row), cells);
        Arrays.fill(cells, "");
      }
    }
    return table.rows().isEmpty() ? List.of() : text.lines();
  }

  private static <R> TextTable titled(List<Column<R>> columns, TerminalCapabilities capabilities) {
    return new TextTable(
            capabilities, columns.stream().map(TextTable::title).toArray(String[]::new))
        .left(
            IntStream.range(0, columns.size()).filter(i -> !columns.get(i).isNumeric()).toArray());
  }

  /** Returns the width of a table whose texts are shortened to at most some columns. */
  private static <R> int width(Table<R> table, int maxText) {
    return table.columns().stream()
        .mapToInt(column -> 2 + width(column, table.rows(), maxText))
        .sum();
  }

  private static <R> int width(Column<R> column, List<R> rows, int maxText) {
    return rows.stream()
        .mapToInt(row -> TerminalText.columns(fitted(column, row, rows, maxText)))
        .reduce(title(column).length(), Math::max);
  }

  private static boolean isText(Cell cell) {
    return cell instanceof Cell.Text || cell instanceof Cell.Code;
  }

  private static <R> String fitted(Column<R> column, R row, List<R> rows, int max) {
    Cell cell = column.cell(row);
    if (!isText(cell)) {
      return cell.text();
    }
    return TerminalText.brief(
        cell.text(), rows.stream().map(column::cell).map(Cell::text).toList(), max);
  }

  private static String title(Column<?> column) {
    return column.kind() == Column.Kind.NAME ? "" : column.title().toLowerCase(Locale.ROOT);
  }

  /** Adds an indented text that spans all columns, on as many lines as it needs. */
  void note(TextStyle paint, String text) {
    TerminalText.hanging(text, capabilities.textColumns() - 4)
        .forEach(line -> row(paint, "  " + line));
  }

  /** Sets columns flush left. */
  public TextTable left(int... which) {
    Arrays.stream(which).forEach(left::add);
    return this;
  }

  /** Lets a wider cell shift the rest of its own row, and not widen its column. */
  public TextTable maxWidth(int width) {
    maxWidth = width;
    return this;
  }

  /** Adds a row; one with a single cell spans all columns. */
  public TextTable row(TextStyle paint, String... cells) {
    rows.add(new Row(paint, Arrays.stream(cells).map(TerminalText::harmless).toList()));
    return this;
  }

  public List<String> lines() {
    int[] widths = new int[columns];
    for (Row row : rows) {
      for (int i = 0; row.cells().size() > 1 && i < columns; i++) {
        int width = TerminalText.columns(row.cells().get(i));
        widths[i] = Math.max(widths[i], width > maxWidth ? 0 : width);
      }
    }
    return rows.stream()
        .map(row -> row.paint().on(line(row.cells(), widths), capabilities))
        .toList();
  }

  private String line(List<String> cells, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < cells.size(); i++) {
      String cell = cells.get(i);
      String pad =
          " ".repeat(cells.size() == 1 ? 0 : Math.max(0, widths[i] - TerminalText.columns(cell)));
      line.append("  ").append(left.contains(i) ? cell + pad : pad + cell);
    }
    return line.toString().stripTrailing();
  }
}
