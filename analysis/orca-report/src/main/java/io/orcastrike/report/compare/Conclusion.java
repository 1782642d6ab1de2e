package io.orcastrike.report.compare;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.util.Optional;

/**
 * All that decides how a run ended. The files, the screen and the {@link
 * io.orcastrike.result.RunOutcome} follow from this value.
 *
 * <p>Immutable.
 *
 * @param report what was measured, with the verdict on the load
 * @param deliveries what happened to the run's sinks
 * @param baseline how the run fared against its baseline; empty if it has none
 */
@Experimental
public record Conclusion(
    RunReport report, Deliveries deliveries, Optional<BaselineResult> baseline) {
  /** Returns the conclusion of a run without a baseline. */
  public static Conclusion of(RunReport report, Deliveries deliveries) {
    return new Conclusion(report, deliveries, Optional.empty());
  }

  /** Returns a copy with the result of a baseline. */
  public Conclusion withBaseline(BaselineResult result) {
    return new Conclusion(report, deliveries, Optional.of(result));
  }

  /** Returns the {@linkplain Deliveries#outcome outcome} of the run, were there no baseline. */
  public Verdict runOutcome() {
    return deliveries.outcome(report);
  }

  /** Returns what changed since the baseline's runs; empty if nothing was compared. */
  public Optional<Comparison> comparison() {
    return baseline.flatMap(BaselineResult::comparison);
  }

  /** Returns the exit code: the run's own, unless it passed and its baseline fails it. */
  public int exitCode() {
    if (isRejected()) {
      return baseline.flatMap(BaselineResult::outcome).orElseThrow().exitCode();
    }
    return (isUnstored() ? Verdict.NOT_COMPLETED : runOutcome()).exitCode();
  }

  /** Tells whether the exit code is 0. */
  public boolean passed() {
    return exitCode() == 0;
  }

  /** Tells whether the run fails only because it is worse or not comparable, and not accepted. */
  public boolean isRejected() {
    return runOutcome() == Verdict.PASSED && baseline.filter(BaselineResult::rejects).isPresent();
  }

  /** Tells whether the run fails only because its baseline could not be written. */
  public boolean isUnstored() {
    return runOutcome() == Verdict.PASSED
        && baseline.filter(it -> it.storage() == BaselineResult.Storage.WRITE_FAILED).isPresent();
  }
}
