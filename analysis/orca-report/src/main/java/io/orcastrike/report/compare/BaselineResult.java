package io.orcastrike.report.compare;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a run fared against a baseline. Immutable.
 *
 * @param report the run
 * @param deliveries the run's
 * @param reference the stored run that stands for the baseline; empty if nothing was compared
 * @param comparison what changed; empty if nothing was compared
 * @param loadChanges how the run's load differs from the closest stored one, if none is the same
 * @param storage whether the run was stored
 * @param warnings about files that could not be read or written
 */
@Experimental
public record BaselineResult(
    RunReport report,
    Deliveries deliveries,
    Optional<RunReport> reference,
    Optional<Comparison> comparison,
    List<String> loadChanges,
    Storage storage,
    List<String> warnings) {
  /** Whether a run became part of the baseline. */
  @Experimental
  public enum Storage {
    /** It was stored. */
    STORED,
    /** The baseline is read-only. */
    READ_ONLY,
    /** It did not pass, or its results were not delivered. */
    INELIGIBLE,
    /** It is worse than the baseline, or not comparable. */
    REJECTED,
    /** It could not be written; the warnings say why. */
    WRITE_FAILED
  }

  /** Copies the lists. */
  public BaselineResult {
    loadChanges = List.copyOf(loadChanges);
    warnings = List.copyOf(warnings);
  }

  /** Returns the run's own {@linkplain Deliveries#outcome outcome}. */
  public Verdict verdict() {
    return deliveries.outcome(report);
  }

  /** Tells whether the run passed, and is accepted or no worse than the baseline, if any. */
  public boolean passed() {
    return exitCode() == 0;
  }

  /** Tells whether the run passed, and only the comparison fails it. */
  public boolean isRejected() {
    return verdict() == Verdict.PASSED && !passed();
  }

  /** Returns the run's exit code, unless it passed and the comparison rejects it. */
  public int exitCode() {
    return verdict() == Verdict.PASSED
        ? comparison.map(Comparison::exitCode).orElse(0)
        : verdict().exitCode();
  }

  /** Returns a copy with further warnings. */
  public BaselineResult withWarnings(List<String> others) {
    List<String> all = Stream.concat(warnings.stream(), others.stream()).toList();
    return new BaselineResult(report, deliveries, reference, comparison, loadChanges, storage, all);
  }
}
