package io.orcastrike.cli.command;

import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.process.ShellQuoting;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.cli.terminal.GitHubAnnotations;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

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
      boolean readOnly,
      CompareSettings settings) {
    this.console = console;
    this.output = output;
    this.shown = shown;
    Baseline stored = Baseline.in(console.directory().resolve(shown), settings);
    this.baseline = readOnly ? stored.readOnly() : stored;
  }

  /**
   * Compares a run with the baseline.
   *
   * @param files the folder of the run's files, where the comparison is written too
   * @return the exit code: that of the run, unless it passed and is worse or not comparable
   */
  int exitCode(RunReport report, Path files) {
    Baseline.Result result = baseline.check(report);
    result.warnings().forEach(this::warn);
    if (result.reference().isPresent() && result.comparison().isPresent()) {
      printComparison(result.reference().get(), report, result.comparison().get());
    }
    try {
      result.writeTo(files, report);
    } catch (IOException e) {
      warn("cannot write the comparison: " + e);
    }
    RunFiles.appendToJobSummary(console, () -> result.summary(report), this::warn);
    printStorage(report, result.storage(), result.comparison().map(Comparison::outcome));
    if (console.outCapabilities().terminal() && !output.json && !output.quiet) {
      console.printSummary(
          System.lineSeparator() + console.styled(decisive(report, result)).brief());
    }
    return result.exitCode();
  }

  /** Returns the summary that explains the exit code, which a terminal shows last. */
  private static TextSummary decisive(RunReport report, Baseline.Result result) {
    return result.exitCode() == report.verdict().exitCode()
        ? TextSummary.of(report)
        : TextSummary.of(
            result.reference().orElseThrow(), report, result.comparison().orElseThrow());
  }

  private void printComparison(RunReport before, RunReport report, Comparison comparison) {
    TerminalCapabilities capabilities =
        output.json ? console.screenCapabilities() : console.outCapabilities();
    TextSummary summary =
        Console.styled(TextSummary.of(before, report, comparison), capabilities)
            .repeatOutcome(false);
    String text = output.quiet ? summary.brief() : System.lineSeparator() + summary.text();
    print(GitHubAnnotations.inert(text).stripTrailing());
    if (GitHubAnnotations.runs(console.environment())) {
      GitHubAnnotations.annotation(report, comparison).ifPresent(console.screen()::line);
    }
  }

  private void printStorage(RunReport report, Baseline.Storage storage, Optional<Outcome> outcome) {
    if (storage == Baseline.Storage.READ_ONLY) {
      if (outcome.isEmpty()) {
        warn("nothing was compared: %s has no baseline for this plan and load".formatted(shown));
      }
      return;
    }
    if (storage == Baseline.Storage.INELIGIBLE) {
      note("run not saved to %s: only passed, unsteered runs can be a baseline".formatted(shown));
      return;
    }
    Path prefix = shown.resolve(Baseline.filePrefix(report.info()));
    String again = "rm " + ShellQuoting.quote(prefix.toString()) + "*.json";
    if (storage == Baseline.Storage.REJECTED) {
      note(
          "run not saved to %s; to accept it as the new baseline, %s and run again"
              .formatted(shown, again));
      return;
    }
    if (storage == Baseline.Storage.WRITE_FAILED) {
      return;
    }
    if (outcome.isEmpty()) {
      note("no baseline for this plan and load in %s yet; this run is the first".formatted(shown));
    } else if (outcome.get() == Outcome.BETTER) {
      note(
          "saved to %s; to make its times the baseline now, %s and run again"
              .formatted(shown, again));
    } else {
      note("saved to %s".formatted(shown));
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
