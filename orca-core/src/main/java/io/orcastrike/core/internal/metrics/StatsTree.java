package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Stats.Kind;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.StatsDataBuilder;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Arranges series as the tree that thresholds and reports read. It keeps their order.
 *
 * <p>Immutable.
 *
 * @param points of each series over time; may be empty
 */
public record StatsTree(List<SeriesStats> series, Map<SeriesKey, List<Stats.Point>> points) {
  /** A node within its scenario. */
  private record Place(Kind kind, String parent, String name) {
    static Place of(SeriesKey key) {
      Kind kind =
          switch (key.kind()) {
            case ITERATION -> Kind.ITERATIONS;
            case REQUEST, UNTIMED -> key.step().isEmpty() ? Kind.UNNAMED : Kind.REQUEST;
            case GROUP -> Kind.GROUP;
            case PHASE -> Kind.PHASE;
          };
      return new Place(kind, key.parent(), key.step());
    }

    /** Tells whether this belongs directly below a node. A phase may also be that of a group. */
    boolean isIn(Place other) {
      return !parent.isEmpty()
          && parent.equals(other.name)
          && (other.kind == Kind.GROUP || (other.kind == Kind.REQUEST && kind == Kind.PHASE));
    }
  }

  /** Creates a tree without points. */
  public StatsTree(List<SeriesStats> series) {
    this(series, Map.of());
  }

  /**
   * Returns the figures of the measured load.
   *
   * @param seconds by workload, how long that lasted
   */
  public Stats measured(ToDoubleFunction<String> seconds) {
    return run(false, seconds);
  }

  /**
   * Returns the figures of the warm-up.
   *
   * @param seconds by workload, how long that lasted
   */
  public Stats warmUp(ToDoubleFunction<String> seconds) {
    return run(true, seconds);
  }

  private Stats run(boolean warmUp, ToDoubleFunction<String> seconds) {
    Map<String, Map<Place, List<Stats>>> scenarios = new LinkedHashMap<>();
    for (SeriesStats each : series) {
      SeriesKey key = each.key();
      // What began in the warm-up and ended later counts there, but adds to the later throughput.
      long ended = warmUp ? each.count() - each.duringLoad() - each.afterLoad() : each.duringLoad();
      long successes = key.isServed() ? ended : 0;
      if (key.warmUp() == warmUp || (!warmUp && successes > 0)) {
        double time = seconds.applyAsDouble(key.workload());
        Stats leaf =
            (key.warmUp() == warmUp ? figures(each) : StatsData.builder(Kind.REQUEST, ""))
                .throughput(time > 0 ? OptionalDouble.of(successes / time) : OptionalDouble.empty())
                .build();
        scenarios
            .computeIfAbsent(key.scenario(), first -> new LinkedHashMap<>())
            .computeIfAbsent(Place.of(key), first -> new ArrayList<>())
            .add(leaf);
      }
    }
    return StatsData.run(
        scenarios.entrySet().stream()
            .map(each -> StatsData.scenario(each.getKey(), parts(each.getValue())))
            .toList());
  }

  private StatsDataBuilder figures(SeriesStats part) {
    Distribution times =
        part.key().kind() == SeriesKey.Kind.UNTIMED ? Distribution.EMPTY : part.times();
    StatsDataBuilder figures =
        StatsData.builder(Kind.REQUEST, "")
            .afterLoad(part.afterLoad())
            .paused(Duration.of(part.pausedMicros(), ChronoUnit.MICROS))
            .statuses(part.statuses())
            .sentBytes(part.sentBytes())
            .receivedBytes(part.receivedBytes())
            .points(points.getOrDefault(part.key(), List.of()));
    return switch (part.key().outcome()) {
      case SUCCEEDED -> figures.succeeded(part.count()).times(times);
      case FAILED -> figures.failed(part.count()).timeouts(part.timeouts()).failureTimes(times);
      case INTERRUPTED -> figures.interrupted(part.count());
    };
  }

  /**
   * Returns the parts of a scenario, and empties the map. A step whose parent has not ended gets an
   * empty one.
   */
  private static List<Stats> parts(Map<Place, List<Stats>> left) {
    List<Stats> parts = take(left, place -> place.parent.isEmpty());
    while (!left.isEmpty()) {
      Place first = outermost(left.keySet());
      Place parent =
          new Place(first.kind == Kind.PHASE ? Kind.REQUEST : Kind.GROUP, "", first.parent);
      parts.add(node(parent, List.of(), left));
    }
    return parts;
  }

  /** Returns a place whose parent is not among them, or any if they form a circle. */
  private static Place outermost(Set<Place> places) {
    return places.stream()
        .filter(place -> places.stream().noneMatch(place::isIn))
        .findFirst()
        .orElseGet(() -> places.iterator().next());
  }

  /** A series names only its parent, so a group that is used in two places has its steps once. */
  private static List<Stats> take(Map<Place, List<Stats>> left, Predicate<Place> selected) {
    Map<Place, List<Stats>> taken = new LinkedHashMap<>();
    left.keySet().stream()
        .filter(selected)
        .toList()
        .forEach(place -> taken.put(place, left.remove(place)));
    List<Stats> nodes = new ArrayList<>();
    taken.forEach((place, leaves) -> nodes.add(node(place, leaves, left)));
    return nodes;
  }

  private static Stats node(Place place, List<Stats> leaves, Map<Place, List<Stats>> left) {
    // Steps first, so that a request gets its phases before a group of the same name does.
    List<Stats> children = take(left, other -> other.kind != Kind.PHASE && other.isIn(place));
    children.addAll(take(left, other -> other.isIn(place)));
    return StatsData.sum(place.kind, place.name, leaves).children(children).build();
  }
}
