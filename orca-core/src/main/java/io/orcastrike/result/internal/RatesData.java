package io.orcastrike.result.internal;

import io.orcastrike.result.Rates;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** The implementation of {@link Rates}. */
@RecordBuilder
public record RatesData(
    double seconds,
    OptionalDouble warmUpEnd,
    Map<String, Double> workloadSeconds,
    Map<String, Double> workloadStarts,
    Map<String, Double> workloadUsers,
    Map<String, Double> workloadArrivals,
    Map<String, Map<String, Double>> workloadScenarios,
    OptionalDouble planned,
    OptionalDouble started)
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
    shares.replaceAll((workload, its) -> Collections.unmodifiableMap(new TreeMap<>(its)));
    workloadScenarios = Collections.unmodifiableMap(shares);
  }
}
