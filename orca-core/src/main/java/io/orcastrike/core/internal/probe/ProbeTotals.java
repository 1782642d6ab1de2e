package io.orcastrike.core.internal.probe;

import io.orcastrike.core.internal.profile.DumpHistory;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.ProbeResult;
import java.util.List;
import java.util.Map;

/**
 * What the probes hand over only at the end of a run, since it is too large for the journal.
 *
 * @param dumps of each JVM
 * @param methods that account for a cost, by the cost's name
 */
public record ProbeTotals(
    List<ProbeResult> probes,
    List<DumpHistory> dumps,
    List<DatabaseHistory> databases,
    Map<String, List<CostResult.Method>> methods) {
  /** Of a run without probes, or one that was recovered from its journal. */
  public static final ProbeTotals NONE = new ProbeTotals(List.of(), List.of(), List.of(), Map.of());

  /** Tells whether only some probes of a type have data, so that sums would be too low. */
  boolean lacksProcess() {
    return probes.stream()
        .anyMatch(
            probe -> probe.hasData() && probes.contains(new ProbeResult(probe.type(), false)));
  }
}
