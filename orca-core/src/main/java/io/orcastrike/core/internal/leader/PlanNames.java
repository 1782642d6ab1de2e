package io.orcastrike.core.internal.leader;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Plan;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.result.Stats;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The names of a plan's workloads, scenarios and ledgers. A drone that reports other names has a
 * different plan or is malicious.
 *
 * <p>Immutable.
 */
final class PlanNames {
  private final Map<String, Set<String>> scenarios;
  private final List<String> ledgers;

  PlanNames(Plan plan) {
    this.ledgers = Inspection.ledgers(plan);
    this.scenarios =
        Inspection.workloads(plan).stream()
            .collect(
                toMap(
                    workload -> workload.name(),
                    workload ->
                        workload.scenarios().stream()
                            .map(WeightedScenario::name)
                            .collect(toSet())));
  }

  /**
   * Checks the name of a workload.
   *
   * @throws IllegalArgumentException if the plan has no such workload
   */
  void requireWorkload(String workload) {
    require(scenarios.containsKey(workload), "workload", workload);
  }

  /** Checks that the workload has the scenario. */
  void requireScenario(String workload, String scenario) {
    requireWorkload(workload);
    require(scenarios.getOrDefault(workload, Set.of()).contains(scenario), "scenario", scenario);
  }

  /** Checks that some workload has the scenario. */
  void requireScenario(String scenario) {
    boolean isKnown =
        scenario.equals(Stats.OTHER)
            || scenarios.values().stream().anyMatch(names -> names.contains(scenario));
    require(isKnown, "scenario", scenario);
  }

  void requireLedger(String ledger) {
    require(ledgers.contains(ledger), "ledger", ledger);
  }

  private static void require(boolean known, String what, String name) {
    if (!known) {
      throw new IllegalArgumentException("unknown %s \"%.50s\"".formatted(what, name));
    }
  }
}
