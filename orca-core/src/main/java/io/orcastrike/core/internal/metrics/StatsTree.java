package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Stats.Kind;
import io.orcastrike.result.internal.LoadPeriod;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.StatsDataBuilder;
import io.orcastrike.result.internal.period.ExcusedPeriods;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Arranges series as the tree that thresholds and reports read. It keeps their order.
 *
 * <p>Immutable.
 *
 * @param points of each series over time; may be empty
 */
public record StatsTree(List<SeriesStats> series, Map<SeriesKey, List<Stats.Point>> points) {
  /** A node within its scenario. */
  private record NodeKey(Kind kind, String parent, String name) {
    static NodeKey of(SeriesKey key) {
      Kind kind =
          switch (key.kind()) {
            case ITERATION -> Kind.ITERATIONS;
            case REQUEST, UNTIMED -> key.step().isEmpty() ? Kind.UNNAMED : Kind.REQUEST;
            case GROUP -> Kind.GROUP;
            case PHASE -> Kind.PHASE;
          };
      return new NodeKey(kind, key.parent(), key.step());
    }

    /** Tells whether this belongs directly below a node. A phase may also be that of a group. */
    boolean isIn(NodeKey other) {
      return !parent.isEmpty()
          && parent.equals(other.name)
          && (other.kind == Kind.GROUP || (other.kind == Kind.REQUEST && kind == Kind.PHASE));
    }
  }

  /** The figures of one series. */
  private record Leaf(String workload, NodeKey nodeKey, Stats figures) {}

  /** Creates a tree without points. */
  public StatsTree(List<SeriesStats> series) {
    this(series, Map.of());
  }

  /**
   * Returns the figures of the measured load.
   *
   * @param periods by workload, when that was
   */
  public Stats measured(Function<String, LoadPeriod> periods) {
    return measured(periods, ExcusedPeriods.NONE);
  }

  /** Returns the figures of a measured load whose series lack the excused periods. */
  public Stats measured(Function<String, LoadPeriod> periods, ExcusedPeriods excused) {
    return run(false, periods.andThen(period -> period.without(excused)));
  }

  /** Returns the figures of a measured load that lasted equally long for all workloads. */
  public Stats measured(double seconds) {
    return measured(workload -> new LoadPeriod(workload, 0, seconds));
  }

  /** Returns the figures of one second of measured load, without telling the workloads apart. */
  Stats second() {
    return measured(_ -> new LoadPeriod("", 0, 1));
  }

  /**
   * Returns the figures of the warm-up.
   *
   * @param periods by workload, when that was
   */
  public Stats warmUp(Function<String, LoadPeriod> periods) {
    return run(true, periods.andThen(List::of));
  }

  /** Returns the figures of a warm-up that lasted equally long for all workloads. */
  public Stats warmUp(double seconds) {
    return warmUp(workload -> new LoadPeriod(workload, 0, seconds));
  }

  private Stats run(boolean warmUp, Function<String, List<LoadPeriod>> periods) {
    Map<String, List<Leaf>> scenarios = new LinkedHashMap<>();
    for (SeriesStats each : series) {
      SeriesKey key = each.key();
      // What began in the warm-up and ended later counts there, but adds to the later throughput.
      long ended = warmUp ? each.count() - each.duringLoad() - each.afterLoad() : each.duringLoad();
      long successes = key.isServed() ? ended : 0;
      if (key.warmUp() == warmUp || (!warmUp && successes > 0)) {
        List<LoadPeriod> period = periods.apply(key.workload());
        Stats leaf =
            (key.warmUp() == warmUp ? figures(each) : StatsData.builder(Kind.REQUEST, ""))
                .periods(period)
                .served(
                    LoadPeriod.seconds(period) > 0
                        ? OptionalLong.of(successes)
                        : OptionalLong.empty())
                .build();
        scenarios
            .computeIfAbsent(key.scenario(), _ -> new ArrayList<>())
            .add(new Leaf(period.getFirst().workload(), NodeKey.of(key), leaf));
      }
    }
    return StatsData.run(
        scenarios.entrySet().stream()
            .map(each -> scenario(each.getKey(), each.getValue()))
            .toList());
  }

  /** Only a scenario that workloads share needs a tree for each of them. */
  private static Stats scenario(String name, List<Leaf> leaves) {
    Map<NodeKey, List<Stats>> places = new LinkedHashMap<>();
    leaves.forEach(
        leaf -> places.computeIfAbsent(leaf.nodeKey, _ -> new ArrayList<>()).add(leaf.figures));
    Map<String, List<Leaf>> workloads =
        leaves.stream().collect(Collectors.groupingBy(Leaf::workload));
    Map<String, Stats> shared = new HashMap<>();
    if (workloads.size() > 1) {
      workloads.forEach(
          (workload, its) -> shared.put(workload, StatsData.withoutPoints(scenario(name, its))));
    }
    return StatsData.toBuilder(StatsData.scenario(name, new Nesting(places).parts()))
        .byWorkload(shared)
        .build();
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
      case SUCCEEDED -> figures.succeeded(part.count()).timesMicros(times);
      case FAILED ->
          figures.failed(part.count()).timeouts(part.timeouts()).failureTimesMicros(times);
      case INTERRUPTED -> figures.interrupted(part.count());
    };
  }

  /** Puts each node of a scenario below its parent. */
  private static final class Nesting {
    /** Deeper groups begin anew at the top, since the readers of a tree are recursive. */
    private static final int MAX_DEPTH = 100;

    private final Map<NodeKey, List<Stats>> left;
    private final Map<String, List<NodeKey>> byParent;

    /** Takes the figures of each node. The map is emptied. */
    Nesting(Map<NodeKey, List<Stats>> places) {
      left = places;
      byParent = places.keySet().stream().collect(Collectors.groupingBy(NodeKey::parent));
    }

    /** Returns the parts of the scenario. A step whose parent has not ended gets an empty one. */
    List<Stats> parts() {
      List<Stats> parts = take("", _ -> true, 0);
      while (!left.isEmpty()) {
        for (NodeKey orphan : outermost()) {
          if (left.containsKey(orphan)) {
            Kind kind = orphan.kind == Kind.PHASE ? Kind.REQUEST : Kind.GROUP;
            parts.add(node(new NodeKey(kind, "", orphan.parent), List.of(), 0));
          }
        }
      }
      return parts;
    }

    /** Returns the places whose parent is not among those left, or any if they form a circle. */
    private List<NodeKey> outermost() {
      Map<String, List<NodeKey>> byName =
          left.keySet().stream().collect(Collectors.groupingBy(NodeKey::name));
      List<NodeKey> outermost =
          left.keySet().stream()
              .filter(
                  nodeKey ->
                      byName.getOrDefault(nodeKey.parent, List.of()).stream()
                          .noneMatch(nodeKey::isIn))
              .toList();
      return outermost.isEmpty() ? List.of(left.keySet().iterator().next()) : outermost;
    }

    /** A series names only its parent, so a group that is used in two places has its steps once. */
    private List<Stats> take(String parent, Predicate<NodeKey> selected, int depth) {
      Map<NodeKey, List<Stats>> taken = new LinkedHashMap<>();
      for (NodeKey nodeKey : byParent.getOrDefault(parent, List.of())) {
        if (left.containsKey(nodeKey) && selected.test(nodeKey)) {
          taken.put(nodeKey, left.remove(nodeKey));
        }
      }
      List<Stats> nodes = new ArrayList<>();
      taken.forEach((nodeKey, leaves) -> nodes.add(node(nodeKey, leaves, depth)));
      return nodes;
    }

    private Stats node(NodeKey nodeKey, List<Stats> leaves, int depth) {
      Predicate<NodeKey> isChild = other -> depth < MAX_DEPTH && other.isIn(nodeKey);
      // Steps first, so that a request gets its phases before a group of the same name does.
      List<Stats> children =
          take(nodeKey.name, isChild.and(other -> other.kind != Kind.PHASE), depth + 1);
      children.addAll(take(nodeKey.name, isChild, depth + 1));
      return StatsData.sum(nodeKey.kind, nodeKey.name, leaves).children(children).build();
    }
  }
}
