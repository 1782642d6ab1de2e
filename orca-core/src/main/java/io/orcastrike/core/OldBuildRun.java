package io.orcastrike.core;

import io.orcastrike.api.internal.ParameterNames;
import io.orcastrike.core.internal.leader.TestLifecycle;
import io.orcastrike.core.internal.load.PairRefusedException;
import io.orcastrike.spi.ResultStore.Pairing;
import java.util.Optional;

/** Derives the old build's run of a pair from that of the new build. */
final class OldBuildRun {
  private OldBuildRun() {}

  /**
   * Returns a builder for the same load, which keeps and sends no results.
   *
   * @param test the new build's side, already loaded
   * @throws PairRefusedException if the run cannot be a pair
   */
  static Orca.Builder builder(Orca.Builder asked, TestLifecycle test, Pairing pairing) {
    Orca.Builder old = asked.copy().parameters(pairing.parameters());
    if (asked.swarm.isPresent()) {
      throw new PairRefusedException(
          "a swarm: its two loads must come from the same machine, so that they meet the same"
              + " delays");
    }
    if (!asked.probes.isEmpty()) {
      throw new PairRefusedException(
          "a probe: watching one build would slow down only that one. Probe it in a run of its"
              + " own");
    }
    if (!test.plan().disruptions().isEmpty()) {
      throw new PairRefusedException(
          "a disruption: its code would run twice, and the times around it cannot be compared");
    }
    if (ParameterNames.normalized(old.parameters)
        .equals(ParameterNames.normalized(asked.parameters))) {
      throw new PairRefusedException(
          "the same parameters for both builds: it would compare the new build with itself");
    }
    old.sinks.clear();
    old.results = Optional.empty();
    old.requestLog = Optional.empty();
    return old.onParametersAsked(_ -> {}).seed(test.settings().overrides().seed());
  }
}
