package io.orcastrike.result.internal.wording;

import io.orcastrike.result.Fault;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Words the faults of a report, and tells each of them once.
 *
 * <p>Immutable.
 */
public final class Notices {
  private final RunReport report;
  private final FaultWording words;
  private final Set<Fault> told = new HashSet<>();
  private final List<Notice> reasons = new ArrayList<>();

  private final List<Notice> warnings = new ArrayList<>();

  /** Words the faults of a report. */
  public Notices(RunReport report) {
    this.report = report;
    this.words = new FaultWording(report.drones().size());
    report.faults().forEach(this::add);
  }

  private void add(Fault fault) {
    if (!told.add(fault)) {
      return;
    }
    switch (fault) {
      case Fault.ThresholdNotPassed it -> addThresholds(it);
      case Fault.DefaultExceeded it -> addDefault(it);
      case Fault.DataMissing it when isLossTold() -> {}
      case Fault.Decisive it -> reasons.add(words.notice(it));
      default -> warnings.add(words.notice(fault));
    }
  }

  /** Tells whether another fault says why data is missing. */
  private boolean isLossTold() {
    return report.faults().stream()
        .anyMatch(each -> each instanceof Fault.DronesLost || each instanceof Fault.LoadFailed);
  }

  /** Thresholds with the same cause become one reason. */
  private void addThresholds(Fault.ThresholdNotPassed first) {
    List<Fault.ThresholdNotPassed> alike =
        report.faults(Fault.ThresholdNotPassed.class).stream()
            .filter(each -> cause(each).equals(cause(first)))
            .toList();
    List<ThresholdResult> broken = alike.stream().map(Fault.ThresholdNotPassed::threshold).toList();
    List<Fault> faults =
        ThresholdWording.leading(
            broken.stream().flatMap(each -> each.faults().stream()).distinct().toList());
    told.addAll(alike);
    told.addAll(faults);
    reasons.add(ThresholdWording.reason(broken, faults));
  }

  private static Object cause(Fault.ThresholdNotPassed fault) {
    List<Fault> causes = fault.threshold().faults();
    return causes.isEmpty() ? fault : ThresholdWording.cause(causes.getFirst());
  }

  private void addDefault(Fault.DefaultExceeded exceeded) {
    List<Fault> faults =
        ThresholdWording.leading(exceeded.threshold().faults()).stream()
            .filter(each -> !told.contains(each))
            .toList();
    if (told.addAll(faults)) {
      warnings.add(ThresholdWording.warning(exceeded, faults, report.verdict() != Verdict.FAILED));
    }
  }

  /** See {@link RunReport#reasons}. */
  public List<Notice> reasons() {
    return List.copyOf(reasons);
  }

  /** See {@link RunReport#warnings}. */
  public List<Notice> warnings() {
    return List.copyOf(warnings);
  }
}
