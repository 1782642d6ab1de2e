package io.orcastrike.result.internal.wording;

import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Chooses the faults of a report that get a sentence, so that each is reported once.
 *
 * <p>Immutable.
 */
public final class ReportedFaults {
  private final RunReport report;
  private final Set<Fault> reported = new HashSet<>();
  private final List<ReportedFault> reasons = new ArrayList<>();

  private final List<ReportedFault> warnings = new ArrayList<>();

  public ReportedFaults(RunReport report) {
    this.report = report;
    report.faults().forEach(this::add);
  }

  private void add(Fault fault) {
    if (!reported.add(fault)) {
      return;
    }
    switch (fault) {
      case Fault.ThresholdNotPassed it -> addThresholds(it);

      case Fault.DataMissing _ when isLossReported() -> {}
      case Fault.ThresholdsOmitted _ -> {} // reported with what was tested
      case Fault.Decisive it -> reasons.add(new ReportedFault(report, it));
      default -> warnings.add(new ReportedFault(report, fault));
    }
  }

  /** Tells whether another fault says why data is missing. */
  private boolean isLossReported() {
    return report.faults().stream()
        .anyMatch(each -> each instanceof Fault.DronesLost || each instanceof Fault.RunFailed);
  }

  /**
   * Of the thresholds with one cause, it reports those of the plan that failed, or else only one.
   */
  private void addThresholds(Fault.ThresholdNotPassed first) {
    List<Fault.ThresholdNotPassed> alike =
        report.faults(Fault.ThresholdNotPassed.class).stream()
            .filter(each -> cause(each).equals(cause(first)))
            .toList();
    List<Fault> faults =
        ThresholdWording.leading(
            alike.stream().flatMap(each -> each.threshold().faults().stream()).distinct().toList());
    reported.addAll(alike);
    reported.addAll(faults);
    List<Fault.ThresholdNotPassed> failed =
        alike.stream().filter(each -> each.threshold().state() == State.FAILED).toList();
    List<Fault.ThresholdNotPassed> own =
        failed.stream().filter(each -> each.threshold().origin() == Origin.PLAN).toList();
    Fault fallback = failed.isEmpty() ? first : failed.getFirst();
    List<? extends Fault> chosen = own.isEmpty() ? List.of(fallback) : own;
    chosen.forEach(each -> reasons.add(new ReportedFault(report, each, faults)));
  }

  /** Returns a key for grouping by cause. A threshold without faults has a key of its own. */
  private static List<Object> cause(Fault.ThresholdNotPassed fault) {
    List<Fault> causes = fault.threshold().faults();
    return causes.isEmpty() ? List.of(fault) : ThresholdWording.cause(causes.getFirst());
  }

  /** See {@link RunReport#reasons}. */
  public List<ReportedFault> reasons() {
    return List.copyOf(reasons);
  }

  /** See {@link RunReport#warnings}. */
  public List<ReportedFault> warnings() {
    return List.copyOf(warnings);
  }
}
