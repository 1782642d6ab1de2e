package io.orcastrike.report.internal.answer;

import static io.orcastrike.result.internal.wording.FaultWording.quote;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.table.Cell;
import io.orcastrike.report.internal.table.CheckCount;
import io.orcastrike.report.internal.table.Column;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.wording.ExcusedFailures;
import io.orcastrike.result.internal.wording.Failures;
import io.orcastrike.result.internal.wording.FaultWording;
import io.orcastrike.result.internal.wording.RequestTotals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The table of the requests and checks that failed, the most frequent first.
 *
 * @param all the figures of the run, or of its excused periods
 * @param errors those that occurred in that time, with the counts of the whole run
 */
record FailureFigures(
    Stats all, List<ErrorGroup> errors, List<CheckCount> checks, FailureKinds names) {
  /** For the requests, and again for the checks. */
  private static final int MAX_ROWS = 4;

  /**
   * Failures of one kind.
   *
   * @param total how often they could have occurred; 0 for a row that sums up others
   */
  record Row(String name, long failed, long total) {}

  static Figures<Row> of(RunReport report) {
    FailureFigures failures =
        new FailureFigures(
            report.measured(),
            new Failures(report).measured().toList(),
            CheckCount.of(report),
            FailureKinds.of(report));
    List<Row> rows = failures.rows();
    RequestTotals warmUp = RequestTotals.of(report.warmUp());
    if (warmUp.failed() > 0) {
      rows.add(new Row("requests in the warm-up", warmUp.failed(), warmUp.count()));
    }
    long between = report.warmUp().failed() - warmUp.failed();
    if (between > 0) {
      long iterations = report.warmUp().iterations().count();
      rows.add(new Row("between requests, in the warm-up", between, Math.max(between, iterations)));
    }
    return failures.figures("failures", "failure", rows);
  }

  /** Returns what failed in the excused periods, which no other table has. */
  static Figures<Row> excused(RunReport report) {
    FailureFigures failures =
        new FailureFigures(
            StatsData.withExcused(StatsData.NONE, report.disruptions()),
            new Failures(report).excused().toList(),
            CheckCount.excused(report),
            FailureKinds.of(report));
    List<Row> rows = failures.rows();
    // A connection that is lost was mostly opened before the period, so there is no total.
    long lost =
        new ExcusedFailures(report.disruptions())
            .connections()
            .mapToLong(ConnectionResult::lost)
            .sum();
    if (lost > 0) {
      rows.add(new Row("lost connections", lost, 0));
    }
    return failures.figures("excused failures", RequestFigures.excused("failure", report), rows);
  }

  private List<Row> rows() {
    List<Row> rows = new ArrayList<>(first(requests(), "other failed requests"));
    rows.addAll(first(checkRows(), "other failed checks"));
    return rows;
  }

  private Figures<Row> figures(String title, String column, List<Row> rows) {
    Table<Row> table =
        Table.of(rows)
            .text(column, Row::name)
            .column("count", Column.Kind.NUMBER, row -> new Cell.Figure(count(row), row.failed));
    return new Figures<>(title, table, _ -> Optional.empty(), note(), false);
  }

  /** Names the checks with failures that their rows do not count; may be empty. */
  private String note() {
    List<String> names =
        checks.stream()
            .filter(each -> each.failedAsRequest() > 0)
            .map(each -> quote(each.name()))
            .distinct()
            .toList();
    return names.isEmpty()
        ? ""
        : "where the check %s failed with its request, only the request is counted"
            .formatted(Formats.list(names, " or ", 3));
  }

  private static String count(Row row) {
    return row.total == 0 ? Formats.count(row.failed) : FaultWording.of(row.failed, row.total);
  }

  /** Returns the largest rows, and one for the rest. */
  private static List<Row> first(Stream<Row> rows, String rest) {
    List<Row> all =
        rows.filter(row -> row.failed > 0)
            .sorted(Comparator.comparingLong(Row::failed).reversed())
            .toList();
    if (all.size() <= MAX_ROWS) {
      return all;
    }
    long others = all.stream().skip(MAX_ROWS - 1).mapToLong(Row::failed).sum();
    return Stream.concat(all.stream().limit(MAX_ROWS - 1), Stream.of(new Row(rest, others, 0)))
        .toList();
  }

  private Stream<Row> requests() {
    return Stream.concat(
        all.requests().stream()
            .filter(each -> each.failed() > 0)
            .flatMap(
                each ->
                    byKind(
                        new Row(each.name(), each.failed(), each.count()),
                        key -> key.step().equals(each.name()))),
        all.children().stream().flatMap(this::outsideRequests));
  }

  /** Returns the failures of a scenario's own code, of its polls, and of its other groups. */
  private Stream<Row> outsideRequests(Stats scenario) {
    long failed = scenario.failed() - scenario.requests().stream().mapToLong(Stats::failed).sum();
    long iterations = scenario.iterations().count();
    return byKind(
        new Row("scenario " + quote(scenario.name()), failed, failed > iterations ? 0 : iterations),
        key ->
            key.scenario().equals(scenario.name())
                && (key.step().isEmpty() || scenario.step(key.step()).kind() == Stats.Kind.GROUP));
  }

  /**
   * Splits failures by their kind. The counts of errors are those of the whole run, so if there are
   * more errors than failures, one row names all the kinds.
   */
  private Stream<Row> byKind(Row sum, Predicate<ErrorKey> selected) {
    Map<String, Long> kinds = new LinkedHashMap<>();
    for (ErrorGroup each : errors) {
      if (selected.test(each.key())) {
        String step = each.key().step();
        String group = step.isEmpty() || step.equals(sum.name) ? "" : " in " + quote(step);
        kinds.merge(names.name(each.key()) + group, each.count(), Long::sum);
      }
    }
    long known = kinds.values().stream().mapToLong(Long::longValue).sum();
    if (known > sum.failed) {
      kinds = Map.of(Formats.list(List.copyOf(kinds.keySet()), " or ", 3), sum.failed);
    } else {
      kinds.put("other errors", sum.failed - known);
    }
    return kinds.entrySet().stream()
        .map(each -> new Row(sum.name + ": " + each.getKey(), each.getValue(), sum.total));
  }

  private Stream<Row> checkRows() {
    Map<String, Row> byName = new LinkedHashMap<>();
    for (CheckCount each : checks) {
      byName.merge(
          each.name(),
          new Row("check " + quote(each.name()), each.failed(), each.failed() + each.passed()),
          (one, other) -> new Row(one.name, one.failed + other.failed, one.total + other.total));
    }
    return byName.values().stream();
  }
}
