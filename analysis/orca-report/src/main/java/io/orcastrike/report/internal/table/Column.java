package io.orcastrike.report.internal.table;

import java.util.function.Function;

/**
 * A column of a table whose rows are of type {@code R}.
 *
 * @param title with the unit, unless the column holds shares
 */
public record Column<R>(String title, Kind kind, Function<R, Cell> cells) {
  /** What a column holds. */
  public enum Kind {
    /** What the row is about, which is clear even without a title. */
    NAME,
    TEXT,
    NUMBER,
    SHARE
  }

  public Cell cell(R row) {
    return cells.apply(row);
  }

  /** Tells whether the cells are aligned to the right. */
  public boolean isNumeric() {
    return kind == Kind.NUMBER || kind == Kind.SHARE;
  }
}
