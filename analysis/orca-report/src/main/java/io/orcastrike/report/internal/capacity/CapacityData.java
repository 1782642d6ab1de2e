package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.LoadUnit;
import java.util.List;
import java.util.OptionalDouble;

/** The implementation of {@link Capacity}. */
record CapacityData(
    List<String> thresholds,
    LoadUnit unit,
    OptionalDouble low,
    OptionalDouble high,
    List<Trial> trials)
    implements Capacity {
  CapacityData {
    thresholds = List.copyOf(thresholds);
    trials = List.copyOf(trials);
  }

  @Override
  public OptionalDouble outOfReach() {
    TrialsByLoad tried = new TrialsByLoad(trials);
    return tried.isLimited() ? tried.outOfReach() : OptionalDouble.empty();
  }
}
