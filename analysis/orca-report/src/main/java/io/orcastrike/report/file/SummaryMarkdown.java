package io.orcastrike.report.file;

import static io.orcastrike.report.internal.format.MarkdownFormatter.plain;
import static io.orcastrike.report.internal.format.MarkdownFormatter.wrapped;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.CapacitySearchResult;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.report.internal.format.MarkdownFormatter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.Answer;
import io.orcastrike.report.internal.table.CapacityAnswer;
import io.orcastrike.report.internal.table.ComparisonAnswer;
import io.orcastrike.report.internal.table.ComparisonTables;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.StepTable;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.report.internal.table.ThresholdTable;
import io.orcastrike.report.internal.table.TrialTable;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.OutcomeSink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes {@code summary.md}, a readable summary of the result. The verdict and its causes come
 * first.
 */
@Experimental
public final class SummaryMarkdown implements OutcomeSink {
  private static final int MAX_FIGURES = 100;
  private static final int MAX_TEXTS = 10;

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
  public void ended(RunReport report, Deliveries deliveries) throws IOException {
    AtomicFile.write(folder.resolve("summary.md"), text(report, deliveries));
  }

  /**
   * Returns the summary of a capacity search.
   *
   * @param best the run at the highest passing load, or of another trial
   * @param failed the run that ended the search early
   */
  public static String text(
      CapacitySearchResult search, Optional<RunReport> best, Optional<EarlyEnd> failed) {
    CapacityAnswer answer = new CapacityAnswer(search, best, failed);
    StringBuilder document =
        new StringBuilder(
            "## %s %s %s\n\n"
                .formatted(mark(answer.style()), answer.outcome(), plain(answer.headline())));
    addParts(document, answer.parts());
    Table<Capacity.Trial> trials =
        Table.of(search.capacity().trials()).text("trial", trial -> Formats.words(trial.outcome()));
    return document
        + MarkdownTables.table(TrialTable.addTo(trials, search.capacity().unit()).withoutDetails());
  }

  /** Writes the comment for a pull request to a file, creating its folder if needed. */
  public static void write(Path file, RunReport before, RunReport after, Comparison comparison)
      throws IOException {
    AtomicFile.write(file, text(before, after, comparison));
  }

  /**
   * Returns a comment for a pull request. It begins with what changed. The later run's summary
   * follows, collapsed if the run passed.
   */
  public static String text(RunReport before, RunReport after, Comparison comparison) {
    return text(before, after, comparison, Deliveries.NONE, "");
  }

  /**
   * Like {@link #text(RunReport, RunReport, Comparison)}, with advice below the largest changes.
   *
   * @param deliveries those of the later run
   * @param advice a paragraph in Markdown; may be empty
   */
  public static String text(
      RunReport before,
      RunReport after,
      Comparison comparison,
      Deliveries deliveries,
      String advice) {
    ComparisonAnswer answer = new ComparisonAnswer(before, after, comparison);
    String heading = mark(answer.style()) + " Orca: ";
    StringBuilder document =
        new StringBuilder(
            "## " + heading + answer.outcome() + " " + plain(answer.headline()) + "\n\n");
    addParts(document, answer.parts());
    document.append(advice.isEmpty() ? "" : "\n" + advice + "\n");
    document.append(MarkdownTables.table(ComparisonTables.deciding(comparison)));
    addParts(document.append(answer.conclusions().isEmpty() ? "" : "\n"), answer.conclusions());
    addParagraph(document, answer.notes().stream().map(MarkdownFormatter::plain).toList());
    document.append(
        folded(
            "All figures, changed or not",
            MarkdownTables.table(ComparisonTables.all(comparison, MAX_FIGURES))));
    if (after.verdict() != Verdict.PASSED) {
      return document + "\n" + text(after, deliveries);
    }
    addTexts(
        document, "", new Answer(after).warnings().stream().map(Answer.Part::toString).toList());
    return document + folded("The run", "\n" + text(after, deliveries));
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

  private static void addParts(StringBuilder to, List<Answer.Part> parts) {
    parts.forEach(
        part -> to.append(wrapped("- **%s:** %s\n".formatted(part.label(), lines(part.texts())))));
  }

  private static String folded(String title, String body) {
    return body.isEmpty()
        ? ""
        : "\n<details><summary>%s</summary>\n%s\n</details>\n".formatted(title, body);
  }

  private static void addParagraph(StringBuilder to, List<String> sentences) {
    if (!sentences.isEmpty()) {
      to.append(wrapped("\n" + String.join(" ", sentences)));
    }
  }

  /** Like {@link #text(RunReport, Deliveries)}, without deliveries. */
  public static String text(RunReport report) {
    return text(report, Deliveries.NONE);
  }

  /** Returns the document. */
  public static String text(RunReport report, Deliveries deliveries) {
    MarkdownTables tables = new MarkdownTables(report);
    StringBuilder document = new StringBuilder();
    Answer answer = new Answer(report, deliveries);
    document.append(
        "## %s %s %s\n\n"
            .formatted(
                mark(StatusStyle.of(answer.outcome())),
                answer.verdict(),
                plain(answer.headline())));
    addParts(document, answer.facts());
    document.append(MarkdownTables.thresholds(answer.thresholds())).append('\n');
    addParts(document, answer.conclusions());
    addTexts(document, "Evidence", answer.evidence());
    addTexts(
        document,
        "Notes",
        Stream.concat(
                report.warnings().stream().map(Notice::toString), deliveries.warnings().stream())
            .toList());
    document
        .append(tables.places())
        .append(
            answer.thresholds().others().isEmpty()
                ? ""
                : folded(
                    "All thresholds",
                    MarkdownTables.thresholds(ThresholdTable.all(report, MAX_FIGURES))))
        .append(tables.ledgers())
        .append(tables.requests());
    addParagraph(document, StepTable.notes(report));
    document.append(tables.errors()).append(tables.connections()).append(tables.costs());
    addTexts(document, "Sinks", deliveries.sinks().stream().map(Delivery::description).toList());
    if (!report.drones().isEmpty()) {
      document.append(
          wrapped(
              "\nValidity: %s; %s.\n"
                  .formatted(
                      report.validity().description(), RunTables.generators(report.drones()))));
    }
    document.append(
        "\nRun `%s` of `%s`, seed %s, Orca %s\n"
            .formatted(
                MarkdownFormatter.code(report.info().runId()),
                MarkdownFormatter.code(report.info().test()),
                report.info().seed(),
                plain(report.info().orcaVersion())));
    return document.toString();
  }

  /** Joins texts within one item of a list. */
  private static String lines(List<String> texts) {
    return texts.stream().map(MarkdownFormatter::plain).collect(Collectors.joining("\\\n  "));
  }

  /** Returns a status's icon. Icons differ in shape as well as colour. */
  private static String mark(StatusStyle style) {
    return switch (style) {
      case GOOD -> "✅";
      case BAD -> "❌";
      case DOUBTFUL -> "⚠️";
    };
  }

  private static void addTexts(StringBuilder to, String title, List<String> texts) {
    if (texts.isEmpty()) {
      return;
    }
    to.append(title.isEmpty() ? "\n" : "\n%s:\n\n".formatted(title));
    texts.stream().limit(MAX_TEXTS).forEach(line -> to.append(wrapped("- " + plain(line))));
    if (texts.size() > MAX_TEXTS) {
      to.append("- and %s more in result.json\n".formatted(texts.size() - MAX_TEXTS));
    }
  }
}
