package io.orcastrike.report.internal.text;

import io.orcastrike.api.client.Traffic;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.table.CostTables;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.ThresholdList;
import io.orcastrike.report.internal.table.ThresholdRow;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Totals;
import io.orcastrike.result.Verdict;
import java.util.ArrayList;
import java.util.List;

/** A run's result as text. */
public record RunText(RunReport report) implements Summary {
  private static final int MAX_NAME = 60;
  private static final int MAX_STATEMENTS = 5;
  private static final int MAX_STATEMENT = 70;

  @Override
  public void addOutcome(TextPage page) {
    page.add(new SummaryHead(report, page.capabilities()).verdict());
  }

  @Override
  public void addDetails(TextPage page, List<String> warnings) {
    TerminalCapabilities capabilities = page.capabilities();
    SummaryHead head = new SummaryHead(report, capabilities);
    page.add(head.findings());
    page.add(head.profiles());
    page.add(head.requests());
    page.add(head.drones());
    page.add(head.setup());
    page.add(head.timeShares());
    SummaryTables tables = new SummaryTables(report, capabilities);
    page.section("thresholds", thresholds(head, capabilities));
    page.section("ledgers", tables.ledgers());
    page.section("load", load());
    page.section("latency in ms (successful only)", tables.latency());
    page.paragraph(
        TextTable.layOut(
            CostTables.of(report.costs()), capabilities, MAX_NAME, row -> TextStyle.PLAIN));
    page.paragraph(
        TextTable.layOut(
            CostTables.statements(report.statements(), MAX_STATEMENTS, MAX_STATEMENT),
            capabilities,
            MAX_STATEMENT,
            row -> TextStyle.PLAIN));
    page.section("statuses", tables.statuses());
    page.section(
        report.warmUp().failed() > 0 ? "errors (including the warm-up)" : "errors",
        tables.errors());
    page.section("connections", tables.connections());
    page.section("why connections ended", tables.connectionEnds());
    page.section("checks", tables.checks());
    page.section("custom metrics", tables.customMetrics());
    page.section("drones", tables.drones());
    page.section("warnings", warnings(warnings, capabilities));
    page.section("sinks", deliveries(capabilities));
  }

  private List<String> thresholds(SummaryHead head, TerminalCapabilities capabilities) {
    if (report.thresholds().isEmpty() && report.verdict() == Verdict.PASSED) {
      return List.of("  none in the plan, and no default threshold failed");
    }
    TextTable table = new TextTable(capabilities, "", "", "", "").left(1, 3);
    ThresholdList thresholds = new ThresholdList(report.thresholds());
    List<ThresholdResult> further = thresholds.furtherFailures();
    for (ThresholdResult threshold : thresholds.shown()) {
      if (further.contains(threshold)) {
        continue;
      }
      ThresholdMark mark = new ThresholdMark(threshold);
      String breach = new ThresholdRow(threshold).breachText();
      table.row(
          style(mark),
          mark.mark(capabilities),
          capabilities.brief(threshold.expression(), 72),
          threshold.observedText(),
          joined(threshold.marginText(), breach));
      if (!head.explains(threshold)) {
        head.wrapped(threshold.explanation()).forEach(line -> table.row(style(mark), "   " + line));
      }
    }
    String failed = Formats.plural(further.size(), "more default threshold") + " failed";
    addCount(table, further, failed, capabilities);
    addCount(table, thresholds.folded(), thresholds.foldedText(), capabilities);
    return table.lines();
  }

  /** Adds one row for thresholds of the same state, if there are any. */
  private void addCount(
      TextTable table,
      List<ThresholdResult> alike,
      String text,
      TerminalCapabilities capabilities) {
    if (!alike.isEmpty()) {
      ThresholdMark mark = new ThresholdMark(alike.getFirst());
      table.row(style(mark), mark.mark(capabilities), text, "", "");
    }
  }

  private TextStyle style(ThresholdMark mark) {
    return report.verdict() == Verdict.INVALID ? TextStyle.DIM : mark.paint();
  }

  private List<String> load() {
    Totals totals = report.totals();
    List<String> lines = new ArrayList<>();
    lines.add(
        "  iterations planned %s  started %s  finished %s  dropped %s"
            .formatted(
                Formats.count(totals.planned()),
                Formats.count(totals.started()),
                Formats.count(totals.succeeded() + totals.failed()),
                Formats.count(totals.dropped().total())));
    List<String> rest = new ArrayList<>();
    if (totals.failed() > 0) {
      rest.add("failed " + Formats.count(totals.failed()));
    }
    rest.addAll(RunTables.unfinished(totals));
    if (!rest.isEmpty()) {
      lines.add("  " + String.join("  ", rest));
    }
    RunTables.rates(report, "  ").ifPresent(rates -> lines.add("  " + rates));
    Long requests = report.counters().get(Traffic.REQUESTS.counter());
    if (requests != null) {
      lines.add(
          "  HTTP requests %s, including redirects, retries and page resources"
              .formatted(Formats.count(requests)));
    }
    Stats all = report.measured();
    if (all.sentBytes() + all.receivedBytes() > 0) {
      lines.add(
          "  bodies sent %s  received %s"
              .formatted(Formats.bytes(all.sentBytes()), Formats.bytes(all.receivedBytes())));
    }
    return lines;
  }

  private List<String> warnings(List<String> others, TerminalCapabilities capabilities) {
    List<String> all =
        new ArrayList<>(report.otherWarnings().stream().map(Notice::toString).toList());
    all.addAll(others);
    return SummaryHead.texts(all, TextStyle.DOUBTFUL, capabilities);
  }

  private List<String> deliveries(TerminalCapabilities capabilities) {
    List<String> lines = new ArrayList<>();
    for (Delivery delivery : report.deliveries()) {
      boolean isReason =
          !delivery.complete()
              && report.reasons().stream()
                  .anyMatch(reason -> reason.isAbout(Notice.Kind.SINK, delivery.sink()));
      TextStyle paint = delivery.complete() ? TextStyle.PLAIN : TextStyle.DOUBTFUL;
      String text = isReason ? "is missing data: see the verdict" : delivery.text();
      lines.add(
          "  "
              + paint.on(
                  "%s  %s".formatted(delivery.sink(), TerminalText.harmless(text)), capabilities));
    }
    return lines;
  }

  private static String joined(String... texts) {
    return String.join("  ", List.of(texts).stream().filter(text -> !text.isEmpty()).toList());
  }
}
