package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.net.TimeLimit.Outcome;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.OutcomeSink;
import io.orcastrike.spi.ResultSink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Drives all sinks of a run. At the end, the {@link OutcomeSink}s come last, so that they can show
 * what happened to the others.
 */
public final class RunSinks {
  private static final Duration MAX_ENDING = Duration.ofSeconds(60);

  /** A run without load has little to deliver, and a sink is often why it failed. */
  private static final Duration MAX_WITHOUT_LOAD = Duration.ofSeconds(5);

  /** How long a slow sink can keep the result from being saved. */
  private static final Duration MAX_UNSAVED = Duration.ofSeconds(5);

  private final Duration maxEnding;
  private final Duration maxUnsaved;
  private final List<IntervalSinkRunner> records = new ArrayList<>();
  private final List<SinkRunner> all = new ArrayList<>();
  private final List<SinkRunner> outcomes = new ArrayList<>();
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
   * @param maxUnsaved how long the outcome sinks wait for the others before a first call
   */
  RunSinks(
      List<ResultSink> sinks, Optional<Path> intervals, Duration maxEnding, Duration maxUnsaved) {
    this.maxEnding = maxEnding;
    this.maxUnsaved = maxUnsaved;
    for (ResultSink sink : sinks) {
      if (sink instanceof IntervalSink published) {
        IntervalSinkRunner feed = new IntervalSinkRunner(published, intervals);
        records.add(feed);
        all.add(feed.calls());
      } else {
        SinkRunner feed = new SinkRunner(sink, SinkRunner.PeriodicTask.NOTHING);
        all.add(feed);
        if (sink instanceof OutcomeSink) {
          // Those that save the result come first, so that the rest can show their failure.
          outcomes.add(feed.isResultUnsaved() ? 0 : outcomes.size(), feed);
        }
      }
    }
    all.forEach(feed -> feed.joined(List.copyOf(sinks)));
  }

  /** Tells whether any sink needs the recorded intervals. */
  public static boolean takeRecord(List<ResultSink> sinks) {
    return sinks.stream().anyMatch(IntervalSink.class::isInstance);
  }

  /**
   * Checks that the sinks are reachable. An unreachable optional sink causes a warning.
   *
   * @return why a required sink is unreachable, if one is
   */
  Optional<String> check(BooleanSupplier stopped) throws InterruptedException {
    records.forEach(IntervalSinkRunner::beginCheck);
    List<String> refusals = new ArrayList<>();
    for (IntervalSinkRunner record : records) {
      Optional<String> problem = record.awaitCheck(stopped);
      if (problem.isPresent()) {
        boolean required = record.isRequired();
        String text =
            "cannot reach %ssink: %s".formatted(required ? "required " : "", problem.get());
        (required ? refusals : unreachable).add(text);
      }
    }
    return refusals.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", refusals));
  }

  /** Notes that not all intervals were written, so that no sink can have them all. */
  void missIntervals(IOException cause) {
    records.forEach(feed -> feed.missIntervals(cause));
  }

  void refused(String runId, String drone, String reason) {
    all.forEach(feed -> feed.refused(runId, drone, reason));
  }

  void waiting(String runId, String reason) {
    all.forEach(feed -> feed.waiting(runId, reason));
  }

  void started(RunInfo info) {
    all.forEach(feed -> feed.started(info));
  }

  void progressed(Progress progress) {
    all.forEach(feed -> feed.progressed(progress));
  }

  /**
   * Hands all sinks the report, and waits for them for a bounded time.
   *
   * @param overdue tells whether to give up early on the sinks that are no outcome sinks
   */
  public Deliveries end(RunReport report, BooleanSupplier overdue) throws InterruptedException {
    boolean hasStarted = !report.info().drones().isEmpty();
    Duration max = hasStarted ? maxEnding : shorter(maxEnding, MAX_WITHOUT_LOAD);
    List<SinkRunner> others = all.stream().filter(feed -> !outcomes.contains(feed)).toList();
    for (SinkRunner feed : others) {
      feed.ended(report, Deliveries.NONE);
      feed.close();
    }
    if (maxUnsaved.compareTo(max) < 0 && areSlow(others, overdue)) {
      Deliveries soFar = deliveries();
      outcomes.forEach(feed -> feed.ending(report, soFar));
    }
    for (SinkRunner feed : others) {
      feed.join(max, overdue);
    }
    for (SinkRunner feed : outcomes) {
      feed.ended(report, deliveries());
      feed.close();
      feed.join(maxEnding, () -> false);
    }
    return deliveries();
  }

  /** Returns the worst outcome that a sink gives the run. A failed run keeps its exit code. */
  public Optional<RunOutcome> outcome(RunReport report, Deliveries deliveries) {
    int own = deliveries.outcome(report).exitCode();
    return all.stream()
        .flatMap(feed -> feed.outcome(report, deliveries).stream())
        .filter(each -> own == 0 || each.exitCode() == own)
        .max(Comparator.comparingInt(RunOutcome::exitCode));
  }

  private boolean areSlow(List<SinkRunner> feeds, BooleanSupplier overdue)
      throws InterruptedException {
    for (SinkRunner feed : feeds) {
      if (feed.await(maxUnsaved, overdue) == Outcome.TIMED_OUT) {
        return true;
      }
    }
    return false;
  }

  /** Returns the sinks' status so far. */
  private Deliveries deliveries() {
    List<Delivery> statuses = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    for (IntervalSinkRunner feed : records) {
      Delivery delivery = feed.delivery();
      statuses.add(delivery);
      if (!delivery.complete() && feed.isRequired()) {
        failures.add(delivery.description());
      }
    }
    List<String> warnings = new ArrayList<>(unreachable);
    all.forEach(feed -> warnings.addAll(feed.warnings()));
    Deliveries deliveries =
        new Deliveries(statuses, failures, warnings.stream().distinct().toList());
    return isResultUnsaved() ? deliveries.withResultUnsaved() : deliveries;
  }

  /** Tells whether a sink that should save the result has ended without doing so. */
  public boolean isResultUnsaved() {
    return outcomes.stream().anyMatch(feed -> !feed.isWorking() && feed.isResultUnsaved());
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
