package io.orcastrike.report.file;

import static io.orcastrike.api.internal.Formats.millis;
import static io.orcastrike.api.internal.Formats.percent;
import static io.orcastrike.api.internal.Formats.threeDigits;
import static io.orcastrike.report.internal.format.MarkdownFormatter.place;
import static io.orcastrike.report.internal.format.MarkdownFormatter.plain;
import static io.orcastrike.report.internal.format.MarkdownFormatter.row;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.LedgerCounts;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.format.ThresholdFormatter;
import io.orcastrike.report.internal.format.ThresholdList;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Totals;
import java.util.List;
import java.util.Locale;

/** The tables of {@code summary.md}. A table without data is an empty string. */
record MarkdownTables(RunReport report) {
  private static final int MAX_ERRORS = 10;
  private static final int MAX_SLOWEST = 5;

  String thresholds() {
    if (report.thresholds().isEmpty()) {
      return "";
    }
    StringBuilder table =
        new StringBuilder("\n| | threshold | observed | first failed at |\n|---|---|---:|---:|\n");
    ThresholdList thresholds = new ThresholdList(report.thresholds());
    for (ThresholdResult threshold : thresholds.shown()) {
      String mark =
          switch (threshold.state()) {
            case PASSED -> "✅";
            case FAILED -> "❌ **FAILED**";
            case NO_DATA -> "❌ **NO DATA**";
            case UNDECIDED -> "⚠️ **UNDECIDED**";
            case INCONCLUSIVE -> "⚠️ **INCONCLUSIVE**";
          };
      table.append(
          row(
              mark,
              plain(threshold.expression()),
              threshold.observed().isPresent()
                  ? figure(threshold.observed().getAsDouble(), threshold.unit().symbol())
                  : "",
              plain(new ThresholdFormatter(threshold).breach())));
    }
    if (!thresholds.folded().isEmpty()) {
      table.append(row("✅", thresholds.foldedText(), "", ""));
    }
    return table.toString();
  }

  private static String figure(double value, String unit) {
    return switch (unit) {
      case "%" -> percent(value);
      case "" -> Formats.number(value); // a count has no decimals
      default -> threeDigits(value) + " " + unit;
    };
  }

  String ledgers() {
    if (report.ledgers().isEmpty()) {
      return "";
    }
    StringBuilder table = new StringBuilder("\n");
    table.append(row("ledger", String.join(" | ", LedgerCounts.TITLES)));
    table.append("|---|").append("---:|".repeat(LedgerCounts.TITLES.size())).append('\n');
    for (LedgerResult ledger : report.ledgers()) {
      LedgerCounts counts = new LedgerCounts(ledger);
      String note = counts.note().isEmpty() ? "" : " (%s)".formatted(counts.note());
      table.append(row(plain(ledger.name()) + note, String.join(" | ", counts.cells())));
    }
    return table.toString();
  }

  /** The steps, or scenarios where there are no steps, with the longest 99th percentile. */
  String slowest() {
    List<SeriesStats> slowest = SeriesStats.slowest(report.series(), MAX_SLOWEST);
    if (slowest.isEmpty()) {
      return "";
    }
    StringBuilder table =
        new StringBuilder(
            """

            | slowest %s | count | errors | p50 ms | p95 ms | p99 ms | max ms |
            |---|---:|---:|---:|---:|---:|---:|
            """
                .formatted(slowest.getFirst().key().isIteration() ? "scenarios" : "steps"));
    for (SeriesStats series : slowest) {
      Distribution judged = series.judged();
      long failed = failed(series.key());
      long all = series.count() + failed;
      table.append(
          row(
              place(series.key().scenario(), series.key().step()),
              all,
              errorRate((double) failed / all),
              millis(judged.percentile(50)),
              millis(judged.percentile(95)),
              millis(judged.percentile(99)),
              millis(judged.max())));
    }
    return table.toString();
  }

  private static String errorRate(double share) {
    return StatusStyle.isHighErrorRate(share) ? "**" + percent(share) + "**" : percent(share);
  }

  private long failed(SeriesKey of) {
    SeriesKey key = of.with(IterationOutcome.FAILED, of.warmUp());
    return report.find(key).map(SeriesStats::count).orElse(0L);
  }

  String errors() {
    if (report.errors().isEmpty()) {
      return "";
    }
    StringBuilder table =
        new StringBuilder("\n| errors | where | message | line |\n|---:|---|---|---|\n");
    for (ErrorGroup group : report.errors().stream().limit(MAX_ERRORS).toList()) {
      table.append(
          row(
              group.count(),
              place(group.key().scenario(), group.key().step()),
              plain(group.message()),
              plain(group.key().place())));
    }
    if (report.errors().size() > MAX_ERRORS) {
      table.append(
          "\nand %s more error types in result.json\n"
              .formatted(report.errors().size() - MAX_ERRORS));
    }
    return table.toString();
  }

  String load() {
    Totals totals = report.totals();
    return """

    | planned | started | succeeded | failed | interrupted | dropped | not reached | undelivered |
    |---:|---:|---:|---:|---:|---:|---:|---:|
    """
        + row(
            totals.planned(),
            totals.started(),
            totals.succeeded(),
            totals.failed(),
            totals.interrupted(),
            totals.dropped().total(),
            totals.notReached(),
            totals.undelivered());
  }

  String series() {
    if (report.series().isEmpty()) {
      return "";
    }
    StringBuilder table =
        new StringBuilder(
            """

            | scenario | step | outcome | count | p50 ms | p90 ms | p95 ms | p99 ms | p99.9 ms | max ms |
            |---|---|---|---:|---:|---:|---:|---:|---:|---:|
            """);
    for (SeriesStats series : report.series()) {
      if (!series.key().warmUp()) {
        Distribution judged = series.judged();
        table.append(
            row(
                plain(series.key().scenario()),
                plain(series.key().step()),
                series.key().outcome().name().toLowerCase(Locale.ROOT),
                series.count(),
                millis(judged.percentile(50)),
                millis(judged.percentile(90)),
                millis(judged.percentile(95)),
                millis(judged.percentile(99)),
                millis(judged.percentile(99.9)),
                millis(judged.max())));
      }
    }
    return table.toString();
  }
}
