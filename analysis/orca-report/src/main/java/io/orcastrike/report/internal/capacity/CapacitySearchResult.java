package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.result.Load;
import java.time.Duration;
import java.util.List;

/**
 * The settings and result of a capacity search.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
public interface CapacitySearchResult {
  /** Returns the plan's name. */
  String plan();

  /** Returns where the test came from. */
  String test();

  /** Returns the plan's highest load, of only those workloads that the search varies. */
  Load planned();

  /** Returns how the loads were chosen. */
  CapacitySearch search();

  /** Returns the time in each trial before evaluation starts. */
  Duration settle();

  /** Returns how long each load was held. */
  Duration hold();

  /** Returns how the search ended. */
  SearchOutcome outcome();

  /** Returns what was found. */
  Capacity capacity();

  /**
   * Returns what trials with these settings may miss, what the answer leaves out, and what the
   * sinks of the trials could not do.
   */
  List<String> warnings();
}
