package io.orcastrike.report.compare;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Stats.Kind;
import io.orcastrike.result.internal.LoadPeriod;
import io.orcastrike.result.internal.StatsData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** Collects the results of a simulated run or a part of it, and builds their tree. */
final class Tally {
  private record Part(Kind kind, String name) {}

  private record Span(int from, int to) {}

  private final Map<Part, Tally> parts = new LinkedHashMap<>();
  private final Map<Integer, Span> spans = new TreeMap<>();
  private final Map<Span, DistributionBuilder> successes = new LinkedHashMap<>();
  private final Map<String, Tally> workloads = new LinkedHashMap<>();
  final DistributionBuilder failures = new DistributionBuilder();
  long interrupted;
  long afterLoad;
  long succeededInLoad;
  double pausedSeconds;

  Tally part(Kind kind, String name) {
    return parts.computeIfAbsent(new Part(kind, name), _ -> new Tally());
  }

  /** Returns a workload's part of a scenario. A scenario without any belongs to all workloads. */
  Tally workload(String name) {
    return workloads.computeIfAbsent(name, _ -> new Tally());
  }

  /** Returns the times of the successes in some seconds, to add to. */
  DistributionBuilder successes(int from, int to) {
    return successes.computeIfAbsent(
        spans.computeIfAbsent(from, _ -> new Span(from, to)), _ -> new DistributionBuilder());
  }

  /** Returns the tree of a run whose load lasted so long. */
  Stats build(double seconds, Set<String> names) {
    List<LoadPeriod> periods =
        names.stream().map(name -> new LoadPeriod(name, 0, seconds)).toList();
    return StatsData.run(children(periods));
  }

  private List<Stats> children(List<LoadPeriod> periods) {
    List<Stats> children = new ArrayList<>();
    parts.forEach((part, tally) -> children.add(tally.node(part, periods)));
    return children;
  }

  private Stats node(Part part, List<LoadPeriod> periods) {
    if (part.kind == Kind.SCENARIO) {
      Map<String, Stats> shares = new TreeMap<>();
      List<LoadPeriod> own =
          periods.stream().filter(each -> workloads.containsKey(each.workload())).toList();
      own.forEach(
          each -> shares.put(each.workload(), workload(each.workload()).node(part, List.of(each))));
      return StatsData.toBuilder(
              StatsData.scenario(part.name, children(own.isEmpty() ? periods : own)))
          .byWorkload(own.size() > 1 ? shares : Map.of())
          .build();
    }
    DistributionBuilder all = new DistributionBuilder();
    List<Stats.Point> points = new ArrayList<>();
    for (Span span : spans.values()) {
      Distribution times = successes.get(span).build();
      all.add(times);
      points.add(new Stats.Point(span.from, span.to, times.count(), 0, times));
    }
    return StatsData.builder(part.kind, part.name)
        .succeeded(all.count())
        .failed(failures.count())
        .interrupted(interrupted)
        .afterLoad(afterLoad)
        .periods(periods)
        .served(
            LoadPeriod.seconds(periods) > 0
                ? OptionalLong.of(succeededInLoad)
                : OptionalLong.empty())
        .timesMicros(all.build())
        .failureTimesMicros(failures.build())
        .paused(Duration.ofMillis(Math.round(1e3 * pausedSeconds)))
        .points(points)
        .children(children(periods))
        .build();
  }
}
