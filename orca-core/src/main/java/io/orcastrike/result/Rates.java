package io.orcastrike.result;

import java.util.Map;

/**
 * The average rates of the measured load, which excludes warm-up and the wait for iterations that
 * are still running at the end. Every rate in a result uses these times.
 *
 * <p>Immutable.
 */
public interface Rates {
  /** Returns how long any workload had measured load; 0 if there was none. */
  double seconds();

  /** Returns how long the measured load of each workload lasted. */
  Map<String, Double> workloadSeconds();

  /** Returns the second of the run at which each late workload started, if it was measured. */
  Map<String, Double> workloadStarts();

  /** Returns the iterations per second that were due. */
  double planned();

  /** Returns the iterations per second that started. */
  double started();

  /**
   * Returns the iterations per second, as {@link io.orcastrike.api.Metric#throughput()} defines it.
   */
  double throughput();

  /** Returns the requests per second that succeeded and ended within the measured load. */
  double requests();

  /** Converts a count of a workload's iterations or steps to a rate; NaN without measured load. */
  default double perSecond(String workload, long count) {
    double time = workloadSeconds().getOrDefault(workload, 0.0);
    return time > 0 ? count / time : Double.NaN;
  }
}
