package io.orcastrike.result.internal;

import io.orcastrike.result.CheckResult;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Stats;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The implementation of {@link DisruptionResult}. */
@RecordBuilder
public record DisruptionResultData(
    String name,
    Duration start,
    Duration limit,
    State state,
    Optional<Duration> begunAt,
    Optional<Duration> endedAt,
    Optional<String> thrown,
    Optional<Duration> recoveryTime,
    Optional<Duration> minRecoveryTime,
    long failedRequests,
    Optional<Duration> failedFrom,
    Optional<Duration> failedUntil,
    Stats excused,
    List<CheckResult> excusedChecks,
    List<ConnectionResult> excusedConnections,
    Map<String, Long> excusedCounters)
    implements DisruptionResult {
  /** Copies the collections. */
  public DisruptionResultData {
    excusedChecks = List.copyOf(excusedChecks);
    excusedConnections = List.copyOf(excusedConnections);
    excusedCounters = Collections.unmodifiableMap(new TreeMap<>(excusedCounters));
  }

  /** Returns a builder with the required values set. The rest is empty or zero. */
  public static DisruptionResultDataBuilder builder(
      String name, Duration start, Duration limit, State state) {
    return DisruptionResultDataBuilder.builder()
        .name(name)
        .start(start)
        .limit(limit)
        .state(state)
        .excused(StatsData.NONE);
  }
}
