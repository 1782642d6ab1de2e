package io.orcastrike.report.internal.answer;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.internal.capacity.DecidingRuns;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.Cell;
import io.orcastrike.report.internal.table.Column;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.Breach;
import io.orcastrike.result.internal.wording.ThresholdLabels;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The figure by which each trial of a search was judged. */
public final class TrialFigures {
  private static final int MAX_ROWS = 10;
  private static final int MAX_OTHER_LIMITS = 3;

  /** The thresholds that failed, and then those that came closest to failing. */
  private static final Comparator<ThresholdResult> TIGHTEST_FIRST =
      Breach.WORST_FIRST.thenComparingDouble(each -> each.margin().orElse(1));

  private final Capacity capacity;
  private final Optional<ThresholdResult> deciding;

  /** Trials with the same load and outcome. The one with the worst figure stands for all. */
  private record Row(Trial trial, int count, Optional<ThresholdResult> limit) {
    String words(Function<ThresholdLabels, String> part) {
      return limit
          .map(it -> part.apply(new ThresholdLabels(ThresholdResults.worst(it))))
          .orElse("");
    }
  }

  public TrialFigures(Capacity capacity, DecidingRuns runs) {
    this.capacity = capacity;
    deciding =
        runs.lowestFailure()
            .flatMap(run -> tightest(run.trial()))
            .or(() -> runs.best().flatMap(run -> tightest(run.trial())));
  }

  /** Returns a line for each trial. */
  public static List<String> lines(Capacity capacity) {
    List<Trial> trials = capacity.trials();
    return IntStream.range(0, trials.size()).mapToObj(i -> line(i + 1, trials.get(i))).toList();
  }

  /** Says how a trial ended, and why if it did not pass. */
  public static String line(int number, Trial trial) {
    String outcome =
        switch (trial.outcome()) {
          case PASSED -> "passed";
          case FAILED -> "failed";
          case INVALID -> "could not be judged";
        };
    String why =
        tightest(trial)
            .map(it -> new ThresholdLabels(ThresholdResults.worst(it)).breach())
            .orElse(otherReasons(trial));
    return "Trial %s %s at %s%s"
        .formatted(
            number,
            outcome,
            trial.offered(),
            trial.outcome() == Outcome.PASSED || why.isEmpty() ? "" : ": " + why);
  }

  /** Says why a trial did not pass, apart from its thresholds; may be empty. */
  static String otherReasons(Trial trial) {
    return String.join("; ", trial.reasons());
  }

  /**
   * Returns the threshold on a figure that failed at the lowest load, or else came closest to it.
   */
  public Optional<ThresholdResult> deciding() {
    return deciding.filter(limit -> limit.kind() != Threshold.Kind.FINAL_CHECK);
  }

  /** Returns the result of the deciding threshold in a trial that could be judged. */
  public Optional<ThresholdResult> decidingIn(Trial trial) {
    if (trial.outcome() == Outcome.INVALID) {
      return Optional.empty();
    }
    return trial.thresholds().stream()
        .filter(each -> deciding.stream().anyMatch(it -> isSame(it, each)))
        .findFirst();
  }

  private static Optional<ThresholdResult> tightest(Trial trial) {
    return trial.thresholds().stream().filter(each -> explains(each, trial)).min(TIGHTEST_FIRST);
  }

  private static boolean explains(ThresholdResult limit, Trial trial) {
    return trial.outcome()
        == (limit.state() == ThresholdResult.State.PASSED ? Outcome.PASSED : Outcome.FAILED);
  }

  private static boolean isSame(ThresholdResult one, ThresholdResult other) {
    return one.expression().equals(other.expression());
  }

  /** Returns the loads around the lowest that did not pass. */
  Figures<?> figures() {
    List<Row> all = rows();
    int passed = (int) all.stream().takeWhile(row -> row.trial.outcome() == Outcome.PASSED).count();
    int skipped = Math.max(0, Math.min(passed - MAX_ROWS / 2, all.size() - MAX_ROWS));
    List<Row> shown = all.stream().skip(skipped).limit(MAX_ROWS).toList();
    Table<Row> table =
        Table.of(shown)
            .column(
                "load",
                Column.Kind.NUMBER,
                row -> new Cell.Figure(row.trial.offered().toString(), row.trial.load()))
            .count("trials", Row::count)
            .text("judged by", TrialFigures::subject)
            .column(
                "measured",
                Column.Kind.NUMBER,
                row -> figure(row.limit.map(ThresholdFigures::measured).orElse("")))
            .column(
                "limit", Column.Kind.NUMBER, row -> figure(row.words(ThresholdLabels::limitCell)));
    return new Figures<>(
        "trials", table, row -> Optional.of(status(row.trial)), note(shown, all.size()), false);
  }

  private List<Row> rows() {
    Map<Trial, List<Trial>> alike =
        new TreeMap<>(Comparator.comparingDouble(Trial::load).thenComparing(Trial::outcome));
    capacity
        .trials()
        .forEach(trial -> alike.computeIfAbsent(trial, _ -> new ArrayList<>()).add(trial));
    return alike.values().stream().map(this::row).toList();
  }

  private Row row(List<Trial> alike) {
    return alike.stream()
        .map(trial -> new Row(trial, alike.size(), judged(trial)))
        .filter(row -> row.limit.isPresent())
        .min(Comparator.comparing(row -> row.limit.orElseThrow(), TIGHTEST_FIRST))
        .orElse(new Row(alike.getLast(), alike.size(), Optional.empty()));
  }

  /** The rows show the same threshold where they can, so that they can be compared. */
  private Optional<ThresholdResult> judged(Trial trial) {
    return decidingIn(trial).filter(it -> explains(it, trial)).or(() -> tightest(trial));
  }

  private static String subject(Row row) {
    if (row.limit.isPresent()) {
      return row.words(ThresholdLabels::figure);
    }
    return row.trial.outcome() == Outcome.INVALID ? "not judged" : "keeping up with the load";
  }

  private static Cell figure(String text) {
    return new Cell.Figure(text, 0);
  }

  private static StatusStyle status(Trial trial) {
    return switch (trial.outcome()) {
      case PASSED -> StatusStyle.GOOD;
      case FAILED -> StatusStyle.BAD;
      case INVALID -> StatusStyle.DOUBTFUL;
    };
  }

  /** Names the author's thresholds that no row has. */
  private static String note(List<Row> shown, int rows) {
    List<String> others =
        shown.stream()
            .limit(1)
            .flatMap(row -> row.trial.thresholds().stream())
            .filter(each -> each.origin() == ThresholdResult.Origin.PLAN)
            .filter(
                each ->
                    shown.stream()
                        .flatMap(row -> row.limit.stream())
                        .noneMatch(it -> isSame(it, each)))
            .map(each -> new ThresholdLabels(each).rule())
            .toList();
    StringJoiner note = new StringJoiner("; ");
    if (others.size() > MAX_OTHER_LIMITS) {
      note.add("also judged by " + Formats.plural(others.size(), "other threshold"));
    } else if (!others.isEmpty()) {
      note.add("also judged by " + String.join("; ", others));
    }
    if (rows > shown.size()) {
      note.add(Formats.plural(rows - shown.size(), "more row") + " in the report");
    }
    return note.toString();
  }
}
