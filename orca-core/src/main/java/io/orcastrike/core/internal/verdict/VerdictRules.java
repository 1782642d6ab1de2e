package io.orcastrike.core.internal.verdict;

import static io.orcastrike.result.internal.FaultData.fault;

import io.orcastrike.api.Iterations;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Fault.Kind;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Determines the verdict and the validity of a run that generated load. */
final class VerdictRules {
  private final Measurements run;
  private final RunEnd end;
  private final List<ThresholdResult> thresholds;
  private final boolean targetFailed;
  private final List<Fault> notCompleted = new ArrayList<>();
  private final List<Fault> invalid;
  private final List<Fault> limited;

  /**
   * Applies the rules.
   *
   * @param failedByLag how many failures the drones' lag may have caused
   */
  VerdictRules(
      ValidityCheck check, RunEnd end, List<ThresholdResult> thresholds, long failedByLag) {
    this.run = check.run();
    this.end = end;
    this.thresholds = thresholds;
    this.invalid = new ArrayList<>(check.faults());
    this.limited = check.dropsAtDefaultLimit();
    long unresolved = ValidityCheck.unresolved(run.drones());
    this.targetFailed =
        mostFailed(failedByLag + unresolved) || (unresolved == 0 && hasWrongAnswers());
    if (end.isRegular()) {
      run.plan().schedules().forEach(workload -> checkTime(workload, check));
    }
    end.endless()
        .forEach(
            (workload, count) ->
                notCompleted.add(
                    fault(Kind.ITERATIONS_ENDLESS).workload(workload).count(count).build()));
    // Only a lost drone may leave anything undelivered.
    boolean isBalanced =
        end.totals().balanced() && (end.totals().undelivered() == 0 || !end.lost().isEmpty());
    if (end.failure().isEmpty() && end.lost().isEmpty() && !end.complete()) {
      notCompleted.add(fault(Kind.DATA_MISSING).build());
    } else if (end.failure().isEmpty() && end.endless().isEmpty() && !isBalanced) {
      notCompleted.add(fault(Kind.UNBALANCED).build());
    }
  }

  /** Fixed iterations that run out of time make the run invalid if the drones are the cause. */
  private void checkTime(Schedule workload, ValidityCheck check) {
    String name = workload.workload().name();
    IterationTotals totals = end.workloads().getOrDefault(name, IterationTotals.ZERO);
    if (!workload.starts()) {
      notCompleted.add(fault(Kind.WORKLOAD_NOT_STARTED).workload(name).build());
    } else if (workload.profile() instanceof Iterations
        && totals.notReached() > 0
        && !end.isTrial()) {
      if (invalid.isEmpty()) {
        check
            .explainShortfall(workload, (double) totals.notReached() / totals.planned())
            .ifPresent(invalid::add);
      }
      (invalid.isEmpty() ? notCompleted : invalid)
          .add(fault(Kind.OUT_OF_TIME, totals.started(), totals.planned()).workload(name).build());
    }
  }

  /** Iterations that started but never ended count towards the total. */
  private boolean mostFailed(long byDrones) {
    long started = run.whole().totals(workload -> true, false).started();
    return Stream.of(run.measured(), run.measured().iterations())
        .anyMatch(all -> 2 * (all.failed() - byDrones) > Math.max(started, all.count()));
  }

  /** Late drones can cause timeouts, but no refused connections, statuses or failed checks. */
  private boolean hasWrongAnswers() {
    return 2 * run.measured().timeouts() <= run.measured().failed()
        && hasFailed(
            it -> it.kind() == Threshold.Kind.ERROR_RATE || it.kind() == Threshold.Kind.CHECK_RATE);
  }

  /** Returns the first verdict that applies. */
  Verdict verdict() {
    Optional<Verdict> ended =
        end.ending().map(StopReason::verdict).filter(it -> it != Verdict.FAILED);
    if (ended.isPresent()) {
      return ended.get();
    }
    if (end.failure().isPresent() || !notCompleted.isEmpty()) {
      return Verdict.NOT_COMPLETED;
    }
    boolean failed =
        end.ending().isPresent()
            || run.measured().count() == 0
            || any(State.FAILED)
            || any(State.NO_DATA);
    // Slow drones do not excuse a lost write or a violated invariant.
    if (hasFailed(Verified::decides) || (failed && (invalid.isEmpty() || targetFailed))) {
      return Verdict.FAILED;
    }
    if (!invalid.isEmpty() || !limited.isEmpty() || any(State.UNDECIDED)) {
      return Verdict.INVALID;
    }
    return any(State.INCONCLUSIVE) || !end.lost().isEmpty() ? Verdict.INCONCLUSIVE : Verdict.PASSED;
  }

  /**
   * Returns the first validity that applies.
   *
   * @param fellShort whether users missed their pace or ran out of rows
   * @param wasLate whether the times may include a notable delay of the drones
   */
  Validity validity(boolean fellShort, boolean wasLate) {
    if (end.totals().started() == 0 && end.complete() && invalid.isEmpty()) {
      return Validity.NO_LOAD;
    }
    if (!end.isRegular() || !notCompleted.isEmpty()) {
      return Validity.PARTIAL;
    }
    if (invalid.isEmpty() && !end.complete()) {
      return Validity.INCOMPLETE;
    }
    if (!invalid.isEmpty()
        || fellShort
        || !end.lost().isEmpty()
        || end.isAltered()
        || end.totals().dropped().total() > 0) {
      return Validity.NOT_AS_PLANNED;
    }

    if (any(State.UNDECIDED)) {
      return Validity.UNDECIDED;
    }
    return wasLate ? Validity.LATE : Validity.AS_PLANNED;
  }

  /** Returns why the run did not finish, apart from how it was ended. */
  List<Fault> notCompleted() {
    return notCompleted;
  }

  /** Returns why the drones did not generate the planned load. */
  List<Fault> invalid() {
    return invalid;
  }

  /** Returns the drops at Orca's default limit, which make a run invalid unless it has failed. */
  List<Fault> limited() {
    return limited;
  }

  /** Tells whether the target had errors that the drones cannot have caused. */
  boolean targetFailed() {
    return targetFailed;
  }

  /** Returns the lost drones that the run continued without. */
  Optional<Fault> lostDrones() {
    IterationTotals its =
        end.lost().stream()
            .map(DroneResult::iterationTotals)
            .reduce(IterationTotals.ZERO, IterationTotals::plus);
    String silent =
        end.lost().stream()
            .filter(each -> each.state() != DroneResult.State.COMPLETE)
            .map(DroneResult::name)
            .findFirst()
            .orElse("");
    List<String> names = end.lost().stream().map(DroneResult::name).toList();
    return names.isEmpty() || end.failure().isPresent()
        ? Optional.empty()
        : Optional.of(
            fault(Kind.DRONES_LOST, its.interrupted(), its.interrupted() + its.undelivered())
                .names(names)
                .subject(silent)
                .build());
  }

  boolean hasFailed(Predicate<ThresholdResult> selected) {
    return thresholds.stream().filter(selected).anyMatch(each -> each.state() == State.FAILED);
  }

  boolean any(State state) {
    return thresholds.stream().anyMatch(each -> each.state() == state);
  }
}
