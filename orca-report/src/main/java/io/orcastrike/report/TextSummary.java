package io.orcastrike.report;

import io.orcastrike.report.internal.text.Summary;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.result.RunReport;
import java.nio.file.Path;
import java.util.List;

/**
 * A run's result as text: verdict, thresholds, load, latency and errors.
 *
 * <pre>{@code
 * System.out.print(TextSummary.of(report).text());
 * }</pre>
 *
 * <p>The text is for people, and its layout may change. Used by one thread at a time.
 */
public final class TextSummary {
  private final RunReport report;
  private boolean color;
  private boolean unicode;
  private boolean truncate;
  private List<String> warnings = List.of();
  private List<Path> files = List.of();
  private String explanation = "";
  private String next = "";

  private TextSummary(RunReport report) {
    this.report = report;
  }

  /** Returns the summary of a run, without colors or symbols outside ASCII. */
  public static TextSummary of(RunReport report) {
    return new TextSummary(report);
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

  /** Sets whether long names and messages are shortened to fit a terminal. */
  public TextSummary truncate(boolean enabled) {
    truncate = enabled;
    return this;
  }

  /** Sets warnings to show after those of the report. */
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
  public TextSummary explanation(String section) {
    explanation = section;
    return this;
  }

  /** Sets the suggestion for what to do next, which ends the summary. */
  public TextSummary next(String suggestion) {
    next = suggestion;
    return this;
  }

  /** Returns the whole summary, ending with a line break. */
  public String text() {
    return Summary.text(report, capabilities(), warnings, explanation, files, next);
  }

  /** Returns only the verdict, its reasons and the files. */
  public String brief() {
    return Summary.brief(report, capabilities(), files);
  }

  private TerminalCapabilities capabilities() {
    return new TerminalCapabilities(truncate, color, unicode);
  }
}
