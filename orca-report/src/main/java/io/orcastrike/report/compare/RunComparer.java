package io.orcastrike.report.compare;

import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells whether a run is worse than another.
 *
 * <p>A regression is reported even if a run has other problems. "No worse" is reported only if both
 * runs are valid and the later one asked no less of the target. If B is better than A, then A is
 * worse than B: each figure is tested the same way in both directions, and a regression always
 * wins.
 *
 * <p>Safe for use by many threads.
 */
public final class RunComparer {
  private RunComparer() {}

  /**
   * Returns what changed.
   *
   * @param before the baseline run
   * @param after the run to evaluate
   */
  public static Comparison runs(RunReport before, RunReport after, CompareSettings settings) {
    if (!before.info().plan().equals(after.info().plan())) {
      return comparison(
          Outcome.NOT_COMPARABLE,
          List.of(
              "cannot compare runs of different plans: \"%s\" and \"%s\""
                  .formatted(before.info().plan(), after.info().plan())),
          List.of(),
          before,
          after);
    }
    Set<SeriesKey> scenarios = RunSamples.scenarios(after);
    scenarios.retainAll(RunSamples.scenarios(before));
    Shortfalls less = new Shortfalls(before, after, settings);
    Shortfalls more = new Shortfalls(after, before, settings);
    List<Change> changes =
        new ChangeDetector(new RunSamples(before), new RunSamples(after), settings)
            .of(scenarios, scenario -> less.hasLessLoad(scenario) || more.hasLessLoad(scenario));
    List<String> reasons = broken(before, after);
    boolean worse = !reasons.isEmpty() || any(changes, Outcome.WORSE);
    reasons.addAll(ChangeSummary.of(changes));
    List<String> doubts =
        new ArrayList<>(
            Stream.of(before, after).flatMap(RunComparer::validityProblems).distinct().toList());
    if (changes.isEmpty()) {
      doubts.add("the runs have no measured scenario in common");
    }
    if (!SetupDifferences.steering(before).equals(SetupDifferences.steering(after))) {
      doubts.add("the runs were steered differently");
    }
    doubts.addAll(less.reasons());
    Outcome outcome;
    if (worse) {
      reasons.addAll(doubts);
      outcome = Outcome.WORSE;
    } else if (!doubts.isEmpty()) {
      reasons.addAll(0, doubts);
      outcome = Outcome.NOT_COMPARABLE;
    } else {
      outcome = any(changes, Outcome.BETTER) ? Outcome.BETTER : Outcome.NOISE;
    }
    return comparison(outcome, reasons, changes, before, after);
  }

  private static Comparison comparison(
      Outcome outcome,
      List<String> reasons,
      List<Change> changes,
      RunReport before,
      RunReport after) {
    return new ComparisonData(
        outcome,
        reasons,
        ChangeSummary.smallest(changes),
        changes,
        SetupDifferences.differences(before, after));
  }

  /** Lists the thresholds that passed in the earlier run but not in the later one. */
  private static List<String> broken(RunReport before, RunReport after) {
    List<String> broken = new ArrayList<>();
    for (ThresholdResult was : before.thresholds()) {
      for (ThresholdResult is : after.thresholds()) {
        if (was.expression().equals(is.expression())
            && was.state() == State.PASSED
            && (is.state() == State.FAILED || is.state() == State.NO_DATA)) {
          broken.add(ChangeSummary.ofBroken(was, is));
        }
      }
    }
    return after.verdict() == Verdict.FAILED ? broken : new ArrayList<>();
  }

  private static boolean any(List<Change> changes, Outcome outcome) {
    return changes.stream().anyMatch(change -> change.outcome() == outcome);
  }

  /** Returns the reasons to doubt a run's results. */
  private static Stream<String> validityProblems(RunReport run) {
    String name = "run " + run.info().runId();
    Verdict verdict = run.verdict();
    if (verdict != Verdict.PASSED && verdict != Verdict.FAILED) {
      String why = run.reasons().isEmpty() ? "" : ": " + run.reasons().getFirst();
      return Stream.of("%s was %s%s".formatted(name, verdict.name().replace('_', ' '), why));
    }
    return run.complete() ? Stream.of() : Stream.of(name + " is incomplete: drone data is missing");
  }
}
