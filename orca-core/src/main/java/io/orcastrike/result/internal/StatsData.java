package io.orcastrike.result.internal;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Stats;
import io.orcastrike.shaded.jackson.annotation.JsonPropertyOrder;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The implementation of {@link Stats}, and the only place where its figures are added up.
 *
 * @param served the successes that ended during the periods; empty if no time has passed in them
 * @param periods when the workloads that recorded these figures had load
 * @param byWorkload the part of each workload in a scenario that several share; otherwise empty
 */
@RecordBuilder
@JsonPropertyOrder({"kind", "name", "count", "errorRate", "throughput"})
@com.fasterxml.jackson.annotation.JsonPropertyOrder({
  "kind",
  "name",
  "count",
  "errorRate",
  "throughput"
})
public record StatsData(
    Stats.Kind kind,
    String name,
    long succeeded,
    long failed,
    long timeouts,
    long interrupted,
    long afterLoad,
    OptionalLong served,
    Distribution timesMicros,
    Distribution failureTimesMicros,
    Duration paused,
    Map<String, Long> statuses,
    long sentBytes,
    long receivedBytes,
    List<Stats.Point> points,
    List<LoadPeriod> periods,
    List<Stats> children,
    Map<String, Stats> byWorkload)
    implements Stats {
  private static final Duration NOTABLE_WAIT = Duration.ofMillis(100);

  /** What stands between the names of a request and its phase. */
  public static final String BEFORE_PHASE = " > ";

  /** The figures of a run in which nothing was recorded. */
  public static final Stats NONE = builder(Kind.RUN, "").build();

  /** Copies the collections. */
  public StatsData {
    statuses = Collections.unmodifiableMap(new TreeMap<>(statuses));
    points = List.copyOf(points);
    periods = List.copyOf(periods);
    children = List.copyOf(children);
    byWorkload = Collections.unmodifiableMap(new TreeMap<>(byWorkload));
  }

  /** Returns a builder of figures without anything recorded. */
  public static StatsDataBuilder builder(Kind kind, String name) {
    return StatsDataBuilder.builder()
        .kind(kind)
        .name(name)
        .timesMicros(Distribution.EMPTY)
        .failureTimesMicros(Distribution.EMPTY)
        .paused(Duration.ZERO);
  }

  /** Returns a builder that begins with the values of another. */
  public static StatsDataBuilder toBuilder(Stats from) {
    return StatsDataBuilder.builder(data(from));
  }

  /** Returns a run with the sum of its scenarios. */
  public static Stats run(List<Stats> scenarios) {
    return sum(Kind.RUN, "", scenarios).children(scenarios).build();
  }

  /** Returns a scenario with the sum of the requests among its parts, at any depth. */
  public static Stats scenario(String name, List<Stats> children) {
    List<Stats> requests =
        children.stream()
            .flatMap(StatsData::nodes)
            .filter(each -> each.kind() == Kind.REQUEST || each.kind() == Kind.UNNAMED)
            .toList();
    return sum(Kind.SCENARIO, name, requests).children(children).build();
  }

  /** Returns the sum of a run's measured figures and those that disruptions excused. */
  public static Stats withExcused(Stats measured, List<DisruptionResult> disruptions) {
    List<Stats> trees = new ArrayList<>(List.of(measured));
    disruptions.forEach(each -> trees.add(each.excused()));
    return sumTrees(trees);
  }

  private static Stats sumTrees(List<Stats> trees) {
    Stats first = trees.getFirst();
    if (trees.size() == 1) {
      return first;
    }
    Map<Map.Entry<Kind, String>, List<Stats>> children =
        trees.stream()
            .flatMap(each -> each.children().stream())
            .collect(
                Collectors.groupingBy(
                    each -> Map.entry(each.kind(), each.name()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return sum(first.kind(), first.name(), trees)
        .children(children.values().stream().map(StatsData::sumTrees).toList())
        .build();
  }

  /** Begins the sum of some figures, without their children. */
  public static StatsDataBuilder sum(Kind kind, String name, List<Stats> parts) {
    if (parts.size() == 1 && parts.getFirst().points().isEmpty()) { // most steps, each second
      return toBuilder(parts.getFirst())
          .kind(kind)
          .name(name)
          .children(List.of())
          .byWorkload(Map.of());
    }
    Map<String, Long> statuses = new HashMap<>();
    parts.forEach(
        part ->
            part.statuses().forEach((status, count) -> statuses.merge(status, count, Long::sum)));
    List<LoadPeriod> periods =
        parts.stream().flatMap(part -> data(part).periods.stream()).distinct().toList();
    OptionalLong served =
        parts.stream().flatMapToLong(part -> data(part).served.stream()).reduce(Long::sum);
    return builder(kind, name)
        .succeeded(total(parts, Stats::succeeded))
        .failed(total(parts, Stats::failed))
        .timeouts(total(parts, Stats::timeouts))
        .interrupted(total(parts, Stats::interrupted))
        .afterLoad(total(parts, Stats::afterLoad))
        .periods(periods)
        .served(served)
        .timesMicros(merge(parts, Stats::timesMicros))
        .failureTimesMicros(merge(parts, Stats::failureTimesMicros))
        .paused(parts.stream().map(Stats::paused).reduce(Duration.ZERO, Duration::plus))
        .statuses(statuses)
        .sentBytes(total(parts, Stats::sentBytes))
        .receivedBytes(total(parts, Stats::receivedBytes))
        .points(sumPoints(parts.stream().flatMap(part -> part.points().stream())));
  }

  /** Adds up the points that begin in the same second, and returns them in order. */
  public static List<Point> sumPoints(Stream<Point> points) {
    return points
        .collect(Collectors.groupingBy(Point::fromSecond, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(
            same ->
                new Point(
                    same.getFirst().fromSecond(),
                    same.getFirst().toSecond(),
                    total(same, Point::succeeded),
                    total(same, Point::failed),
                    merge(same, Point::timesMicros)))
        .toList();
  }

  /** Returns a tree without its figures over time. */
  public static Stats withoutPoints(Stats root) {
    return toBuilder(root)
        .points(List.of())
        .children(root.children().stream().map(StatsData::withoutPoints).toList())
        .build();
  }

  private static StatsData data(Stats stats) {
    return (StatsData) stats;
  }

  private static <T> long total(List<T> parts, ToLongFunction<T> figure) {
    return parts.stream().mapToLong(figure).sum();
  }

  private static <T> Distribution merge(List<T> parts, Function<T, Distribution> times) {
    List<Distribution> all = parts.stream().map(times).filter(each -> !each.isEmpty()).toList();
    if (all.size() == 1) {
      return all.getFirst();
    }
    DistributionBuilder sum = new DistributionBuilder();
    all.forEach(sum::add);
    return sum.build();
  }

  /** Returns a node and all below it, each followed by its own parts. */
  public static Stream<Stats> nodes(Stats root) {
    List<Stats> nodes = new ArrayList<>();
    visit(root, nodes::add);
    return nodes.stream();
  }

  /** Nested streams would be too slow, since a run may search for each of 1,000 names. */
  private static void visit(Stats root, Consumer<Stats> action) {
    action.accept(root);
    for (Stats child : root.children()) {
      visit(child, action);
    }
  }

  /** Tells whether a group spends notable time outside its steps, as a poll does. */
  public static boolean outlastsItsSteps(Stats group) {
    Duration own =
        group.children().stream()
            .filter(each -> each.kind() != Stats.Kind.PHASE)
            .map(StatsData::totalTime)
            .reduce(totalTime(group), Duration::minus);
    return own.compareTo(NOTABLE_WAIT.multipliedBy(group.succeeded())) > 0;
  }

  private static Duration totalTime(Stats step) {
    return step.mean().orElse(Duration.ZERO).multipliedBy(step.succeeded());
  }

  /**
   * Returns the part of a run that a metric looks at. For each request, that is the request that
   * the selector names.
   */
  public static Stats select(Stats run, Selector of) {
    Stats within = of.scenario().map(run::scenario).orElse(run);
    return switch (of.scope()) {
      case REQUESTS -> within;
      case STEP -> within.step(of.step().orElseThrow());
      case EACH_REQUEST -> find(nodes(within), Kind.REQUEST, of.step().orElseThrow());
      case ITERATIONS -> within.iterations();
    };
  }

  @Override
  @DerivedProperty
  public long count() {
    return Stats.super.count();
  }

  @Override
  @DerivedProperty
  public OptionalDouble errorRate() {
    return Stats.super.errorRate();
  }

  @Override
  @DerivedProperty
  public OptionalDouble throughput() {
    return served.stream().mapToDouble(count -> count / LoadPeriod.divisor(periods)).findAny();
  }

  @Override
  public Duration loadTime() {
    return Durations.ofSeconds(LoadPeriod.seconds(periods));
  }

  @Override
  public Stats workload(String wanted) {
    List<Stats> its =
        scenarios()
            .filter(each -> workloadNames(each).anyMatch(wanted::equals))
            .map(each -> withoutPoints(data(each).byWorkload.getOrDefault(wanted, each)))
            .toList();
    return sum(Kind.WORKLOAD, wanted, its).children(its).build();
  }

  @Override
  public List<Stats> workloads() {
    return scenarios()
        .flatMap(StatsData::workloadNames)
        .distinct()
        .sorted()
        .map(this::workload)
        .toList();
  }

  private static Stream<String> workloadNames(Stats scenario) {
    return nodes(scenario).flatMap(node -> data(node).periods.stream()).map(LoadPeriod::workload);
  }

  private Stream<Stats> scenarios() {
    return Stream.concat(Stream.of(this), children.stream())
        .filter(each -> each.kind() == Kind.SCENARIO);
  }

  @Override
  public Stats scenario(String wanted) {
    return find(scenarios(), Kind.SCENARIO, wanted);
  }

  @Override
  public Stats iterations() {
    return kind == Kind.ITERATIONS
        ? this
        : find(scenarios().flatMap(parent -> parent.children().stream()), Kind.ITERATIONS, "");
  }

  @Override
  public Stats step(String wanted) {
    return joinSteps(wanted, outerSteps(this, wanted::equals));
  }

  /** Returns {@link #step} of every name at once. */
  public static Map<String, Stats> steps(Stats within) {
    Map<String, Stats> steps = new HashMap<>();
    outerSteps(within, _ -> true).stream()
        .collect(Collectors.groupingBy(Stats::name))
        .forEach((name, found) -> steps.put(name, joinSteps(name, found)));
    return steps;
  }

  /** Returns the steps below a node, except those directly inside a step of the same name. */
  private static List<Stats> outerSteps(Stats within, Predicate<String> isWanted) {
    List<Stats> steps = new ArrayList<>();
    visit(
        within,
        parent -> {
          for (Stats child : parent.children()) {
            String name = child.name();
            if (isWanted.test(name) && isStep(child, name) && !isStep(parent, name)) {
              steps.add(child);
            }
          }
        });
    return steps;
  }

  private static Stats joinSteps(String name, List<Stats> found) {
    return join(found.isEmpty() ? Kind.REQUEST : found.getFirst().kind(), name, found);
  }

  private static boolean isStep(Stats node, String name) {
    return node.kind() != Kind.WORKLOAD
        && node.kind() != Kind.SCENARIO
        && !name.isEmpty()
        && node.name().equals(name);
  }

  @Override
  public List<Stats> requests() {
    Map<String, List<Stats>> byName =
        nodes(this)
            .filter(each -> each.kind() == Kind.REQUEST)
            .collect(Collectors.groupingBy(Stats::name, LinkedHashMap::new, Collectors.toList()));
    return byName.entrySet().stream()
        .map(each -> join(Kind.REQUEST, each.getKey(), each.getValue()))
        .toList();
  }

  private static Stats find(Stream<Stats> among, Kind kind, String name) {
    return join(
        kind, name, among.filter(each -> each.kind() == kind && each.name().equals(name)).toList());
  }

  private static Stats join(Kind kind, String name, List<Stats> found) {
    return found.size() == 1
        ? found.getFirst()
        : sum(kind, name, found)
            .children(found.stream().flatMap(each -> each.children().stream()).toList())
            .build();
  }

  @Override
  public Stats includingFailures() {
    Map<String, Stats> parts = new HashMap<>(byWorkload);
    parts.replaceAll((_, part) -> part.includingFailures());
    return toBuilder(this)
        .byWorkload(parts)
        .timesMicros(timesMicros.plus(failureTimesMicros))
        .failureTimesMicros(Distribution.EMPTY)
        .children(children.stream().map(Stats::includingFailures).toList())
        .build();
  }
}
