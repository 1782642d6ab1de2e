package io.orcastrike.report.internal.format;

import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Rates;
import io.orcastrike.result.SeriesKey.Kind;
import io.orcastrike.result.SeriesStats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Arranges a run's series as the rows of a table. A scenario or group that never ended gets an
 * empty row, so that its steps have their place.
 *
 * <p>Used once, by one thread.
 */
final class StepTree {
  private final List<SeriesStats> all;
  private final Rates rates;
  private final Map<StepSummary.Key, List<SeriesStats>> series = new HashMap<>();

  /** By scenario and then by the name of their parent, the rows that are not yet placed. */
  private final Map<StepSummary.Key, Map<String, Set<StepSummary.Key>>> scenarios =
      new LinkedHashMap<>();

  private final List<StepSummary> rows = new ArrayList<>();

  /** The series must be in the order of the journeys. */
  StepTree(List<SeriesStats> all, Rates rates) {
    this.all = all;
    this.rates = rates;
    for (SeriesStats each : all) {
      series.computeIfAbsent(StepSummary.Key.of(each.key()), any -> new ArrayList<>()).add(each);
    }
  }

  List<StepSummary> rows() {
    boolean hasSeveral =
        series.keySet().stream().filter(key -> key.kind() == Kind.ALL_REQUESTS).count() > 1;
    all.stream()
        .filter(each -> !each.key().warmUp())
        .map(each -> StepSummary.Key.of(each.key()))
        .filter(key -> hasSeveral || key.kind() != Kind.ALL_REQUESTS)
        .forEach(this::note);
    StepSummary.allRequests(all, rates).ifPresent(rows::add);
    scenarios.forEach(this::addScenario);
    return List.copyOf(rows);
  }

  private void note(StepSummary.Key key) {
    Map<String, Set<StepSummary.Key>> children =
        scenarios.computeIfAbsent(key.iterations(), any -> new LinkedHashMap<>());
    if (key.kind() != Kind.ITERATION) {
      children.computeIfAbsent(key.parent(), any -> new LinkedHashSet<>()).add(key);
    }
  }

  private void addScenario(StepSummary.Key scenario, Map<String, Set<StepSummary.Key>> children) {
    add(scenario, 0);
    addChildren("", true, 1, children);
    while (!children.isEmpty()) {
      String open = children.keySet().iterator().next();
      add(new StepSummary.Key(scenario.workload(), scenario.scenario(), Kind.REQUEST, "", open), 1);
      addChildren(open, true, 2, children);
    }
  }

  /** A series names only its parent, so a group that is used in two places has its steps once. */
  private void addChildren(
      String parent, boolean withSteps, int depth, Map<String, Set<StepSummary.Key>> children) {
    Set<StepSummary.Key> left = children.getOrDefault(parent, new LinkedHashSet<>());
    List<StepSummary.Key> placed =
        left.stream().filter(key -> withSteps || key.kind() == Kind.PHASE).toList();
    placed.forEach(left::remove);
    if (left.isEmpty()) {
      children.remove(parent);
    }
    for (StepSummary.Key key : placed) {
      add(key, depth);
      if (key.kind() == Kind.REQUEST) {
        addChildren(
            key.step(), children.containsKey(key.step()) && isGroup(key), depth + 1, children);
      }
    }
  }

  /**
   * Tells whether the steps that name a row as their parent belong to it. A group that always
   * failed by itself is recorded only as a request, and one that never ended not at all.
   */
  private boolean isGroup(StepSummary.Key row) {
    List<StepSummary.Key> groups =
        all.stream()
            .map(SeriesStats::key)
            .filter(
                key -> key.kind() == Kind.GROUP && key.step().equals(row.step()) && !key.warmUp())
            .map(StepSummary.Key::of)
            .filter(key -> key.iterations().equals(row.iterations()))
            .toList();
    if (!groups.isEmpty()) {
      return groups.contains(row);
    }
    return row.parent().isEmpty()
        || series.getOrDefault(row, List.of()).stream()
            .noneMatch(each -> each.key().outcome() == IterationOutcome.SUCCEEDED);
  }

  private void add(StepSummary.Key key, int depth) {
    rows.add(StepSummary.sum(key, depth, series.getOrDefault(key, List.of()), rates));
  }
}
