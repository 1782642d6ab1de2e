package io.orcastrike.report.internal.table;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.orcastrike.api.client.Phase;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Stats.Kind;
import io.orcastrike.result.internal.StatsData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The figures of a run, of a scenario, or of all its parts that have one kind and name.
 *
 * @param scenario empty for the run
 */
public record StepRow(String scenario, Stats stats) {
  private static final List<Kind> ORDER =
      List.of(Kind.SCENARIO, Kind.REQUEST, Kind.UNNAMED, Kind.ITERATIONS, Kind.GROUP, Kind.PHASE);

  /**
   * Returns the run, then each scenario followed by its parts. A single scenario stands for the
   * run, so the first row always has all requests.
   */
  public static List<StepRow> of(Stats run) {
    List<StepRow> rows = new ArrayList<>();
    if (run.children().size() > 1) {
      rows.add(new StepRow("", run));
    }
    for (Stats scenario : run.children()) {
      // Without any named request, the scenario's own row already stands for the unnamed ones.
      boolean hasNamed = StatsData.nodes(scenario).anyMatch(node -> node.kind() == Kind.REQUEST);
      StatsData.nodes(scenario)
          .filter(node -> hasNamed || node.kind() != Kind.UNNAMED)
          .sorted(Comparator.comparingInt(node -> ORDER.indexOf(node.kind())))
          .collect(
              groupingBy(node -> List.of(node.kind(), node.name()), LinkedHashMap::new, toList()))
          .values()
          .forEach(same -> rows.add(new StepRow(scenario.name(), sum(same))));
    }
    return rows;
  }

  private static Stats sum(List<Stats> same) {
    Stats first = same.getFirst();
    return same.size() == 1 ? first : StatsData.sum(first.kind(), first.name(), same).build();
  }

  /** Returns the requests with the longest p99. A scenario without steps stands for its own. */
  public static List<StepRow> slowest(Stats run, int max) {
    return of(run).stream()
        .filter(
            row ->
                row.stats.kind() == Kind.REQUEST
                    || (row.stats.kind() == Kind.SCENARIO && row.stats.requests().isEmpty()))
        .filter(row -> !row.stats.timesMicros().isEmpty())
        .sorted(Comparator.comparing((StepRow row) -> row.stats.p99().orElseThrow()).reversed())
        .limit(max)
        .toList();
  }

  /** Returns its name within its scenario; empty for the scenario itself. */
  public String name() {
    return switch (stats.kind()) {
      case RUN -> "all requests";
      case SCENARIO -> "";
      case ITERATIONS -> "(iterations)";
      case UNNAMED -> "(between requests)";
      case WORKLOAD, GROUP, REQUEST, PHASE -> stats.name();
    };
  }

  /** Tells whether this is the sum of the requests of the run or a scenario. */
  public boolean isTotal() {
    return stats.kind() == Kind.RUN || stats.kind() == Kind.SCENARIO;
  }

  /** Tells whether this counts requests, and so belongs in the main table. */
  public boolean isRequests() {
    return isTotal() || stats.kind() == Kind.REQUEST || stats.kind() == Kind.UNNAMED;
  }

  /** Tells whether this is one of the usual phases of a call, and not, say, a stream's gaps. */
  public boolean isCallPhase() {
    String[] names = name().split(StatsData.BEFORE_PHASE, -1);
    return stats.kind() == Kind.PHASE && Phase.of(names[names.length - 1]).isPresent();
  }

  /** Returns the share that failed, 0 to 1; NaN if none ended. */
  public double errorRate() {
    return stats.errorRate().orElse(Double.NaN);
  }
}
