package io.orcastrike.report.compare;

import io.orcastrike.api.Experimental;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells whether a run is worse than another.
 *
 * <p>A regression is reported even if a run has other problems, except that times and throughput
 * prove none on a machine that was {@linkplain #wasMuchBusier much busier}. "No worse" is reported
 * only if both runs are valid and the later one asked no less of the target. A regression always
 * wins over a gain.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class RunComparer {
  private RunComparer() {}

  /**
   * Returns what changed.
   *
   * @param before the baseline run
   * @param after the run to evaluate
   */
  public static Comparison runs(RunReport before, RunReport after, CompareSettings settings) {
    return runs(List.of(before), List.of(after), settings);
  }

  /**
   * Returns what changed between two builds, each of which ran once or several times. The earlier
   * runs set the allowances as a {@linkplain #history history} does, and the median of the later
   * runs is judged.
   *
   * @throws IllegalArgumentException if a side has no runs
   */
  public static Comparison runs(
      List<RunReport> before, List<RunReport> after, CompareSettings settings) {
    List<RunReport> inOrder =
        before.stream().sorted(Comparator.comparing(run -> run.info().startedAt())).toList();
    return compare(
        new ComparedRuns(median(inOrder), inOrder, median(after), after, Set.of()),
        Set.of(),
        Set.of(),
        /* mayDrift= */ false,
        settings);
  }

  /**
   * Returns what differs between two builds that had the same load at the same time. Beside the
   * figures of any comparison, it judges {@linkplain Comparison#typicalTimes typical times}.
   *
   * @param against the names of the parameters that selected the old build
   * @throws IllegalArgumentException if there are no such names
   */
  public static Comparison pair(
      RunReport old, RunReport current, Set<String> against, CompareSettings settings) {
    if (against.isEmpty()) {
      throw new IllegalArgumentException("against must not be empty");
    }
    return compare(
        new ComparedRuns(old, List.of(old), current, List.of(current), against),
        Set.of(),
        against,
        /* mayDrift= */ false,
        settings);
  }

  /**
   * Compares a run with the levels that the runs of successive builds have set.
   *
   * <p>The level of a figure is the best median of any nine consecutive runs, and is returned as
   * the figure's earlier value. Runs before an increase of the load do not count for the level. Nor
   * do runs before an accepted run that is worse than the level.
   *
   * <p>A time may exceed its level by four times its average change from run to run, but by at
   * least {@link CompareSettings#minChange()} and at most 100%. Until there are nine runs since the
   * last accepted one, it may take at most twice as long as in the oldest of them. Everything else,
   * such as the load and the steps, is compared with the latest run of the history.
   *
   * @param history the oldest first
   * @param accepted the ids of those runs that were accepted
   * @throws IllegalArgumentException if the history is empty
   */
  public static Comparison history(
      List<RunReport> history, Set<String> accepted, RunReport after, CompareSettings settings) {
    return history(history, accepted, Set.of(), after, settings);
  }

  /**
   * Like {@link #history(List, Set, RunReport, CompareSettings)}, for runs that have the same load
   * even if they differ in the named parameters.
   */
  public static Comparison history(
      List<RunReport> history,
      Set<String> accepted,
      Set<String> ignoredParameters,
      RunReport after,
      CompareSettings settings) {
    if (history.isEmpty()) {
      throw new IllegalArgumentException("history must not be empty");
    }
    return compare(
        new ComparedRuns(history.getLast(), history, after, List.of(after), Set.of()),
        accepted,
        ignoredParameters,
        /* mayDrift= */ true,
        settings);
  }

  /**
   * Returns the run with the median p95 of requests, which stands for its side in tables and
   * charts.
   *
   * @throws IllegalArgumentException if there are no runs
   */
  public static RunReport median(List<RunReport> runs) {
    return History.judged(
            runs, run -> (double) run.measured().timesMicros().percentile(95).orElse(0))
        .orElseThrow(() -> new IllegalArgumentException("runs must not be empty"));
  }

  /**
   * Tells whether a run's machine was much busier than that of earlier runs: the run was
   * {@linkplain Fault.DroneFrozen frozen}, or the processors were {@linkplain Fault.MachineBusy
   * busy} and its mean lag was at least 1.5 times that of the median earlier run.
   *
   * @param earlier may be empty
   */
  public static boolean wasMuchBusier(RunReport run, List<RunReport> earlier) {
    return UsualLag.of(earlier).wasMuchBusier(run);
  }

  private static Comparison compare(
      ComparedRuns runs,
      Set<String> accepted,
      Set<String> ignoredParameters,
      boolean mayDrift,
      CompareSettings settings) {

    ComparisonDataBuilder comparison =
        ComparisonDataBuilder.builder()
            .runsBefore(runs.earlier().size())
            .runsAfter(runs.later().size())
            .against(runs.against().stream().sorted().toList())
            .setUp(SetupDifferences.differences(runs.before(), runs.after(), ignoredParameters));
    List<String> mismatches = runs.mismatches();
    if (!mismatches.isEmpty()) {
      return notComparable(comparison, mismatches);
    }
    History history = new History(runs.earlier(), accepted, mayDrift);
    return new RunChanges(runs, history, ignoredParameters, settings).addTo(comparison, accepted);
  }

  /**
   * Returns a comparison with further reasons to doubt its runs. If there are any, it is not
   * comparable, unless it is worse.
   */
  public static Comparison withDoubts(Comparison comparison, List<String> doubts) {
    if (doubts.isEmpty()) {
      return comparison;
    }
    boolean isWorse = comparison.outcome() == Outcome.WORSE;
    return ComparisonDataBuilder.builder((ComparisonData) comparison)
        .outcome(isWorse ? Outcome.WORSE : Outcome.NOT_COMPARABLE)
        .doubts(Stream.concat(doubts.stream(), comparison.doubts().stream()).toList())
        .build();
  }

  /** Returns a copy of a comparison that is marked as {@linkplain Comparison#accepted accepted}. */
  public static Comparison accepted(Comparison comparison) {
    return ComparisonDataBuilder.builder((ComparisonData) comparison)
        .accepted(comparison.outcome().exitCode() != 0)
        .build();
  }

  /** Returns the comparison of two runs whose figures cannot be compared, for the given reasons. */
  public static Comparison notComparable(RunReport before, RunReport after, List<String> reasons) {
    return notComparable(
        ComparisonDataBuilder.builder()
            .runsBefore(1)
            .runsAfter(1)
            .against(List.of())
            .setUp(SetupDifferences.differences(before, after, Set.of())),
        reasons);
  }

  private static Comparison notComparable(ComparisonDataBuilder comparison, List<String> reasons) {
    return comparison
        .outcome(Outcome.NOT_COMPARABLE)
        .doubts(reasons)
        .changes(List.of())
        .possibleChanges(List.of())
        .heavierStatements(List.of())
        .costs(List.of())
        .unjudged(List.of())
        .warnings(List.of())
        .notes(List.of())
        .testChanges(List.of())
        .typicalTimes(List.of())
        .build();
  }
}
