package io.orcastrike.result.internal;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Rates;
import io.orcastrike.result.WorkloadResult;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * The implementation of {@link Rates}, in the form of {@code result.json}.
 *
 * @param seconds how long any workload had measured load; 0 if there was none
 * @param warmUpEnd the second of the run at which the first workload's measured load is to begin,
 *     if a warm-up comes before that
 * @param workloadSeconds how long the measured load of each workload lasted
 * @param workloadStarts the second of the run at which each late workload started, if it was
 *     measured
 * @param workloadUsers the mean number of users that each workload with users planned for its
 *     measured load
 * @param workloadArrivals the mean rate that each workload with arrivals planned for its measured
 *     load
 * @param workloadScenarios the planned share of each scenario, 0 to 1, for each workload with
 *     measured load
 */
@RecordBuilder
public record RatesData(
    double seconds,
    Optional<Duration> warmUpEnd,
    Map<String, Double> workloadSeconds,
    Map<String, Double> workloadStarts,
    Map<String, Double> workloadUsers,
    Map<String, Double> workloadArrivals,
    Map<String, Map<String, Double>> workloadScenarios,
    OptionalDouble plannedPerSecond,
    OptionalDouble startedPerSecond)
    implements Rates {
  /** The rates of a run without measured load. */
  public static final Rates NONE = RatesDataBuilder.builder().build();

  /** Copies the maps. */
  public RatesData {
    workloadSeconds = Collections.unmodifiableMap(new TreeMap<>(workloadSeconds));
    workloadStarts = Collections.unmodifiableMap(new TreeMap<>(workloadStarts));
    workloadUsers = Collections.unmodifiableMap(new TreeMap<>(workloadUsers));
    workloadArrivals = Collections.unmodifiableMap(new TreeMap<>(workloadArrivals));
    Map<String, Map<String, Double>> shares = new TreeMap<>(workloadScenarios);
    shares.replaceAll((_, its) -> Collections.unmodifiableMap(new TreeMap<>(its)));
    workloadScenarios = Collections.unmodifiableMap(shares);
  }

  @Override
  public Duration loadTime() {
    return Durations.ofSeconds(seconds);
  }

  WorkloadResult workload(String name, IterationTotals totals) {
    return new WorkloadResultData(
        totals,
        Durations.ofSeconds(workloadSeconds.getOrDefault(name, 0.0)),
        Optional.ofNullable(workloadStarts.get(name)).map(Durations::ofSeconds),
        find(workloadUsers, name),
        find(workloadArrivals, name),
        workloadScenarios.getOrDefault(name, Map.of()));
  }

  private static OptionalDouble find(Map<String, Double> figures, String workload) {
    Double figure = figures.get(workload);
    return figure == null ? OptionalDouble.empty() : OptionalDouble.of(figure);
  }
}
