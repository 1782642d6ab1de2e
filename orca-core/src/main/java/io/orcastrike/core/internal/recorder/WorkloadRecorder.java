package io.orcastrike.core.internal.recorder;

import io.orcastrike.core.internal.metrics.Departures;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.PauseSums;
import io.orcastrike.result.IterationTotals;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts a workload's iterations that were due, begun and dropped.
 *
 * <p>Safe for use by many threads.
 */
public final class WorkloadRecorder {

  /** Why an iteration that was due was not begun. */
  public enum DropReason {
    /** Too many were in flight. */
    LIMIT,
    /** The drone was late for reasons of its own. */
    GENERATOR,
    /** The drone learned of the start too late. */
    LATE
  }

  private final String workload;
  private final long t0;
  private final ErrorReader reader;
  private final Counts judged = new Counts();
  private final Counts warmUp = new Counts();
  private final LongAdder pauses = new LongAdder();
  private final LongAdder lateMicros = new LongAdder();
  private final LongAdder failedMicros = new LongAdder();
  private final AtomicReference<Departures> departures = new AtomicReference<>(Departures.NONE);

  private static final class Counts {
    private final SecondCounter planned = new SecondCounter();
    private final SecondCounter started = new SecondCounter();
    private final Map<DropReason, SecondCounter> dropped = new EnumMap<>(DropReason.class);

    Counts() {
      for (DropReason reason : DropReason.values()) {
        dropped.put(reason, new SecondCounter());
      }
    }

    SecondCounter dropped(DropReason reason) {
      return Objects.requireNonNull(dropped.get(reason));
    }
  }

  WorkloadRecorder(String workload, long t0, ErrorReader reader) {
    this.workload = workload;
    this.t0 = t0;
    this.reader = reader;
  }

  /** Counts an iteration that was due. */
  public void planned(boolean warm, long dueNanos) {
    counts(warm).planned.add(MetricsRecorder.second(t0, dueNanos), 1);
  }

  /** Counts an iteration that was begun. */
  public void started(boolean warm, long startNanos) {
    counts(warm).started.add(MetricsRecorder.second(t0, startNanos), 1);
  }

  /** Counts iterations that were due and not begun. */
  public void dropped(boolean warm, DropReason reason, long nowNanos, long amount) {
    counts(warm).dropped(reason).add(MetricsRecorder.second(t0, nowNanos), amount);
  }

  /** Counts a pause of the measured load, with its delay in nanoseconds. */
  public void paused(long late) {
    pauses.increment();
    lateMicros.add(late / 1_000);
  }

  /** Adds nanoseconds of the measured load that a user lost to a failure. */
  public void lostToFailure(long nanos) {
    failedMicros.add(nanos / 1_000);
  }

  /** Counts a user who has left for good. */
  public void left(String reason, List<String> tokens) {
    departures.accumulateAndGet(
        new Departures(1, reader.with(tokens).clipped(reason)), Departures::plus);
  }

  Departures departures() {
    return departures.get();
  }

  /** Returns the pauses so far. */
  PauseSums pauses() {
    return new PauseSums(pauses.sum(), lateMicros.sum() / 1_000, failedMicros.sum() / 1_000);
  }

  MetricsSnapshot.WorkloadCounts cut(boolean warm, int second) {
    Counts counts = counts(warm);
    return new MetricsSnapshot.WorkloadCounts(
        workload,
        warm,
        counts.planned.cut(second),
        counts.started.cut(second),
        new IterationTotals.Dropped(
            counts.dropped(DropReason.LIMIT).cut(second),
            counts.dropped(DropReason.GENERATOR).cut(second),
            counts.dropped(DropReason.LATE).cut(second)));
  }

  private Counts counts(boolean warm) {
    return warm ? warmUp : judged;
  }
}
