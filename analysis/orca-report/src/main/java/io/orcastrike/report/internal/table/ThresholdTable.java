package io.orcastrike.report.internal.table;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ThresholdWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Thresholds in words, each with its figure and its limit.
 *
 * @param shown those that get a row
 * @param others those that are only counted
 */
public record ThresholdTable(List<ThresholdResult> shown, List<ThresholdResult> others) {

  /** Returns all thresholds, those that failed first. Defaults that passed are left out. */
  public static ThresholdTable all(RunReport report, int max) {
    return of(report, each -> true, max);
  }

  /** Returns the thresholds that explain the verdict. */
  static ThresholdTable deciding(RunReport report, int max) {
    return of(report, each -> explains(each, report), max);
  }

  private static boolean explains(ThresholdResult result, RunReport report) {
    boolean isReason =
        report.reasons().stream()
            .anyMatch(each -> each.isAbout(Notice.Kind.THRESHOLD, result.expression()));
    if (result.state() == State.PASSED) {
      return report.verdict() == Verdict.PASSED;
    }
    if (report.verdict() == Verdict.INVALID || report.verdict() == Verdict.USAGE) {
      return isReason; // the other figures cannot be relied on
    }
    // The sentence of a slowdown has the two times, which say more than the default's factor.
    boolean isFactor =
        result.kind() == Threshold.Kind.SLOWDOWN && result.origin() == Origin.DEFAULT;
    return result.faults().isEmpty() || (!isFactor && (isReason || result.state() == State.FAILED));
  }

  private static ThresholdTable of(RunReport report, Predicate<ThresholdResult> selected, int max) {
    List<ThresholdResult> shown = new ArrayList<>();
    List<ThresholdResult> others = new ArrayList<>();
    report.thresholds().stream()
        .filter(each -> each.origin() == Origin.PLAN || each.state() != State.PASSED)
        .flatMap(
            each ->
                each.requests().isEmpty() || each.state() == State.PASSED
                    ? Stream.of(each)
                    : each.requests().stream())
        .sorted(
            Comparator.comparing((ThresholdResult each) -> each.state() == State.PASSED)
                .thenComparing(ThresholdResult::state)
                .thenComparingDouble(Headline::rank))
        .forEach(each -> (shown.size() < max && selected.test(each) ? shown : others).add(each));
    return new ThresholdTable(shown, others);
  }

  /** Returns the table, whose first column has a mark for each state. */
  public Table<ThresholdResult> table(Function<ThresholdResult, String> mark) {
    boolean inSeconds = reachesASecond(each -> each.observed().orElse(0));
    boolean limitsInSeconds = reachesASecond(ThresholdResult::bound);
    Table<ThresholdResult> table =
        Table.of(shown)
            .name("", mark)
            .name("threshold", each -> new ThresholdWords(each).figure())
            .column(
                "measured",
                Column.Kind.NUMBER,
                each -> new Cell.Figure(measured(each, inSeconds), each.observed().orElse(0)))
            .column(
                "limit",
                Column.Kind.NUMBER,
                each ->
                    new Cell.Figure(
                        new ThresholdWords(each).limitCell(limitsInSeconds), each.bound()));
    boolean hasTimes =
        shown.stream().anyMatch(each -> each.state() == State.FAILED && each.period().isPresent());
    return shown.stream().allMatch(each -> when(each).isEmpty())
        ? table
        : table.text(hasTimes ? "failed" : "", ThresholdTable::when);
  }

  /** A column keeps one unit, which its longest time chooses. */
  private boolean reachesASecond(ToDoubleFunction<ThresholdResult> millis) {
    return shown.stream()
        .anyMatch(
            each ->
                each.unit() == Threshold.Unit.MILLISECONDS && millis.applyAsDouble(each) >= 1_000);
  }

  /** Counts the thresholds without a row, as in {@code 3 more failed, 1 passed}; may be empty. */
  public String rest() {
    StringJoiner text = new StringJoiner(", ");
    Map<String, Long> counts =
        others.stream()
            .collect(
                Collectors.groupingBy(
                    each ->
                        each.state() == State.NO_DATA
                            ? "without data"
                            : new ThresholdRow(each).state(),
                    LinkedHashMap::new,
                    Collectors.counting()));
    counts.forEach(
        (state, count) ->
            text.add(
                (text.length() == 0 ? Formats.plural(count, "more limit") : Formats.count(count))
                    + " "
                    + state));
    return shown.isEmpty() ? "" : text.toString();
  }

  private static String measured(ThresholdResult result, boolean inSeconds) {
    if (result.kind() == Threshold.Kind.FINAL_CHECK) {
      return new ThresholdRow(result).state();
    }
    return result.observed().isEmpty()
        ? result.observedText()
        : new ThresholdWords(result).value(result.observed().getAsDouble(), inSeconds);
  }

  private static String when(ThresholdResult result) {
    return result.state() == State.FAILED
        ? new ThresholdRow(result).period()
        : new ThresholdWords(result).bestCase();
  }
}
