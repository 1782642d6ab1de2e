package io.orcastrike.report.internal.answer;

import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.Table;
import java.util.Optional;
import java.util.function.Function;

/**
 * A table of a {@link StyledAnswer}. Its first column names the rows.
 *
 * @param title what it shows, in a word or two
 * @param status whether a row is good or bad; empty if it was not judged
 * @param note follows the table; may be empty
 * @param shortens whether a long table cuts its names short, instead of wrapping them
 */
public record Figures<R>(
    String title,
    Table<R> table,
    Function<R, Optional<StatusStyle>> status,
    String note,
    boolean shortens) {

  /** Returns a copy whose note ends with a clause, which may be empty. */
  Figures<R> noting(String clause) {
    String separator = note.isEmpty() || clause.isEmpty() ? "" : "; ";
    return new Figures<>(title, table, status, note + separator + clause, shortens);
  }

  /** Returns the table with an output's mark for each status in front. */
  public Table<R> marked(Function<StatusStyle, String> mark) {
    return Table.of(table.rows())
        .name("", row -> status.apply(row).map(mark).orElse(" "))
        .columns(table.columns());
  }
}
