package io.orcastrike.result.internal.wording;

import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The breaches of a run, the worst first.
 *
 * <p>Immutable.
 */
public final class Breaches {
  private final List<Breach> all;

  public Breaches(RunReport report) {
    all =
        ThresholdResults.breaches(report)
            .sorted(Breach.WORST_FIRST)
            .map(each -> new Breach(report, each))
            .sorted(Comparator.comparingInt(Breaches::rank))
            .toList();
  }

  /**
   * A failure that ended must not hide one that went on, nor the test's fault that of the service.
   * Nothing may hide a leak.
   */
  private static int rank(Breach breach) {
    if (Breach.isLeak(breach.result())) {
      return -2;
    }
    if (Breach.isRecovery(breach.result())) { // it explains the errors after the excused period
      return -1;
    }
    if (!breach.hasFailed() || TestFault.of(breach).isPresent()) {
      return breach.hasFailed() ? 3 : 4;
    }
    if (breach.topic() == Breach.Topic.OTHER) {
      return 2;
    }
    return breach.hasEnded() ? 1 : 0;
  }

  public List<Breach> all() {
    return all;
  }

  /** Returns the one that the first line names. */
  public Optional<Breach> worst() {
    return all.stream().findFirst();
  }

  /** Returns those that failed, without those that could not be judged. */
  List<Breach> failed() {
    return all.stream().filter(Breach::hasFailed).toList();
  }

  Optional<Breach> worstOfErrorsOrData() {
    return all.stream()
        .filter(each -> each.hasFailed(Breach.Topic.ERRORS) || each.hasFailed(Breach.Topic.DATA))
        .findFirst();
  }

  boolean anyFailed(Breach.Topic topic) {
    return all.stream().anyMatch(each -> each.hasFailed(topic));
  }

  boolean anyUndecided(Breach.Topic topic) {
    return all.stream()
        .anyMatch(
            each ->
                each.topic() == topic && each.result().state() == ThresholdResult.State.UNDECIDED);
  }

  /** Returns what neither their figures nor the cause of the run says. */
  public List<String> explanations() {
    return all.stream().map(Breach::explanation).filter(text -> !text.isEmpty()).toList();
  }

  /** Returns the code of the thresholds that would lift the defaults that failed. */
  List<String> replacements() {
    return failed().stream()
        .filter(each -> each.result().origin() == Origin.DEFAULT)
        .flatMap(each -> ThresholdWording.replacement(each.result()).stream())
        .distinct()
        .toList();
  }
}
