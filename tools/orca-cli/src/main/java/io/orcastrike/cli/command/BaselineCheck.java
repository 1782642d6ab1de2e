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
import io.orcastrike.report.file.SummaryMarkdown;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import java.nio.file.Path;

/** Checks a run against its {@link Baseline} and prints the outcome. */
final class BaselineCheck {
  private final Console console;
  private final OutputOptions output;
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
    Baseline named =
        Baseline.in(console.directory().resolve(shown), settings)
            .ignoring(options.ignored.toArray(String[]::new));
    named = options.readOnly ? named.readOnly() : named;
    this.baseline = options.accept ? named.accepting() : named;
  }

  /**
   * Compares a run with the baseline.
   *
   * @param files the folder of the run's files, where the comparison is written too
   * @return the exit code: that of the run, unless it passed and is worse or not comparable
   */
  int exitCode(RunReport report, Deliveries deliveries, Path files) {
    Baseline.Result result = baseline.check(report, deliveries, files);
    result.warnings().forEach(this::warn);
    if (result.reference().isPresent() && result.comparison().isPresent()) {
      printComparison(result.reference().get(), report, result.comparison().get());
    }
    SummaryMarkdown.appendToJob(console.environment(), () -> result.summary(report), this::warn);
    result.notCompared().ifPresent(this::warn);
    if (GitHubAnnotations.runs(console.environment())) {
      result
          .notCompared()
          .ifPresent(text -> console.screen().verbatim(GitHubAnnotations.warning(report, text)));
    }
    note(result.note("--baseline-accept"));
    return result.exitCode();
  }

  private void printComparison(RunReport before, RunReport report, Comparison comparison) {
    TerminalCapabilities capabilities =
        output.json ? console.screenCapabilities() : console.outCapabilities();
    TextSummary summary = Console.styled(TextSummary.of(before, report, comparison), capabilities);
    // On a terminal, details would push the run's own verdict off the screen.
    String text = output.quiet || capabilities.terminal() ? summary.brief() : summary.text();
    print((output.quiet ? "" : System.lineSeparator()) + ForeignText.inert(text).stripTrailing());
    if (!output.quiet && capabilities.terminal()) {
      comparison.notes().forEach(each -> note(TerminalText.harmless(each)));
    }
    if (GitHubAnnotations.runs(console.environment())) {
      GitHubAnnotations.annotation(report, comparison).ifPresent(console.screen()::verbatim);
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
