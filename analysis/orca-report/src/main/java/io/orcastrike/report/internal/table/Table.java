package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.Column.Kind;
import io.orcastrike.result.Distribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * Rows of type {@code R}, and the columns that are shown of them. Columns are added from left to
 * right.
 *
 * <p>Used by one thread at a time.
 */
public final class Table<R> {
  private final List<R> rows;
  private final String omitted;
  private final List<Column<R>> columns = new ArrayList<>();
  private final List<Column<R>> details = new ArrayList<>();

  Table(List<R> rows, String omitted) {
    this.rows = rows;
    this.omitted = omitted;
  }

  public static <R> Table<R> of(List<R> rows) {
    return new Table<>(rows, "");
  }

  /**
   * Returns a table of the first rows of a run's result.
   *
   * @param more what the others are called, such as {@code more error types}
   */
  public static <R> Table<R> first(int max, List<R> rows, String more) {
    return new Table<>(rows.stream().limit(max).toList(), omitted(rows.size() - max, more));
  }

  static String omitted(int count, String more) {
    return count > 0 ? "%s %s in result.json".formatted(Formats.count(count), more) : "";
  }

  /** Says how many rows were left out and where they are; empty if none were. */
  public String omitted() {
    return omitted;
  }

  public List<R> rows() {
    return rows;
  }

  public List<Column<R>> columns() {
    return List.copyOf(columns);
  }

  /** Removes the columns that only a wide output has room for. */
  public Table<R> withoutDetails() {
    columns.removeAll(details);
    return this;
  }

  /** Marks the last column as one that only a wide output has room for. */
  Table<R> detail() {
    details.add(columns.getLast());
    return this;
  }

  /** Leaves the last column blank in some rows. */
  Table<R> blankIf(Predicate<R> isBlank) {
    Column<R> last = columns.removeLast();
    return column(
        last.title(), last.kind(), row -> isBlank.test(row) ? Cell.BLANK : last.cell(row));
  }

  public Table<R> column(String title, Kind kind, Function<R, Cell> cells) {
    columns.add(new Column<>(title, kind, cells));
    return this;
  }

  public Table<R> columns(List<Column<R>> more) {
    columns.addAll(more);
    return this;
  }

  public Table<R> name(String title, Function<R, String> name) {
    return column(title, Kind.NAME, row -> new Cell.Text(name.apply(row)));
  }

  public Table<R> text(String title, Function<R, String> text) {
    return column(title, Kind.TEXT, row -> new Cell.Text(text.apply(row)));
  }

  /** Adds an enum constant in lower case. */
  Table<R> word(String title, Function<R, Enum<?>> constant) {
    return text(title, row -> constant.apply(row).name().toLowerCase(Locale.ROOT));
  }

  public Table<R> number(String title, ToDoubleFunction<R> value, DoubleFunction<String> format) {
    return column(
        title,
        Kind.NUMBER,
        row -> {
          double number = value.applyAsDouble(row);
          return new Cell.Figure(format.apply(number), number);
        });
  }

  public Table<R> count(String title, ToLongFunction<R> count) {
    return column(title, Kind.NUMBER, row -> count(count.applyAsLong(row)));
  }

  static Cell count(long count) {
    return new Cell.Figure(Formats.count(count), (double) count);
  }

  /** Adds microseconds as milliseconds. */
  Table<R> millis(String title, ToLongFunction<R> micros) {
    return number(title, row -> micros.applyAsLong(row) / 1e3, Formats::threeDigits);
  }

  /** Adds a duration that may be unknown as milliseconds. */
  Table<R> duration(String title, Function<R, Optional<Duration>> time) {
    return number(title, row -> Formats.toMillis(time.apply(row)), Formats::threeDigits);
  }

  /** Adds a time since the start of the run. */
  Table<R> clock(String title, ToLongFunction<R> second) {
    return number(title, row -> (double) second.applyAsLong(row), at -> Formats.clock((long) at));
  }

  Table<R> share(String title, ToDoubleFunction<R> share) {
    return column(title, Kind.SHARE, row -> new Cell.Share(share.applyAsDouble(row), false));
  }

  /** Adds a share of failures. A high one stands out. */
  Table<R> errorRate(String title, ToDoubleFunction<R> share) {
    return column(
        title,
        Kind.SHARE,
        row -> {
          double rate = share.applyAsDouble(row);
          return new Cell.Share(rate, StatusStyle.isHighErrorRate(rate));
        });
  }

  /**
   * Adds a column of milliseconds for each percentile.
   *
   * @param suffix of the titles
   */
  Table<R> latencies(List<Double> percents, String suffix, Function<R, Distribution> micros) {
    for (double percent : percents) {
      duration(
          title(percent) + suffix,
          row -> Durations.ofMicros(micros.apply(row).percentile(percent)));
    }
    return this;
  }

  static String title(double percent) {
    if (percent == 50) {
      return "median";
    }
    return percent == 100 ? "max" : "p" + Formats.exact(percent);
  }
}
