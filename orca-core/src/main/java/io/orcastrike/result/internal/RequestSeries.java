package io.orcastrike.result.internal;

import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Selects the series that stand for a run's requests. The report's curve.js has the same rule. */
public final class RequestSeries {
  private RequestSeries() {}

  /**
   * Matches the series of all requests, and the finished iterations of scenarios without steps.
   * Steps that ran only in the warm-up do not count for the measured iterations.
   *
   * @param all the keys of the run so far
   */
  public static Predicate<SeriesKey> among(List<SeriesKey> all) {
    Set<String> withSteps = new HashSet<>();
    Set<String> withMeasuredSteps = new HashSet<>();
    for (SeriesKey key : all) {
      if (key.kind() == SeriesKey.Kind.ALL_REQUESTS) {
        withSteps.add(key.scenario());
        if (!key.warmUp()) {
          withMeasuredSteps.add(key.scenario());
        }
      }
    }
    return key ->
        key.kind() == SeriesKey.Kind.ALL_REQUESTS
            || (key.isIteration()
                && key.outcome() != IterationOutcome.INTERRUPTED
                && !(key.warmUp() ? withSteps : withMeasuredSteps).contains(key.scenario()));
  }
}
