package io.orcastrike.report.internal.answer;

import io.orcastrike.api.client.Traffic;
import io.orcastrike.api.internal.BuiltInCounters;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.Interval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.Period;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The table of the test's own counters, the largest first. */
final class CounterFigures {
  private static final int MAX_ROWS = 3;

  private record Row(String name, long total) {}

  private CounterFigures() {}

  static Optional<Figures<?>> of(RunReport report) {
    List<String> protocols =
        report.connections().stream().map(ConnectionResult::protocol).distinct().toList();
    List<Row> all =
        report.counters().entrySet().stream()
            .filter(each -> !Traffic.includes(each.getKey()))
            .filter(each -> !BuiltInCounters.includes(each.getKey(), protocols))
            .map(each -> new Row(each.getKey(), each.getValue()))
            .sorted(Comparator.comparingLong(Row::total).reversed().thenComparing(Row::name))
            .toList();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    double seconds = seconds(report);
    Table<Row> table =
        Table.of(all.stream().limit(MAX_ROWS).toList())
            .text("counter", Row::name)
            .count("total", Row::total)
            .number("per second", row -> row.total / seconds, Formats::number);
    String note = "rates over " + Formats.time(Durations.ofSeconds(seconds));
    if (all.size() > MAX_ROWS) {
      note += "; " + Formats.plural(all.size() - MAX_ROWS, "more counter") + " in the report";
    }
    return Optional.of(new Figures<>("counters", table, _ -> Optional.empty(), note, true));
  }

  /**
   * Returns the measured load and the time after it in which requests or iterations still
   * succeeded; at least a second, as for a throughput. Without that time, a service that falls
   * behind would seem to keep up. A request that only waits for its timeout adds nothing.
   */
  static double seconds(RunReport report) {
    int lastSuccess =
        report.timeline().stream()
            .filter(each -> each.succeededIterations() > 0 || !each.requestTimesMicros().isEmpty())
            .mapToInt(Interval::toSecond)
            .max()
            .orElse(0);
    double afterLoad =
        Math.min(lastSuccess, Durations.seconds(report.elapsed()))
            - Durations.seconds(Period.loadEnd(report));
    return Math.max(1, Durations.seconds(report.measured().loadTime()) + Math.max(0, afterLoad));
  }
}
