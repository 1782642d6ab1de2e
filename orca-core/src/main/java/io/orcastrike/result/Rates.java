package io.orcastrike.result;

import java.util.Map;
import java.util.OptionalDouble;

/**
 * The average rates of the measured load, which excludes warm-up and the wait for iterations that
 * are still running at the end. Every rate in a result uses these times, and those of workloads are
 * added. Without measured load, the rates are empty.
 *
 * <p>Immutable.
 */
public interface Rates {
  /** Returns how long any workload had measured load; 0 if there was none. */
  double seconds();

  /**
   * Returns the second of the run at which the first workload's measured load is to begin, if a
   * warm-up comes before that.
   */
  OptionalDouble warmUpEnd();

  /** Returns how long the measured load of each workload lasted. */
  Map<String, Double> workloadSeconds();

  /** Returns the second of the run at which each late workload started, if it was measured. */
  Map<String, Double> workloadStarts();

  /**
   * Returns the mean number of users that each workload with users planned for its measured load.
   */
  Map<String, Double> workloadUsers();

  /** Returns the mean rate that each workload with arrivals planned for its measured load. */
  Map<String, Double> workloadArrivals();

  /** Returns the planned share of each scenario, 0 to 1, for each workload with measured load. */
  Map<String, Map<String, Double>> workloadScenarios();

  /** Returns the iterations per second that were due. For paced users, that is their pace. */
  OptionalDouble planned();

  /** Returns the iterations per second that started. */
  OptionalDouble started();
}
