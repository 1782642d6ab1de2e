package io.orcastrike.cli.command;

import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.process.ExitGuard;
import io.orcastrike.cli.process.SignalHandler;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.cli.terminal.LiveTerminal;
import io.orcastrike.cli.terminal.TrialText;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.CapacitySearch;
import io.orcastrike.report.capacity.TrialEvaluator;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the trials of a search in sequence. Each gets its own folder and one line of output. */
final class TrialRunner implements SignalHandler.Target {
  private final Console console;
  private final OutputOptions output;
  private final TrialEvaluator reading;
  private final Duration pause;
  private final CapacityFiles files;
  private final List<Trial> trials = new ArrayList<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private Optional<RunReport> best = Optional.empty();
  private double bestKept;
  private Optional<RunReport> failed = Optional.empty();
  private volatile @Nullable Run current;
  private volatile @Nullable Verdict end;

  /** Makes the run of a trial. */
  interface Runs {
    /** Returns a run builder for a rate. The caller adds the sinks. */
    Orca.Builder at(double rate, CapacityFiles files) throws CliException;
  }

  TrialRunner(
      Console console,
      OutputOptions output,
      TrialEvaluator reading,
      Duration pause,
      CapacityFiles files) {
    this.console = console;
    this.output = output;
    this.reading = reading;
    this.pause = pause;
    this.files = files;
  }

  /** Runs trials until the search is complete or stopped. */
  void run(CapacitySearch search, Runs runs, String test)
      throws CliException, InterruptedException {
    try (ExitGuard guard = ExitGuard.begin(console.screen());
        SignalHandler signals = SignalHandler.end(this, console.screen())) {
      OptionalDouble next = search.next(trials);
      while (next.isPresent() && shouldContinue()) {
        execute(next.getAsDouble(), runs, test, guard);
        next = search.next(trials);
      }
    }
  }

  /** Pauses to let the target recover, then tells whether to continue. */
  private boolean shouldContinue() throws InterruptedException {
    return failed.isEmpty()
        && !stopped.await(trials.isEmpty() ? 0 : pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void execute(double rate, Runs runs, String test, ExitGuard guard)
      throws CliException, InterruptedException {
    int number = trials.size() + 1;
    files.begin(number);
    Orca.Builder builder = runs.at(rate, files);
    output.sinks.sinks(console, files::folder).forEach(builder::sink);
    if (!output.quiet && console.screenCapabilities().terminal()) {
      builder.sink(LiveTerminal.open(console.screen(), console.screenCapabilities()));
    }
    Run run = Runner.start(builder, test);
    current = run;
    guard.guard(run);
    Verdict asked = end;
    if (asked != null) {
      run.stop(asked, "stopped before it started");
    }
    RunReport report = run.await();
    write(report);
    Optional<Trial> trial = reading.of(rate, report);
    if (trial.isEmpty()) {
      failed = Optional.of(report);
      return;
    }
    trials.add(trial.get());
    console.screen().line(TrialText.line(number, trial.get()));
    keep(trial.get(), report);
  }

  private void write(RunReport report) {
    Path folder = files.folder(report.info().runId());
    try (ResultJson sink = new ResultJson(folder)) {
      sink.ended(report);
    } catch (IOException e) {
      console.screen().line("warning: cannot write %s: %s".formatted(folder, e));
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Keeps the report of the highest passing rate, or the latest if none has passed. */
  private void keep(Trial trial, RunReport report) {
    if (trial.outcome() == Outcome.KEPT && trial.rate() >= bestKept) {
      bestKept = trial.rate();
      best = Optional.of(report);
    } else if (bestKept == 0) {
      best = Optional.of(report);
    }
  }

  List<Trial> trials() {
    return List.copyOf(trials);
  }

  /** The report of the trial to show. */
  Optional<RunReport> best() {
    return best;
  }

  /** The report of the run that did not take place as planned, and ended the search. */
  Optional<RunReport> failed() {
    return failed;
  }

  /** What ended the search from outside. */
  Optional<Verdict> ended() {
    return Optional.ofNullable(end);
  }

  @Override
  public void stop(Verdict verdict, String reason) {
    end = verdict;
    stopped.countDown();
    Run run = current;
    if (run != null) {
      run.stop(verdict, reason);
    }
  }

  @Override
  public void abort(Verdict verdict, String reason) {
    stop(verdict, reason);
    Run run = current;
    if (run != null) {
      run.abort(verdict, reason);
    }
  }
}
