package io.orcastrike.core.internal.metrics;

import io.orcastrike.core.internal.metrics.MetricsSnapshot.Connections;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.ConnectionResult.Reason;
import io.orcastrike.result.IterationEvent.Connection;
import io.orcastrike.result.IterationEvent.Connection.State;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.ConnectionResultData;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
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

  private final Map<Key, Connections> sums = new ConcurrentHashMap<>();

  private record Key(String scenario, Connection event) {}

  /** Adds a count whose texts have passed a {@link ConnectionLimit}. */
  public void add(Connections part) {
    if (part.count() > 0 || part.openMicros() > 0) {
      sums.merge(new Key(part.scenario(), part.event()), part, Connections::plus);
    }
  }

  /** Takes what was added since the last cut. */
  public List<Connections> cut() {
    return List.copyOf(sums.keySet()).stream().map(sums::remove).toList();
  }

  /** Returns the results without their means. */
  List<ConnectionResult> results() {
    return results(_ -> Duration.ZERO);
  }

  List<ConnectionResult> results(Function<String, Duration> loadTimeOfScenario) {
    return sums.values().stream()
        .collect(Collectors.groupingBy(each -> List.of(each.scenario(), each.event().protocol())))
        .values()
        .stream()
        .map(parts -> result(parts, loadTimeOfScenario.apply(parts.getFirst().scenario())))
        .filter(each -> each.opened() > 0)
        .sorted(
            Comparator.comparing(ConnectionResult::scenario)
                .thenComparing(ConnectionResult::protocol))
        .toList();
  }

  private static ConnectionResult result(List<Connections> parts, Duration loadTime) {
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
    double openMicros = parts.stream().mapToDouble(Connections::openMicros).sum();
    long loadMicros = TimeUnit.MICROSECONDS.convert(loadTime);
    OptionalDouble meanOpen =
        loadMicros > 0 ? OptionalDouble.of(openMicros / loadMicros) : OptionalDouble.empty();
    Connections any = parts.getFirst();
    return new ConnectionResultData(
        any.scenario(), any.event().protocol(), opened, ended, lost, meanOpen, reasons);
  }

  private static long count(List<Connections> parts, State state) {
    return parts.stream()
        .filter(each -> each.event().state() == state)
        .mapToLong(Connections::count)
        .sum();
  }
}
