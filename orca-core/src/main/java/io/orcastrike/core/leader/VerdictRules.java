package io.orcastrike.core.leader;

import io.orcastrike.report.ThresholdResult;
import io.orcastrike.report.ThresholdResult.State;
import io.orcastrike.report.Totals;
import io.orcastrike.report.Verdict;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Determines the verdict of a run that generated load. The first matching rule wins.
 *
 * @param ending why the run ended early
 * @param failure why the protocol could not go on
 * @param complete whether all data has arrived
 * @param lost the drones that were lost
 * @param measured iterations that ended after the warm-up, with any outcome
 * @param mostFailed whether the target failed most of the time
 * @param endless iterations that did not end although interrupted, by workload
 * @param invalid why the load differed from the plan
 */
@RecordBuilder
record VerdictRules(
    Optional<StopReason> ending,
    Optional<String> failure,
    boolean complete,
    List<String> lost,
    Totals totals,
    long measured,
    boolean mostFailed,
    Map<String, Long> endless,
    List<String> invalid,
    List<ThresholdResult> thresholds) {

  Verdict verdict() {
    Optional<Verdict> ended = ending.map(StopReason::verdict).filter(v -> v != Verdict.FAILED);
    if (ended.isPresent()) {
      return ended.get();
    }
    if (!notCompleted().isEmpty()) {
      return Verdict.NOT_COMPLETED;
    }
    boolean broken = ending.isPresent() || measured == 0 || any(State.FAILED) || any(State.NO_DATA);
    if (broken && (invalid.isEmpty() || mostFailed)) {
      return Verdict.FAILED;
    }
    if (!invalid.isEmpty() || any(State.UNDECIDED)) {
      return Verdict.INVALID;
    }
    return any(State.INCONCLUSIVE) || !lost.isEmpty() ? Verdict.INCONCLUSIVE : Verdict.PASSED;
  }

  List<String> reasons() {
    List<String> reasons = new ArrayList<>();
    ending.ifPresent(end -> reasons.add(end.reason()));
    reasons.addAll(notCompleted());
    if (mostFailed && !invalid.isEmpty()) {
      reasons.add(
          String.format(
              Locale.ROOT,
              "%,d of %,d iterations failed, which no fault of the drones excuses",
              totals.failed(),
              totals.started()));
    }
    reasons.addAll(invalid);
    if (failure.isEmpty() && !lost.isEmpty()) {
      reasons.add(
          String.format(
              Locale.ROOT,
              "the run went on without %s: %,d iterations were not delivered",
              String.join(", ", lost),
              totals.undelivered()));
    }
    if (measured == 0) {
      if (reasons.isEmpty()) {
        reasons.add("nothing was measured: no iteration ended after the warm-up");
      }
      return reasons;
    }
    for (ThresholdResult threshold : thresholds) {
      switch (threshold.state()) {
        case PASSED -> {}
        case FAILED -> reasons.add(explain(threshold, "was broken"));
        case NO_DATA -> reasons.add(explain(threshold, "had no data"));
        case UNDECIDED -> {
          if (invalid.isEmpty()) {
            reasons.add(explain(threshold, "is undecided"));
          }
        }
        case INCONCLUSIVE -> reasons.add(explain(threshold, "is inconclusive"));
      }
    }
    if (invalid.isEmpty() && any(State.UNDECIDED)) {
      reasons.add("to decide it, give the drones more processor time, or plan less load");
    }
    return reasons;
  }

  private static String explain(ThresholdResult threshold, String what) {
    List<String> why = new ArrayList<>();
    threshold.observed().ifPresent(observed -> why.add(threshold.text(observed)));
    if (!threshold.explanation().isEmpty()) {
      why.add(threshold.explanation());
    }
    return "threshold %s %s: %s".formatted(threshold.expression(), what, String.join("; ", why));
  }

  private List<String> notCompleted() {
    List<String> reasons = new ArrayList<>();
    failure.ifPresent(reasons::add);
    endless.forEach(
        (workload, count) ->
            reasons.add(
                String.format(
                    Locale.ROOT,
                    "%,d iterations of load \"%s\" did not end, not even when interrupted",
                    count,
                    workload)));
    if (failure.isEmpty() && lost.isEmpty() && !complete) {
      reasons.add("data of a drone is missing");
    } else if (failure.isEmpty() && endless.isEmpty() && !isAccountedFor()) {
      reasons.add("the counts do not balance: " + totals);
    }
    return reasons;
  }

  /** Only a lost drone may leave anything undelivered. */
  private boolean isAccountedFor() {
    return totals.balanced() && (totals.undelivered() == 0 || !lost.isEmpty());
  }

  private boolean any(State state) {
    return thresholds.stream().anyMatch(threshold -> threshold.state() == state);
  }
}
