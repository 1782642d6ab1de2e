package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.SlowIteration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Collects each scenario's slowest iterations across drones and time. Merging each drone's slowest
 * gives the overall slowest, in any order.
 *
 * <p>Used by one thread at a time.
 */
public final class SlowIterationAggregator {
  /** The maximum number of scenarios, and of slow iterations in a run. */
  public static final int MAX_SCENARIOS = 200;

  private final Map<Key, TreeSet<SlowIteration>> scenarios = new HashMap<>();

  private record Key(String workload, String scenario) {}

  public void add(SlowIteration iteration) {
    Key key = new Key(iteration.workload(), iteration.scenario());
    if (scenarios.size() >= MAX_SCENARIOS && !scenarios.containsKey(key)) {
      return;
    }
    TreeSet<SlowIteration> slowest =
        scenarios.computeIfAbsent(key, _ -> new TreeSet<>(SlowIteration.ORDER));
    slowest.add(iteration);
    if (slowest.size() > SlowIteration.MAX_PER_SCENARIO) {
      slowest.pollLast();
    }
  }

  /** Returns them, the slowest first. */
  public List<SlowIteration> slowest() {
    return scenarios.values().stream()
        .flatMap(TreeSet::stream)
        .sorted(SlowIteration.ORDER)
        .limit(MAX_SCENARIOS)
        .toList();
  }
}
