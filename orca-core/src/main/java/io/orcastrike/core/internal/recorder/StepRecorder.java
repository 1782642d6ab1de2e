package io.orcastrike.core.internal.recorder;

import io.orcastrike.core.internal.load.Grace;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.recorder.OpenStep.Role;
import io.orcastrike.core.internal.recorder.ScenarioRecorder.Call;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows an iteration's steps: which are open on each thread, and which is inside which.
 *
 * <p>The iteration's own thread writes without a lock, since most iterations have no other. Steps
 * of other threads are stored separately. {@link OpenStep} says which thread may write what.
 */
public final class StepRecorder {
  private static final VarHandle OPEN;

  static {
    try {
      OPEN = MethodHandles.lookup().findVarHandle(StepRecorder.class, "open", OpenStep.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  /**
   * The innermost step of the iteration's own thread; written last, so that it publishes all else.
   */
  @SuppressWarnings("unused") // via OPEN
  private @Nullable OpenStep open;

  private final SlowestSteps ended = new SlowestSteps();
  private final ScenarioRecorder scenario;
  private ScenarioRecorder.@Nullable Step previous;
  private @Nullable Thread owner;
  private volatile @Nullable OtherThreads others;

  /** By how much the iteration started after it was due. */
  private long delay;

  /**
   * The innermost step that includes that delay: the first step, the first inside it, and so on.
   */
  private @Nullable OpenStep delayed;

  /** The steps that other threads run for the iteration. */
  private static final class OtherThreads {
    private final Map<Thread, OpenStep> innermost = new HashMap<>();

    /** The step that a thread was started for, if that is known. */
    private final Map<Thread, OpenStep> groups = new ConcurrentHashMap<>();

    private final SlowestSteps ended = new SlowestSteps();

    synchronized @Nullable OpenStep openOn(Thread thread) {
      return innermost.get(thread);
    }

    synchronized void open(@Nullable OpenStep step) {
      innermost.compute(Thread.currentThread(), (_, _) -> step);
    }

    synchronized List<OpenStep> allOpen() {
      return innermost.values().stream().flatMap(StepRecorder::stack).toList();
    }

    synchronized void add(OpenStep step) {
      ended.add(step);
    }
  }

  /** Creates a recorder for an iteration of a scenario. */
  public StepRecorder(ScenarioRecorder scenario) {
    this.scenario = scenario;
  }

  /**
   * Marks the calling thread as the iteration's own.
   *
   * @param lateNanos by how much the iteration started after it was due
   */
  public void own(long lateNanos) {
    delay = lateNanos;
    owner = Thread.currentThread();
  }

  /**
   * Notes that a step begins on the calling thread.
   *
   * @param kind {@code REQUEST} or {@code GROUP} if that is certain; null if it depends on the
   *     steps inside it
   */
  public OpenStep begin(String name, SeriesKey.@Nullable Kind kind, StepReport report, long nanos) {
    Role role = kind == null ? Role.STEP : kind == SeriesKey.Kind.GROUP ? Role.POLL : Role.REQUEST;
    OpenStep around = open();
    OpenStep step = create(name, role, around, nanos);
    step.around(around);
    step.report(report, report.isWait() ? new Trigger(step, this) : null);
    open(step);
    return step;
  }

  /** Returns a call whose steps are inside this thread's open step, whichever thread runs it. */
  public <T extends @Nullable Object> Callable<T> insideOpenStep(Callable<T> call) {
    OpenStep group = Objects.requireNonNull(open());
    Map<Thread, OpenStep> groups = others().groups;
    return () -> {
      groups.put(Thread.currentThread(), group);
      try {
        return call.call();
      } finally {
        groups.remove(Thread.currentThread());
      }
    };
  }

  /** Returns the step around the calling thread's outermost ones, if any. */
  private @Nullable OpenStep outside() {
    OpenStep group = isOwner() ? null : others().groups.get(Thread.currentThread());
    return group == null ? openOnOwner() : group;
  }

  /** Creates a step inside the innermost open one of this thread, or else the one outside it. */
  private OpenStep create(String name, Role role, @Nullable OpenStep around, long nanos) {
    OpenStep running = around == null ? outside() : around;
    OpenStep group = running != null && running.role() == Role.REQUEST ? running.group() : running;
    Trigger madeBy = running == null ? null : running.trigger();
    OpenStep step =
        new OpenStep(
            scenario.step(group == null ? null : group.step(), name, previous),
            role,
            nanos,
            group,
            madeBy);
    previous = step.step();
    if (madeBy != null) {
      madeBy.stepBegan();
    }
    if (delay > 0 && Objects.equals(step.parent(), delayed)) {
      takeDelay(step);
    }
    if (group != null) {
      group.beganInside(nanos);
    }
    return step;
  }

  /** Of several steps that begin at once, only one is the first. */
  private synchronized void takeDelay(OpenStep step) {
    if (Objects.equals(step.parent(), delayed)) {
      step.delay(delay);
      delayed = step;
    }
  }

  /**
   * Returns the late start that a request would include if it began now.
   *
   * @param around the {@linkplain #open() open step} of its thread
   */
  public long delay(@Nullable OpenStep around) {
    return Objects.equals(around == null ? outside() : around, delayed) ? delay : 0;
  }

  /** Tells whether the iteration has begun a step. */
  public boolean hasSteps() {
    return previous != null;
  }

  /** Notes that a step ends, the one that the thread began last. */
  public void end(OpenStep step, Call call) {
    keep(step, call);
    leave(step, call.end());
  }

  /** Notes the final time and outcome of a step. */
  public void keep(OpenStep step, Call call) {
    step.step().ended(call.outcome(), call.took() - step.delay());
    add(step.end(call));
  }

  /** Notes that the thread no longer waits for its innermost step. */
  public void leave(OpenStep step, long nanos) {
    OpenStep group = step.group();
    if (group != null) {
      group.progressed(nanos);
    }
    open(step.around());
  }

  /** Notes that the calling thread waits again for a request that has yet to end. */
  public void reopen(OpenStep step, long nanos) {
    step.around(open());
    step.progressed(nanos);
    open(step);
  }

  /** Sets an open request aside, and returns what opens it again without the time in between. */
  public Runnable suspend(OpenStep step, LongSupplier nanos) {
    if (!step.equals(open())) {
      throw new IllegalStateException(
          "request \"%s\" is not the innermost step of this thread".formatted(step.step().name()));
    }
    long begin = nanos.getAsLong();
    open(step.around());
    return () -> {
      long end = nanos.getAsLong();
      step.paused(end - begin);
      step.progressed(end);
      open(step);
    };
  }

  /** Leaves a pause out of the thread's open steps. */
  public void paused(long nanos) {
    for (OpenStep each = open(); each != null; each = each.around()) {
      each.paused(nanos);
    }
  }

  /** Notes a request that was timed elsewhere, and returns it with its place in the iteration. */
  public OpenStep request(String name, Call call, StepReport report, long now) {
    OpenStep step = create(name, Role.REQUEST, open(), now);
    step.report(report, null);
    step.step().ended(call.outcome(), call.took());
    add(step.step(), Role.REQUEST, step.call(call));
    return step;
  }

  /** Notes a phase. */
  public void phase(ScenarioRecorder.Step phase, Call call) {
    add(phase, Role.PHASE, call);
  }

  private void add(ScenarioRecorder.Step step, Role role, Call call) {
    add(new OpenStep(step, role, call.begin(), null, null).end(call));
  }

  private void add(OpenStep step) {
    if (isOwner()) {
      ended.add(step);
    } else {
      others().add(step);
    }
  }

  /** Returns the calling thread's innermost open step, if any. */
  public @Nullable OpenStep open() {
    return isOwner() ? open : openOnOther(Thread.currentThread());
  }

  private void open(@Nullable OpenStep step) {
    if (isOwner()) {
      OPEN.setRelease(this, step);
    } else {
      others().open(step);
    }
  }

  private @Nullable OpenStep openOnOwner() {
    return (OpenStep) OPEN.getAcquire(this);
  }

  @Nullable OpenStep openOnOther(Thread thread) {
    return others().openOn(thread);
  }

  /** Returns a step, and those around it on its thread. */
  static Stream<OpenStep> stack(@Nullable OpenStep innermost) {
    return Stream.iterate(innermost, Objects::nonNull, OpenStep::around);
  }

  private boolean isOwner() {
    return Thread.currentThread().equals(owner);
  }

  private OtherThreads others() {
    OtherThreads known = others;
    return known == null ? firstOthers() : known;
  }

  private synchronized OtherThreads firstOthers() {
    others = others == null ? new OtherThreads() : others;
    return others;
  }

  /** Returns an open poll that is {@linkplain Grace#isOverdue overdue}, on any thread. */
  public Optional<OpenStep> overduePoll(long now) {
    OtherThreads beside = others;
    return Stream.concat(
            stack(openOnOwner()), beside == null ? Stream.empty() : beside.allOpen().stream())
        .filter(each -> each.role() == Role.POLL)
        .filter(poll -> Grace.isOverdue(now - poll.begin(), poll.step().longestSuccess()))
        .findFirst();
  }

  /**
   * Returns the steps that wait for an answer, on any thread, the longest wait first. A group waits
   * for one only if it is a poll or has a timeout, and no other thread has a step open inside it.
   */
  public List<OpenStep> waiting() {
    List<OpenStep> innermost = new ArrayList<>();
    Optional.ofNullable(openOnOwner()).ifPresent(innermost::add);
    OtherThreads beside = others;
    if (beside != null) {
      synchronized (beside) {
        innermost.addAll(beside.innermost.values());
        for (OpenStep last : beside.innermost.values()) {
          Stream.iterate(last.parent(), Objects::nonNull, OpenStep::parent)
              .forEach(innermost::remove);
        }
      }
    }
    return innermost.stream()
        .filter(OpenStep::waitsForAnswer)
        .sorted(Comparator.comparingLong(OpenStep::waitingSince))
        .toList();
  }

  /** Returns the longest steps of an iteration that has ended. */
  SlowestSteps.RecordedSteps recorded(Call iteration, UnaryOperator<String> mask) {
    Stream<OpenStep> own = stack(openOnOwner());
    OtherThreads beside = others();
    synchronized (beside) {
      return ended.recorded(
          beside.ended, Stream.concat(own, beside.allOpen().stream()).toList(), iteration, mask);
    }
  }
}
