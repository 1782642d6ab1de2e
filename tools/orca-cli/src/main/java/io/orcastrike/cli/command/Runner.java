package io.orcastrike.cli.command;

import io.orcastrike.cli.option.BaselineOptions;
import io.orcastrike.cli.option.BuildSettings;
import io.orcastrike.cli.option.LoadOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.ExitGuard;
import io.orcastrike.cli.process.SignalHandler;
import io.orcastrike.cli.process.SuspensionWatch;
import io.orcastrike.cli.process.TestErrorExplainer;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.cli.terminal.GitHubAnnotations;
import io.orcastrike.cli.terminal.LiveTerminal;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.load.PairRefusedException;
import io.orcastrike.core.internal.settings.TestEnvironment;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.LivePage;
import io.orcastrike.report.OldBuild;
import io.orcastrike.report.ProgressLog;
import io.orcastrike.report.ResultFolder;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.Commands;
import io.orcastrike.spi.TestNotFoundException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Starts one run, shows its progress and prints its result. */
final class Runner {
  private final Console console;
  private final OutputOptions output;
  private final Optional<Baseline> baseline;
  private final Optional<OldBuild> oldBuild;
  private final boolean isVerbose;

  /**
   * Creates a runner that also compares the run with a baseline, if requested.
   *
   * @param isVerbose whether the tables are printed before the answer
   */
  Runner(Console console, OutputOptions output, BaselineOptions options, boolean isVerbose)
      throws CliException {
    this.console = console;
    this.output = output;
    this.isVerbose = isVerbose;
    CompareSettings settings = options.compare.settings();
    if (options.readOnly && options.folder == null) {
      throw LoadOptions.invalidOption(
          "--baseline-read-only requires --baseline", "orca run --help");
    }
    if (options.accept && options.folder == null && options.against.isEmpty()) {
      throw LoadOptions.invalidOption(
          "--baseline-accept requires --baseline or --against", "orca run --help");
    }
    this.oldBuild =
        Optional.of(options.against)
            .filter(given -> !given.isEmpty())
            .map(given -> OldBuild.at(given, settings))
            .map(it -> options.accept ? it.accepting() : it);
    this.baseline =
        Optional.ofNullable(options.folder)
            .map(
                folder ->
                    BuildSettings.areIn(console.environment())
                        ? Baseline.in(folder, settings).ofModule(console.directory())
                        : Baseline.in(console.directory().resolve(folder), settings))
            .map(it -> it.ignoring(options.ignored.toArray(String[]::new)))
            .map(it -> options.readOnly ? it.readOnly() : it)
            .map(it -> options.accept ? it.accepting() : it);
  }

  /** Runs a test, and returns the exit code. */
  int run(Orca.Builder builder, String test) throws CliException, InterruptedException {
    return run(builder, test, (_, _) -> {});
  }

  /**
   * Runs a test.
   *
   * @param builder the run's builder; this method adds the sinks
   * @param test as named on the command line
   * @param beforeAnswer may amend the summary, right before that is printed
   * @return the exit code
   */
  int run(Orca.Builder builder, String test, BiConsumer<RunReport, TextSummary> beforeAnswer)
      throws CliException, InterruptedException {
    try (ResultFolder _ = claimFolder(console, output.out)) {
      return runInFolder(builder, test, beforeAnswer);
    }
  }

  /** Claims the folder that was asked for, if any. */
  static @Nullable ResultFolder claimFolder(Console console, @Nullable Path out)
      throws CliException {
    try {
      return out == null ? null : ResultFolder.claim(console.directory().resolve(out));
    } catch (UncheckedIOException e) {
      throw TestErrorExplainer.ofFolder(e);
    }
  }

  private int runInFolder(
      Orca.Builder builder, String test, BiConsumer<RunReport, TextSummary> beforeAnswer)
      throws CliException, InterruptedException {
    RunFiles files = newFiles();
    builder.secrets(new TestEnvironment(console.environment())).clock(console.clock());
    builder.onParametersAsked(new PropertyHints(console)::print);
    builder.results(files.store());
    output.sinks.sinks(console, files::folder).forEach(builder::sink);
    output.otlp.builder(console).ifPresent(otlp -> builder.sink(otlp.build()));
    if (!output.quiet && oldBuild.isPresent()) {
      console.screen().line("Both builds get the load. The live figures are those of the new one.");
    }
    Optional<LiveTerminal> live = Optional.empty();
    if (!output.quiet && console.screenCapabilities().terminal()) {
      live = Optional.of(LiveTerminal.open(console.screen(), console.screenCapabilities()));
      builder.sink(live.get());
    } else if (!output.quiet) {
      builder.sink(new ProgressLog(console.screen()::line));
    }
    Optional<LivePage> view = LivePageLauncher.open(console, output);
    view.ifPresent(builder::sink);
    view.ifPresent(page -> page.savedBy(files.store()));
    // Prometheus classes are loaded only if requested.
    try (PrometheusEndpoint metrics =
            output.prometheus == null ? null : PrometheusEndpoint.open(console, output.prometheus);
        LivePage _ = view.orElse(null);
        ExitGuard guard = ExitGuard.begin(console.screen())) {
      if (metrics != null) {
        builder.sink(metrics.sink());
      }
      Run run = start(builder, test);
      guard.guard(run);
      view.ifPresent(page -> page.attach(run::stop, run::abort));
      live.ifPresent(terminal -> terminal.attach(run));
      var target = new SignalHandler.Target(run::stop, run::terminate, run::abort);
      try (SignalHandler _ = SignalHandler.end(target, console.screen())) {
        RunReport report = await(run);
        Deliveries deliveries = run.deliveries();
        String runId = report.info().runId();
        return finish(
            files.store().conclusion(report, deliveries),
            files,
            beforeAnswer.andThen((_, summary) -> offerRecovery(summary, deliveries, files, runId)));
      }
    }
  }

  RunFiles newFiles() throws CliException {
    try {
      return new RunFiles(console, Optional.ofNullable(output.out), baseline, oldBuild);
    } catch (PairRefusedException e) {
      throw TestErrorExplainer.of("", e);
    }
  }

  private RunReport await(Run run) throws InterruptedException {
    try (SuspensionWatch _ = SuspensionWatch.start(console.clock(), console.screen()::progress)) {
      return run.await();
    }
  }

  /** Starts a run, or throws with the reason. */
  private static Run start(Orca.Builder builder, String test) throws CliException {
    try {
      return builder.jvmWarmUp(JvmWarmUp.CODE_AND_HEAP).start();
    } catch (TestNotFoundException | RuntimeException | Error e) {
      throw TestErrorExplainer.of(test, e);
    }
  }

  /** Prints the answer, and returns the exit code. */
  int finish(Conclusion run, RunFiles files, BiConsumer<RunReport, TextSummary> beforeAnswer) {
    RunReport report = run.report();
    String runId = report.info().runId();
    List<String> warnings = files.appendToJob(run);
    if (GitHubAnnotations.runs(console.environment())) {
      GitHubAnnotations.annotations(run).forEach(console.screen()::verbatim);
    }
    TextSummary summary = TextSummary.of(run);
    if (output.json) {
      console.print(ResultJson.text(run));
      warnings.forEach(warning -> console.screen().line("warning: " + warning));
      if (run.baseline().isPresent()) { // for whoever reads the build's log
        Console.styled(summary, console.screenCapabilities())
            .brief()
            .lines()
            .forEach(console.screen()::line);
      }
    } else {
      beforeAnswer.accept(report, summary.warnings(warnings).files(files.written(runId)));
      console.printAnswer(summary, isVerbose);
    }
    return run.exitCode();
  }

  /** If results are missing somewhere, offers the command that gets them there. */
  private void offerRecovery(
      TextSummary summary, Deliveries deliveries, RunFiles files, String runId) {
    String folder = Commands.quote(files.named(runId).toString());
    if (!(deliveries.isResultUnsaved() ? files.hasJournal(runId) : files.hasIntervals(runId))) {
      return;
    }
    if (deliveries.isResultUnsaved()) {
      summary.nextStep("Solve the problem above, and save the result:", "orca report " + folder);
    } else if (!deliveries.sinks().stream().allMatch(Delivery::complete)) {
      String replay = "orca sink replay " + folder + output.sinks.flags();
      if (deliveries.failed()) {
        summary.nextStep("Solve the problem above, and send the results again:", replay);
      } else { // an optional sink must not take the place of the run's own next step
        console.screen().line("to send the results again: " + replay);
      }
    }
  }
}
