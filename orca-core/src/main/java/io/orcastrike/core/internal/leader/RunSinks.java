package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.verdict.SinkFailures;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.spi.IntervalSink;
import io.orcastrike.spi.ResultSink;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Drives all sinks of a run. The report goes to interval sinks, then to those that save the result,
 * then to the rest, so that each can show what happened before. A sink is waited for in full only
 * if its failure changes the verdict.
 */
public final class RunSinks {
  private static final Duration MAX_ENDING = Duration.ofSeconds(60);

  /** A run without load has little to deliver, and the sink is often why it failed. */
  private static final Duration MAX_WITHOUT_LOAD = Duration.ofSeconds(5);

  /** How long the other sinks wait for the delivery status of an optional one. */
  private static final Duration MAX_OPTIONAL = Duration.ofSeconds(5);

  private final Duration maxEnding;
  private final Duration maxOptional;
  private final List<IntervalSinkRunner> records = new ArrayList<>();
  private final List<SinkRunner> all = new ArrayList<>();
  private final List<SinkRunner> others = new ArrayList<>();
  private final List<String> unreachable = new ArrayList<>();

  /**
   * Starts a runner for each sink.
   *
   * @param folder holds the run's intervals, if a sink needs them
   */
  public RunSinks(List<ResultSink> sinks, Optional<Path> folder) {
    this(sinks, folder, MAX_ENDING, MAX_OPTIONAL);
  }

  /**
   * Starts a runner for each sink.
   *
   * @param folder holds the run's intervals, if a sink needs them
   * @param maxEnding how long a sink may take to finish
   * @param maxOptional how long the other sinks wait for an optional interval sink
   */
  RunSinks(
      List<ResultSink> sinks, Optional<Path> folder, Duration maxEnding, Duration maxOptional) {
    this.maxEnding = maxEnding;
    this.maxOptional = maxOptional;
    for (ResultSink sink : sinks) {
      if (sink instanceof IntervalSink published) {
        IntervalSinkRunner feed = new IntervalSinkRunner(published, folder.orElseThrow());
        records.add(feed);
        all.add(feed.calls());
      } else {
        SinkRunner feed = new SinkRunner(sink, SinkRunner.PeriodicTask.NOTHING);
        others.add(feed);
        all.add(feed);
      }
    }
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

  /** Returns what went wrong up to now. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>(unreachable);
    all.forEach(feed -> warnings.addAll(feed.warnings()));
    return warnings;
  }

  /**
   * Hands all sinks the report and waits for them, for a bounded time.
   *
   * @return the report with its final delivery results
   */
  RunReport end(RunReport report) throws InterruptedException {
    return end(report, () -> () -> false);
  }

  /**
   * Like {@link #end(RunReport)}, but may give up sooner on the sinks that do not save the result.
   *
   * @param waits begins a wait, and returns what tells whether to give it up
   */
  RunReport end(RunReport report, Supplier<BooleanSupplier> waits) throws InterruptedException {
    boolean hasStarted = !report.info().drones().isEmpty();
    Duration max = hasStarted ? maxEnding : shorter(maxEnding, MAX_WITHOUT_LOAD);
    records.forEach(feed -> feed.calls().ended(report));
    BooleanSupplier recordsOverdue = waits.get();
    for (IntervalSinkRunner feed : records) {
      if (feed.isRequired()) {
        feed.calls().join(max, recordsOverdue);
      } else {
        feed.calls().await(shorter(max, maxOptional), recordsOverdue);
      }
    }
    List<SinkRunner> savers = others.stream().filter(SinkRunner::isResultUnsaved).toList();
    RunReport delivered = withDeliveries(report, false);
    savers.forEach(feed -> feed.ended(delivered));
    for (SinkRunner feed : savers) {
      feed.join(maxEnding, () -> false);
    }
    RunReport saved = withDeliveries(report, isResultUnsaved());
    others.stream().filter(feed -> !savers.contains(feed)).forEach(feed -> feed.ended(saved));
    BooleanSupplier othersOverdue = waits.get();
    for (IntervalSinkRunner feed : records) {
      feed.calls().join(max, recordsOverdue);
    }
    for (SinkRunner feed : others) {
      feed.join(maxEnding, othersOverdue);
    }
    return withDeliveries(report, isResultUnsaved());
  }

  /** Tells whether a sink that should have saved the result has ended without doing so. */
  public boolean isResultUnsaved() {
    return all.stream().anyMatch(feed -> !feed.isWorking() && feed.isResultUnsaved());
  }

  /** Adds the sinks' current status and warnings to a report. */
  private RunReport withDeliveries(RunReport report, boolean isUnsaved) {
    List<Notice> warnings = new ArrayList<>(report.warnings());
    all.forEach(feed -> addNew(warnings, feed.warnings()));
    List<Notice> missing = new ArrayList<>();
    if (isUnsaved) {
      missing.add(SinkFailures.UNSAVED);
    }
    List<Delivery> deliveries = new ArrayList<>();
    for (IntervalSinkRunner feed : records) {
      Delivery delivery = feed.delivery();
      deliveries.add(delivery);
      // Otherwise the gap is only listed under deliveries and does not affect the verdict.
      if (!delivery.complete() && feed.isRequired()) {
        String text = "%s is missing data: %s".formatted(delivery.sink(), delivery.text());
        missing.add(new Notice(Notice.Kind.SINK, delivery.sink(), text, ""));
      }
    }
    RunReport delivered = RunReportData.toBuilder(report).deliveries(deliveries).build();
    return SinkFailures.apply(delivered, missing);
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  private static void addNew(List<Notice> warnings, List<String> more) {
    more.stream()
        .map(text -> Notice.of(Notice.Kind.SINK, text))
        .filter(warning -> !warnings.contains(warning))
        .forEach(warnings::add);
  }
}
