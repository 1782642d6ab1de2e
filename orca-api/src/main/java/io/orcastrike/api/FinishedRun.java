package io.orcastrike.api;

import java.util.Map;

/**
 * A run whose load has ended, as a {@linkplain Ledger.Reader ledger's reader} or a {@linkplain
 * Plan.Builder#finalCheck final check} sees it.
 *
 * <p>Safe for use by many threads.
 *
 * @param runId the same as {@link DroneContext#runId()}
 * @param prefix the start of the id of every {@linkplain Iteration#write write} in this run: ten
 *     lower-case letters and a hyphen or, if a ledger {@linkplain Ledger#usingUuids uses UUIDs},
 *     the first two groups of a UUID with their hyphens
 * @param parameters the run's parameters
 * @param values what {@link LoadTest#setUp} returned
 */
@Experimental
public record FinishedRun(
    String runId, String prefix, Parameters parameters, Map<String, String> values) {
  /** Copies the values. */
  public FinishedRun {
    values = Map.copyOf(values);
  }
}
