package io.orcastrike.report.internal.file;

import static io.orcastrike.report.internal.format.MarkdownFormatter.plain;
import static io.orcastrike.report.internal.format.MarkdownFormatter.wrapped;

import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.answer.CapacityAnswer;
import io.orcastrike.report.internal.answer.ComparisonAnswer;
import io.orcastrike.report.internal.answer.ConclusionAnswer;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.answer.ThresholdFigures;
import io.orcastrike.report.internal.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.capacity.DecidingRuns;
import io.orcastrike.report.internal.format.MarkdownFormatter;
import io.orcastrike.report.internal.table.StepTable;
import io.orcastrike.report.internal.table.TrialTable;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.Texts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Writes {@code summary.md}, a readable summary of the result. It shows the answer, and folds the
 * tables away.
 */
public final class SummaryMarkdown {
  private static final int MAX_FIGURES = 100;
  private static final int MAX_TEXTS = 10;
  private static final String ACCEPT_IN_CI =
      """

      In CI, accept it with the label `accept-baseline` from Orca's guide, or with
      `ORCA_BASELINE_ACCEPT=true` for one build.
      """;

  private SummaryMarkdown() {}

  /** Returns the summary of a capacity search. */
  public static String text(CapacitySearchResult search, DecidingRuns runs) {
    return begin(CapacityAnswer.of(search, runs))
        + folded(
            "All requests together, by trial",
            MarkdownTables.table(TrialTable.of(search).withoutDetails()));
  }

  /** Returns a comment for a pull request: the answer, with the tables folded away. */
  public static String text(RunReport before, RunReport after, Comparison comparison) {
    ComparisonAnswer answer = new ComparisonAnswer(before, after, Deliveries.NONE, comparison);
    return begin(answer.answer()) + details(answer) + details(after, Deliveries.NONE);
  }

  /** Like {@link #text(Conclusion)}, for a run without deliveries or a baseline. */
  public static String text(RunReport report) {
    return text(Conclusion.of(report, Deliveries.NONE));
  }

  /** Returns the summary of a run, which would do as a pull request's comment. */
  public static String text(Conclusion run) {
    ConclusionAnswer answer = new ConclusionAnswer(run);
    return begin(answer.answer())
        + (run.isRejected() && !answer.mayBeTheMachine() ? ACCEPT_IN_CI : "")
        + answer.comparison().map(SummaryMarkdown::details).orElse("")
        + details(run.report(), run.deliveries());
  }

  private static String details(ComparisonAnswer answer) {
    StringBuilder details = new StringBuilder();
    answer
        .figures()
        .typical()
        .table(MAX_FIGURES)
        .map(MarkdownTables::figures)
        .ifPresent(details::append);
    details.append(MarkdownTables.figures(answer.figures().all(MAX_FIGURES)));
    addParagraph(details, answer.notes());
    return folded("The comparison in detail", details.toString());
  }

  /**
   * Adds Markdown to the summary of a GitHub job, if the environment's variables name one.
   *
   * @param warn is told if the summary cannot be written
   */
  public static void appendToJob(
      Map<String, String> environment, Supplier<String> markdown, Consumer<String> warn) {
    String file = environment.getOrDefault("GITHUB_STEP_SUMMARY", "");
    if (file.isEmpty()) {
      return;
    }
    try {
      byte[] text = (markdown.get() + "\n").getBytes(StandardCharsets.UTF_8);
      Files.write(Path.of(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      warn.accept("cannot write $GITHUB_STEP_SUMMARY: " + e);
    }
  }

  private static StringBuilder begin(StyledAnswer answer) {
    StringBuilder document =
        new StringBuilder(
            "## %s %s: %s\n"
                .formatted(
                    MarkdownTables.mark(answer.style()),
                    answer.outcome(),
                    plain(answer.headline())));
    document.append('\n').append(FileKind.SUMMARY_MARK).append('\n');
    addParts(document, answer.opening());
    answer.figures().forEach(figures -> document.append(MarkdownTables.figures(figures)));
    addParts(document, answer.conclusions());
    return document;
  }

  private static void addParts(StringBuilder to, List<StyledAnswer.Part> parts) {
    to.append(parts.isEmpty() ? "" : "\n");
    for (StyledAnswer.Part part : parts) {
      String lines =
          part.lines().stream().map(SummaryMarkdown::line).collect(Collectors.joining("\\\n  "));
      to.append("- **%s:** %s\n".formatted(part.label(), lines));
    }
  }

  private static String line(Line line) {
    return line.kind() == Line.Kind.TEXT
        ? wrapped(plain(line.text())).stripTrailing()
        : MarkdownFormatter.inlineCode(line.text());
  }

  private static String folded(String title, String body) {
    return body.isEmpty()
        ? ""
        : "\n<details><summary>%s</summary>\n%s\n</details>\n".formatted(title, body);
  }

  private static void addParagraph(StringBuilder to, List<String> sentences) {
    if (!sentences.isEmpty()) {
      to.append(wrapped("\n" + plain(String.join(" ", sentences))));
    }
  }

  private static String details(RunReport report, Deliveries deliveries) {
    MarkdownTables tables = new MarkdownTables(report);
    StringBuilder details = new StringBuilder(tables.requests());
    addParagraph(details, StepTable.notes(report));
    details
        .append(MarkdownTables.figures(new ThresholdFigures(report).all(MAX_FIGURES)))
        .append(tables.ledgers())
        .append(tables.errors())
        .append(tables.places())
        .append(tables.connections())
        .append(tables.costs());
    addTexts(details, "Warnings", report.warnings());
    addTexts(details, "Sinks", deliveries.sinks().stream().map(Delivery::description).toList());
    return folded("All figures", details.toString())
        + "\nRun `%s` of `%s`, seed %s, Orca %s\n"
            .formatted(
                MarkdownFormatter.code(report.info().runId()),
                MarkdownFormatter.code(report.info().test()),
                report.info().seed(),
                plain(report.info().orcaVersion()));
  }

  private static void addTexts(StringBuilder to, String title, List<String> texts) {
    if (texts.isEmpty()) {
      return;
    }
    to.append("\n%s:\n\n".formatted(title));
    Texts.ofResult(texts, MAX_TEXTS).forEach(line -> to.append(wrapped("- " + plain(line))));
  }
}
