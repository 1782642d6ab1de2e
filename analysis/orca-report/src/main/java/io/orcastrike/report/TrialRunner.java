package io.orcastrike.report;

import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.report.internal.capacity.DecidingRuns;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.TestNotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the trials of a search in sequence.
 *
 * <p>At first they are ordinary runs, whose visitors finish their journeys. Long journeys then
 * never reach their full load, so a failure counts, but a pass only shows how long they are. From
 * then on, a trial lets the load build up before it measures. Users who think for long are at first
 * crowded into a short ramp, so that run does not count whatever its outcome.
 */
final class TrialRunner {

  private final Supplier<Orca.Builder> runs;

  private final CapacityFiles files;
  private final List<Trial> trials = new ArrayList<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private DecidingRuns deciding = DecidingRuns.NONE;
  private volatile SearchSettings settings;
  private volatile @Nullable Run current;
  private volatile @Nullable Ending end;

  private record Ending(Verdict verdict, Consumer<Run> action) {}

  TrialRunner(SearchSettings settings, Supplier<Orca.Builder> runs, CapacityFiles files) {
    this.settings = settings;
    this.runs = runs;
    this.files = files;
  }

  /** Runs trials until the search is complete or stopped. */
  void run(CapacityFinder.Listener listener) throws TestNotFoundException, InterruptedException {
    listener.planned(settings.trialTime());
    OptionalDouble next = settings.search().next(trials);
    while (next.isPresent() && shouldContinue()) {
      Run run = execute(next.getAsDouble(), listener);
      files.warn(run.deliveries().warnings());
      evaluate(next.getAsDouble(), run.await(), run.deliveries(), listener);
      next = settings.search().next(trials);
    }
  }

  /** Pauses to let the target recover, then tells whether to continue. */
  private boolean shouldContinue() throws InterruptedException {
    return deciding.earlyEnd().isEmpty()
        && !stopped.await(
            current == null ? 0 : settings.settle().toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Runs a trial to its end. */
  private Run execute(double load, CapacityFinder.Listener listener)
      throws TestNotFoundException, InterruptedException {
    files.begin(trials.size() + 1);
    Orca.Builder builder = runs.get();
    if (builder.results().isPresent()) {
      throw new IllegalArgumentException(
          "a search writes a folder for each trial; remove results(...), and give the search a"
              + " folder");
    }
    builder.steady(load, settings.settle(), settings.journey().length(), settings.hold());
    builder.thresholds(settings.thresholds());
    if (files.isEnabled()) {
      builder.results(files);
    }
    listener.starting(builder);
    try (Run run = builder.start()) {
      current = run;
      listener.started(run);
      Ending asked = end;
      if (asked != null) {
        asked.action().accept(run);
      }
      run.await();
      return run;
    }
  }

  private void evaluate(
      double load, RunReport report, Deliveries deliveries, CapacityFinder.Listener listener) {
    Optional<Trial> trial = settings.evaluator().of(load, report);
    Optional<EarlyEnd> outlasted = settings.evaluator().outlasted(report);
    if (outlasted.isPresent()) {
      deciding = deciding.endedBy(outlasted.get());
    } else if (trial.isEmpty() || deliveries.failed()) {
      fail(report, deliveries);
    } else if (settings.journey().length().isZero() && learnJourney(report)) {
      files.setTrialAside();
      listener.planned(settings.trialTime());
    } else if (deciding.highestPass().isEmpty() && settings.evaluator().lacksData(report)) {
      fail(report, deliveries); // less load would not give more data
    } else {
      trials.add(trial.get());
      listener.finished(trials.size(), trial.get());
      deciding = deciding.plus(trial.get(), report);
    }
  }

  private void fail(RunReport report, Deliveries deliveries) {
    Optional<String> reason =
        Stream.concat(deliveries.failures().stream(), report.reasons().stream()).findFirst();
    deciding = deciding.endedBy(new EarlyEnd(report, deliveries.outcome(report), reason));
  }

  /** Tells whether the run showed long journeys. */
  private boolean learnJourney(RunReport report) {
    settings = settings.with(settings.evaluator().journeyOf(report));
    return settings.journey().length().isPositive();
  }

  /** The settings, with what the trials so far have shown. */
  SearchSettings settings() {
    return settings;
  }

  List<Trial> trials() {
    return List.copyOf(trials);
  }

  DecidingRuns deciding() {
    return deciding;
  }

  /** What ended the search from outside. */
  Optional<Verdict> ended() {
    return Optional.ofNullable(end).map(Ending::verdict);
  }

  /**
   * Ends the search, and its current trial with the action. The first verdict wins, as in a run.
   */
  synchronized void end(Verdict verdict, Consumer<Run> action) {
    if (end == null) {
      end = new Ending(verdict, action);
    }
    stopped.countDown();
    Run run = current;
    if (run != null) {
      action.accept(run);
    }
  }
}
