package io.orcastrike.report.compare;

import io.orcastrike.api.Cost;
import io.orcastrike.report.internal.format.CostFormat;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import java.util.List;
import java.util.Set;

/** Tells which probes of a run bear on a cost. */
record CostSources(RunReport run, String name) {
  private static final String JVM = "JvmProbe";
  private static final String METRICS = "PrometheusProbe";
  private static final String DATABASE = "PostgresProbe";
  private static final Set<String> BUILT_IN = Set.of(JVM, METRICS, DATABASE);

  /**
   * Tells whether another run measured the cost in the same way. Serving a metrics page or a
   * profile takes memory and processor time, so those costs depend on both of these probes.
   */
  boolean areAsIn(RunReport other) {
    CostSources others = new CostSources(other, name);
    boolean isOfProcess =
        !new CostFormat(name).isCounter() || name.startsWith("process_") || name.startsWith("jvm_");
    return types().equals(others.types())
        && (!isOfProcess
            || (ofType(JVM).size() == others.ofType(JVM).size()
                && ofType(METRICS).size() == others.ofType(METRICS).size()));
  }

  /** Tells whether all probes that read the cost have data. */
  boolean worked() {
    return readers().stream().allMatch(ProbeResult::hasData);
  }

  private List<String> types() {
    return readers().stream().map(ProbeResult::type).sorted().toList();
  }

  /** Returns Orca's probes for this cost or, if the run has none, the user's own probes. */
  private List<ProbeResult> readers() {
    List<ProbeResult> usual = ofType(Cost.withId(name).map(CostSources::reader).orElse(METRICS));
    return usual.isEmpty()
        ? run.probes().stream().filter(each -> !BUILT_IN.contains(each.type())).toList()
        : usual;
  }

  private static String reader(Cost cost) {
    return switch (cost) {
      case DATABASE_STATEMENTS, DATABASE_BLOCKS -> DATABASE;
      case ALLOCATED_BYTES, PROCESSOR_MILLIS -> JVM;
      case SQL_STATEMENTS, REPOSITORY_CALLS, BORROWED_CONNECTIONS, HTTP_CALLS -> METRICS;
    };
  }

  private List<ProbeResult> ofType(String type) {
    return run.probes().stream().filter(each -> each.type().equals(type)).toList();
  }
}
