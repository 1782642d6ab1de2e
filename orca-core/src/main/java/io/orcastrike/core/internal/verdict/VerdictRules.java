package io.orcastrike.core.internal.verdict;

import static io.orcastrike.result.Verdict.FAILED;
import static io.orcastrike.result.Verdict.INCONCLUSIVE;
import static io.orcastrike.result.Verdict.INVALID;
import static io.orcastrike.result.Verdict.NOT_COMPLETED;
import static io.orcastrike.result.Verdict.PASSED;
import static io.orcastrike.result.Verdict.USAGE;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Determines the verdict and the validity of a run that generated load, and why it did not pass.
 */
final class VerdictRules {
  private static final Set<Threshold.Kind> NEED_NO_FULL_LOAD =
      Set.of(
          Threshold.Kind.LATENCY,
          Threshold.Kind.ERROR_RATE,
          Threshold.Kind.CHECK_RATE,
          Threshold.Kind.RECOVERY);

  private final ValidityCheck check;
  private final Measurements run;
  private final RunEnd end;
  private final List<ThresholdResult> thresholds;

  /** Why the run did not finish, apart from how it was ended. */
  private final List<Fault> notCompleted;

  /** Why the drones did not generate the planned load, and what was left undone because of that. */
  private final List<Fault> invalid;

  /** The drops at Orca's default limit, which make a run invalid unless it has failed. */
  private final List<Fault> limited;

  /** The workloads that their users left undone. */
  private final List<Fault> abandoned;

  private final Verdict verdict;

  private record Row(Verdict verdict, boolean applies) {}

  VerdictRules(ValidityCheck check, RunEnd end, List<ThresholdResult> thresholds) {
    this.check = check;
    this.run = check.run();
    this.end = end;
    this.thresholds = thresholds;
    List<Schedule> workloads = end.isRegular() ? run.plan().schedules() : List.of();
    List<Schedule> outOfTime = workloads.stream().filter(this::ranOutOfTime).toList();
    // Of those that started, the drones are to blame for all if they have a fault. Otherwise they
    // are to blame for the first one that their delay explains, and for all after it.
    Predicate<Schedule> wasOnTime = it -> check.faults().isEmpty() && delay(it).isEmpty();
    List<Schedule> late = outOfTime.stream().filter(Schedule::starts).dropWhile(wasOnTime).toList();
    notCompleted = whyNotCompleted(outOfTime.stream().filter(it -> !late.contains(it)).toList());
    invalid = whyInvalid(late);
    limited = check.dropsAtDefaultLimit();
    abandoned = workloads.stream().flatMap(each -> abandonment(each).stream()).toList();
    verdict = decide();
  }

  /** Returns the first verdict that applies, from the table in docs/reference/verdict.md. */
  private Verdict decide() {
    // The verdict that an early end asks for; PASSED if the run was not ended early.
    Verdict ended = end.ending().map(StopReason::verdict).orElse(PASSED);
    boolean wasStopped = ended != PASSED && ended != FAILED && ended != NOT_COMPLETED;
    boolean failsEvenIfLate = hasFailed(it -> isOfData(it) || failsDespiteLag(it));
    boolean brokeThreshold = ended == FAILED || any(State.FAILED) || any(State.NO_DATA);
    boolean lacksData = !end.lost().isEmpty() || any(State.INCONCLUSIVE) || namesHideFailures();
    Stream<Row> table =
        Stream.of(
            new Row(USAGE, ended == USAGE),
            new Row(ended, wasStopped), // such as INTERRUPTED or TERMINATED
            new Row(NOT_COMPLETED, ended == NOT_COMPLETED || !notCompleted.isEmpty()),
            new Row(FAILED, failsEvenIfLate || neverSucceeded()),
            new Row(INVALID, !invalid.isEmpty()),
            new Row(FAILED, brokeThreshold || !wasMeasured() || !abandoned.isEmpty()),
            new Row(INVALID, any(State.UNDECIDED) || !limited.isEmpty()),
            new Row(INCONCLUSIVE, lacksData),
            new Row(PASSED, true));
    return table.filter(Row::applies).findFirst().orElseThrow().verdict();
  }

  private List<Fault> whyNotCompleted(List<Schedule> outOfTime) {
    List<Fault> faults = new ArrayList<>();
    end.failure().map(Fault.RunFailed::new).ifPresent(faults::add);
    outOfTime.forEach(each -> faults.add(outOfTime(each)));
    end.endless().forEach((name, count) -> faults.add(new Fault.IterationsEndless(name, count)));
    // Only a lost drone may leave anything undelivered.
    boolean isBalanced =
        end.totals().balanced() && (end.totals().undelivered() == 0 || !end.lost().isEmpty());
    if (end.lost().isEmpty() && !end.complete()) {
      faults.add(new Fault.DataMissing());
    } else if (end.failure().isEmpty() && end.endless().isEmpty() && !isBalanced) {
      faults.add(new Fault.RunFailed("the counts do not balance; see the totals in result.json"));
    }
    return List.copyOf(faults);
  }

  /**
   * Returns why the load was not generated.
   *
   * @param late the workloads that ran out of time because of the drones
   */
  private List<Fault> whyInvalid(List<Schedule> late) {
    List<Fault> faults = new ArrayList<>(check.faults());
    if (faults.isEmpty() && !late.isEmpty()) {
      faults.add(delay(late.getFirst()).orElseThrow());
    }
    late.forEach(each -> faults.add(outOfTime(each)));
    if (check.frozen().isPresent() && any(State.FAILED) && !hasFailed(it -> !isRateLimited(it))) {
      faults.add(new Fault.DronesTooBusy());
    }
    return List.copyOf(faults);
  }

  /**
   * A workload is abandoned if all its users left, or all those of a drone and iterations remained.
   */
  private Optional<Fault> abandonment(Schedule workload) {
    long remaining = remaining(workload);
    boolean lacksDrone = remaining > 0 && run.hasDesertedDrone(workload);
    return run.usersLeft(workload)
        .filter(users -> users.left() >= users.total() || lacksDrone)
        .map(users -> new Fault.WorkloadAbandoned(users, remaining));
  }

  private boolean ranOutOfTime(Schedule workload) {
    return abandonment(workload).isEmpty() && (!workload.starts() || remaining(workload) > 0);
  }

  private Fault outOfTime(Schedule workload) {
    IterationTotals totals = totals(workload);
    return new Fault.OutOfTime(workload.name(), totals.started(), totals.planned());
  }

  /** Returns the drones' delay, if it explains why a workload ran out of time. */
  private Optional<Fault> delay(Schedule workload) {
    double shortfall = (double) remaining(workload) / totals(workload).planned();
    return check.explainShortfall(workload, shortfall);
  }

  /** Returns how many of a workload's fixed iterations should have started, but did not. */
  private long remaining(Schedule workload) {
    return workload.profile() instanceof Iterations && !end.isTrial()
        ? totals(workload).notReached()
        : 0;
  }

  private IterationTotals totals(Schedule workload) {
    return end.workloads().getOrDefault(workload.name(), IterationTotals.ZERO);
  }

  /** Tells whether a threshold is on wrong data, which no trouble of the drones can explain. */
  static boolean isOfData(ThresholdResult threshold) {
    return threshold.kind() == Threshold.Kind.LEDGER
        || threshold.kind() == Threshold.Kind.FINAL_CHECK
        || ThresholdResults.isOfLeaks(threshold);
  }

  /**
   * Tells whether a threshold that failed even in the best case fails the run, although the drones
   * were late. Less load cannot make a service slow or wrong.
   */
  private boolean failsDespiteLag(ThresholdResult threshold) {
    return NEED_NO_FULL_LOAD.contains(threshold.kind())
        && invalid.stream().noneMatch(VerdictRules::spoilsBestCase)
        && !isRateLimited(threshold);
  }

  private static boolean spoilsBestCase(Fault fault) {
    return fault instanceof Fault.DroneShortage
        || fault instanceof Fault.DroneSuspended
        || fault instanceof Fault.DronesTooBusy;
  }

  /** Tells whether a threshold would pass without status 429, which late arrivals can cause. */
  private static boolean isRateLimited(ThresholdResult threshold) {
    return ThresholdResults.byRequest(threshold)
        .filter(each -> each.state() == State.FAILED)
        .allMatch(VerdictRules::passesWithout429);
  }

  private static boolean passesWithout429(ThresholdResult threshold) {
    double all = 0;
    double limited = 0;
    for (Fault fault : threshold.faults()) {
      if (fault instanceof Fault.StepFailed it) {
        all += it.failed();
        limited +=
            it.cause()
                .filter(cause -> cause.status().orElse(0) == 429)
                .map(cause -> cause.count().orElse(0))
                .orElse(0L);
      }
    }
    double others = threshold.observed().orElse(0) * (1 - limited / all);
    return limited > 0 && threshold.comparison().passes(others, threshold.bound());
  }

  /** Tells whether no request succeeded, warm-up included, and lag cannot explain the errors. */
  private boolean neverSucceeded() {
    return run.whole().count(key -> key.isRequest() && key.outcome() == IterationOutcome.SUCCEEDED)
            == 0
        && hasFailed(each -> each.kind() == Threshold.Kind.ERROR_RATE);
  }

  Verdict verdict() {
    return verdict;
  }

  /** Tells whether the names that were merged could have failed a default or a threshold. */
  boolean namesHideFailures() {
    return new MergedNames(run).hideFailures()
        || thresholds.stream()
            .anyMatch(each -> each.remark().orElse(null) instanceof Remark.NamesMerged);
  }

  /** Tells whether the drones generated the load. */
  boolean isValid() {
    return invalid.isEmpty();
  }

  /**
   * Returns the first validity that applies.
   *
   * @param faults all faults of the run, warnings included
   */
  Validity validity(List<Fault> faults) {
    if (end.totals().started() == 0 && end.complete() && isValid()) {
      return Validity.NO_LOAD;
    }
    if (!end.isRegular() || !notCompleted.isEmpty() || !run.cutShort().isEmpty()) {
      return Validity.PARTIAL;
    }
    if (isValid() && (!end.complete() || namesHideFailures())) {
      return Validity.INCOMPLETE;
    }
    if (!isValid()
        || faults.stream().anyMatch(VerdictRules::altersLoad)
        || !end.lost().isEmpty()
        || run.whole().totals(_ -> true, true).dropped().total() > 0) {
      return Validity.NOT_AS_PLANNED;
    }
    if (any(State.UNDECIDED) || hasUndecidedRequest()) {
      return Validity.UNDECIDED;
    }
    boolean wasLate =
        check.wasLate()
            || check.frozen().isPresent()
            || thresholds.stream().anyMatch(each -> each.bestCase().isPresent());
    return wasLate ? Validity.LATE : Validity.AS_PLANNED;
  }

  /** A threshold on each request has the state of its worst name, which can hide another's. */
  private boolean hasUndecidedRequest() {
    return thresholds.stream()
        .flatMap(each -> each.requests().stream())
        .anyMatch(each -> each.state() == State.UNDECIDED);
  }

  private static boolean altersLoad(Fault fault) {
    return fault instanceof Fault.PaceMissed
        || fault instanceof Fault.RowsUsedUp
        || fault instanceof Fault.UsersLeft
        || fault instanceof Fault.WorkloadAbandoned;
  }

  /** Returns a warning for each workload that some users left, unless they abandoned it. */
  List<Fault> usersLeft() {
    return run.plan().schedules().stream()
        .filter(each -> !end.isRegular() || abandonment(each).isEmpty())
        .<Fault>flatMap(each -> run.usersLeft(each).stream())
        .toList();
  }

  /** Returns why the run did not pass, the most important first. */
  List<Fault> faults() {
    Set<Fault> faults = new LinkedHashSet<>();
    end.ending().map(StopReason::fault).ifPresent(faults::add);
    if (verdict != USAGE) { // after a mistake, the figures say nothing about the target
      faults.addAll(notCompleted);
      // A failed run names the drones' problems last, since solving them would not make it pass.
      faults.addAll(verdict == FAILED ? List.of() : invalid);
      faults.addAll(limited);
      faults.addAll(abandoned);
      if (!run.cutShort().isEmpty()) {
        faults.add(new Fault.EndedWithoutUsers());
      }
      lostDrones().ifPresent(faults::add);
      if (faults.isEmpty()
          && !wasMeasured()
          && !hasFailed(each -> each.kind() == Threshold.Kind.LOST_CONNECTIONS)) {
        faults.add(new Fault.NothingMeasured());
      }
      thresholds.stream()
          .filter(this::isReason)
          .sorted(Comparator.comparing(each -> !isOfData(each))) // lost writes first
          .map(Fault.ThresholdNotPassed::new)
          .forEach(faults::add);
      faults.addAll(invalid);
      boolean isUndecided = wasMeasured() && isValid() && any(State.UNDECIDED);
      if (isUndecided) {
        faults.add(new Fault.DronesTooBusy());
      }
      if (verdict == INVALID
          && (isUndecided
              || invalid.stream().anyMatch(each -> !(each instanceof Fault.DroneShortage)))) {
        check.cpuLimit().ifPresent(faults::add);
      }
    }
    if (!end.complete()) {
      faults.add(new Fault.DataMissing());
    }
    return List.copyOf(faults);
  }

  /**
   * Without the load, errors are still facts, but rates and interruptions say nothing about the
   * target.
   */
  private boolean isReason(ThresholdResult threshold) {
    if (threshold.state() == State.PASSED) {
      return false;
    }
    boolean hasErrors =
        !threshold.faults().isEmpty()
            && !Inspection.measuresSpeed(threshold.kind())
            && threshold.kind() != Threshold.Kind.INTERRUPTED;
    return isOfData(threshold)
        || hasErrors
        || (threshold.state() == State.FAILED && failsDespiteLag(threshold))
        || (isValid() && (wasMeasured() || !threshold.faults().isEmpty()));
  }

  /** Returns the lost drones that the run continued without. */
  private Optional<Fault> lostDrones() {
    if (end.lost().isEmpty() || end.failure().isPresent()) {
      return Optional.empty();
    }
    IterationTotals its =
        end.lost().stream()
            .map(DroneResult::iterationTotals)
            .reduce(IterationTotals.ZERO, IterationTotals::plus);
    return Optional.of(
        new Fault.DronesLost(
            end.lost().stream().map(DroneResult::name).toList(),
            its.interrupted(),
            its.undelivered(),
            end.lost().stream().anyMatch(each -> each.state() != DroneResult.State.COMPLETE)));
  }

  private boolean wasMeasured() {
    return run.measured().count() > 0;
  }

  private boolean hasFailed(Predicate<ThresholdResult> selected) {
    return thresholds.stream().filter(selected).anyMatch(each -> each.state() == State.FAILED);
  }

  private boolean any(State state) {
    return thresholds.stream().anyMatch(each -> each.state() == state);
  }
}
