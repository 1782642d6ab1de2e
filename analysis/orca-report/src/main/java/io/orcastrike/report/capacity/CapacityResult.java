package io.orcastrike.report.capacity;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The result of a capacity search.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public interface CapacityResult {
  /**
   * Returns PASSED if a passing load was found, FAILED if no load passed, and INCONCLUSIVE if all
   * results were mixed or the drones or the trials did not suffice. A search that ended early has
   * the verdict of whatever ended it.
   */
  Verdict verdict();

  /** Returns what was found. */
  Capacity capacity();

  /** Returns the run at the highest passing load, or the last trial if none passed. */
  Optional<RunReport> best();

  /** Returns the last failed run at the lowest load that ever failed. */
  Optional<RunReport> lowestFailure();

  /** Returns the run that did not count as a trial, and so ended the search. */
  Optional<EarlyEnd> earlyEnd();

  /** Returns the files of the search that were written, without those of its trials. */
  List<Path> files();

  /** Returns warnings about files that could not be written, and about sinks that failed. */
  List<String> warnings();
}
