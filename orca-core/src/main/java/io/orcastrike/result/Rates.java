package io.orcastrike.result;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The average rates of the measured load, which excludes warm-up, pauses of the run and the wait
 * for iterations that are still running at the end. Every rate in a result uses these times.
 *
 * <p>Immutable.
 *
 * @param seconds how long the measured load lasted; 0 if there was none
 * @param workloadSeconds the same for each workload
 * @param planned iterations per second that were due
 * @param started iterations per second that started
 * @param throughput iterations per second, as {@link io.orcastrike.api.Metric#throughput()} defines
 *     it
 */
public record Rates(
    double seconds,
    Map<String, Double> workloadSeconds,
    double planned,
    double started,
    double throughput) {
  /** The rates of a run without measured load. */
  public static final Rates NONE = new Rates(0, Map.of(), 0, 0, 0);

  /** Copies the map. */
  public Rates {
    workloadSeconds = Collections.unmodifiableMap(new TreeMap<>(workloadSeconds));
  }

  /** Converts a count of a workload's iterations or steps to a rate; NaN without measured load. */
  public double perSecond(String workload, long count) {
    double time = workloadSeconds.getOrDefault(workload, 0.0);
    return time > 0 ? count / time : Double.NaN;
  }
}
