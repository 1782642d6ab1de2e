package io.orcastrike.report.internal.text;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.LedgerCounts;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The summary's tables. Each is empty if there is nothing to show. */
record SummaryTables(RunReport report, TerminalCapabilities capabilities) {
  private static final int MAX_ERRORS = 10;
  private static final int MAX_DRONES = 10;
  private static final int MAX_CHECKS = 20;
  private static final int MAX_COLUMNS = 94;
  private static final int MAX_NAME = 36;

  List<String> errors() {
    if (report.errors().isEmpty()) {
      return List.of();
    }
    boolean hasExamples = report.errors().stream().anyMatch(group -> !group.examples().isEmpty());
    TextTable table =
        new TextTable(
                capabilities, "count", "of calls", "seen", "where", hasExamples ? "iteration" : "")
            .left(2, 3, 4);

    for (ErrorGroup group : report.errors().stream().limit(MAX_ERRORS).toList()) {
      table.row(
          TextStyle.PLAIN,
          Formats.count(group.count()),
          Formats.percent(group.share(report.series())),
          Formats.clock(group.firstSecond()) + "-" + Formats.clock(group.lastSecond()),
          capabilities.brief(ErrorText.where(group.key()), MAX_COLUMNS / 2),
          group.examples().isEmpty() ? "" : group.examples().getFirst().id());
      ErrorText text = new ErrorText(group, capabilities, MAX_COLUMNS);
      table.row(TextStyle.PLAIN, "  " + text.message());
      text.more().forEach(line -> table.row(TextStyle.DIM, "  " + line));
    }
    List<String> lines = new ArrayList<>(table.lines());
    if (report.errors().size() > MAX_ERRORS) {
      lines.add(
          "  and %s more error types in result.json"
              .formatted(report.errors().size() - MAX_ERRORS));
    }
    return lines;
  }

  List<String> ledgers() {
    if (report.ledgers().isEmpty()) {
      return List.of();
    }
    TextTable table = new TextTable(capabilities, row("", LedgerCounts.TITLES)).left(0);
    for (LedgerResult ledger : report.ledgers()) {
      LedgerCounts counts = new LedgerCounts(ledger);
      String name = capabilities.brief(ledger.name(), MAX_NAME);
      table.row(TextStyle.PLAIN, row(name, counts.cells()));
      if (!counts.note().isEmpty()) {
        table.row(TextStyle.DOUBTFUL, "  " + counts.note());
      }
    }
    return table.lines();
  }

  private static String[] row(String first, List<String> rest) {
    return Stream.concat(Stream.of(first), rest.stream()).toArray(String[]::new);
  }

  List<String> checks() {
    if (report.checks().isEmpty()) {
      return List.of();
    }
    TextTable table = new TextTable(capabilities, "", "", "passed", "failed").left(0, 1);
    List<CheckResult> failed = report.checks().stream().filter(c -> c.failed() > 0).toList();
    for (CheckResult check : failed.stream().limit(MAX_CHECKS).toList()) {
      table.row(
          TextStyle.DOUBTFUL,
          capabilities.brief(check.scenario(), MAX_NAME),
          capabilities.brief(check.name(), MAX_NAME),
          Formats.count(check.passed()),
          Formats.count(check.failed()));
    }
    List<String> lines = new ArrayList<>(failed.isEmpty() ? List.of() : table.lines());
    if (failed.size() > MAX_CHECKS) {
      lines.add("  and %s more failed checks in result.json".formatted(failed.size() - MAX_CHECKS));
    }
    long kept = report.checks().stream().filter(check -> check.failed() == 0).count();
    if (kept > 0) {
      lines.add("  %s%s passed every time".formatted(failed.isEmpty() ? "all " : "", kept));
    }
    return lines;
  }

  List<String> own() {
    TextTable table = new TextTable(capabilities, "", "").left(0, 1);
    for (Map.Entry<String, Long> counter : new TreeMap<>(report.counters()).entrySet()) {
      table.row(
          TextStyle.PLAIN,
          capabilities.brief(counter.getKey(), MAX_NAME),
          Formats.count(counter.getValue()));
    }
    for (var entry : new TreeMap<>(report.distributions()).entrySet()) {
      var values = entry.getValue();
      table.row(
          TextStyle.PLAIN,
          capabilities.brief(entry.getKey(), MAX_NAME),
          "p50 %s  p95 %s  p99 %s  max %s"
              .formatted(
                  Formats.count(values.percentile(50)),
                  Formats.count(values.percentile(95)),
                  Formats.count(values.percentile(99)),
                  Formats.count(values.max())));
    }
    return table.lines();
  }

  List<String> drones() {
    if (report.drones().isEmpty()) {
      return List.of();
    }
    TextTable table =
        new TextTable(
                capabilities, "", "started", "lag p99 ms", "lag max ms", "cpu max", "gc max", "")
            .left(0, 6);
    for (DroneResult drone : notableDrones()) {
      table.row(
          drone.state() == DroneResult.State.COMPLETE ? TextStyle.PLAIN : TextStyle.BAD,
          capabilities.brief(drone.name(), MAX_NAME),
          Formats.count(drone.totals().started()),
          Formats.millis(drone.lagMicros(99)),
          Formats.millis(drone.lagMicros(100)),
          Formats.percent(drone.health().cpuShare()),
          Formats.percent(drone.health().gcShare()),
          drone.state() == DroneResult.State.COMPLETE ? "" : "incomplete data");
    }
    List<String> lines = new ArrayList<>(table.lines());
    if (report.drones().size() > MAX_DRONES) {
      lines.add("  and %s more in result.json".formatted(report.drones().size() - MAX_DRONES));
    }
    start().ifPresent(lines::add);
    return lines;
  }

  /** Returns the drones to list. If too many, prefers incomplete ones, then the most lagging. */
  private List<DroneResult> notableDrones() {
    return report.drones().size() <= MAX_DRONES
        ? report.drones()
        : report.drones().stream()
            .sorted(
                Comparator.comparing(DroneResult::state, Comparator.reverseOrder())
                    .thenComparingLong(drone -> -drone.lagMicros(99)))
            .limit(MAX_DRONES)
            .toList();
  }

  /** Describes the drones' start skew and its uncertainty. */
  private Optional<String> start() {
    LongSummaryStatistics skews =
        report.drones().stream().mapToLong(DroneResult::startSkewMicros).summaryStatistics();
    LongSummaryStatistics bounds =
        report.drones().stream().mapToLong(DroneResult::startSkewBoundMicros).summaryStatistics();
    return skews.getCount() < 2 || bounds.getMax() == 0
        ? Optional.empty()
        : Optional.of(
            "  started within %s ms of each other (clock accuracy %s ms)"
                .formatted(
                    Formats.millis(skews.getMax() - skews.getMin()),
                    Formats.millis(2 * bounds.getMax())));
  }
}
