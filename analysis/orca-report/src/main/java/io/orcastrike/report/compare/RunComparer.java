package io.orcastrike.report.compare;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.CostComparer.Load;
import io.orcastrike.report.internal.format.SelectionWords;
import io.orcastrike.report.internal.redirect.RedirectChanges;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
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
  /** A run that dropped more than this share of its iterations was overloaded. */
  private static final double MAX_DROPPED = 0.01;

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
        median(inOrder), inOrder, after, Set.of(), Set.of(), /* mayDrift= */ false, settings);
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
        history.getLast(),
        history,
        List.of(after),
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

  /**
   * Describes the requests that end at other pages than in an earlier run, back to the last
   * accepted one. A gain is measured against all those runs, so the latest alone cannot vouch for
   * it.
   */
  private static List<String> movedRequests(
      List<RunReport> earlier, Set<String> accepted, RunReport after) {
    for (RunReport run : earlier.reversed()) {
      RedirectChanges changes = new RedirectChanges(run, after);
      List<String> moved =
          Stream.concat(changes.doubts().stream(), changes.warnings().stream()).toList();
      if (!moved.isEmpty() || accepted.contains(run.info().runId())) {
        return moved;
      }
    }
    return List.of();
  }

  private static Comparison compare(
      RunReport before,
      List<RunReport> earlier,
      List<RunReport> later,
      Set<String> accepted,
      Set<String> ignoredParameters,
      boolean mayDrift,
      CompareSettings settings) {
    History history = new History(earlier, accepted, mayDrift);
    RunReport after = median(later);
    List<RunReport> all = Stream.concat(earlier.stream(), later.stream()).toList();
    ComparisonDataBuilder comparison =
        ComparisonDataBuilder.builder()
            .runsBefore(earlier.size())
            .runsAfter(later.size())
            .setUp(SetupDifferences.differences(before, after, ignoredParameters));
    List<String> mismatches = new ArrayList<>();
    addMismatch(mismatches, "plans", all, info -> '"' + info.plan() + '"');
    addMismatch(mismatches, "pause scales", all, info -> Formats.exact(info.pauseScale()));
    addMismatch(mismatches, "selections", all, info -> SelectionWords.of(info.only()));
    if (all.stream().anyMatch(run -> run.info().isSmoke())) {
      mismatches.add("a smoke run is too short and small to be compared");
    }
    if (!mismatches.isEmpty()) {
      return notComparable(comparison, mismatches);
    }
    Shortfalls less = new Shortfalls(before, after, ignoredParameters);
    Shortfalls more = new Shortfalls(after, before, ignoredParameters);
    List<SharedScenario> scenarios =
        SharedScenario.all(before, after, less, more, ignoredParameters);
    List<String> names = scenarios.stream().map(SharedScenario::name).toList();
    UsualLag lag = UsualLag.of(earlier);
    ChangeDetector.Detected detected =
        ChangeDetector.detect(
            scenarios,
            new LimitedTimes(after),
            new FigureComparer(earlier, later, history, lag, settings));
    List<Change> changes = detected.changes();
    Load load;
    if (detected.fellBehind()
        || earlier.stream().noneMatch(RunComparer::isSound)
        || !later.stream().allMatch(RunComparer::isSound)) {
      load = Load.UNSOUND;
    } else if (names.stream().anyMatch(less::hasLessLoad)
        || !before.workloads().keySet().equals(after.workloads().keySet())) {
      load = Load.OTHER;
    } else {
      load = names.stream().anyMatch(more::hasLessLoad) ? Load.HIGHER : Load.SAME;
    }
    CostComparer costs = new CostComparer(earlier, later, history, load, settings.minChange());

    List<String> doubts =
        new ArrayList<>(all.stream().flatMap(RunComparer::validityProblems).distinct().toList());
    // The times of a frozen earlier run are too high, and would hide a regression.
    earlier.stream()
        .filter(UsualLag::wasFrozen)
        .map(ComparisonWording::frozen)
        .forEach(doubts::add);
    // Only a doubt: what a run measured before it was aborted can still show that it is worse.
    all.stream()
        .filter(run -> run.verdict() == Verdict.FAILED && run.validity() == Validity.PARTIAL)
        .map(ComparisonWording::endedEarly)
        .distinct()
        .forEach(doubts::add);
    if (changes.isEmpty()) {
      doubts.add(ComparisonWording.NO_SHARED_SCENARIO);
    }
    if (!SetupDifferences.haveOneLoad(earlier) || !SetupDifferences.haveOneLoad(later)) {
      doubts.add(ComparisonWording.MIXED_LOADS);
    }
    if (later.stream().map(run -> run.verdict() == Verdict.FAILED).distinct().count() > 1) {
      doubts.add(ComparisonWording.MIXED_VERDICTS);
    }
    RedirectChanges redirects = new RedirectChanges(before, after);
    doubts.addAll(redirects.doubts());
    doubts.addAll(less.reasons());
    doubts.addAll(costs.doubts());

    boolean isSlower = isWorse(changes, before, after, /* inSpeed= */ true);
    boolean isOtherwiseWorse =
        costs.isWorse() || isWorse(changes, before, after, /* inSpeed= */ false);
    // Unless most later runs were much busier, their median is no worse than a run that was not.
    List<RunReport> busier = later.stream().filter(lag::wasMuchBusier).toList();
    boolean slowerOnBusierMachine = isSlower && 2 * busier.size() > later.size();
    if (slowerOnBusierMachine) {
      doubts.addFirst(ComparisonWording.busier(median(busier), lag));
    }

    List<Outcome> ratings =
        Stream.concat(
                changes.stream().map(Change::outcome),
                costs.changes().stream().map(Comparison.CostChange::outcome))
            .toList();
    List<String> moved = redirects.warnings();
    Outcome outcome;
    if (isOtherwiseWorse || (isSlower && !slowerOnBusierMachine)) {
      outcome = Outcome.WORSE;
    } else if (!doubts.isEmpty()) {
      outcome = Outcome.NOT_COMPARABLE;
    } else if (ratings.contains(Outcome.BETTER)) {
      moved = movedRequests(earlier, accepted, after);
      outcome = moved.isEmpty() ? Outcome.BETTER : Outcome.NOISE;
    } else {
      outcome = Outcome.NOISE;
    }

    List<Selector> keys = changes.stream().map(Change::key).distinct().toList();
    List<String> unjudged = new ArrayList<>(costs.unjudged());
    changes.stream()
        .filter(change -> ChangeDetector.isHeadline(change) && Double.isNaN(change.allowed()))
        .map(change -> ComparisonWording.figure(change, keys))
        .distinct()
        .forEach(unjudged::add);
    List<String> notes = new ArrayList<>();
    TestChanges test = new TestChanges(before, after, ignoredParameters, scenarios, changes);
    List<String> testChanges = test.among(more.unreached(), less.unreached());
    SetupDifferences.ofTest(before, after, testChanges).ifPresent(notes::add);
    test.ofOthers(more.unreached(), less.unreached()).ifPresent(notes::add);

    double minMillis = settings.minDifferenceMicros() / 1e3;
    if (changes.stream()
        .filter(ChangeDetector::isHeadline)
        .anyMatch(change -> !(change.allowed() <= 2 * (change.before() + minMillis)))) {
      notes.add(ComparisonWording.WIDE_ALLOWANCE);
    }
    notes.addAll(ComparisonWording.omissions(scenarios));
    notes.addAll(costs.notes());
    return comparison
        .outcome(outcome)
        .doubts(doubts)
        .slowerOnBusierMachine(slowerOnBusierMachine)
        .changes(changes)
        .possibleChanges(detected.possible())
        .heavierStatements(costs.heavierCalls())
        .costs(costs.changes())
        .unjudged(unjudged)
        .warnings(
            Stream.of(moved, ComparisonWording.resizedAnswers(scenarios, keys), costs.warnings())
                .flatMap(List::stream)
                .toList())
        .notes(notes)
        .testChanges(testChanges)
        .build();
  }

  /** Tells whether a run did the work that it planned, and has all its data. */
  static boolean isSound(RunReport run) {
    return validityProblems(run).findAny().isEmpty()
        && run.faults(Fault.LoadNotGenerated.class).isEmpty()
        && run.iterationTotals().dropped().total() <= MAX_DROPPED * run.iterationTotals().planned();
  }

  /** Adds a reason if the runs differ in a setting that rules out any comparison. */
  private static void addMismatch(
      List<String> to, String what, List<RunReport> runs, Function<RunInfo, String> setting) {
    List<String> values = runs.stream().map(RunReport::info).map(setting).distinct().toList();
    if (values.size() > 1) {
      to.add(ComparisonWording.mismatch(what, values.get(0), values.get(1)));
    }
  }

  /**
   * Tells whether a figure is worse, or a threshold now fails.
   *
   * @param inSpeed whether to look at times and throughput, or at everything else
   */
  private static boolean isWorse(
      List<Change> changes, RunReport before, RunReport after, boolean inSpeed) {
    return changes.stream()
            .anyMatch(it -> it.outcome() == Outcome.WORSE && measuresSpeed(it) == inSpeed)
        || brokenThresholds(before, after)
            .anyMatch(it -> Inspection.measuresSpeed(it.kind()) == inSpeed);
  }

  private static boolean measuresSpeed(Change change) {
    return switch (change.kind()) {
      case LATENCY, GROWTH, THROUGHPUT, DISTRIBUTION -> true;
      case ERRORS, CHECK -> false;
    };
  }

  /** Returns the thresholds that failed the later run, and that the earlier run passed. */
  private static Stream<ThresholdResult> brokenThresholds(RunReport before, RunReport after) {
    return after.thresholds().stream()
        .filter(any -> after.verdict() == Verdict.FAILED)
        .filter(is -> ThresholdResults.formerPass(before, is).isPresent());
  }

  /** Returns the reasons to doubt a run's results. */
  private static Stream<String> validityProblems(RunReport run) {
    Verdict verdict = run.verdict();
    if (verdict != Verdict.PASSED && verdict != Verdict.FAILED) {
      return Stream.of(ComparisonWording.noVerdict(run));
    }
    return run.hasAllData() ? Stream.of() : Stream.of(ComparisonWording.incomplete(run));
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
        .build();
  }
}
