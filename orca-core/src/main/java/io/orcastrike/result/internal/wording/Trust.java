package io.orcastrike.result.internal.wording;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Answer;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says how far the result of a run can be trusted, and whose machine was busy. */
public record Trust(RunReport report) {
  /** A run that started less than this share of its iterations has visibly less load. */
  private static final double ALL_SENT = 0.99;

  /** Tells whether a fault can have made times longer, and can have done nothing else. */
  public static boolean addsTime(Fault fault) {
    return fault instanceof Fault.Disturbance || fault instanceof Fault.Lag;
  }

  public static boolean wasLate(Fault fault) {
    return fault instanceof Fault.Lag
        || fault instanceof Fault.ThresholdsUndecided
        || (fault instanceof Fault.LoadNotGenerated && !(fault instanceof Fault.DroneShortage));
  }

  public boolean isUsable() {
    return switch (report.verdict()) {
      case INVALID, INCONCLUSIVE, USAGE, INTERNAL_ERROR -> false;
      default -> report.validity() != Validity.NO_LOAD;
    };
  }

  public boolean isReliable() {
    return isUsable()
        && report.validity() == Validity.AS_PLANNED
        && doubts().isEmpty()
        && !waitedForPool();
  }

  private boolean waitedForPool() {
    return !report.faults(Fault.PoolWait.class).isEmpty();
  }

  /** Tells whether the times say something about the service. */
  public boolean hasTimes() {
    return report.faults(Fault.LoadNotGenerated.class).stream().noneMatch(Trust::wasLate);
  }

  public Answer.Trust level() {
    return level(isReliable(), isUsable());
  }

  public static Answer.Trust level(boolean isReliable, boolean isUsable) {
    return isReliable
        ? Answer.Trust.RELIABLE
        : isUsable ? Answer.Trust.ROUGH : Answer.Trust.UNUSABLE;
  }

  /** Returns the sentences that follow the first word. */
  public String details() {
    if (suspension().isPresent()) {
      return sentences(List.of(FaultWording.suspended(suspension().get())));
    }
    List<String> clauses =
        new ArrayList<>(Texts.few(doubts().stream().map(ToldFault::text).toList()));
    report.thresholds().stream()
        .filter(each -> hasTimes() && !new ThresholdWords(each).bestCase().isEmpty())
        .limit(1)
        .forEach(
            each -> clauses.add(each.description() + " " + new ThresholdWords(each).bestCase()));
    if (waitedForPool()) {
      clauses.add("the times are mostly the wait for the test's own connections");
    } else if (clauses.isEmpty()) {
      clauses.add(general());
    } else if (!hasTimes()) {
      clauses.add("the times may be mostly Orca's own delay, so do not rely on them");
      if (Breach.all(report).stream().anyMatch(each -> each.hasFailed(Breach.Topic.ERRORS))) {
        clauses.add("the errors are real all the same");
      }
    } else if (report.validity() != Validity.PARTIAL
        && report.faults().stream().anyMatch(Trust::addsTime)) {
      clauses.add(consequence());
    }
    return sentences(clauses);
  }

  public static String sentences(List<String> clauses) {
    return clauses.stream()
        .filter(each -> !each.isEmpty())
        .map(each -> Line.sentence(each).text())
        .collect(Collectors.joining(" "));
  }

  /** A busy machine makes times longer, and never shorter. */
  private String consequence() {
    if (report.verdict() == Verdict.PASSED) {
      return "the times may be too high, but the limits held anyway";
    }
    return isUsable() ? "the times may be too high" : "";
  }

  private String general() {
    long dropped = report.iterationTotals().dropped().total();
    return switch (report.validity()) {
      case AS_PLANNED ->
          isUsable() ? "Orca generated the whole load on time" : "the figures cannot be judged";
      case LATE, UNDECIDED -> "Orca's machine was busy";
      case NOT_AS_PLANNED ->
          dropped == 0
              ? "the load was not the one in the plan"
              : Formats.plural(dropped, "planned iteration") + " did not start";
      case INCOMPLETE -> "data is missing";
      case PARTIAL -> "the figures cover only part of the planned load";
      case NO_LOAD -> "no load was sent";
    };
  }

  /** Faults with the same advice describe the same trouble, so the first stands for all. */
  public List<ToldFault> doubts() {
    Set<String> seen = new HashSet<>();
    boolean isShared =
        !report.faults(Fault.SharedMachineBusy.class).isEmpty(); // a probe sees that too

    ToldFaults told = new ToldFaults(report);
    return Stream.concat(told.reasons().stream(), told.warnings().stream())
        .filter(each -> each.part() == ToldFault.Part.TRUST)
        .filter(each -> hasTimes() || !(each.faults().getFirst() instanceof Fault.Lag))
        .filter(each -> !isShared || !(each.faults().getFirst() instanceof Fault.TargetMachineBusy))
        .filter(each -> seen.add(each.advice().orElse(each.text())))
        .toList();
  }

  /** Returns how long Orca was suspended, if that explains each way in which it was too late. */
  private Optional<Duration> suspension() {
    return report.faults(Fault.LoadNotGenerated.class).stream()
        .filter(Trust::wasLate)
        .map(Fault.LoadNotGenerated::suspension)
        .reduce((one, other) -> one.isPresent() ? other : one)
        .orElse(Optional.empty());
  }

  /** Says in a few words why an invalid run has no result. */
  String shortfall() {
    if (sent() < ALL_SENT) {
      return "Orca could send only %s of the load"
          .formatted(Formats.percent(Math.floor(100 * sent()) / 100));
    }
    return report.faults(Fault.DroneFrozen.class).stream()
        .map(it -> "Orca stood still for %s of the time".formatted(Formats.percent(it.share())))
        .findFirst()
        .orElse(
            report.faults(Fault.ThresholdsUndecided.class).isEmpty()
                ? "Orca could not send the load as planned"
                : "Orca's own delays may be why a limit failed");
  }

  private double sent() {
    IterationTotals totals = report.iterationTotals();
    long due = totals.started() + totals.dropped().total();
    return due == 0 ? 1 : (double) totals.started() / due;
  }

  /** Returns the share of the time in which Orca did not stand still, but at least a tenth. */
  private double awake() {
    double frozen =
        report.faults(Fault.DroneFrozen.class).stream().mapToDouble(Fault.DroneFrozen::share).sum();
    return Math.max(1 - frozen, 0.1);
  }

  /** Returns the step that would remove the main doubt. */
  public Optional<List<Line>> remedy() {
    NextSteps steps = new NextSteps(report.info());
    if (suspension().isPresent()) {
      return Optional.of(steps.runAgain(FaultWording.STAY_AWAKE));
    }
    List<ToldFault> doubts = doubts();
    List<ToldFault> limited =
        doubts.stream()
            .filter(each -> each.faults().getFirst() instanceof Fault.CpuLimited)
            .toList();
    boolean wasTooLate = !isUsable() && report.faults().stream().anyMatch(Trust::wasLate);
    if (wasTooLate && limited.isEmpty()) {
      // Half of what Orca could send leaves it some headroom.
      return Optional.of(steps.lowerLoad(Math.max(Math.min(sent(), awake()), 0.01) / 2));
    }
    return NextSteps.firstAdvice(limited.isEmpty() ? doubts : limited);
  }
}
