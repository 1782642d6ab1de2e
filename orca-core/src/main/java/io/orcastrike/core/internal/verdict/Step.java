package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.Stats;

/** The requests or the groups of a name in a scenario. The name is empty for those without one. */
record Step(String scenario, String name, boolean isGroup) {
  static Step of(SeriesKey key) {
    return new Step(key.scenario(), key.step(), key.kind() == SeriesKey.Kind.GROUP);
  }

  static Step of(Stats scenario, String name) {
    return new Step(scenario.name(), name, scenario.step(name).kind() == Stats.Kind.GROUP);
  }

  static Step request(String scenario, String name) {
    return new Step(scenario, name, false);
  }
}
