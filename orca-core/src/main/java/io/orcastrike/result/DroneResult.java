package io.orcastrike.result;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;

/**
 * The result of one drone in the team.
 *
 * <p>Immutable.
 *
 * @param number its index in the team, from 0
 * @param name the display name
 * @param process the id of the drone process, new for each start
 * @param state how it ended
 * @param totals its iterations
 * @param lag microseconds that iterations started late because of the drone, excluding warm-up
 * @param probe microseconds that a virtual thread woken every 10 ms woke late
 * @param startSkewMicros how long after the agreed time its load started, by the leader's clock;
 *     negative if early
 * @param startSkewBoundMicros the skew's error bound, either way: half the shortest round trip used
 *     to compare the clocks
 * @param health the worst per-second values
 * @param results free-form results the test handed back
 * @param warnings problems that affect its numbers
 */
@RecordBuilder
public record DroneResult(
    int number,
    String name,
    String process,
    State state,
    Totals totals,
    Distribution lag,
    Distribution probe,
    long startSkewMicros,
    long startSkewBoundMicros,
    DroneHealth health,
    Map<String, String> results,
    List<String> warnings) {

  /** How a drone ended. */
  public enum State {
    /** All it recorded has arrived, and its totals agree. */
    COMPLETE,
    /** Its data is not complete. */
    INCOMPLETE
  }

  /** Copies the collections. */
  public DroneResult {
    results = Map.copyOf(results);
    warnings = List.copyOf(warnings);
  }

  /** Returns how late the drone was at a percentile, in microseconds: starts or wake-ups. */
  public long lagMicros(double percent) {
    return Math.max(lag.percentile(percent), probe.percentile(percent));
  }
}
