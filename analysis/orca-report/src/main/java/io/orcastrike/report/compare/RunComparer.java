package io.orcastrike.report.compare;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesKey.Kind;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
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
    return runs(List.of(before), List.of(after), settings);
  }

  /**
   * Returns what changed between two builds, each of which ran once or several times. With three
   * runs on one side, or two on each, a change must also exceed the spread between the runs. Costs
   * and the other figures then each have a false-alarm rate of at most 1%, if the runs are
   * independent and their figures normally distributed (for times, their logarithms).
   *
   * <p>With one run on a side, the limit is the one-sided prediction interval of Meeker, Hahn and
   * Escobar, Statistical Intervals, 2nd edition, 4.7. With three or more on each, it is that of
   * Welch's test, and otherwise that of Student's.
   *
   * @throws IllegalArgumentException if a side has no runs
   */
  public static Comparison runs(
      List<RunReport> before, List<RunReport> after, CompareSettings settings) {
    return compare(before, after, settings, false);
  }

  /**
   * Like {@link #runs(List, List, CompareSettings)}, for earlier runs of successive builds. Once a
   * cost has become better, only the runs from then on set its level.
   *
   * @param history the oldest first
   */
  public static Comparison history(
      List<RunReport> history, RunReport after, CompareSettings settings) {
    return compare(history, List.of(after), settings, true);
  }

  /**
   * Returns the run with the median p95, which stands for its side in tables and charts. That is
   * the p95 of iterations or, if a run finished none, of requests.
   *
   * @throws IllegalArgumentException if there are no runs
   */
  public static RunReport median(List<RunReport> runs) {
    if (runs.isEmpty()) {
      throw new IllegalArgumentException("runs must not be empty");
    }
    boolean haveIterations = runs.stream().allMatch(run -> times(run, Kind.ITERATION).count() > 0);
    Kind kind = haveIterations ? Kind.ITERATION : Kind.ALL_REQUESTS;
    return runs.stream()
        .sorted(Comparator.comparingLong(run -> times(run, kind).percentile(95)))
        .toList()
        .get((runs.size() - 1) / 2);
  }

  private static Distribution times(RunReport report, Kind kind) {
    DistributionBuilder all = new DistributionBuilder();
    for (SeriesStats series : report.series()) {
      SeriesKey key = series.key();
      if (key.kind() == kind && key.outcome() == IterationOutcome.SUCCEEDED && !key.warmUp()) {
        all.add(series.response());
      }
    }
    return all.build();
  }

  private static Comparison compare(
      List<RunReport> earlier, List<RunReport> later, CompareSettings settings, boolean isHistory) {
    RunReport before = median(earlier);
    RunReport after = median(later);
    List<RunReport> all = Stream.concat(earlier.stream(), later.stream()).toList();
    ComparisonDataBuilder comparison =
        ComparisonDataBuilder.builder()
            .runsBefore(earlier.size())
            .runsAfter(later.size())
            .setUp(SetupDifferences.differences(before, after));
    List<String> mismatches = new ArrayList<>();
    addMismatch(mismatches, "plans", all, info -> '"' + info.plan() + '"');
    addMismatch(mismatches, "pause scales", all, info -> Formats.exact(info.pauseScale()));
    if (!mismatches.isEmpty()) {
      return comparison
          .outcome(Outcome.NOT_COMPARABLE)
          .reasons(mismatches)
          .smallest("")
          .changes(List.of())
          .costs(List.of())
          .notes(List.of())
          .build();
    }
    Set<SeriesKey> scenarios = RunSamples.scenarios(after);
    scenarios.retainAll(RunSamples.scenarios(before));
    Shortfalls less = new Shortfalls(before, after, settings);
    Shortfalls more = new Shortfalls(after, before, settings);
    Predicate<SeriesKey> otherLoad =
        scenario -> less.hasLessLoad(scenario) || more.hasLessLoad(scenario);
    Predicate<SeriesKey> otherSteps =
        scenario -> less.hasRarerSteps(scenario) || more.hasRarerSteps(scenario);
    ChangeDetector detector = new ChangeDetector(earlier, later, settings);
    List<Change> changes = detector.of(scenarios, otherLoad, otherSteps);
    boolean isSameLoad =
        scenarios.stream().noneMatch(otherLoad)
            && before.workloads().keySet().equals(after.workloads().keySet());
    CostComparer costs = new CostComparer(earlier, later, isSameLoad, settings, isHistory);

    List<String> reasons = broken(before, after);
    Set<Outcome> outcomes = EnumSet.of(reasons.isEmpty() ? Outcome.NOISE : Outcome.WORSE);
    changes.forEach(change -> outcomes.add(change.outcome()));
    costs.changes().forEach(change -> outcomes.add(change.outcome()));
    costs.changes().stream()
        .filter(change -> change.outcome() != Outcome.NOISE)
        .sorted(Comparator.comparing(change -> change.outcome() == Outcome.BETTER))
        .forEach(change -> reasons.add(change.describe(name -> name)));
    reasons.addAll(ChangeSummary.of(changes));

    List<String> doubts =
        new ArrayList<>(all.stream().flatMap(RunComparer::validityProblems).distinct().toList());
    if (changes.isEmpty()) {
      doubts.add("the runs have no measured scenario in common");
    }
    if (all.stream().map(SetupDifferences::steering).distinct().count() > 1) {
      doubts.add("the runs were steered differently");
    }
    if (!SetupDifferences.haveOneLoad(earlier) || !SetupDifferences.haveOneLoad(later)) {
      doubts.add("the runs of one side differ in scale, duration or workloads");
    }
    if (later.stream().map(run -> run.verdict() == Verdict.FAILED).distinct().count() > 1) {
      doubts.add("some of the later runs failed their thresholds");
    }
    doubts.addAll(less.reasons());
    doubts.addAll(costs.doubts());

    Outcome outcome;
    if (outcomes.contains(Outcome.WORSE)) {
      reasons.addAll(doubts);
      outcome = Outcome.WORSE;
    } else if (!doubts.isEmpty()) {
      reasons.addAll(0, doubts);
      outcome = Outcome.NOT_COMPARABLE;
    } else {
      outcome = outcomes.contains(Outcome.BETTER) ? Outcome.BETTER : Outcome.NOISE;
    }
    List<String> notes = new ArrayList<>(CostSummary.unnoticed(costs.changes(), changes));
    if (all.size() < Spread.MIN_RUNS || !costs.knowsSpread()) {
      notes.add(
          "There are too few runs to know how much they differ by chance, so a busy machine can"
              + " cause a false alarm. That takes three runs on one side, or two on each.");
    }
    notes.addAll(detector.notes());
    notes.addAll(costs.notes());
    return comparison
        .outcome(outcome)
        .reasons(reasons)
        .smallest(ChangeSummary.smallest(changes))
        .changes(changes)
        .costs(costs.changes())
        .notes(notes)
        .build();
  }

  /** Adds a reason if the runs differ in a setting that rules out any comparison. */
  private static void addMismatch(
      List<String> to, String what, List<RunReport> runs, Function<RunInfo, String> setting) {
    List<String> values = runs.stream().map(RunReport::info).map(setting).distinct().toList();
    if (values.size() > 1) {
      to.add(
          "cannot compare runs of different %s: %s and %s"
              .formatted(what, values.get(0), values.get(1)));
    }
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
