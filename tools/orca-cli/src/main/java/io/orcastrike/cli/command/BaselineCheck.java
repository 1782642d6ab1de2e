package io.orcastrike.cli.command;

import io.orcastrike.cli.option.BaselineOptions;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.file.SummaryMarkdown;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Checks a run against the {@link Baseline} that the options name. */
final class BaselineCheck {
  private final Console console;

  private final Baseline baseline;

  /**
   * @param shown the folder as a person named it
   */
  BaselineCheck(Console console, Path shown, BaselineOptions options, CompareSettings settings) {

    this.console = console;

    Baseline named =
        Baseline.in(console.directory().resolve(shown), settings)
            .ignoring(options.ignored.toArray(String[]::new));
    named = options.readOnly ? named.readOnly() : named;
    this.baseline = options.accept ? named.accepting() : named;
  }

  /**
   * Compares a run with the baseline, and adds the result to GitHub's job summary.
   *
   * @param files the folder of the run's files, where the comparison is written too
   */
  BaselineResult check(RunReport report, Deliveries deliveries, Path files) {
    BaselineResult result = baseline.check(report, deliveries, files);
    List<String> warnings = new ArrayList<>();
    SummaryMarkdown.appendToJob(
        console.environment(), () -> SummaryMarkdown.text(result), warnings::add);
    return result.withWarnings(warnings);
  }
}
