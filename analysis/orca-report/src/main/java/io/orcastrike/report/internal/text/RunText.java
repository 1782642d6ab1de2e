package io.orcastrike.report.internal.text;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.table.Answer;
import io.orcastrike.report.internal.table.CostTables;
import io.orcastrike.report.internal.table.PlaceTable;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.ThresholdList;
import io.orcastrike.report.internal.table.ThresholdRow;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A run's result as text. */
public record RunText(RunReport report) implements Summary {
  private static final int MAX_NAME = 60;
  private static final int MAX_PLACE = 36;
  private static final int MAX_STATEMENTS = 5;
  private static final int MAX_STATEMENT = 70;

  private static final int MAX_THRESHOLDS = 12;

  @Override
  public void addOutcome(TextPage page) {
    SummaryHead.add(new Answer(report), page);
  }

  @Override
  public void addDetails(TextPage page, List<String> warnings) {
    TerminalCapabilities capabilities = page.capabilities();
    SummaryTables tables = new SummaryTables(report, capabilities);
    for (PlaceTable places : PlaceTable.of(report)) {
      page.section(
          TerminalText.harmless(places.title()),
          TextTable.layOut(places.table(), capabilities, MAX_PLACE, row -> TextStyle.PLAIN));
      page.add(page.indented(List.of(places.note()), TextStyle.DIM));
    }
    page.section("warnings", warnings(warnings, capabilities));
    page.section("thresholds", thresholds(capabilities));
    page.section("ledgers", tables.ledgers());
    page.section("requests (times of the successful ones)", tables.latency());
    page.section(
        report.warmUp().failed() > 0 ? "errors (including the warm-up)" : "errors",
        tables.errors());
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
    page.section("sinks", deliveries(capabilities));
  }

  private List<String> thresholds(TerminalCapabilities capabilities) {
    TextTable table = new TextTable(capabilities, "", "", "", "").left(0, 1, 3);
    ThresholdList thresholds = new ThresholdList(report.thresholds());
    List<ThresholdResult> shown = new ArrayList<>(thresholds.shown());
    List<ThresholdResult> following = shown.stream().filter(this::followsFromAnother).toList();
    shown.removeAll(following);
    for (ThresholdResult threshold : shown.stream().limit(MAX_THRESHOLDS).toList()) {
      ThresholdMark mark = new ThresholdMark(threshold);
      table.row(
          style(mark),
          mark.mark(capabilities),
          capabilities.brief(threshold.expression(), 72),
          (threshold.observed().isPresent() ? "was " : "") + threshold.observedText(),
          new ThresholdRow(threshold).breachText());
      if (threshold.state() == ThresholdResult.State.PASSED && !threshold.explanation().isEmpty()) {
        SummaryHead.wrapped(threshold.explanation(), capabilities)
            .forEach(line -> table.row(TextStyle.DIM, "   " + line));
      }
    }
    if (shown.size() > MAX_THRESHOLDS) {
      table.row(
          TextStyle.PLAIN, "and %s more in result.json".formatted(shown.size() - MAX_THRESHOLDS));
    }
    String failed = Formats.plural(following.size(), "default threshold");
    addCount(table, following, failed + " failed for a cause under Why", capabilities);
    addCount(table, thresholds.folded(), thresholds.foldedText(), capabilities);
    return table.lines();
  }

  /** Tells whether a default failed for a cause that the answer gives with another threshold. */
  private boolean followsFromAnother(ThresholdResult threshold) {
    return threshold.origin() == ThresholdResult.Origin.DEFAULT
        && threshold.state() == ThresholdResult.State.FAILED
        && report.reasons().stream()
            .anyMatch(
                reason ->
                    !Collections.disjoint(reason.faults(), threshold.faults())
                        && !reason.subject().equals(threshold.expression()));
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

  /**
   * Says whether the load was generated as planned, with the drones' figures unless all is well.
   */
  private List<String> validity(SummaryTables tables, TerminalCapabilities capabilities) {
    if (report.drones().isEmpty()) {
      return List.of();
    }
    List<String> texts =
        new ArrayList<>(
            List.of(
                report.validity().description() + "; " + RunTables.generators(report.drones())));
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
}
