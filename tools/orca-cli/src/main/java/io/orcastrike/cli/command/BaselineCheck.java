package io.orcastrike.cli.command;

import io.orcastrike.cli.option.BaselineOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.cli.terminal.GitHubAnnotations;
import io.orcastrike.core.internal.text.ForeignText;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.result.RunReport;
import java.nio.file.Path;

/** Checks a run against its {@link Baseline} and prints the outcome. */
final class BaselineCheck {
  private final Console console;
  private final OutputOptions output;
  private final Path shown;
  private final Baseline baseline;

  /**
   * @param shown the folder as a person named it
   */
  BaselineCheck(
      Console console,
      OutputOptions output,
      Path shown,
      BaselineOptions options,
      CompareSettings settings) {
    this.console = console;
    this.output = output;
    this.shown = shown;
    Baseline stored = Baseline.in(console.directory().resolve(shown), settings);
    stored = options.accept ? stored.accepting() : stored;
    this.baseline = options.readOnly ? stored.readOnly() : stored;
  }

  /**
   * Compares a run with the baseline.
   *
   * @param files the folder of the run's files, where the comparison is written too
   * @return the exit code: that of the run, unless it passed and is worse or not comparable
   */
  int exitCode(RunReport report, Path files) {
    Baseline.Result result = baseline.check(report, files);
    result.warnings().forEach(this::warn);
    if (result.reference().isPresent() && result.comparison().isPresent()) {
      printComparison(
          result.reference().get(), report, result.comparison().get(), result.accepted());
    }
    RunFiles.appendToJobSummary(console, () -> result.summary(report), this::warn);
    printStorage(result);
    return result.exitCode();
  }

  private void printComparison(
      RunReport before, RunReport report, Comparison comparison, boolean isAccepted) {
    TerminalCapabilities capabilities =
        output.json ? console.screenCapabilities() : console.outCapabilities();
    TextSummary summary = Console.styled(TextSummary.of(before, report, comparison), capabilities);
    // On a terminal, details would push the run's own verdict off the screen.
    String text = output.quiet || capabilities.terminal() ? summary.brief() : summary.text();
    print((output.quiet ? "" : System.lineSeparator()) + ForeignText.inert(text).stripTrailing());
    if (!output.quiet && capabilities.terminal()) {
      comparison.notes().forEach(each -> note(TerminalText.harmless(each)));
    }
    if (!isAccepted && GitHubAnnotations.runs(console.environment())) {
      GitHubAnnotations.annotation(report, comparison).ifPresent(console.screen()::verbatim);
    }
  }

  private void printStorage(Baseline.Result result) {
    boolean isFirst = result.comparison().isEmpty();
    switch (result.storage()) {
      case READ_ONLY -> {
        if (isFirst) {
          warn(
              "nothing was compared: %s has no baseline for this plan, load and parameters"
                  .formatted(shown));
        } else if (result.accepted()) {
          note("accepted, but not saved to %s, which is read-only".formatted(shown));
        }
      }
      case INELIGIBLE ->
          note(
              "run not saved to %s: only passed, unsteered runs can be a baseline"
                  .formatted(shown));
      case REJECTED ->
          note(
              "run not saved to %s; to accept the change, run again with --baseline-accept"
                  .formatted(shown));
      case STORED -> {
        if (isFirst) {
          note(
              "no baseline for this plan, load and parameters in %s yet; this run is the first"
                  .formatted(shown));
        } else {
          note("saved to %s%s".formatted(shown, result.accepted() ? " as the new level" : ""));
        }
      }
      case WRITE_FAILED -> {} // the warnings have said why
    }
  }

  private void note(String text) {
    if (!output.quiet) {
      print("%nbaseline: ".formatted() + text);
    }
  }

  /** Prints to standard output, or to standard error with {@code --json}. */
  private void print(String text) {
    if (output.json) {
      text.lines().forEach(console.screen()::line);
    } else {
      console.print(text + System.lineSeparator());
    }
  }

  private void warn(String text) {
    console.screen().line("warning: " + TerminalText.harmless(text));
  }
}
