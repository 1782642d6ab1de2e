package io.orcastrike.result.internal.wording;

import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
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

    /** Failed requests or checks of a pass, which no threshold of the plan covers. */
    UNJUDGED,
    /** A warning about the service, unless the figures are unusable. */
    SERVICE_WARNING,
    /** A warning about the test, the load or Orca. */
    WARNING;

    static Part of(Fault fault) {
      return switch (fault) {
        case Fault.ThresholdNotPassed _ -> LIMIT;
        case Fault.EndedByThreshold _, Fault.EndedWithoutUsers _, Fault.ThresholdsOmitted _ ->
            TESTED;
        case Fault.LoadNotGenerated _,
            Fault.DronesTooBusy _,
            Fault.CpuLimited _,
            Fault.ThreadsHeld _,
            Fault.ArrivalsDropped _,
            Fault.DronesLost _,
            Fault.DataMissing _,
            Fault.FailuresHidden _ ->
            TRUST;
        case Fault.Decisive _ -> WHY;
        case Fault.CauseUnknown _ -> CAUSE;
        case Fault.DefaultExceeded _ -> SERVICE_WARNING;
        case Fault.StepFailed _, Fault.IterationsFailed _, Fault.CheckFailed _ -> UNJUDGED;
        case Fault.Warning it when it.topic() == Fault.Topic.LAG -> TRUST;
        case Fault.Warning it when it.topic() == Fault.Topic.SERVICE -> SERVICE_WARNING;
        case Fault.Warning _, Fault.SeveralAddresses _ -> WARNING;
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

      default -> new FaultWording(report.drones().size()).sentence(fault).text();
    };
  }

  /** Says what to do about it. */
  public Optional<String> advice() {
    return faults.stream()
        .findFirst()
        .flatMap(first -> FaultWording.ALONE.sentence(first).advice());
  }

  /** Returns the text, followed by any advice. */
  @Override
  public String toString() {
    return new FaultWording.Words(text(), "", advice()).inFull();
  }
}
