package io.orcastrike.report.internal.text;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.ThresholdList;
import io.orcastrike.report.internal.table.ThresholdRow;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Rates;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Totals;
import io.orcastrike.result.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Formats a run's result as text. */
public final class Summary {

  private final RunReport report;
  private final TerminalCapabilities capabilities;
  private final List<String> lines = new ArrayList<>();

  private Summary(RunReport report, TerminalCapabilities capabilities) {
    this.report = report;
    this.capabilities = capabilities;
  }

  /**
   * Returns the whole summary.
   *
   * @param warnings of the caller, beside those of the report
   * @param lesson what there is to learn from the run; may be empty
   * @param files that were written
   * @param next the command to type next; may be empty
   */
  public static String text(
      RunReport report,
      TerminalCapabilities capabilities,
      List<String> warnings,
      String lesson,
      List<Path> files,
      String next) {
    Summary summary = new Summary(report, capabilities);
    SummaryHead head = new SummaryHead(report, capabilities);
    summary.lines.addAll(head.verdict());
    summary.lines.addAll(head.findings());
    summary.lines.addAll(head.drones());
    summary.lines.addAll(head.setup());
    summary.lines.addAll(head.timeShares());
    summary.addThresholds(head);
    SummaryTables tables = new SummaryTables(report, capabilities);
    summary.add("ledgers", tables.ledgers());
    summary.addLoad();
    summary.add("latency in ms (successful only)", tables.latency());
    summary.add("errors", tables.errors());
    summary.add("checks", tables.checks());
    summary.add("custom metrics", tables.customMetrics());
    summary.add("drones", tables.drones());
    summary.addWarnings(warnings);
    if (!lesson.isEmpty()) {
      summary.title(lesson.lines().findFirst().orElse(""));
      lesson.lines().skip(1).forEach(summary.lines::add);
    }
    summary.addDeliveries();
    summary.addFiles(files);
    if (!next.isEmpty()) {
      summary.title("next");
      summary.lines.add("  " + next);
    }
    return summary.text();
  }

  /** Returns the verdict and the files only. */
  public static String brief(
      RunReport report, TerminalCapabilities capabilities, List<Path> files) {
    Summary summary = new Summary(report, capabilities);
    summary.lines.addAll(new SummaryHead(report, capabilities).verdict());
    files.forEach(file -> summary.lines.add(file.toString()));
    return summary.text();
  }

  private String text() {
    return String.join(System.lineSeparator(), lines) + System.lineSeparator();
  }

  private void addThresholds(SummaryHead head) {
    if (report.thresholds().isEmpty()) {
      return;
    }
    title("thresholds");
    TextTable table = new TextTable(capabilities, "", "", "", "").left(1, 3);
    ThresholdList thresholds = new ThresholdList(report.thresholds());
    for (ThresholdResult threshold : thresholds.shown()) {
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
    if (!thresholds.folded().isEmpty()) {
      ThresholdMark passed = new ThresholdMark(thresholds.folded().getFirst());
      table.row(style(passed), passed.mark(capabilities), thresholds.foldedText(), "", "");
    }
    lines.addAll(table.lines());
  }

  private TextStyle style(ThresholdMark mark) {
    return report.verdict() == Verdict.INVALID ? TextStyle.DIM : mark.paint();
  }

  private void addLoad() {
    Totals totals = report.totals();
    title("load");
    lines.add(
        "  planned %s  started %s  finished %s  dropped %s"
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
    if (report.rates().seconds() > 0) {
      addRates(report.rates());
    }
  }

  private void addRates(Rates rates) {
    lines.add(
        "  planned %s/s  started %s/s  throughput %s/s, over %s s of measured load"
            .formatted(
                Formats.number(rates.planned()),
                Formats.number(rates.started()),
                Formats.number(rates.throughput()),
                Formats.threeDigits(rates.seconds())));
  }

  private void addWarnings(List<String> others) {
    List<String> all =
        new ArrayList<>(report.otherWarnings().stream().map(Notice::toString).toList());
    all.addAll(others);
    if (all.isEmpty()) {
      return;
    }
    title("warnings");
    lines.addAll(SummaryHead.texts(all, TextStyle.DOUBTFUL, capabilities));
  }

  private void addDeliveries() {
    if (!report.deliveries().isEmpty()) {
      title("sinks");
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
                    "%s  %s".formatted(delivery.sink(), TerminalText.harmless(text)),
                    capabilities));
      }
    }
  }

  private void addFiles(List<Path> files) {
    if (!files.isEmpty()) {
      title("files");
      files.forEach(file -> lines.add("  " + file));
    }
  }

  private void add(String title, List<String> section) {
    if (!section.isEmpty()) {
      title(title);
      lines.addAll(section);
    }
  }

  private void title(String text) {
    lines.add("");
    lines.add(TextStyle.BOLD.on(text, capabilities));
  }

  private static String joined(String... texts) {
    return String.join("  ", List.of(texts).stream().filter(text -> !text.isEmpty()).toList());
  }
}
