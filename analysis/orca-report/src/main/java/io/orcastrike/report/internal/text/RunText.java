package io.orcastrike.report.internal.text;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.answer.ProbeFigures;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.answer.ThresholdFigures;
import io.orcastrike.report.internal.table.CostTables;
import io.orcastrike.report.internal.table.LocationTable;
import io.orcastrike.report.internal.table.PlaceTable;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.StepTable;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.internal.wording.NextSteps;
import io.orcastrike.result.internal.wording.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A run's tables as text. */
public record RunText(RunReport report, Deliveries deliveries) {
  private static final int MAX_NAME = 60;

  private static final int MAX_STATEMENTS = 5;
  private static final int MAX_STATEMENT = 300;

  private static final int MAX_THRESHOLDS = 30;
  private static final int MAX_WARNINGS = 20;

  public void addDetails(TextPage page) {
    TerminalCapabilities capabilities = page.capabilities();
    SummaryTables tables = new SummaryTables(report, capabilities);
    AnswerText text = new AnswerText(capabilities);
    page.paragraph(text.lines(commands()));
    page.section("sinks", sinks(capabilities));
    page.section("validity", validity(tables, page));
    page.paragraph(
        text.lines(ProbeFigures.statements(report.statements(), MAX_STATEMENTS, MAX_STATEMENT)));
    page.paragraph(page.table(CostTables.of(report.costs()), MAX_NAME));
    page.section("custom metrics", tables.customMetrics());
    page.section("connections", tables.connections());
    page.section("why connections ended", tables.connectionEnds());
    page.section("checks", tables.checks());
    page.section("redirects", tables.redirects());
    page.section("statuses", tables.statuses());
    page.section(
        report.warmUp().failed() > 0 ? "errors, including the warm-up" : "errors", tables.errors());
    page.section(
        "requests, with the times of those that succeeded",
        concat(tables.latency(), page.indented(StepTable.notes(report), TextStyle.DIM)));
    page.section("ledgers", tables.ledgers());
    page.section("all thresholds", text.lines(new ThresholdFigures(report).all(MAX_THRESHOLDS)));
    page.section(
        LocationTable.TITLE,
        TextTable.wrapping(
            LocationTable.of(report.requestLocations()), 0, capabilities, _ -> TextStyle.PLAIN));
    for (PlaceTable places : PlaceTable.of(report)) {
      page.section(
          TerminalText.harmless(places.title()),
          concat(
              TextTable.wrapping(places.table(), 1, capabilities, _ -> TextStyle.PLAIN),
              page.indented(List.of(places.note()), TextStyle.DIM)));
    }
    page.texts(
        "all findings",
        report.findings().stream().map(each -> each.text().replace("\n", "; ")).toList());
    page.texts("all warnings", Texts.ofResult(report.warnings(), MAX_WARNINGS));
  }

  /** Returns the commands that repeat the run, and an iteration that failed or else the slowest. */
  private List<StyledAnswer.Part> commands() {
    NextSteps steps = new NextSteps(report.info());
    Optional<String> iteration =
        Stream.concat(
                report.errors().stream()
                    .flatMap(group -> group.examples().stream())
                    .map(ErrorGroup.Example::id),
                report.slowest().stream().map(SlowIteration::id))
            .findFirst()
            .flatMap(steps::iterationCommand);
    return List.of(
        new StyledAnswer.Part("Repeat", steps.repeatRun().stream().toList()),
        new StyledAnswer.Part("Inspect", iteration.stream().map(Line::command).toList()));
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /**
   * Says whether the load was generated as planned, with the drones' figures unless all is well.
   */
  private List<String> validity(SummaryTables tables, TextPage page) {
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
    return concat(
        page.indented(texts, TextStyle.PLAIN),
        RunTables.showsDrones(report) ? tables.drones() : List.of());
  }

  private List<String> sinks(TerminalCapabilities capabilities) {
    return deliveries.sinks().stream().map(each -> "  " + sink(each, capabilities)).toList();
  }

  private static String sink(Delivery delivery, TerminalCapabilities capabilities) {
    TextStyle paint = delivery.complete() ? TextStyle.PLAIN : TextStyle.DOUBTFUL;
    return paint.on(delivery.sink() + "  " + TerminalText.harmless(delivery.text()), capabilities);
  }
}
