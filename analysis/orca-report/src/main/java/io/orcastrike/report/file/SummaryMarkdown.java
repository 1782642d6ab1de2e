package io.orcastrike.report.file;

import static io.orcastrike.api.internal.Formats.percent;
import static io.orcastrike.report.internal.format.MarkdownFormatter.plain;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.report.internal.format.MarkdownFormatter;
import io.orcastrike.report.internal.format.Notices;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.ComparisonTables;
import io.orcastrike.report.internal.table.CostTables;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.StepTable;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.TimeShare;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes {@code summary.md}, a readable summary of the result. Key results come first; details are
 * collapsed.
 */
@Experimental
public final class SummaryMarkdown implements ResultSink {
  private static final int MAX_TEXTS = 10;
  private static final int MAX_SHARES = 5;

  private final Path folder;

  /** Creates a sink that writes into a folder, creating the folder if needed. */
  public SummaryMarkdown(Path folder) {
    this.folder = folder;
  }

  @Override
  public String name() {
    return "summary.md";
  }

  @Override
  public void ended(RunReport report) throws IOException {
    AtomicFile.write(folder.resolve("summary.md"), text(report));
  }

  /** Writes {@link #text(RunReport, Comparison)} to a file, creating its folder if needed. */
  public static void write(Path file, RunReport report, Comparison comparison) throws IOException {
    AtomicFile.write(file, text(report, comparison));
  }

  /**
   * Returns a comment for a pull request. It begins with what changed, and has the run's summary
   * collapsed below. If the run did not pass, its summary is not collapsed, and comes first unless
   * the run is worse.
   */
  public static String text(RunReport report, Comparison comparison) {
    return text(report, comparison, false, "");
  }

  /**
   * Like {@link #text(RunReport, Comparison)}, with advice below the changes.
   *
   * @param accepted whether the run passes even if it is worse
   * @param advice a paragraph in Markdown; may be empty
   */
  public static String text(
      RunReport report, Comparison comparison, boolean accepted, String advice) {
    String changes =
        changes(report, comparison, accepted) + (advice.isEmpty() ? "" : "\n" + advice + "\n");
    if (report.verdict() == Verdict.PASSED) {
      StringBuilder visible = new StringBuilder(changes);
      addTexts(visible, "", Notices.ofDefaults(report));
      return "%s\n<details><summary>The run</summary>\n\n%s\n</details>\n"
          .formatted(visible, text(report));
    }
    return comparison.outcome() == Comparison.Outcome.WORSE
        ? changes + "\n" + text(report)
        : text(report) + "\n" + changes;
  }

  private static String changes(RunReport report, Comparison comparison, boolean accepted) {
    boolean isJudged = comparison.unjudged().isEmpty();
    String heading =
        switch (comparison.outcome()) {
          case BETTER -> (isJudged ? "✅" : "⚠️") + " Orca: %s: BETTER than %s";
          case NOISE ->
              isJudged
                  ? "✅ Orca: %s: no change against %s"
                  : "⚠️ Orca: %s: partly compared with %s";
          case WORSE ->
              accepted ? "✅ Orca: %s: accepted, though worse than %s" : "❌ Orca: %s: WORSE than %s";
          case NOT_COMPARABLE -> "⚠️ Orca: %s: NOT COMPARABLE with %s";
        };
    StringBuilder document = new StringBuilder("## ");
    document
        .append(
            heading.formatted(
                plain(report.info().plan()),
                Formats.plural(comparison.runsBefore(), "earlier run")))
        .append(plain(ComparisonTables.unjudged(comparison)))
        .append('\n');

    List<String> costs = new ArrayList<>();
    for (Comparison.Outcome outcome :
        List.of(Comparison.Outcome.WORSE, Comparison.Outcome.BETTER)) {
      for (Comparison.CostChange cost : comparison.costs()) {
        if (cost.outcome() == outcome) {
          costs.add(cost.describe(MarkdownFormatter::inlineCode));
        }
      }
    }
    addParagraph(document, costs);
    addTexts(document, "", comparison.otherReasons());
    addParagraph(document, comparison.notes().stream().map(MarkdownFormatter::plain).toList());
    return document.append(MarkdownTables.table(CostTables.changes(comparison.costs()))).toString();
  }

  private static void addParagraph(StringBuilder to, List<String> sentences) {
    if (!sentences.isEmpty()) {
      to.append(sentences.stream().collect(Collectors.joining(" ", "\n", "\n")));
    }
  }

  /** Returns the document. */
  public static String text(RunReport report) {
    MarkdownTables tables = new MarkdownTables(report);
    StringBuilder document = new StringBuilder();
    document.append("## %s %s\n\n".formatted(mark(report.verdict()), title(report)));
    document.append(facts(report)).append("\n");
    addTexts(document, "", Notices.reasons(report).stream().map(Notice::toString).toList());
    addTexts(document, "In the target", report.findings().stream().map(Finding::text).toList());
    document.append(tables.thresholds());
    document.append(tables.ledgers()).append(tables.costs());
    document.append(timeBreakdown(report));
    document.append(tables.slowest());
    addParagraph(document, StepTable.notes(report));
    document.append(tables.errors());
    document.append(tables.connections());
    addTexts(document, "Warnings", report.otherWarnings().stream().map(Notice::toString).toList());
    addTexts(
        document, "Sinks", report.deliveries().stream().map(SummaryMarkdown::delivery).toList());
    document.append("\n<details><summary>Load and all steps</summary>\n");
    document.append(tables.load()).append(tables.steps()).append("\n</details>\n");
    document.append(
        "\nRun `%s` of `%s`, seed %s, Orca %s\n"
            .formatted(
                MarkdownFormatter.code(report.info().runId()),
                MarkdownFormatter.code(report.info().test()),
                report.info().seed(),
                plain(report.info().orcaVersion())));
    return document.toString();
  }

  private static String title(RunReport report) {
    return "Orca: %s: %s"
        .formatted(plain(report.info().plan()), report.verdict().name().replace('_', ' '));
  }

  /** Returns the verdict's icon. Icons differ in shape as well as colour. */
  private static String mark(Verdict verdict) {
    return switch (StatusStyle.of(verdict)) {
      case GOOD -> "✅";
      case BAD -> "❌";
      case DOUBTFUL -> "⚠️";
    };
  }

  /** Returns one line with thresholds, validity and totals. */
  private static String facts(RunReport report) {
    long kept =
        report.thresholds().stream()
            .filter(each -> each.state() == ThresholdResult.State.PASSED)
            .count();
    String lag = RunTables.worstLag(report.drones());
    int drones = report.info().drones().size();
    // A run that never began has no thresholds either, whatever its plan says.
    String none = report.verdict() == Verdict.PASSED ? "in the plan" : "judged";
    return String.join(
        " · ",
        report.thresholds().isEmpty()
            ? "**no thresholds %s**".formatted(none)
            : "**%s of %s thresholds passed**".formatted(kept, report.thresholds().size()),
        "**%s** (%s)".formatted(Validity.of(report), lag),
        counts(report.measured(), "request"),
        "%s, %s dropped"
            .formatted(
                counts(report.measured().iterations(), "iteration"),
                Formats.count(report.totals().dropped().total())),
        Formats.threeDigits(report.elapsed().toNanos() / 1e9) + " s",
        Formats.plural(drones, "drone"));
  }

  private static String counts(Stats of, String noun) {
    return of.succeeded() + of.failed() == 0
        ? "no %s finished".formatted(noun)
        : "%s, %s failed"
            .formatted(Formats.plural(of.count(), noun), percent(of.errorRate().orElseThrow()));
  }

  private static String timeBreakdown(RunReport report) {
    List<TimeShare> shares = TimeShare.of(report.measured(), report.warmUp());
    if (shares.isEmpty()) {
      return "";
    }
    return "\nWhere the time went: %s\n"
        .formatted(
            shares.stream()
                .limit(MAX_SHARES)
                .map(
                    each ->
                        "%s %s"
                            .formatted(
                                each.step().isEmpty()
                                    ? plain(each.scenario()) + ", outside of steps"
                                    : plain(StepTable.place(each.scenario(), each.step())),
                                percent(each.share())))
                .collect(Collectors.joining(" · ")));
  }

  private static String delivery(Delivery delivery) {
    return "%s%s: %s"
        .formatted(delivery.sink(), delivery.complete() ? "" : " is missing data", delivery.text());
  }

  private static void addTexts(StringBuilder to, String title, List<String> texts) {
    if (texts.isEmpty()) {
      return;
    }
    to.append(title.isEmpty() ? "\n" : "\n%s:\n\n".formatted(title));
    texts.stream().limit(MAX_TEXTS).forEach(line -> to.append("- %s\n".formatted(plain(line))));
    if (texts.size() > MAX_TEXTS) {
      to.append("- and %s more in result.json\n".formatted(texts.size() - MAX_TEXTS));
    }
  }
}
