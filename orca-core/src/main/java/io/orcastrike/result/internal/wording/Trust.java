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
  private static final String BUSY = "Orca's machine was busy";
  private static final String TOO_HIGH = "the times may be too high";

  /** A busy machine makes times longer, and never shorter. */
  private static final String HELD_ANYWAY = TOO_HIGH + ", but the limits held anyway";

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
    return sentences(
        clauses(bestCase(), report.verdict() == Verdict.PASSED ? HELD_ANYWAY : TOO_HIGH));
  }

  /** Like {@link #details}, for a comparison. What is true of both runs is said once. */
  public String detailsBeside(Trust earlier) {
    // That the limits held is no reason to trust a comparison.
    List<String> before = earlier.clauses("", TOO_HIGH);
    List<String> after = clauses(bestCase(), TOO_HIGH);
    if (before.equals(after)) {
      return sentences(after);
    }
    return sentences(
        List.of(
            labelled("Earlier run", before.stream().filter(each -> !after.contains(each))),
            labelled("Later run", after.stream().filter(each -> !before.contains(each))),
            labelled("Both runs", after.stream().filter(before::contains))));
  }

  private static String labelled(String label, Stream<String> clauses) {
    String text = sentences(clauses.toList());
    return text.isEmpty() ? "" : label + ": " + text;
  }

  /** Words one of the {@link #doubts}, without a figure that only the details have. */
  public String text(ReportedFault doubt) {
    return switch (doubt.fault()) {
      case Fault.TimesInflated it -> BUSY;
      case Fault.SharedMachineBusy it when wasTooBusy() -> "the service ran on Orca's machine too";
      default -> doubt.text();
    };
  }

  private boolean wasTooBusy() {
    return report.faults().stream()
        .anyMatch(each -> wasLate(each) && !(each instanceof Fault.TimesInflated));
  }

  /** Says what the figure of a limit might be without Orca's delays; may be empty. */
  private String bestCase() {
    return report.thresholds().stream()
        .filter(each -> hasTimes() && !new ThresholdLabels(each).bestCase().isEmpty())
        .map(each -> each.description() + " " + new ThresholdLabels(each).bestCase())
        .findFirst()
        .orElse("");
  }

  private List<String> clauses(String bestCase, String ifSlowedDown) {
    if (suspension().isPresent()) {
      return List.of(FaultWording.suspended(suspension().get()));
    }
    List<String> clauses = new ArrayList<>(Texts.few(doubts().stream().map(this::text).toList()));
    if (!bestCase.isEmpty()) {
      clauses.add(bestCase);
    }
    if (waitedForPool()) {
      clauses.add("the times are mostly the wait for the test's own connections");
    } else if (clauses.isEmpty()) {
      clauses.add(general());
    } else if (!hasTimes()) {
      clauses.add("the times may be mostly Orca's own delay, so do not rely on them");
      if (new Breaches(report).anyFailed(Breach.Topic.ERRORS)) {
        clauses.add("the errors are real all the same");
      }
    } else if (report.validity() != Validity.PARTIAL
        && isUsable()
        && report.measured().succeeded() > 0
        && report.faults().stream().anyMatch(Trust::addsTime)) {
      clauses.add(ifSlowedDown);
    }
    return List.copyOf(clauses);
  }

  public static String sentences(List<String> clauses) {
    return clauses.stream()
        .filter(each -> !each.isEmpty())
        .map(each -> Line.sentence(each).text())
        .collect(Collectors.joining(" "));
  }

  private String general() {
    long dropped = report.iterationTotals().dropped().total();
    return switch (report.validity()) {
      case AS_PLANNED ->
          isUsable() ? "Orca generated the whole load on time" : "the figures cannot be judged";
      case LATE, UNDECIDED -> BUSY;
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
  public List<ReportedFault> doubts() {
    Set<String> seen = new HashSet<>();
    boolean isShared =
        !report.faults(Fault.SharedMachineBusy.class).isEmpty(); // a probe sees that too

    ReportedFaults reported = new ReportedFaults(report);
    return Stream.concat(reported.reasons().stream(), reported.warnings().stream())
        .filter(each -> each.part() == ReportedFault.Part.TRUST)
        .filter(each -> hasTimes() || !(each.faults().getFirst() instanceof Fault.Lag))
        .filter(each -> !isShared || !(each.faults().getFirst() instanceof Fault.TargetMachineBusy))
        .filter(
            each -> !(each.fault() instanceof Fault.TimesInflated && (isShared || wasTooBusy())))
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
    List<ReportedFault> doubts = doubts();
    List<ReportedFault> limited =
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
