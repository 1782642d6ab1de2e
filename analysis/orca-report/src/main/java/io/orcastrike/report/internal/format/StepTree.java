package io.orcastrike.report.internal.format;

import io.orcastrike.report.internal.format.StepSummary.Key;
import io.orcastrike.result.Rates;
import io.orcastrike.result.SeriesKey.Kind;
import io.orcastrike.result.SeriesStats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
  private final Map<Key, List<SeriesStats>> series = new HashMap<>();

  /** By scenario and then by the name of their parent, the rows that are not yet placed. */
  private final Map<Key, Map<String, Set<Key>>> scenarios = new LinkedHashMap<>();

  private final List<StepSummary> rows = new ArrayList<>();

  /** The series must be in the order of the journeys. */
  StepTree(List<SeriesStats> all, Rates rates) {
    this.all = all;
    this.rates = rates;
    for (SeriesStats each : all) {
      series.computeIfAbsent(Key.of(each.key()), any -> new ArrayList<>()).add(each);
    }
  }

  List<StepSummary> rows() {
    boolean hasSeveral =
        series.keySet().stream().filter(key -> key.kind() == Kind.ALL_REQUESTS).count() > 1;
    all.stream()
        .filter(each -> !each.key().warmUp())
        .map(each -> Key.of(each.key()))
        .filter(key -> hasSeveral || key.kind() != Kind.ALL_REQUESTS)
        .forEach(this::note);
    StepSummary.allRequests(all, rates).ifPresent(rows::add);
    scenarios.forEach(this::addScenario);
    return List.copyOf(rows);
  }

  private void note(Key key) {
    Map<String, Set<Key>> children =
        scenarios.computeIfAbsent(key.iterations(), any -> new LinkedHashMap<>());
    if (key.kind() != Kind.ITERATION) {
      children.computeIfAbsent(key.parent(), any -> new LinkedHashSet<>()).add(key);
    }
  }

  private void addScenario(Key scenario, Map<String, Set<Key>> children) {
    add(scenario, 0);
    addChildren("", 1, children);
    while (!children.isEmpty()) {
      String open = children.keySet().iterator().next();
      add(new Key(scenario.workload(), scenario.scenario(), Kind.REQUEST, "", open), 1);
      addChildren(open, 2, children);
    }
  }

  /** A series names only its parent, so a group that is used in two places has its steps once. */
  private void addChildren(String parent, int depth, Map<String, Set<Key>> children) {
    for (Key key : Objects.requireNonNullElse(children.remove(parent), Set.<Key>of())) {
      add(key, depth);
      if (key.kind() == Kind.REQUEST) {
        addChildren(key.step(), depth + 1, children);
      }
    }
  }

  private void add(Key key, int depth) {
    rows.add(StepSummary.sum(key, depth, series.getOrDefault(key, List.of()), rates));
  }
}
