package io.orcastrike.core.internal.leader;

import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Workload;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.TimeSeries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Sorts results by the order of the scenarios in the plan. */
record PlanOrder(List<Place> places) {
  record Place(String workload, String scenario) {}

  static PlanOrder of(Plan plan) {
    List<Place> places = new ArrayList<>();
    for (Workload workload : plan.workloads()) {
      for (Scenario scenario : workload.scenarios()) {
        places.add(new Place(workload.name(), scenario.name()));
      }
    }
    return new PlanOrder(places);
  }

  /** Sorts series, keeping their order within a scenario. */
  List<SeriesStats> series(List<SeriesStats> series) {
    return series.stream().sorted(Comparator.comparingInt(each -> placeOf(each.key()))).toList();
  }

  /** Sorts time series, keeping their order within a scenario. */
  List<TimeSeries> timeSeries(List<TimeSeries> timeSeries) {
    return timeSeries.stream()
        .sorted(Comparator.comparingInt(each -> placeOf(each.key())))
        .toList();
  }

  private int placeOf(SeriesKey key) {
    return places.indexOf(new Place(key.workload(), key.scenario()));
  }

  /** Sorts checks, keeping their order within a scenario. */
  List<CheckResult> checks(List<CheckResult> checks) {
    List<String> scenarios = places.stream().map(Place::scenario).toList();
    return checks.stream()
        .sorted(Comparator.comparingInt(each -> scenarios.indexOf(each.scenario())))
        .toList();
  }
}
