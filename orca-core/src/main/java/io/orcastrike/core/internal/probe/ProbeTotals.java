package io.orcastrike.core.internal.probe;

import io.orcastrike.result.CostResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.ProbeResult;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the probes hand over only at the end of a run, since it is too large for the journal.
 *
 * @param analyses with what the probes have stored in them
 * @param methods that account for a cost, by the cost's name
 * @param partialCosts the costs that lack a part of the target, with any faults that say why
 * @param instances what the probes were asked to watch
 */
public record ProbeTotals(
    List<ProbeResult> probes,
    Analyses analyses,
    Map<String, List<CostResult.Method>> methods,
    Map<String, List<Fault>> partialCosts,
    List<Instance> instances) {
  /**
   * A replica, or the target of a probe without replicas.
   *
   * @param probe the type of its probe, and whether that recorded anything of this instance
   * @param sources of its series
   * @param absentSeconds after the warm-up, before it came or after it left
   */
  public record Instance(String name, ProbeResult probe, Set<String> sources, int absentSeconds) {}

  /** Returns the totals of a run without probes, or one that was recovered from its journal. */
  public static ProbeTotals none() {
    return new ProbeTotals(List.of(), new Analyses(), Map.of(), Map.of(), List.of());
  }
}
