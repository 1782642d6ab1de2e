package io.orcastrike.core.internal.debug;

import io.orcastrike.api.internal.Waits;
import io.orcastrike.core.internal.engine.IterationListener;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.recorder.OpenStep;
import io.orcastrike.core.internal.recorder.StepReport;
import io.orcastrike.core.internal.recorder.Trigger;
import io.orcastrike.result.IterationEvent;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists the events of an iteration, and skips its think time.
 *
 * <p>Safe for use by many threads.
 */
final class EventLog implements IterationListener {
  /** After so many pauses the scenario is probably in a loop, which must not spin. */
  private static final int MAX_INSTANT_PAUSES = 100;

  private static final Duration SHORT_PAUSE = Duration.ofMillis(10);

  private final List<IterationEvent> events = new ArrayList<>();

  /** Each thread's innermost open step. */
  private final Map<Thread, PendingStep> open = new HashMap<>();

  /** How many steps have ended inside each open group, at any depth and on any thread. */
  private final Map<OpenStep, Integer> inside = new HashMap<>();

  /** Where in the list each step is. */
  private final Map<OpenStep, Integer> positions = new HashMap<>();

  /** The places in the code that have asked whether the load goes on. */
  private final Set<List<StackTraceElement>> askers = new HashSet<>();

  private final CompletableFuture<Boolean> loadEnd = new CompletableFuture<>();
  private volatile Duration hold = Duration.ofSeconds(1);
  private Duration limit = ChronoUnit.FOREVER.getDuration();
  private Duration paused = Duration.ZERO;
  private int pauses;
  private boolean wasCutOff;

  /** An error, so that it also ends a loop that catches every exception. */
  private static final class CutOff extends Error {
    private static final long serialVersionUID = 1;

    CutOff() {
      super("the iteration would have been cut off by now");
    }
  }

  /** What the log collects for a step until it ends. */
  private static final class PendingStep {
    final @Nullable PendingStep around;

    /**
     * Its checks, counts and values, which are listed after it; those after an inner step follow
     * that one.
     */
    final List<IterationEvent> held = new ArrayList<>();

    boolean hasInnerSteps;

    PendingStep(@Nullable PendingStep around) {
      this.around = around;
    }
  }

  synchronized List<IterationEvent> events() {
    return List.copyOf(events);
  }

  @Override
  public synchronized void stepBegan() {
    PendingStep around = current();
    if (around != null) {
      around.hasInnerSteps = true;
    }
    open.put(Thread.currentThread(), new PendingStep(around));
  }

  @Override
  public synchronized void stepEnded(
      String name, long took, @Nullable Throwable failure, OpenStep step) {
    PendingStep pending = Objects.requireNonNull(current());
    open.compute(Thread.currentThread(), (_, _) -> pending.around);
    Trigger trigger = step.trigger();
    boolean counts = failure == null || trigger == null || !trigger.hasFailed();
    int inner = Objects.requireNonNullElse(inside.remove(step), 0);
    if (step.group() != null) {
      inside.merge(step.group(), inner + (counts ? 1 : 0), Integer::sum);
    }
    if (!counts) {
      events.addAll(pending.held);
      return;
    }
    String reported = step.report().noteText();
    String note =
        reported.isEmpty() && step.isGroup() && inner > 0
            ? "group of the %s above".formatted(inner == 1 ? "step" : inner + " steps")
            : reported;
    positions.put(step, events.size());
    events.add(step(name, took, failure instanceof CutOff ? null : failure, note, false));
    events.addAll(pending.held);
  }

  @Override
  public synchronized void stepExtended(OpenStep step, long took, @Nullable Throwable failure) {
    int position = Objects.requireNonNull(positions.get(step));
    IterationEvent.Step run = (IterationEvent.Step) events.get(position);
    events.set(position, step(run.name(), took, failure, run.note(), false));
  }

  @Override
  public void requestRecorded(
      String name, long took, @Nullable Throwable failure, StepReport report) {
    happened(step(name, took, failure, report.noteText(), false));
  }

  @Override
  public void phaseRecorded(String request, String phase, long took, @Nullable Throwable failure) {
    happened(step(SeriesKey.nameOfPhase(request, phase), took, failure, "", failure == null));
  }

  @Override
  public void checked(String name, boolean passed, Supplier<String> note) {
    happened(new IterationEvent.Check(name, passed, note.get()));
  }

  private static IterationEvent step(
      String name, long took, @Nullable Throwable failure, String note, boolean isPhase) {
    return new IterationEvent.Step(
        name, Duration.ofNanos(took), Optional.ofNullable(failure), note, isPhase);
  }

  /** Skips a pause between steps. One within a step is real: the step is waiting for something. */
  @Override
  public synchronized Duration pausing(Duration asked) {
    boolean isSkipped = current() == null;
    if (paused.compareTo(limit) > 0 && (pauses > MAX_INSTANT_PAUSES || !isSkipped)) {
      wasCutOff = true;
      throw new CutOff();
    }
    paused = paused.plus(asked);
    pauses++;
    events.add(new IterationEvent.Pause(asked, isSkipped));
    if (!isSkipped) {
      return asked;
    }
    if (pauses <= MAX_INSTANT_PAUSES) {
      return Duration.ZERO;
    }
    return asked.compareTo(SHORT_PAUSE) < 0 ? asked : SHORT_PAUSE;
  }

  @Override
  public synchronized void happened(IterationEvent event) {
    PendingStep pending = current();
    boolean followsStep =
        event instanceof IterationEvent.Check
            || event instanceof IterationEvent.Count
            || event instanceof IterationEvent.Value;
    if (followsStep && pending != null && !pending.hasInnerSteps) {
      pending.held.add(event);
    } else {
      events.add(event);
    }
  }

  /** Lets each loop run once, whatever the user's place in the load. */
  @Override
  public synchronized boolean isActive(boolean inLoad) {
    return !loadEnd.isDone() && askers.add(List.of(Thread.currentThread().getStackTrace()));
  }

  @Override
  public CompletionStage<?> loadEnd(CompletionStage<?> ofLoad) {
    return Waits.completeAfter(hold.toNanos(), loadEnd, true).minimalCompletionStage();
  }

  /** Ends a loop once its pauses exceed this time. */
  synchronized void limitTo(Duration time) {
    limit = time;
  }

  synchronized boolean wasCutOff() {
    return wasCutOff;
  }

  void holdFor(Duration duration) {
    hold = duration;
  }

  void endLoad() {
    loadEnd.complete(true);
  }

  private @Nullable PendingStep current() {
    return open.get(Thread.currentThread());
  }
}
