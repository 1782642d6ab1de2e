package io.orcastrike.result.internal.wording;

import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * A fault of a run that gets a sentence of its own. It is worded only on demand.
 *
 * @param faults what the sentence tells: the causes of a threshold, or else the fault itself
 */
public record ReportedFault(RunReport report, Fault fault, List<Fault> faults) {
  /** The part of an answer that a fault belongs in. */
  public enum Part {
    /** The headline and the table of thresholds. */
    LIMIT,
    /** The description of the load. */
    TESTED,
    /** A reason for the verdict that is neither a threshold nor a doubt. */
    WHY,
    CAUSE,
    /** A doubt about the measurement. */
    TRUST,
    /** A warning that a default limit was exceeded, unless the figures are unusable. */
    DEFAULT_WARNING,
    /** Failed requests or checks of a pass, which no threshold of the plan covers. */
    UNJUDGED,
    /** Another warning about the service, unless the figures are unusable. */
    SERVICE_WARNING,
    /** A warning about the test, the load or Orca. */
    WARNING;

    static Part of(Fault fault) {
      return switch (fault) {
        case Fault.ThresholdNotPassed it -> LIMIT;
        case Fault.EndedByThreshold it -> TESTED;
        case Fault.EndedWithoutUsers it -> TESTED;
        case Fault.ThresholdsOmitted it -> TESTED;
        case Fault.LoadNotGenerated it -> TRUST;
        case Fault.DronesTooBusy it -> TRUST;
        case Fault.Disturbance it -> TRUST;
        case Fault.CpuLimited it -> TRUST;
        case Fault.ThreadsHeld it -> TRUST;
        case Fault.ArrivalsDropped it -> TRUST;
        case Fault.DronesLost it -> TRUST;
        case Fault.DataMissing it -> TRUST;
        case Fault.FailuresHidden it -> TRUST;
        case Fault.Decisive it -> WHY;
        case Fault.CauseUnknown it -> CAUSE;
        case Fault.DefaultExceeded it ->
            it.threshold().faults().stream().anyMatch(each -> of(each) == TRUST)
                ? TRUST
                : DEFAULT_WARNING;
        case Fault.StepFailed it -> UNJUDGED;
        case Fault.IterationsFailed it -> UNJUDGED;
        case Fault.CheckFailed it -> UNJUDGED;
        case Fault.Slowdown it -> SERVICE_WARNING;
        case Fault.Stall it -> SERVICE_WARNING;
        case Fault.Hang it -> SERVICE_WARNING;
        case Fault.RequestsRedirected it -> SERVICE_WARNING;
        case Fault.LoginRefused it -> SERVICE_WARNING;
        case Fault.ConnectionsLost it -> SERVICE_WARNING;
        case Fault.ConnectionsEnded it -> SERVICE_WARNING;
        case Fault.RequestsRetried it -> SERVICE_WARNING;
        case Fault.DuplicateReplies it -> SERVICE_WARNING;
        case Fault.IterationsInterrupted it -> WARNING;
        case Fault.PaceMissed it -> WARNING;
        case Fault.UsersLeft it -> WARNING;
        case Fault.RowsUsedUp it -> WARNING;
        case Fault.DroneApart it -> WARNING;
        case Fault.PoolWait it -> WARNING;
        case Fault.RequestsQueued it -> WARNING;
        case Fault.ScenarioNotRun it -> WARNING;
        case Fault.NoSteps it -> WARNING;
        case Fault.UnknownExemption it -> WARNING;
        case Fault.CallsNotRecorded it -> WARNING;
        case Fault.TooManyNames it -> WARNING;
        case Fault.SeveralAddresses it -> WARNING;
        case Fault.Message it -> it.topic() == Fault.Topic.LAG ? TRUST : WARNING;
      };
    }
  }

  public ReportedFault(RunReport report, Fault fault) {
    this(report, fault, List.of(fault));
  }

  public Part part() {
    return Part.of(fault);
  }

  /** Says what happened. */
  public String text() {
    return switch (fault) {
      case Fault.ThresholdNotPassed it ->
          new Breach(report, it.threshold())
              .inFull(ThresholdWording.explanation(it.threshold(), faults));
      case Fault.DefaultExceeded it -> FaultWording.text(faults);
      default -> new FaultWording(report.drones().size()).sentence(fault).text();
    };
  }

  /** Says what to do about it. For a default, that is how to make it fail a run. */
  public Optional<String> advice() {
    if (fault instanceof Fault.DefaultExceeded it) {
      return report.verdict() == Verdict.FAILED
          ? Optional.empty()
          : Optional.of(ThresholdWording.advice(it.threshold()));
    }
    return faults.stream()
        .findFirst()
        .flatMap(first -> FaultWording.ALONE.sentence(first).advice());
  }

  /** Returns the text, followed by the figure of a default and by any advice. */
  @Override
  public String toString() {
    String figure =
        fault instanceof Fault.DefaultExceeded it
            ? "; " + new ThresholdLabels(it.threshold()).breach()
            : "";
    return new FaultWording.Words(text(), figure, advice()).inFull();
  }
}
