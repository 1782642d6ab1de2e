package io.orcastrike.core.internal.metrics;

import io.orcastrike.core.internal.metrics.MetricsSnapshot.Connections;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.ConnectionResult.Reason;
import io.orcastrike.result.IterationEvent.Connection;
import io.orcastrike.result.IterationEvent.Connection.State;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.ConnectionResultData;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Sums what happened to sockets and streams, on a drone or at the leader.
 *
 * <p>Safe for use by many threads; {@link #cut} by one.
 */
public final class ConnectionAggregator {
  private static final Comparator<Reason> ORDER =
      Comparator.comparing((Reason each) -> !each.lost())
          .thenComparing(each -> each.text().equals(Stats.OTHER))
          .thenComparingLong(each -> -each.count())
          .thenComparing(Reason::text);

  private final Map<Key, Long> counts = new ConcurrentHashMap<>();

  private record Key(String scenario, Connection event) {}

  /** Adds a count whose texts have passed a {@link ConnectionLimit}. */
  public void add(Connections part) {
    counts.merge(new Key(part.scenario(), part.event()), part.count(), Long::sum);
  }

  /** Takes what was added since the last cut. */
  public List<Connections> cut() {
    List<Connections> taken = sums();
    taken.forEach(part -> add(new Connections(part.scenario(), part.event(), -part.count())));
    return taken;
  }

  List<Connections> sums() {
    return counts.entrySet().stream()
        .filter(each -> each.getValue() > 0)
        .map(each -> new Connections(each.getKey().scenario, each.getKey().event, each.getValue()))
        .toList();
  }

  List<ConnectionResult> results() {
    return sums().stream()
        .collect(Collectors.groupingBy(each -> List.of(each.scenario(), each.event().protocol())))
        .values()
        .stream()
        .map(ConnectionAggregator::result)
        .sorted(
            Comparator.comparing(ConnectionResult::scenario)
                .thenComparing(ConnectionResult::protocol))
        .toList();
  }

  private static ConnectionResult result(List<Connections> parts) {
    List<Reason> reasons =
        parts.stream()
            .filter(each -> each.event().state() != State.OPENED)
            .map(
                each ->
                    new Reason(
                        each.event().state() == State.LOST, each.event().reason(), each.count()))
            .sorted(ORDER)
            .toList();
    long ended = count(parts, State.ENDED);
    long lost = count(parts, State.LOST);
    // The snapshot in which they were opened may be missing.
    long opened = Math.max(count(parts, State.OPENED), ended + lost);
    Connections any = parts.getFirst();
    return new ConnectionResultData(
        any.scenario(), any.event().protocol(), opened, ended, lost, reasons);
  }

  private static long count(List<Connections> parts, State state) {
    return parts.stream()
        .filter(each -> each.event().state() == state)
        .mapToLong(Connections::count)
        .sum();
  }
}
