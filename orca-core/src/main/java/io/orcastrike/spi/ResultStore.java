package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Stores the results of a run, and decides its outcome. A run has at most one store, which is
 * usually the {@code ResultFiles} of orca-report. A store that only names a folder keeps just the
 * run's intervals.
 *
 * <p>The leader calls {@link #saveDraft} and {@link #conclude} on other threads, and interrupts
 * each after 60 seconds. A terminated run waits for them too, so they should not depend on a
 * network.
 */
public interface ResultStore {

  /**
   * Returns the folder of a run. The leader writes the intervals there, and its journal to the
   * subfolder {@code private}, which only this user can access. That subfolder is removed once the
   * result is saved. If the disk fills up, the run continues without its journal.
   */
  Path folder(String runId);

  /**
   * Returns the old build that this store compares a run with; by default there is none. If there
   * is one, the run is a pair: the same test also runs against that build, at the same time.
   */
  @Experimental
  default Optional<Pairing> pairing() {
    return Optional.empty();
  }

  /**
   * The old build's side of a pair.
   *
   * @param parameters replace those of the run, for the old build; not empty
   * @param listener gets the report of the old build's run, before the store saves anything
   */
  @Experimental
  record Pairing(Map<String, String> parameters, Consumer<RunReport> listener) {
    /** Copies the map. */
    public Pairing {
      parameters = Map.copyOf(parameters);
    }
  }

  /** Saves a preliminary result. Called if the sinks have not finished within 5 seconds. */
  @Experimental
  default void saveDraft(RunReport report, Deliveries soFar) {}

  /**
   * Saves the result in place of any draft, and returns the outcome of the run. If this throws an
   * exception, the run is not completed.
   */
  @Experimental
  default RunOutcome conclude(RunReport report, Deliveries deliveries) {
    return report.outcome(deliveries);
  }
}
