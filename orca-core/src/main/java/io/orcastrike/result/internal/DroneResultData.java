package io.orcastrike.result.internal;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.IterationTotals;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** The implementation of {@link DroneResult}. */
@RecordBuilder
public record DroneResultData(
    int number,
    String name,
    String process,
    Optional<String> orcaVersion,
    State state,
    IterationTotals iterationTotals,
    long requests,
    long failedRequests,
    Distribution requestTimesMicros,
    Distribution lagMicros,
    Distribution wakeUpLagMicros,
    OptionalLong startSkewMicros,
    OptionalLong startSkewBoundMicros,
    Optional<DroneHealth> health,
    Map<String, List<String>> setup,
    Map<String, String> results,
    List<String> warnings)
    implements DroneResult {
  /** Copies the collections. */
  public DroneResultData {
    setup =
        setup.entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    Map.Entry::getKey, each -> List.copyOf(each.getValue())));
    results = Map.copyOf(results);
    warnings = List.copyOf(warnings);
  }

  /** Returns a builder that begins with the values of another. */
  public static DroneResultDataBuilder toBuilder(DroneResult from) {
    return DroneResultDataBuilder.builder((DroneResultData) from);
  }

  @Override
  public Optional<Duration> startSkew() {
    return Durations.ofMicros(startSkewMicros);
  }

  @Override
  public Optional<Duration> startSkewBound() {
    return Durations.ofMicros(startSkewBoundMicros);
  }
}
