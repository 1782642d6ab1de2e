package io.orcastrike.report.internal.answer;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.Cell;
import io.orcastrike.report.internal.table.Column;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.wording.Breach;
import io.orcastrike.result.internal.wording.Breaches;
import io.orcastrike.result.internal.wording.ExcusedFailures;
import io.orcastrike.result.internal.wording.Period;
import io.orcastrike.result.internal.wording.ThresholdLabels;
import io.orcastrike.result.internal.wording.ThresholdResults;
import io.orcastrike.result.internal.wording.Trust;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of a run's thresholds: the author's, and any default that did not pass. */
public record ThresholdFigures(RunReport report) {
  private static final int MAX_ROWS = 8;
  private static final int MAX_NOTES = 2;

  /** Returns each threshold once, the worst first. */
  static Figures<?> of(RunReport report, Breaches breaches) {
    ThresholdFigures figures = new ThresholdFigures(report);
    Stream<ThresholdResult> shown =
        report.thresholds().stream()
            .filter(each -> each.origin() == Origin.PLAN || ThresholdResults.isBreach(report, each))
            .filter(
                each -> report.measured().count() > 0 || ThresholdResults.isBreach(report, each));
    return figures(shown, MAX_ROWS, figures::mark, figures::when, figures::notCounted)
        .noting(figures.noteOnExcused())
        .noting(
            breaches.all().stream()
                .map(Breach::note)
                .filter(note -> !note.isEmpty())
                .distinct()
                .limit(MAX_NOTES)
                .collect(Collectors.joining("; ")));
  }

  /** Returns the thresholds in detail: one on each request has a row for each. */
  public Figures<?> all(int max) {
    Stream<ThresholdResult> all =
        report.thresholds().stream()
            .filter(each -> each.origin() == Origin.PLAN || each.state() != State.PASSED)
            .flatMap(ThresholdResults::byRequest);
    return figures(all, max, each -> Optional.of(status(each)), this::when, this::notCounted);
  }

  /** Returns some thresholds as they are, even of a run that is still in progress. */
  public static Figures<?> plain(List<ThresholdResult> thresholds, int max) {
    return figures(
        thresholds.stream(),
        max,
        each -> Optional.of(status(each)),
        ThresholdFigures::soFar,
        _ -> "");
  }

  private static String soFar(ThresholdResult threshold) {
    return threshold.state() == State.UNDECIDED
        ? new ThresholdLabels(threshold).bestCase()
        : threshold.period().map(it -> Period.soFar(it).textWithLoad("now")).orElse("");
  }

  private String when(ThresholdResult threshold) {
    return Period.of(report, threshold).map(Period::text).orElse("");
  }

  /** Returns what follows its name if its figure leaves out excused failures; may be empty. */
  private String notCounted(ThresholdResult threshold) {
    long failures = new ExcusedFailures(report.disruptions()).leftOutBy(threshold);
    String noun = RequestFigures.excused(failures == 1 ? "failure" : "failures", report);
    return failures == 0 ? "" : ", without %s %s".formatted(Formats.count(failures), noun);
  }

  /** Explains limits that held beside a service that was in trouble; may be empty. */
  private String noteOnExcused() {
    boolean hadTrouble =
        report.disruptions().stream()
            .filter(DisruptionResult::hasBegun)
            .anyMatch(each -> !each.recoveryTime().equals(Optional.of(Duration.ZERO)));
    return hadTrouble && report.thresholds().stream().anyMatch(ThresholdFigures::isUsual)
        ? "the usual limits judge only the time outside the excused period"
        : "";
  }

  private static boolean isUsual(ThresholdResult threshold) {
    return threshold.origin() == Origin.PLAN && ThresholdResults.ignoresExcused(threshold);
  }

  /**
   * Without the planned load, a threshold that held gets no mark, and Orca may have broken others.
   */
  private Optional<StatusStyle> mark(ThresholdResult threshold) {
    if (new Trust(report).hasLoad() || ThresholdResults.isBreach(report, threshold)) {
      return Optional.of(status(threshold));
    }
    return ThresholdResults.isBeyondBound(threshold)
        ? Optional.of(StatusStyle.DOUBTFUL)
        : Optional.empty();
  }

  private static Figures<ThresholdResult> figures(
      Stream<ThresholdResult> thresholds,
      int max,
      Function<ThresholdResult, Optional<StatusStyle>> mark,
      Function<ThresholdResult, String> when,
      Function<ThresholdResult, String> notCounted) {
    List<ThresholdResult> all = thresholds.sorted(Breach.WORST_FIRST).toList();
    List<ThresholdResult> shown = all.stream().limit(max).toList();
    Table<ThresholdResult> table =
        Table.of(shown)
            .name("threshold", each -> new ThresholdLabels(each).figure() + notCounted.apply(each))
            .column("measured", Column.Kind.NUMBER, each -> new Cell.Figure(measured(each), 0))
            .column(
                "limit",
                Column.Kind.NUMBER,
                each -> new Cell.Figure(new ThresholdLabels(each).limitCell(), 0));

    if (shown.stream().anyMatch(each -> !when.apply(each).isEmpty())) {
      table.text("when", when);
    }
    return new Figures<>(
        "thresholds", table, mark, rest(all.subList(shown.size(), all.size())), false);
  }

  public static StatusStyle status(ThresholdResult threshold) {
    return switch (threshold.state()) {
      case PASSED -> StatusStyle.GOOD;
      case FAILED, NO_DATA -> StatusStyle.BAD;
      case UNDECIDED, INCONCLUSIVE -> StatusStyle.DOUBTFUL;
    };
  }

  static String measured(ThresholdResult threshold) {
    if (threshold.kind() == Threshold.Kind.FINAL_CHECK) {
      return Formats.words(threshold.state()).toLowerCase(Locale.ROOT);
    }
    return threshold.observedText();
  }

  private static String rest(List<ThresholdResult> others) {
    long passed = others.stream().filter(each -> each.state() == State.PASSED).count();
    return others.isEmpty()
        ? ""
        : "%s in the report, of which %s passed"
            .formatted(Formats.plural(others.size(), "more threshold"), Formats.count(passed));
  }
}
