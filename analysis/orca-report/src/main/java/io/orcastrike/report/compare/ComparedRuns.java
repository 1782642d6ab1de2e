package io.orcastrike.report.compare;

import io.orcastrike.report.internal.parameter.RunLoad;
import io.orcastrike.report.internal.redirect.RedirectChanges;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.Setting;
import io.orcastrike.result.internal.SettingValues;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The runs on both sides of a comparison, and what speaks against comparing them, whatever their
 * figures are.
 *
 * @param before the run that stands for the earlier ones
 * @param after the run that stands for the later ones
 * @param against the parameters that selected the old build of a pair; empty for runs in a row
 */
record ComparedRuns(
    RunReport before,
    List<RunReport> earlier,
    RunReport after,
    List<RunReport> later,
    Set<String> against) {
  /** A run that dropped more than this share of its iterations was overloaded. */
  private static final double MAX_DROPPED = 0.01;

  private Stream<RunReport> all() {
    return Stream.concat(earlier.stream(), later.stream());
  }

  Optional<PairedRuns> pair() {
    return against.isEmpty() ? Optional.empty() : Optional.of(new PairedRuns(before, after));
  }

  /** Returns the reasons that rule out any comparison. */
  List<String> mismatches() {
    List<String> found = new ArrayList<>();
    mismatch("plans", info -> '"' + info.plan() + '"').ifPresent(found::add);
    for (Setting<?> it :
        SettingValues.table(all().map(run -> SettingValues.of(run.info())).toList())) {
      if (it.compared() == Setting.Compared.MUST_MATCH) {
        mismatch(it.label() + "s", info -> SettingValues.of(info).words(it)).ifPresent(found::add);
      }
    }
    if (all().anyMatch(run -> run.info().isSmoke())) {
      found.add("a smoke run is too short and small to be compared");
    }
    pair().map(PairedRuns::mismatches).ifPresent(found::addAll);
    return found;
  }

  private Optional<String> mismatch(String what, Function<RunInfo, String> setting) {
    List<String> values = all().map(RunReport::info).map(setting).distinct().toList();
    return values.size() > 1
        ? Optional.of(ComparisonWording.mismatch(what, values.get(0), values.get(1)))
        : Optional.empty();
  }

  /** Returns the reasons to doubt single runs. */
  List<String> doubtsOfRuns() {
    return Stream.of(
            all().flatMap(ComparedRuns::validityProblems).distinct(),
            // The times of a frozen earlier run are too high, and would hide a regression.
            earlier.stream()
                .filter(run -> pair().isEmpty() && UsualLag.wasFrozen(run))
                .map(ComparisonWording::frozen),
            // Only a doubt: what a run measured before it was aborted can still show it to be
            // worse.
            all()
                .filter(
                    run -> run.verdict() == Verdict.FAILED && run.validity() == Validity.PARTIAL)
                .map(ComparisonWording::endedEarly)
                .distinct())
        .flatMap(doubts -> doubts)
        .toList();
  }

  /** Returns the reasons to doubt that the runs of a side belong together. */
  List<String> doubtsOfSides() {
    List<String> doubts = new ArrayList<>();
    if (hasMixedLoads(earlier) || hasMixedLoads(later)) {
      doubts.add(ComparisonWording.MIXED_LOADS);
    }
    if (later.stream().map(run -> run.verdict() == Verdict.FAILED).distinct().count() > 1) {
      doubts.add(ComparisonWording.MIXED_VERDICTS);
    }
    return doubts;
  }

  private static boolean hasMixedLoads(List<RunReport> side) {
    return side.stream().map(RunLoad::apartFromParameters).distinct().count() > 1;
  }

  /** Tells whether an earlier run and all later ones are {@linkplain #isSound sound}. */
  boolean areSound() {
    return earlier.stream().anyMatch(ComparedRuns::isSound)
        && later.stream().allMatch(ComparedRuns::isSound);
  }

  /** Tells whether a run did the work that it planned, and has all its data. */
  static boolean isSound(RunReport run) {
    return validityProblems(run).findAny().isEmpty()
        && run.faults(Fault.LoadNotGenerated.class).isEmpty()
        && run.iterationTotals().dropped().total() <= MAX_DROPPED * run.iterationTotals().planned();
  }

  /** Returns the reasons to doubt a run's results. */
  private static Stream<String> validityProblems(RunReport run) {
    if (!run.verdict().judgesService()) {
      return Stream.of(ComparisonWording.noVerdict(run));
    }
    return run.hasAllData() ? Stream.of() : Stream.of(ComparisonWording.incomplete(run));
  }

  /** Returns the thresholds that failed the later run, and that the earlier run passed. */
  Stream<ThresholdResult> brokenThresholds() {
    return after.thresholds().stream()
        .filter(_ -> after.verdict() == Verdict.FAILED)
        .filter(is -> ThresholdResults.formerPass(before, is).isPresent());
  }

  /**
   * Describes the requests that end at other pages than in an earlier run, back to the last
   * accepted one. A gain is measured against all those runs, so the latest alone cannot vouch for
   * it.
   */
  List<String> movedRequests(Set<String> accepted) {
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
}
