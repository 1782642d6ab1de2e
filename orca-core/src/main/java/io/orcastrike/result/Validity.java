package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/** How closely the drones generated the planned load. All reports use this wording. */
@Experimental
public enum Validity {
  /** All load was generated on time. */
  AS_PLANNED("load generated as planned"),
  /** All load was generated, but some timings include drone delays. A warning says how much. */
  LATE("load generated, but on a busy machine"),
  /** All load was generated, but too late to decide a threshold. */
  UNDECIDED("the machine that generated the load was too busy"),
  /** The load was lower or higher than planned. */
  NOT_AS_PLANNED("load not generated as planned"),
  /** Not all data of the drones has arrived. */
  INCOMPLETE("data is missing"),
  /** The run ended early. */
  PARTIAL("partial run"),
  /** No load was generated. */
  NO_LOAD("no load"),
  /** The verdict is {@linkplain Verdict#UNKNOWN unknown}. */
  UNKNOWN("validity unknown");

  private final String text;

  Validity(String text) {
    this.text = text;
  }

  /** Returns the validity of a run. */
  public static Validity of(RunReport report) {
    return switch (report.verdict()) {
      case UNKNOWN -> UNKNOWN;
      case NO_QUORUM, NOT_PREPARED -> NO_LOAD;
      case USAGE, INTERNAL_ERROR, NOT_COMPLETED, INTERRUPTED, TERMINATED ->
          report.measured().children().isEmpty() && report.warmUp().children().isEmpty()
              ? NO_LOAD
              : PARTIAL;
      case INVALID -> report.invalid().isEmpty() && !isDecided(report) ? UNDECIDED : NOT_AS_PLANNED;
      case PASSED, FAILED, INCONCLUSIVE -> {
        if (!report.invalid().isEmpty()
            || report.warnings().stream().anyMatch(each -> each.kind() == Notice.Kind.LOAD)) {
          yield NOT_AS_PLANNED;
        }
        if (!isComplete(report)) {
          yield INCOMPLETE;
        }
        if (!report.losses().isEmpty()) {
          yield NOT_AS_PLANNED; // its data arrived, but it had stopped
        }
        GeneratorDelay delay = GeneratorDelay.of(report.drones());
        yield delay.warning(report.measured(), report.info().maxLag()).isEmpty()
            ? AS_PLANNED
            : LATE;
      }
    };
  }

  private static boolean isComplete(RunReport report) {
    return report.complete()
        && report.drones().stream().allMatch(it -> it.state() == DroneResult.State.COMPLETE);
  }

  private static boolean isDecided(RunReport report) {
    return report.thresholds().stream()
        .noneMatch(threshold -> threshold.state() == ThresholdResult.State.UNDECIDED);
  }

  /** Returns a short description. */
  @Override
  public String toString() {
    return text;
  }
}
