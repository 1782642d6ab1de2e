package io.orcastrike.core.internal.leader;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Inspection.PlannedDisruption;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.DisruptionEvent;
import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.core.internal.testcode.TestCodeRunner;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.result.DisruptionResult.State;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the code of a plan's disruptions, one at a time and each on a thread of its own.
 *
 * <p>Used by one thread at a time: the leader's.
 */
final class Disruptor {
  private static final Duration MAX_AFTER_LOAD = Duration.ofSeconds(30);

  private final TestLifecycle test;
  private final Supplier<Duration> elapsed;
  private final Consumer<DisruptionEvent> events;
  private final Queue<PlannedDisruption> waiting;
  private @Nullable Call running;

  private record Call(PlannedDisruption planned, Future<?> task, AtomicLong endNanos) {}

  /**
   * Creates the disruptor of a run whose load begins.
   *
   * @param elapsed reads the time since the start of the load, on any thread
   */
  Disruptor(TestLifecycle test, Supplier<Duration> elapsed, Consumer<DisruptionEvent> events) {
    this.test = test;
    this.elapsed = elapsed;
    this.events = events;
    this.waiting = new ArrayDeque<>(test.plan().disruptions());
  }

  /** Returns the nanoseconds until the next disruption is due; very many if none is. */
  long nanosToNext() {
    PlannedDisruption next = waiting.peek();
    long left = next == null ? 0 : next.start().minus(elapsed.get()).toNanos();
    return left > 0 ? left : Long.MAX_VALUE;
  }

  /**
   * Notes how the running disruption has ended, and begins the next if it is due.
   *
   * @param mayBegin if false, the disruptions that have not begun are given up
   * @return why the run must end, if a disruption has thrown, or its limit passed before it began
   */
  Optional<StopReason> poll(boolean mayBegin) {
    Optional<StopReason> failure = check().or(this::missed);
    PlannedDisruption next = waiting.peek();
    boolean isDue = next != null && elapsed.get().compareTo(next.start()) >= 0;
    // Disruptions never overlap, so code that still runs when the next is due cancels the rest.
    if (failure.isPresent() || !mayBegin || (isDue && running != null)) {
      waiting.forEach(
          it -> events.accept(new DisruptionEvent(it.name(), State.NOT_BEGUN, elapsed.get(), "")));
      waiting.clear();
    } else if (isDue) {
      begin(waiting.remove());
    }
    return failure;
  }

  private Optional<StopReason> missed() {
    PlannedDisruption next = waiting.peek();
    if (next == null) {
      return Optional.empty();
    }
    Duration late = elapsed.get().minus(next.start());
    Duration limit = Inspection.limit(Inspection.recovery(test.plan().plan(), next));
    return late.compareTo(limit) < 0
        ? Optional.empty()
        : Optional.of(
            StopReason.disruptionFailed(
                "Orca was %s late, so it did not begin \"%s\""
                    .formatted(Formats.time(late), next.name())));
  }

  private void begin(PlannedDisruption planned) {
    events.accept(new DisruptionEvent(planned.name(), State.UNFINISHED, elapsed.get(), ""));
    AtomicLong endNanos = new AtomicLong();
    Future<?> task =
        TestCodeRunner.start(
            "orca-disruption",
            test.loaded().classLoader(),
            () -> {
              try {
                planned.body().run();
                return true;
              } finally {
                endNanos.set(elapsed.get().toNanos());
              }
            });
    running = new Call(planned, task, endNanos);
  }

  private Optional<StopReason> check() {
    Call call = running;
    if (call == null || !call.task.isDone()) {
      return Optional.empty();
    }
    running = null;
    String name = call.planned.name();
    Duration time = Duration.ofNanos(call.endNanos.get());
    if (call.task.state() == Future.State.FAILED) {
      String thrown = test.text(call.task.exceptionNow());
      events.accept(new DisruptionEvent(name, State.THREW, time, thrown));
      return failed(name, "threw " + thrown);
    }
    events.accept(new DisruptionEvent(name, State.RETURNED, time, ""));
    return Optional.empty();
  }

  private static Optional<StopReason> failed(String name, String how) {
    return Optional.of(StopReason.disruptionFailed("the code of \"%s\" %s".formatted(name, how)));
  }

  /**
   * Waits for a disruption that is under way, and interrupts it if it does not end.
   *
   * @param stopped whether to give up the wait
   * @return why the run is not completed, if the code has thrown or not returned
   */
  Optional<StopReason> finish(BooleanSupplier stopped) throws InterruptedException {
    Call call = running;
    if (call == null) {
      return Optional.empty();
    }
    try {
      var _ = TimeLimit.await(TimeLimit.endOf(call.task), MAX_AFTER_LOAD, stopped);
      Optional<StopReason> thrown = check();
      return running == null ? thrown : failed(call.planned.name(), "did not return");
    } finally {
      running = null;
      call.task.cancel(true);
    }
  }
}
