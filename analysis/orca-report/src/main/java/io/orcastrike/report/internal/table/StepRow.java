package io.orcastrike.report.internal.table;

import io.orcastrike.api.client.Phase;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Stats.Kind;
import io.orcastrike.result.internal.StatsData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A node of a run's figures, with its place in a table.
 *
 * @param scenario empty for the run
 * @param parent the name of the step around it; may be empty
 * @param depth 0 for the run and for a scenario, 1 for a step outside of groups
 */
public record StepRow(String scenario, String parent, int depth, Stats stats) {
  /** Requests come directly below their sum, and whole iterations last. */
  private static final Comparator<Stats> ORDER =
      Comparator.comparingInt(
          node ->
              switch (node.kind()) {
                case RUN, SCENARIO, GROUP, REQUEST -> 0;
                case UNNAMED -> 1;
                case PHASE -> 2;
                case ITERATIONS -> 3;
              });

  /** Returns the run, then each scenario followed by its parts; nothing if it has no scenario. */
  public static List<StepRow> of(Stats run) {
    List<StepRow> rows = new ArrayList<>();
    if (!run.children().isEmpty()) {
      rows.add(new StepRow("", "", 0, run));
    }
    run.children().forEach(scenario -> new StepRow(scenario.name(), "", 0, scenario).addTo(rows));
    return rows;
  }

  private void addTo(List<StepRow> rows) {
    rows.add(this);
    // Without any step, the scenario's own row already stands for the unnamed requests.
    boolean hasSteps = stats.children().stream().anyMatch(StepRow::isStep);
    stats.children().stream()
        .filter(child -> hasSteps || child.kind() != Kind.UNNAMED)
        .sorted(ORDER)
        .forEach(
            child ->
                new StepRow(scenario, isStep(stats) ? stats.name() : "", depth + 1, child)
                    .addTo(rows));
  }

  private static boolean isStep(Stats node) {
    return node.kind() == Kind.REQUEST || node.kind() == Kind.GROUP;
  }

  /** Returns the requests with the longest p99. A scenario without steps stands for its own. */
  public static List<StepRow> slowest(Stats run, int max) {
    return run.children().stream()
        .flatMap(
            scenario -> {
              List<Stats> requests = scenario.requests();
              return requests.isEmpty()
                  ? Stream.of(new StepRow(scenario.name(), "", 0, scenario))
                  : requests.stream().map(each -> new StepRow(scenario.name(), "", 1, each));
            })
        .filter(row -> !row.stats.times().isEmpty())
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
      case UNNAMED -> "(unnamed requests)";
      case GROUP, REQUEST, PHASE -> stats.name();
    };
  }

  /** Returns its name below its parent. */
  String label() {
    boolean isOfParent = stats.kind() == Kind.PHASE && !parent.isEmpty();
    String prefix = parent + StatsData.BEFORE_PHASE;
    return isOfParent && name().startsWith(prefix) ? name().substring(prefix.length()) : name();
  }

  /** Tells whether this is one of the usual phases of a call, and not, say, a stream's gaps. */
  public boolean isCallPhase() {
    return stats.kind() == Kind.PHASE && Phase.of(label()).isPresent();
  }

  /** Returns the share that failed, 0 to 1; NaN if none ended. */
  public double errorRate() {
    return stats.errorRate().orElse(Double.NaN);
  }
}
