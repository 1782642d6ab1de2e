package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.IterationEvent.Connection.State;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps one drone's lost connections with its own delays, until their second is passed on.
 *
 * <p>Used by one thread at a time.
 */
final class RecentLosses {
  private final Map<Integer, ConnectionAggregator> lost = new HashMap<>();
  private final NavigableMap<Integer, Long> wakeUps = new TreeMap<>();

  void add(int second, MetricsSnapshot snapshot) {
    wakeUps.merge(second, snapshot.drone().wakeUpLag().max().orElse(0), Math::max);
    for (MetricsSnapshot.Connections part : snapshot.connections()) {
      if (part.event().state() == State.LOST) {
        lost.computeIfAbsent(second, _ -> new ConnectionAggregator()).add(part);
      }
    }
  }

  /** Removes and returns the losses of a second. Call once for each, in order. */
  Optional<Second.Losses> release(int second) {
    wakeUps.headMap(second - DelayHistory.AFTEREFFECT_SECONDS, true).clear();
    long frozen = wakeUps.headMap(second, true).values().stream().reduce(0L, Math::max);
    return Optional.ofNullable(lost.remove(second))
        .map(connections -> new Second.Losses(connections.results(), frozen));
  }
}
