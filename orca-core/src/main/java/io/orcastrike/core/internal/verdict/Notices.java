package io.orcastrike.core.internal.verdict;

import static io.orcastrike.result.internal.FaultData.fault;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Fault.Kind;
import io.orcastrike.result.Notice;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Chooses which faults of a run are told, and in what order. Each is told once. */
final class Notices {
  private final Measurements run;
  private final VerdictRules rules;
  private final FaultWording words;
  private final ThresholdWording thresholdWords;
  private final Set<Fault> told = new HashSet<>();
  private final List<Notice> reasons = new ArrayList<>();
  private final List<Notice> warnings = new ArrayList<>();

  Notices(Measurements run, VerdictRules rules) {
    this.run = run;
    this.rules = rules;
    this.words = new FaultWording(run);
    this.thresholdWords = new ThresholdWording(run);
  }

  /** Adds why the run did not pass. */
  void addReasons(RunEnd end, List<ThresholdResult> thresholds, Optional<Fault> cpuLimit) {
    Verdict verdict = rules.verdict();
    boolean isValid = rules.invalid().isEmpty();
    end.ending().ifPresent(ending -> reasons.add(ending.notice()));
    if (verdict == Verdict.USAGE) {
      return; // the thresholds say nothing about the target
    }
    end.failure().ifPresent(text -> reasons.add(Notice.of(Notice.Kind.RUN, text)));
    rules.notCompleted().forEach(this::addReason);
    // A failed run names the drones' problems last, since solving them would not make it pass.
    if (verdict != Verdict.FAILED) {
      rules.invalid().forEach(this::addReason);
    }
    rules.limited().forEach(this::addReason);
    rules.lostDrones().ifPresent(this::addReason);
    boolean wasMeasured = run.measured().count() > 0;
    if (!wasMeasured
        && reasons.size() == warnings.size()
        && !rules.hasFailed(each -> each.kind() == Threshold.Kind.LOST_CONNECTIONS)) {
      addReason(fault(Kind.NOTHING_MEASURED).build());
    }
    addThresholds(
        thresholds.stream()
            .filter(each -> each.state() != State.PASSED)
            .filter(each -> each.state() != State.UNDECIDED || isValid)
            .filter(each -> wasMeasured || Verified.decides(each) || !each.faults().isEmpty())
            .sorted(Comparator.comparing(each -> !Verified.decides(each))) // lost writes first
            .toList());
    if (rules.targetFailed() && !isValid) {
      reasons.add(FaultWording.NOT_EXCUSED);
    }
    rules.invalid().forEach(this::addReason);
    boolean isUndecided = wasMeasured && isValid && rules.any(State.UNDECIDED);
    if (isUndecided) {
      addReason(fault(Kind.THRESHOLDS_UNDECIDED).build());
    }
    if (verdict == Verdict.INVALID
        && (isUndecided
            || rules.invalid().stream().anyMatch(each -> each.kind() != Kind.DRONE_SHORTAGE))) {
      cpuLimit.ifPresent(this::addReason);
    }
  }

  /** Thresholds with the same cause become one reason. */
  private void addThresholds(List<ThresholdResult> notPassed) {
    Map<Object, List<ThresholdResult>> byCause = new LinkedHashMap<>();
    for (ThresholdResult each : notPassed) {
      Object cause = each.faults().isEmpty() ? each : cause(each.faults().getFirst());
      byCause.computeIfAbsent(cause, any -> new ArrayList<>()).add(each);
    }
    for (List<ThresholdResult> broken : byCause.values()) {
      List<Fault> faults =
          leading(broken.stream().flatMap(each -> each.faults().stream()).distinct().toList());
      told.addAll(faults);
      reasons.add(thresholdWords.reason(broken, faults));
    }
  }

  /** Returns the faults that have the same cause as the first. */
  static List<Fault> leading(List<Fault> faults) {
    return faults.stream().filter(each -> cause(each).equals(cause(faults.getFirst()))).toList();
  }

  /** Returns a fault without its place and figures. */
  private static Fault cause(Fault of) {
    return fault(of.kind()).status(of.status()).cause(of.cause()).subject(of.subject()).build();
  }

  private void addReason(Fault fault) {
    if (told.add(fault)) {
      reasons.add(words.notice(fault));
    }
  }

  /** Adds a default that is only a warning. */
  void addWarning(Threshold threshold, ThresholdResult result) {
    List<Fault> faults =
        leading(result.faults()).stream().filter(each -> !told.contains(each)).toList();
    // A scenario that broke the plan's limit on time needs no warning of its slowdown.
    boolean isKnown =
        result.kind() == Threshold.Kind.SLOWDOWN
            && rules.hasFailed(
                each ->
                    DefaultThresholds.ON_TIME.contains(each.kind())
                        && (each.scenario().isEmpty()
                            || each.scenario().equals(result.scenario())));
    if (!isKnown && told.addAll(faults)) {
      warnings.add(
          thresholdWords.warning(threshold, result, faults, rules.verdict() != Verdict.FAILED));
      reasons.add(warnings.getLast());
    }
  }

  /** Adds a warning that belongs beside the verdict. */
  void addWarning(Fault fault) {
    if (told.add(fault)) {
      addOtherWarning(fault);
      reasons.add(warnings.getLast());
    }
  }

  void addOmitted(List<String> thresholds) {
    if (!thresholds.isEmpty()) {
      warnings.addFirst(ThresholdWording.omitted(thresholds));
    }
  }

  void addOtherWarning(Fault fault) {
    warnings.add(words.notice(fault));
  }

  List<Notice> reasons() {
    return reasons;
  }

  List<Notice> warnings() {
    return warnings;
  }
}
