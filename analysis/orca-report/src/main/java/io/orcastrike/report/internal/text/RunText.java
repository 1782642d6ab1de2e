package io.orcastrike.report.internal.text;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.table.Answer;
import io.orcastrike.report.internal.table.CostTables;
import io.orcastrike.report.internal.table.PlaceTable;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.ThresholdTable;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import java.util.ArrayList;
import java.util.List;

/** A run's result as text. */
public record RunText(RunReport report, Deliveries deliveries) implements Summary {
  private static final int MAX_NAME = 60;

  private static final int MAX_STATEMENTS = 5;
  private static final int MAX_STATEMENT = 70;

  private static final int MAX_THRESHOLDS = 12;

  @Override
  public void addOutcome(TextPage page) {
    SummaryHead.add(new Answer(report, deliveries), page);
  }

  @Override
  public void addDetails(TextPage page, List<String> warnings) {
    TerminalCapabilities capabilities = page.capabilities();
    SummaryTables tables = new SummaryTables(report, capabilities);
    addSection(page, "Evidence", new Answer(report).evidence());
    for (PlaceTable places : PlaceTable.of(report)) {
      page.section(
          TerminalText.harmless(places.title()),
          TextTable.wrapping(places.table(), 1, capabilities, row -> TextStyle.PLAIN));
      page.add(page.indented(List.of(places.note()), TextStyle.DIM));
    }
    addNotes(page, warnings);
    if (!new Answer(report).thresholds().others().isEmpty()) {
      page.section(
          "all thresholds",
          SummaryHead.lines(ThresholdTable.all(report, MAX_THRESHOLDS), capabilities));
    }
    page.section("ledgers", tables.ledgers());
    page.section("requests, with the times of those that succeeded", tables.latency());
    page.section(
        report.warmUp().failed() > 0 ? "errors, including the warm-up" : "errors", tables.errors());
    page.section("statuses", tables.statuses());
    page.section("checks", tables.checks());
    page.section("connections", tables.connections());
    page.section("why connections ended", tables.connectionEnds());
    page.section("custom metrics", tables.customMetrics());
    page.paragraph(
        TextTable.layOut(
            CostTables.of(report.costs()), capabilities, MAX_NAME, row -> TextStyle.PLAIN));
    page.paragraph(
        TextTable.layOut(
            CostTables.statements(report.statements(), MAX_STATEMENTS, MAX_STATEMENT),
            capabilities,
            MAX_STATEMENT,
            row -> TextStyle.PLAIN));
    page.section("validity", validity(tables, capabilities));
    page.section("sinks", sinks(capabilities));
  }

  /**
   * Says whether the load was generated as planned, with the drones' figures unless all is well.
   */
  private List<String> validity(SummaryTables tables, TerminalCapabilities capabilities) {
    if (report.drones().isEmpty()) {
      return List.of();
    }
    List<String> texts =
        new ArrayList<>(
            List.of(report.validity().description(), RunTables.generators(report.drones())));
    List<String> unfinished = RunTables.unfinished(report.iterationTotals());
    if (!unfinished.isEmpty()) {
      texts.add(
          "iterations%s: started %s, %s"
              .formatted(
                  report.warmUp().count() > 0 ? " including the warm-up" : "",
                  Formats.count(report.iterationTotals().started()),
                  String.join(", ", unfinished)));
    }
    report.setup().forEach((name, value) -> texts.add(name + ": " + value));
    List<String> lines = new ArrayList<>(SummaryHead.texts(texts, TextStyle.PLAIN, capabilities));
    if (RunTables.showsDrones(report)) {
      lines.addAll(tables.drones());
    }
    return List.copyOf(lines);
  }

  /** Adds the warnings that do not belong beside the verdict, and remarks on passed thresholds. */
  private void addNotes(TextPage page, List<String> others) {
    List<String> all = new ArrayList<>(report.warnings().stream().map(Notice::toString).toList());
    all.addAll(deliveries.warnings());
    all.addAll(others);
    report.thresholds().stream()
        .filter(each -> each.state() == ThresholdResult.State.PASSED)
        .forEach(
            each ->
                Answer.remark(each).ifPresent(text -> all.add(each.description() + ": " + text)));
    addSection(page, "Note", SummaryHead.first(all));
  }

  private static void addSection(TextPage page, String label, List<String> texts) {
    if (!texts.isEmpty()) {
      page.beginSection();
      SummaryHead.add(new Answer.Part(label, texts), page);
    }
  }

  private List<String> sinks(TerminalCapabilities capabilities) {
    List<String> lines = new ArrayList<>();
    for (Delivery delivery : deliveries.sinks()) {
      boolean isReason = deliveries.failures().contains(delivery.description());
      TextStyle paint = delivery.complete() ? TextStyle.PLAIN : TextStyle.DOUBTFUL;
      String text = isReason ? "is missing data: see the verdict" : delivery.text();
      lines.add(
          "  "
              + paint.on(
                  "%s  %s".formatted(delivery.sink(), TerminalText.harmless(text)), capabilities));
    }
    return lines;
  }
}
