package io.orcastrike.result.internal;

import io.orcastrike.result.Rates;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** The implementation of {@link Rates}. */
public record RatesData(
    double seconds,
    Map<String, Double> workloadSeconds,
    Map<String, Double> workloadStarts,
    double planned,
    double started,
    double throughput,
    double requests)
    implements Rates {
  /** The rates of a run without measured load. */
  public static final Rates NONE = new RatesData(0, Map.of(), Map.of(), 0, 0, 0, 0);

  /** Copies the maps. */
  public RatesData {
    workloadSeconds = Collections.unmodifiableMap(new TreeMap<>(workloadSeconds));
    workloadStarts = Collections.unmodifiableMap(new TreeMap<>(workloadStarts));
  }
}
