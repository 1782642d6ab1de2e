package io.orcastrike.core.internal.leader;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Plan;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.Workload;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.result.CheckResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Sorts results by the order of the scenarios in the plan. */
record PlanOrder(List<Position> positions, Comparator<SeriesKey> withinScenario) {
  record Position(String workload, String scenario) {}

  static PlanOrder of(Plan plan, Comparator<SeriesKey> withinScenario) {
    List<Position> positions = new ArrayList<>();
    for (Workload workload : Inspection.workloads(plan)) {
      for (WeightedScenario scenario : workload.scenarios()) {
        positions.add(new Position(workload.name(), scenario.name()));
      }
    }
    return new PlanOrder(positions, withinScenario);
  }

  List<SeriesStats> series(List<SeriesStats> series) {
    return series.stream().sorted(Comparator.comparing(SeriesStats::key, keys())).toList();
  }

  private Comparator<SeriesKey> keys() {
    return Comparator.comparingInt(this::positionOf).thenComparing(withinScenario);
  }

  private int positionOf(SeriesKey key) {
    return positions.indexOf(new Position(key.workload(), key.scenario()));
  }

  /** Sorts checks, keeping their order within a scenario. */
  List<CheckResult> checks(List<CheckResult> checks) {
    List<String> scenarios = positions.stream().map(Position::scenario).toList();
    return checks.stream()
        .sorted(Comparator.comparingInt(each -> scenarios.indexOf(each.scenario())))
        .toList();
  }
}
