package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.core.internal.net.TimeLimit.Outcome;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.spi.ResultStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives all sinks of a run, and ends the run in them and in its store. */
public final class RunSinks {
  private static final Logger LOG = LoggerFactory.getLogger(RunSinks.class);
  private static final Duration MAX_ENDING = Duration.ofSeconds(60);
  private static final Duration MAX_SAVING = Duration.ofSeconds(60);
  private static final Duration MAX_CONCLUDING = Duration.ofSeconds(15);

  /** A run without load has little to deliver, and a sink is often why it failed. */
  private static final Duration MAX_WITHOUT_LOAD = Duration.ofSeconds(5);

  /** How long a slow sink can keep the result from being saved. */
  private static final Duration MAX_UNSAVED = Duration.ofSeconds(5);

  private final Duration maxEnding;
  private final Duration maxUnsaved;
  private final List<IntervalSinkRunner> intervalRunners = new ArrayList<>();
  private final List<SinkRunner> runners = new ArrayList<>();

  private final List<String> unreachable = new ArrayList<>();

  /**
   * Starts a runner for each sink.
   *
   * @param intervals the file with the run's intervals, which is opened at once if a sink needs
   *     them
   */
  public RunSinks(List<ResultSink> sinks, Optional<Path> intervals) {
    this(sinks, intervals, MAX_ENDING, MAX_UNSAVED);
  }

  /**
   * Starts a runner for each sink.
   *
   * @param intervals the file with the run's intervals, which is opened at once if a sink needs
   *     them
   * @param maxEnding how long a sink may take to finish
   * @param maxUnsaved how long the store waits for the sinks before it saves a draft
   */
  RunSinks(
      List<ResultSink> sinks, Optional<Path> intervals, Duration maxEnding, Duration maxUnsaved) {
    this.maxEnding = maxEnding;
    this.maxUnsaved = maxUnsaved;
    for (ResultSink sink : sinks) {
      if (sink instanceof IntervalSink intervalSink) {
        IntervalSinkRunner runner = new IntervalSinkRunner(intervalSink, intervals);
        intervalRunners.add(runner);
        runners.add(runner.calls());
      } else {
        runners.add(new SinkRunner(sink, SinkRunner.PeriodicTask.NOTHING));
      }
    }
  }

  /** Tells whether any sink needs the recorded intervals. */
  public static boolean needIntervals(List<ResultSink> sinks) {
    return sinks.stream().anyMatch(IntervalSink.class::isInstance);
  }

  /**
   * Checks that the sinks are reachable. An unreachable optional sink causes a warning.
   *
   * @return why a required sink is unreachable, if one is
   */
  Optional<String> check(BooleanSupplier stopped) throws InterruptedException {
    intervalRunners.forEach(IntervalSinkRunner::beginCheck);
    List<String> refusals = new ArrayList<>();
    for (IntervalSinkRunner runner : intervalRunners) {
      Optional<String> problem = runner.awaitCheck(stopped);
      if (problem.isPresent()) {
        boolean required = runner.isRequired();
        String text =
            "cannot reach %ssink: %s".formatted(required ? "required " : "", problem.get());
        (required ? refusals : unreachable).add(text);
      }
    }
    return refusals.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", refusals));
  }

  /** Notes that not all intervals were written, so that no sink can have them all. */
  void missIntervals(IOException cause) {
    intervalRunners.forEach(runner -> runner.missIntervals(cause));
  }

  boolean isEmpty() {
    return runners.isEmpty();
  }

  void refused(String runId, String drone, String reason) {
    runners.forEach(runner -> runner.refused(runId, drone, reason));
  }

  void waiting(String runId, String reason) {
    runners.forEach(runner -> runner.waiting(runId, reason));
  }

  void started(RunInfo info) {
    runners.forEach(runner -> runner.started(info));
  }

  void progressed(Progress progress) {
    runners.forEach(runner -> runner.progressed(progress));
  }

  /**
   * Ends a run. The sinks get the report, the store saves the result and decides the outcome, and
   * the sinks get that outcome and are closed. Every wait is bounded.
   *
   * @param beginWait returns what tells whether to give up a wait for the sinks early
   */
  public RunOutcome end(
      RunReport report, Optional<ResultStore> store, Supplier<BooleanSupplier> beginWait)
      throws InterruptedException {
    runners.forEach(runner -> runner.ended(report));
    BooleanSupplier overdue = beginWait.get();
    boolean hasStarted = !report.info().drones().isEmpty();
    Duration max = hasStarted ? maxEnding : Collections.min(List.of(maxEnding, MAX_WITHOUT_LOAD));
    if (store.isPresent() && maxUnsaved.compareTo(max) < 0 && areSlow(overdue)) {
      saveDraft(store.get(), report, deliveries());
    }
    join(max, overdue);

    Deliveries deliveries = deliveries();
    RunOutcome outcome =
        store.isPresent() ? conclude(store.get(), report, deliveries) : report.outcome(deliveries);
    outcome.deliveries().warnings().stream()
        .filter(it -> !deliveries.warnings().contains(it))
        .forEach(LOG::warn);

    runners.forEach(runner -> runner.concluded(outcome));
    join(MAX_CONCLUDING, beginWait.get());
    return outcome;
  }

  private static void saveDraft(ResultStore store, RunReport report, Deliveries soFar)
      throws InterruptedException {
    try {
      inStore(Executors.callable(() -> store.saveDraft(report, soFar)));
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("cannot save a draft of the result", e);
    }
  }

  private static RunOutcome conclude(ResultStore store, RunReport report, Deliveries deliveries)
      throws InterruptedException {
    try {
      return inStore(() -> Objects.requireNonNull(store.conclude(report, deliveries)));
    } catch (ExecutionException | TimeoutException e) {
      String warning = "cannot save the result: " + Objects.requireNonNullElse(e.getCause(), e);
      return report.outcome(deliveries.withWarnings(List.of(warning)).withResultUnsaved());
    }
  }

  /** A disk can hang too. */
  private static <T> T inStore(Callable<T> call)
      throws ExecutionException, InterruptedException, TimeoutException {
    return TimeLimit.call(Thread.ofPlatform().name("orca-store").daemon(), MAX_SAVING, call);
  }

  private void join(Duration max, BooleanSupplier overdue) throws InterruptedException {
    for (SinkRunner runner : runners) {
      runner.join(max, overdue);
    }
  }

  private boolean areSlow(BooleanSupplier overdue) throws InterruptedException {
    for (SinkRunner runner : runners) {
      if (runner.await(maxUnsaved, overdue) == Outcome.TIMED_OUT) {
        return true;
      }
    }
    return false;
  }

  /** Returns the sinks' status so far. */
  private Deliveries deliveries() {
    List<Delivery> statuses = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    for (IntervalSinkRunner runner : intervalRunners) {
      Delivery delivery = runner.delivery();
      statuses.add(delivery);
      if (!delivery.complete() && runner.isRequired()) {
        failures.add(delivery.description());
      }
    }
    List<String> warnings = new ArrayList<>(unreachable);
    runners.forEach(runner -> warnings.addAll(runner.warnings()));
    return new Deliveries(statuses, failures, warnings.stream().distinct().toList(), false);
  }
}
