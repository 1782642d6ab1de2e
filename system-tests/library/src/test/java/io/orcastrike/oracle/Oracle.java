package io.orcastrike.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Recomputes the figures of requests from the request logs of a run. It must use none of Orca's
 * classes. Times are milliseconds since the start of the run.
 *
 * <p>A figure is a {@link Range}, because the log has whole milliseconds:
 *
 * <ul>
 *   <li>Counts and error rates are exact, unless they are those of a period.
 *   <li>A time is within 0.5 ms of {@code elapsed}. A result cuts it to microseconds, and keeps
 *       three digits, which is 0.1%.
 *   <li>{@code timeStamp} is rounded down, and the two other times to the nearest. So a request
 *       ended between 1 ms before their sum and 2 ms after it, and each drone's start may be off by
 *       its skew. A row that is this close to the end of the warm-up, of the load or of a period
 *       may be on either side of it.
 * </ul>
 */
final class Oracle {
  static final String UNTIMED = "(not timed)";
  static final String[] UNNAMED = {"(iteration)", UNTIMED};

  /** The values that agree with the log. */
  record Range(double low, double high) {
    static Range around(double value, double error) {
      return new Range(value - error, value + error);
    }

    Range minus(Range other) {
      return new Range(low - other.high, high - other.low);
    }

    Range dividedBy(double divisor) {
      return new Range(low / divisor, high / divisor);
    }

    Range plus(Range other) {
      return new Range(low + other.low, high + other.high);
    }
  }

  /** When a workload starts, when its warm-up ends, and when its load ends. */
  record Load(double start, double warmUpEnd, double end) {}

  record Row(Map<String, String> cells, Load load, Range begin, Range end) {
    boolean has(String column, String... values) {
      return List.of(values).contains(cells.get(column));
    }

    boolean succeeded() {
      return has("success", "true");
    }

    boolean failed() {
      return !succeeded() && !has("responseMessage", "interrupted");
    }

    boolean surelyEnded(double from, double until) {
      return end.low >= from && end.high < until;
    }

    boolean mayHaveEnded(double from, double until) {
      return end.high >= from && end.low <= until;
    }
  }

  private final List<Row> rows;
  private final boolean ofWarmUp;
  private final double from;
  private final double until;

  private Oracle(List<Row> rows, boolean ofWarmUp, double from, double until) {
    this.rows = rows;
    this.ofWarmUp = ofWarmUp;
    this.from = from;
    this.until = until;
  }

  /**
   * Reads all logs in a folder, and returns the figures of the measured load.
   *
   * @param skew by how much a drone's start may differ from that of the run
   * @param loads by workload
   */
  static Oracle read(Path folder, Instant start, double skew, Map<String, Load> loads)
      throws IOException {
    List<Row> rows = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        List<String> lines = Files.readAllLines(file);
        List<String> columns = split(lines.getFirst());
        for (String line : lines.subList(1, lines.size())) {
          List<String> values = split(line);
          Map<String, String> cells = new HashMap<>();
          columns.forEach(column -> cells.put(column, values.get(cells.size())));
          double begin =
              number(cells, "timeStamp") - start.getEpochSecond() * 1e3 - start.getNano() / 1e6;
          double end = begin + number(cells, "elapsed") + number(cells, "IdleTime");
          Load load = loads.get(cells.get("iteration").replaceFirst(":\\d+$", ""));
          rows.add(
              new Row(
                  cells,
                  load,
                  new Range(begin - skew, begin + 1 + skew),
                  new Range(end - 1 - skew, end + 2 + skew)));
        }
      }
    }
    return new Oracle(rows, false, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
  }

  /** Splits a line as in RFC 4180: at each comma that is followed by an even number of quotes. */
  private static List<String> split(String line) {
    return Arrays.stream(line.split(",(?=(?:[^\"]*+\"[^\"]*+\")*+[^\"]*+$)", -1))
        .map(cell -> cell.replaceAll("^\"|\"$", "").replace("\"\"", "\""))
        .toList();
  }

  private static double number(Map<String, String> cells, String column) {
    return (double) Long.parseLong(cells.get(column));
  }

  /** Returns the selected rows of both the warm-up and the measured load. */
  List<Row> rows() {
    return rows;
  }

  Oracle where(String column, String... values) {
    return new Oracle(
        rows.stream().filter(row -> row.has(column, values)).toList(), ofWarmUp, from, until);
  }

  Oracle warmUp() {
    return new Oracle(rows, true, from, until);
  }

  /** Narrows this to what ended in some seconds of the run. */
  Oracle period(int fromSecond, int untilSecond) {
    return new Oracle(rows, ofWarmUp, fromSecond * 1e3, untilSecond * 1e3);
  }

  private Stream<Row> counted() {
    return rows.stream().filter(row -> row.has("warmUp", String.valueOf(ofWarmUp)));
  }

  private static Range ended(List<Row> rows, double from, double until) {
    return new Range(
        rows.stream().filter(row -> row.surelyEnded(from, until)).count(),
        rows.stream().filter(row -> row.mayHaveEnded(from, until)).count());
  }

  Range count() {
    return count(_ -> true);
  }

  /** Leaves out what failed or only waited between requests. */
  Range requests() {
    return count(row -> !row.has("label", UNTIMED));
  }

  Range count(Predicate<Row> which) {
    return ended(counted().filter(which).toList(), from, until);
  }

  Range afterLoad() {
    return new Range(
        counted().filter(row -> row.end.low > row.load.end).count(),
        counted().filter(row -> row.end.high > row.load.end).count());
  }

  long sum(String column) {
    return (long) counted().mapToDouble(row -> number(row.cells, column)).sum();
  }

  Map<String, Long> statuses() {
    return counted()
        .filter(row -> !row.has("responseCode", ""))
        .collect(
            Collectors.groupingBy(row -> row.cells.get("responseCode"), Collectors.counting()));
  }

  Optional<Range> errorRate() {
    Range failed = count(Row::failed);
    Range others = count(row -> !row.failed());
    return count().high == 0
        ? Optional.empty()
        : Optional.of(
            new Range(
                failed.low / Math.max(1, failed.low + others.high),
                failed.high / Math.max(1, failed.high + others.low)));
  }

  /** Returns the successes per second, whenever they began, while any of the workloads had load. */
  Range throughput() {
    Range sum = new Range(0, 0);
    BitSet loadedMillis = new BitSet();
    for (var each : rows.stream().collect(Collectors.groupingBy(Row::load)).entrySet()) {
      Load load = each.getKey();
      double begin = Math.max(from, ofWarmUp ? load.start : load.warmUpEnd);
      double end = Math.min(until, ofWarmUp ? load.warmUpEnd : load.end);
      if (end > begin) {
        List<Row> served =
            each.getValue().stream()
                .filter(row -> row.succeeded() && !row.has("label", UNTIMED))
                .toList();
        sum = sum.plus(ended(served, begin, end));
        loadedMillis.set((int) begin, (int) end);
      }
    }
    return sum.dividedBy(Math.max(1, loadedMillis.cardinality() / 1e3));
  }

  /** Returns the shortest time that a share of the successes does not exceed. */
  Optional<Range> percentile(int percent) {
    return percentile(percent, Row::succeeded);
  }

  Optional<Range> percentile(int percent, Predicate<Row> which) {
    double[] sure = times(which.and(row -> row.surelyEnded(from, until))).sorted().toArray();
    double[] all = times(which.and(row -> row.mayHaveEnded(from, until))).sorted().toArray();
    if (all.length == 0) {
      return Optional.empty();
    }
    // At the extremes, all rows that are in doubt are the fastest, or all are the slowest.
    int index = Math.ceilDiv(percent * all.length, 100) - 1;
    int doubtful = all.length - sure.length;
    return Optional.of(
        time(
            index < doubtful ? all[0] : sure[index - doubtful],
            index < sure.length ? sure[index] : all[all.length - 1]));
  }

  Optional<Range> mean() {
    return times(Row::succeeded).average().stream().mapToObj(mean -> time(mean, mean)).findAny();
  }

  private DoubleStream times(Predicate<Row> which) {
    return counted()
        .filter(which)
        .filter(row -> !row.has("label", UNTIMED))
        .mapToDouble(row -> number(row.cells, "elapsed"));
  }

  static Range time(double low, double high) {
    return new Range((low - 0.501) * 0.999, (high + 0.5) * 1.001);
  }
}
