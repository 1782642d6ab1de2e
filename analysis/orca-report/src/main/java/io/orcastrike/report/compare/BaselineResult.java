package io.orcastrike.report.compare;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.RunReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a run fared against a baseline, or against the old build of a pair. Immutable.
 *
 * @param outcome that of the comparison, or {@code NOT_COMPARABLE} if no stored run could be read;
 *     empty if there was nothing to compare
 * @param accepted whether the run passes whatever the outcome
 * @param reference the stored run that stands for the baseline; empty if nothing was compared. In a
 *     pair, it is the old build's run
 * @param comparison what changed; empty if nothing was compared
 * @param loadChanges how the run's load differs from the closest stored one, if none is the same
 * @param storage whether the run was stored
 * @param warnings about files that could not be read or written
 */
@Experimental
public record BaselineResult(
    Optional<Comparison.Outcome> outcome,
    boolean accepted,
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
    /** It is fit to be stored, but has only been compared so far. */
    PENDING,
    /** The baseline is read-only. */
    READ_ONLY,
    /** It did not pass, or its results were not delivered. */
    INELIGIBLE,
    /** Its machine was much busier than usual, so its times would hide later regressions. */
    TOO_BUSY,
    /** It is worse than the baseline, or not comparable. */
    REJECTED,
    /** It could not be written; the warnings say why. */
    WRITE_FAILED,
    /** There is no folder to store it in: it was compared with the old build of a pair. */
    PAIRED
  }

  /** Copies the lists, and checks that a comparison has its reference. */
  public BaselineResult {
    if (comparison.isPresent() && reference.isEmpty()) {
      throw new IllegalArgumentException("a comparison must have a reference");
    }
    loadChanges = List.copyOf(loadChanges);
    warnings = List.copyOf(warnings);
  }

  /** Tells whether the run is worse or not comparable, and was not accepted. */
  public boolean rejects() {
    return !accepted && outcome.filter(it -> it.exitCode() != 0).isPresent();
  }

  /** Tells whether nothing was compared because no stored run could be read. */
  public boolean isUnreadable() {
    return outcome.isPresent() && comparison.isEmpty();
  }

  /** Returns a copy with another storage. */
  public BaselineResult withStorage(Storage other) {
    return new BaselineResult(
        outcome, accepted, reference, comparison, loadChanges, other, warnings);
  }

  /** Returns a copy with further warnings. */
  public BaselineResult withWarnings(List<String> others) {
    List<String> all = Stream.concat(warnings.stream(), others.stream()).toList();
    return new BaselineResult(outcome, accepted, reference, comparison, loadChanges, storage, all);
  }
}
