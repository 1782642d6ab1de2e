package io.orcastrike.report;

import io.orcastrike.api.Experimental;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.html.ReportPage;
import io.orcastrike.report.internal.table.Answer;
import io.orcastrike.report.internal.table.CapacityAnswer;
import io.orcastrike.report.internal.text.CapacityText;
import io.orcastrike.report.internal.text.ComparisonText;
import io.orcastrike.report.internal.text.RunText;
import io.orcastrike.report.internal.text.Summary;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TextPage;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import java.nio.file.Path;
import java.util.List;

/**
 * The result of a run, a comparison or a capacity search as text, as the command line prints it.
 *
 * <pre>{@code
 * System.out.print(TextSummary.of(run.await(), run.deliveries()).text());
 * }</pre>
 *
 * <p>The text is for people, and its layout may change. By default it has no colors and only ASCII
 * symbols. Used by one thread at a time.
 */
public final class TextSummary {
  private final Summary subject;
  private boolean color;
  private boolean unicode;
  private boolean truncate;
  private boolean outcomeLast;
  private List<String> warnings = List.of();
  private List<Path> files = List.of();
  private String explanation = "";
  private String repeatCommand = "";
  private String nextStep = "";

  private TextSummary(Summary subject) {
    this.subject = subject;
  }

  /** Like {@link #of(RunReport, Deliveries)}, without deliveries. */
  public static TextSummary of(RunReport report) {
    return of(report, Deliveries.NONE);
  }

  /** Returns the summary of a run: the load, the verdict and its causes, and then the figures. */
  public static TextSummary of(RunReport report, Deliveries deliveries) {
    return new TextSummary(new RunText(report, deliveries));
  }

  /** Returns the summary of a comparison of two runs: the outcome, and what changed. */
  @Experimental
  public static TextSummary of(RunReport before, RunReport after, Comparison comparison) {
    return new TextSummary(new ComparisonText(before, after, comparison));
  }

  /** Returns the summary of a capacity search: the load that was found, and the trials. */
  @Experimental
  public static TextSummary of(CapacityFinder.Result found) {
    return new TextSummary(
        new CapacityText(
            new CapacityAnswer(found.search(), found.best(), found.failed()), found.warnings()));
  }

  /** Sets whether the text has ANSI colors. */
  public TextSummary color(boolean enabled) {
    color = enabled;
    return this;
  }

  /** Sets whether marks and arrows are Unicode symbols. */
  public TextSummary unicode(boolean enabled) {
    unicode = enabled;
    return this;
  }

  /**
   * Sets whether sentences are wrapped at 80 columns instead of 100, and long messages shortened.
   */
  @Experimental
  public TextSummary truncate(boolean enabled) {
    truncate = enabled;
    return this;
  }

  /**
   * Sets whether the sections are in reverse order, the outcome last, since a terminal shows only
   * the last lines.
   */
  @Experimental
  public TextSummary outcomeLast(boolean enabled) {
    outcomeLast = enabled;
    return this;
  }

  /** Sets warnings to show after those of the result. */
  public TextSummary warnings(List<String> others) {
    warnings = List.copyOf(others);
    return this;
  }

  /** Sets the files to list, such as {@link ResultFiles#written()}. */
  public TextSummary files(List<Path> written) {
    files = List.copyOf(written);
    return this;
  }

  /** Sets an extra section, whose first line is its title. */
  @Experimental
  public TextSummary explanation(String section) {
    explanation = section;
    return this;
  }

  /** Sets the command that repeats the run. */
  public TextSummary repeatCommand(String command) {
    repeatCommand = command;
    return this;
  }

  /** Sets what to do next, in place of the answer's advice. Its lines are printed as they are. */
  public TextSummary nextStep(String advice) {
    nextStep = advice;
    return this;
  }

  /** Returns the whole summary, ending with a line break. */
  public String text() {
    TextPage page = outcome();
    page.labelled("Repeat", repeatCommand.isEmpty() ? List.of() : List.of(repeatCommand));
    subject.addDetails(page, warnings);
    if (!explanation.isEmpty()) {
      List<String> lines = explanation.lines().toList();
      page.title(lines.getFirst());
      page.add(lines.subList(1, lines.size()));
    }
    if (outcomeLast) {
      page.reverse();
    }
    return page.text();
  }

  /** Names the page, which the other files lie beside, or else all files. */
  private void addFiles(TextPage page) {
    List<Path> reports = files.stream().filter(file -> file.endsWith(ReportPage.NAME)).toList();
    page.labelled(
        reports.isEmpty() ? "Files" : "Report",
        (reports.isEmpty() ? files : reports).stream().map(Path::toString).toList());
  }

  /** Returns only the outcome, such as a run's verdict with its reasons, and the files. */
  public String brief() {
    return outcome().text();
  }

  private TextPage outcome() {
    TextPage page =
        new TextPage(new TerminalCapabilities(truncate, color, unicode), nextStep.isEmpty());
    subject.addOutcome(page);
    page.labelled(Answer.NEXT, nextStep.lines().toList());
    addFiles(page);
    return page;
  }
}
