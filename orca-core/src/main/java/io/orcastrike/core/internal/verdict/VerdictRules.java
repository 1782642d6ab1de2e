package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.Threshold.Kind.INTERRUPTED;
import static io.orcastrike.api.Threshold.Kind.LOST_CONNECTIONS;

import io.orcastrike.api.Iterations;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Notice.Kind;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * Determines the verdict of a run that generated load. The first matching rule wins.
 *
 * @param outOfTime the workloads and fixed iterations that were cut off by time
 * @param measured the requests after the warm-up
 * @param targetFailed whether the target had errors that the drones cannot have caused
 * @param invalid why the drones did not generate the planned load
 * @param limited the reasons about arrivals that Orca's default limit dropped. They make a run
 *     invalid only if no threshold failed
 */
record VerdictRules(
    RunEnd end,
    List<String> outOfTime,
    long measured,
    boolean targetFailed,
    List<String> invalid,
    List<String> limited,
    List<ThresholdResult> thresholds) {

  /** Says so if the run's maximum duration was over before a workload could start. */
  static Optional<String> tooLate(Schedule workload, RunEnd end) {
    return workload.starts() || !end.isRegular()
        ? Optional.empty()
        : Optional.of(
            "workload \"%s\" did not start within the run's maximum duration"
                .formatted(workload.workload().name()));
  }

  /** Says so if a workload's fixed iterations did not all start within its maximum duration. */
  static Optional<String> outOfTime(Schedule workload, RunEnd end) {
    IterationTotals totals =
        end.workloads().getOrDefault(workload.workload().name(), IterationTotals.ZERO);
    if (!(workload.profile() instanceof Iterations)
        || !workload.starts()
        || totals.notReached() == 0
        || !end.isRegular()
        || end.isTrial()) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "only %,d of %,d iterations of workload \"%s\" started within its maximum duration",
            totals.started(),
            totals.planned(),
            workload.workload().name()));
  }

  Verdict verdict() {
    Optional<Verdict> ended =
        end.ending().map(StopReason::verdict).filter(v -> v != Verdict.FAILED);
    if (ended.isPresent()) {
      return ended.get();
    }
    if (!notCompleted().isEmpty()) {
      return Verdict.NOT_COMPLETED;
    }
    boolean failed =
        end.ending().isPresent() || measured == 0 || any(State.FAILED) || any(State.NO_DATA);
    // Slow drones do not excuse a lost write or a violated invariant.
    boolean isIncorrect = finalThresholds().stream().anyMatch(each -> each.state() == State.FAILED);
    if (isIncorrect || (failed && (invalid.isEmpty() || targetFailed))) {
      return Verdict.FAILED;
    }
    if (!invalid.isEmpty() || !limited.isEmpty() || any(State.UNDECIDED)) {
      return Verdict.INVALID;
    }
    return any(State.INCONCLUSIVE) || !end.lost().isEmpty() ? Verdict.INCONCLUSIVE : Verdict.PASSED;
  }

  List<Notice> reasons() {
    List<Notice> reasons = new ArrayList<>();
    end.ending().ifPresent(ending -> reasons.add(ending.notice()));
    if (verdict() == Verdict.USAGE) {
      return reasons; // the thresholds say nothing about the target
    }
    reasons.addAll(notCompleted());
    // A failed run names the drones' problems last, since solving them would not make it pass.
    List<Notice> ofDrones = invalid.stream().map(text -> Notice.of(Kind.DRONE, text)).toList();
    if (verdict() != Verdict.FAILED) {
      reasons.addAll(ofDrones);
    }
    limited.forEach(text -> reasons.add(Notice.of(Kind.LOAD, text)));
    if (end.failure().isEmpty() && !end.lost().isEmpty()) {
      reasons.add(Notice.of(Kind.RUN, continuedWithout(end.lost())));
    }
    // Connections can be lost, and iterations cut off, although nothing was measured.
    List<ThresholdResult> relevant =
        thresholds.stream()
            .filter(
                each ->
                    measured > 0
                        || Verified.decides(each)
                        || hasFailed(each, LOST_CONNECTIONS)
                        || hasFailed(each, INTERRUPTED))
            .toList();
    if (measured == 0
        && reasons.isEmpty()
        && relevant.stream().noneMatch(each -> hasFailed(each, LOST_CONNECTIONS))) {
      reasons.add(
          Notice.of(
              Kind.TEST, "nothing was measured: no request began and ended after the warm-up"));
    }
    reasons.addAll(
        Faults.of(
            relevant.stream()
                .filter(each -> each.state() != State.PASSED)
                .filter(each -> each.state() != State.UNDECIDED || invalid.isEmpty())
                .sorted(Comparator.comparing(each -> !Verified.decides(each))) // lost writes first
                .toList()));
    if (targetFailed && !invalid.isEmpty()) {
      reasons.add(
          Notice.of(Kind.TARGET, "Orca itself had problems, but they do not explain the errors"));
    }
    if (verdict() == Verdict.FAILED) {
      reasons.addAll(ofDrones);
    }
    if (measured > 0 && invalid.isEmpty() && any(State.UNDECIDED)) {
      reasons.add(Notice.of(Kind.DRONE, "for a conclusive result, " + ValidityCheck.REMEDY));
    }
    return reasons;
  }

  /** Says what became of the iterations of lost drones. Users leave none undelivered. */
  private static String continuedWithout(List<DroneResult> lost) {
    IterationTotals totals =
        lost.stream()
            .map(DroneResult::iterationTotals)
            .reduce(IterationTotals.ZERO, IterationTotals::plus);
    StringJoiner unfinished =
        new StringJoiner(" and ", ", which ended with ", "").setEmptyValue("");
    if (totals.interrupted() > 0) {
      unfinished.add(Formats.plural(totals.interrupted(), "iteration") + " interrupted");
    }
    if (totals.undelivered() > 0) {
      unfinished.add(Formats.plural(totals.undelivered(), "iteration") + " undelivered");
    }
    boolean isKnown = lost.stream().allMatch(drone -> drone.state() == DroneResult.State.COMPLETE);
    return "the run continued without %s%s%s"
        .formatted(
            lost.stream().map(DroneResult::name).collect(Collectors.joining(", ")),
            unfinished,
            isKnown ? "" : "; what happened after the last report is unknown");
  }

  private static boolean hasFailed(ThresholdResult threshold, Threshold.Kind kind) {
    return threshold.kind() == kind && threshold.state() == State.FAILED;
  }

  private List<Notice> notCompleted() {
    List<Notice> reasons = new ArrayList<>();
    end.failure().ifPresent(text -> reasons.add(Notice.of(Kind.RUN, text)));
    outOfTime.forEach(text -> reasons.add(Notice.of(Kind.RUN, text)));
    end.endless()
        .forEach(
            (workload, count) ->
                reasons.add(
                    Notice.of(
                        Kind.TEST,
                        String.format(
                            Locale.ROOT,
                            "%,d iterations of workload \"%s\" did not stop when interrupted",
                            count,
                            workload))));
    if (end.failure().isEmpty() && end.lost().isEmpty() && !end.complete()) {
      reasons.add(Notice.of(Kind.RUN, "data from a drone is missing"));
    } else if (end.failure().isEmpty() && end.endless().isEmpty() && !isAccountedFor()) {
      reasons.add(Notice.of(Kind.RUN, "the counts do not balance: " + end.totals()));
    }
    return reasons;
  }

  /** Only a lost drone may leave anything undelivered. */
  private boolean isAccountedFor() {
    return end.totals().balanced() && (end.totals().undelivered() == 0 || !end.lost().isEmpty());
  }

  private List<ThresholdResult> finalThresholds() {
    return thresholds.stream().filter(Verified::decides).toList();
  }

  private boolean any(State state) {
    return thresholds.stream().anyMatch(threshold -> threshold.state() == state);
  }
}
