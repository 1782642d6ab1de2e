package io.orcastrike.report.internal.file;

import static io.orcastrike.report.internal.format.MarkdownFormatter.plain;
import static io.orcastrike.report.internal.format.MarkdownFormatter.row;
import static io.orcastrike.report.internal.format.MarkdownFormatter.wrapped;

import io.orcastrike.report.internal.answer.Figures;
import io.orcastrike.report.internal.answer.ProbeFigures;
import io.orcastrike.report.internal.format.MarkdownFormatter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.Cell;
import io.orcastrike.report.internal.table.Column;
import io.orcastrike.report.internal.table.ConnectionTables;
import io.orcastrike.report.internal.table.CostTables;
import io.orcastrike.report.internal.table.ErrorTable;
import io.orcastrike.report.internal.table.LedgerTable;
import io.orcastrike.report.internal.table.PlaceTable;
import io.orcastrike.report.internal.table.StepTable;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.RunReport;
import java.util.List;

/** The tables of {@code summary.md}. A table without data is an empty string. */
record MarkdownTables(RunReport report) {
  private static final int MAX_ERRORS = 10;
  private static final int MAX_STEPS = 30;
  private static final int MAX_STATEMENTS = 5;
  private static final int MAX_STATEMENT = 200;
  private static final int MAX_CONNECTIONS = 10;

  static <R> String figures(Figures<R> figures) {
    String table = table(figures.marked(MarkdownTables::mark));
    return table.isEmpty() || figures.note().isEmpty()
        ? table
        : table + wrapped("\n(" + plain(figures.note()) + ")");
  }

  /** Returns a status's icon. Icons differ in shape as well as colour. */
  static String mark(StatusStyle style) {
    return switch (style) {
      case GOOD -> "✅";
      case BAD -> "❌";
      case DOUBTFUL -> "⚠️";
    };
  }

  String places() {
    StringBuilder text = new StringBuilder();
    for (PlaceTable places : PlaceTable.of(report)) {
      text.append("\n**%s**\n".formatted(plain(places.title()))).append(table(places.table()));
      text.append(wrapped("\n" + places.note()));
    }
    return text.toString();
  }

  String ledgers() {
    return table(LedgerTable.brief(report.ledgers(), MarkdownTables::nameAndNote));
  }

  String costs() {
    return table(CostTables.of(report.costs()))
        + figures(ProbeFigures.statements(report.statements(), MAX_STATEMENTS, MAX_STATEMENT));
  }

  String requests() {
    return table(StepTable.brief(report.measured(), MAX_STEPS));
  }

  String errors() {
    return table(ErrorTable.messages(report.errors(), MAX_ERRORS));
  }

  String connections() {
    return table(ConnectionTables.counts(report.connections(), MAX_CONNECTIONS))
        + table(ConnectionTables.reasons(report.connections(), MAX_CONNECTIONS));
  }

  private static String nameAndNote(LedgerResult ledger) {
    String note = LedgerTable.note(ledger);
    return note.isEmpty() ? ledger.name() : "%s (%s)".formatted(ledger.name(), note);
  }

  static <R> String table(Table<R> table) {
    if (table.rows().isEmpty()) {
      return "";
    }
    List<Column<R>> columns = table.columns();
    StringBuilder text = new StringBuilder("\n");
    text.append(row(columns.stream().map(Column::title).toArray())).append('|');
    columns.forEach(column -> text.append(column.isNumeric() ? "---:|" : "---|"));
    text.append('\n');
    for (R row : table.rows()) {
      text.append(row(columns.stream().map(column -> cell(column.cell(row))).toArray()));
    }
    return text + (table.omitted().isEmpty() ? "" : "\nand %s\n".formatted(table.omitted()));
  }

  private static String cell(Cell cell) {
    if (cell instanceof Cell.Code) {
      return MarkdownFormatter.inlineCode(cell.text()).replace("|", "\\|");
    }
    // Markdown drops an indent of spaces, but keeps an em space.
    String text = plain(cell.text()).replaceFirst("^  ", "\u2003");
    return cell instanceof Cell.Share share && share.isHigh() ? "**" + text + "**" : text;
  }
}
