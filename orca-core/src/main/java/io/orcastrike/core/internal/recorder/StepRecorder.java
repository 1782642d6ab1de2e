package io.orcastrike.core.internal.recorder;

import io.orcastrike.api.client.RequestDetails;
import io.orcastrike.core.internal.load.Grace;
import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.internal.SlowStepData;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows an iteration's steps: which are open, and which is inside which. It keeps those that have
 * ended in case the iteration turns out to be slow, and only the longest if there are many.
 *
 * <p>Written by the iteration's thread without a shared lock, since nearly all of it is discarded.
 * Steps of other threads are stored separately. A thread that cuts off the iteration reads
 * concurrently, and sees at least what was there when the last step began or ended.
 */
public final class StepRecorder {
  private static final int FEW = 4;
  private static final VarHandle OPEN;

  static {
    try {
      OPEN = MethodHandles.lookup().findVarHandle(StepRecorder.class, "open", OpenStep.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  /** The last step that has not ended; written last, so that it publishes all else. */
  @SuppressWarnings("unused") // via OPEN
  private @Nullable OpenStep open;

  private final SlowestSteps own = new SlowestSteps();
  private final ScenarioRecorder scenario;
  private ScenarioRecorder.@Nullable Step previous;
  private @Nullable Thread owner;
  private volatile @Nullable ConcurrentSteps others;

  /** The sum of the pauses of the iteration's own thread, which alone writes it. */
  private volatile long ownPauses;

  /** By how much the iteration started after it was due. */
  private long delay;

  /**
   * The innermost step that includes that delay: the first step, the first inside it, and so on.
   */
  private @Nullable OpenStep delayed;

  /** Creates a recorder for an iteration of a scenario. */
  public StepRecorder(ScenarioRecorder scenario) {
    this.scenario = scenario;
  }

  /**
   * What a client has reported of its request. A thread that cuts off the iteration reads it, too.
   */
  public interface Report {
    /** That of a step without a client. */
    Report NONE = new Report() {};

    /** Returns the status and the sizes. */
    default Reply reply() {
      return Reply.NONE;
    }

    /** Tells whether it is a wait for a message. */
    default boolean isWait() {
      return false;
    }

    /** Returns when the response arrived; {@code Long.MAX_VALUE} if that is unknown. */
    default long arrivedAt() {
      return Long.MAX_VALUE;
    }

    /** Returns the outcome in a few words, or an empty string. */
    default String noteText() {
      return "";
    }

    /** Returns the details for the request log, if any. */
    default @Nullable RequestDetails details() {
      return null;
    }
  }

  /** What the trigger of a wait has done, perhaps on another thread. */
  private static final class Trigger {
    volatile boolean hasSteps;
    volatile long tookNanos;

    /** Null unless it is running. */
    volatile @Nullable Thread thread;

    /** Whether it ran a step and threw; until it has ended, whether its last step failed. */
    volatile boolean hasFailed;
  }

  /** What kind of step it is, which is fixed when it begins. */
  private enum StepRole {
    /** A step of the test, which becomes a group if another step begins inside it. */
    STEP,
    /** A client's request. A step that begins inside it belongs to the group around it. */
    REQUEST,
    /** A group that waits for a result, even between the steps inside it. */
    POLL,
    /** A part of a request's time, which is reported when it is over. */
    PHASE;

    static StepRole of(SeriesKey.@Nullable Kind kind) {
      if (kind == SeriesKey.Kind.REQUEST) {
        return REQUEST;
      }
      return kind == SeriesKey.Kind.GROUP ? POLL : STEP;
    }
  }

  /** A step that has begun. Once it has ended, it holds its time and outcome. */
  public static final class OpenStep {
    private static final long IDLE = Long.MIN_VALUE;

    private final ScenarioRecorder.Step step;
    private final StepRole role;
    private @Nullable OpenStep around;
    private final long begin;
    private @Nullable OpenStep group;

    /** The wait whose trigger it is, or else its group. */
    private @Nullable OpenStep outer;

    /** Null unless it is a wait for a message. */
    private @Nullable Trigger trigger;

    private boolean hasEnded;
    private boolean isClaimed;
    private volatile boolean hasInnerSteps;

    /** When it last made progress, counted from its beginning. */
    private volatile long progress;

    private volatile long timeout;

    /** The part of its time that had passed when it began. */
    private long delay;

    /** The first failure of a request inside it. */
    private volatile @Nullable Throwable innerFailure;

    /** The iteration's own pauses before it began. */
    private long earlierPauses;

    /** When the user first began another request after a pause, while this one was deferred. */
    private @Nullable Long movedOnAt;

    private long paused;
    private long tookNanos;
    private IterationOutcome outcome = IterationOutcome.INTERRUPTED;
    private Report report = Report.NONE;

    private OpenStep(
        ScenarioRecorder.Step step, StepRole role, @Nullable OpenStep around, long begin) {
      this.step = step;
      this.role = role;
      this.around = around;
      this.begin = begin;
    }

    /** Returns the step that this is a call of. */
    public ScenarioRecorder.Step step() {
      return step;
    }

    /** Returns the group around it, if any. */
    public @Nullable OpenStep group() {
      return group;
    }

    /** Tells whether it is a poll, or has had a step inside it. */
    public boolean isGroup() {
      return role == StepRole.POLL || hasInnerSteps;
    }

    /** Notes that the calling thread runs the trigger of this wait. */
    public void triggerBegan() {
      if (trigger != null) {
        trigger.thread = Thread.currentThread();
      }
    }

    /**
     * Notes that the trigger of this wait has ended. If it failed without a step of its own, that
     * is the wait's failure.
     */
    public void triggerEnded(long nanos, boolean hasFailed) {
      if (trigger == null) {
        return;
      }
      if (trigger.hasSteps) {
        trigger.tookNanos = timeUntil(nanos);
        trigger.hasFailed = hasFailed;
      }
      trigger.thread = null;
    }

    /** Tells whether it is a wait that ends after its trigger failed, and so does not count. */
    public boolean failedInTrigger(@Nullable Throwable thrown) {
      return trigger != null && thrown != null && trigger.hasFailed;
    }

    /**
     * Makes the caller the one to record this step, unless another thread already is. A wait and
     * its trigger can time out at the same moment.
     */
    public synchronized boolean claim(boolean hasFailed) {
      if (isClaimed) {
        return false;
      }
      isClaimed = true;
      if (outer != null && outer.trigger != null && outer.trigger.thread != null) {
        outer.trigger.hasFailed = hasFailed;
      }
      return true;
    }

    /** Returns what is known about the answer to its call. */
    public Reply reply(ScenarioRecorder.Call call) {
      return trigger == null
          ? report.reply()
          : report.reply().ofWait(Math.min(trigger.tookNanos, call.took()) / 1_000);
    }

    /** Tells whether it has its final time and outcome. */
    public boolean hasEnded() {
      return hasEnded;
    }

    /** Returns its response time, if that ends at the given instant. */
    public long timeUntil(long end) {
      return Math.max(0, end - begin - paused) + delay;
    }

    /** Tells whether the user paused and then began another request before an instant. */
    public boolean hasMovedOnBefore(long nanos) {
      Long at = movedOnAt;
      return at != null && at < nanos;
    }

    /** Returns since when it has been waiting for an answer. */
    public long waitingSince() {
      return begin + Math.max(0, progress);
    }

    /** Returns the first failure of a request inside it, if any. */
    public @Nullable Throwable innerFailure() {
      return innerFailure;
    }

    /** Notes that a request inside it has failed, and so inside the groups around it. */
    public void failedInside(Throwable failure) {
      for (OpenStep each = this; each != null && each.innerFailure == null; each = each.group) {
        each.innerFailure = failure;
      }
    }

    /** Returns what its client has reported. Available until the step has ended. */
    public Report report() {
      return report;
    }

    /**
     * Returns its call, if that ends now. A group fails with a request inside it. A success is
     * timed until its response arrived, if that was reported.
     */
    public ScenarioRecorder.Call call(@Nullable Throwable thrown, long now) {
      long end = thrown == null ? Math.min(report.arrivedAt(), now) : now;
      long took = Math.max(0, end - begin - paused);
      return withDelay(thrown == null ? innerFailure : thrown, begin, now, took);
    }

    /** Returns its call, if that was timed elsewhere. */
    public ScenarioRecorder.Call call(ScenarioRecorder.Call timed) {
      return withDelay(timed.failure(), timed.begin(), timed.end(), timed.took());
    }

    private ScenarioRecorder.Call withDelay(
        @Nullable Throwable failure, long from, long to, long took) {
      return new ScenarioRecorder.Call(failure, from - delay, to, took + delay);
    }

    /** Returns the timeout that its client applies; 0 if there is none. */
    public long timeout() {
      return timeout;
    }

    /** Notes a timeout. Of several, the longest counts. */
    public void timeout(long nanos) {
      timeout = Math.max(timeout(), nanos);
    }

    /** Returns by how much it began late. */
    public long delay() {
      return delay;
    }

    private boolean waitsForAnswer() {
      return progress != IDLE && (!hasInnerSteps || role == StepRole.POLL || timeout > 0);
    }

    private void progressed(long nanos) {
      if (progress != IDLE) {
        progress = nanos - begin;
      }
    }

    /** Returns when the step began, in nanoseconds of the run's clock. */
    public long begin() {
      return begin;
    }
  }

  /** Keeps the longest steps. */
  private static final class SlowestSteps {
    private @Nullable OpenStep[] steps = new OpenStep[FEW];
    private int kept;
    private long all;

    /** A lower bound on the kept durations, which lets most steps skip the comparison. */
    private long floorNanos = -1;

    void add(OpenStep step) {
      all++;
      if (kept == SlowIteration.MAX_STEPS) {
        replaceShortest(step);
        return;
      }
      if (kept == steps.length) {
        steps = Arrays.copyOf(steps, SlowIteration.MAX_STEPS);
      }
      steps[kept++] = step;
    }

    /** Replaces the shortest step if the new one is longer. */
    private void replaceShortest(OpenStep step) {
      if (step.tookNanos <= floorNanos) {
        return;
      }
      int shortest = 0;
      for (int i = 1; i < kept; i++) {
        shortest = took(i) < took(shortest) ? i : shortest;
      }
      floorNanos = took(shortest);
      if (step.tookNanos > floorNanos) {
        steps[shortest] = step;
      }
    }

    private long took(int place) {
      OpenStep step = steps[place];
      return step == null ? 0 : step.tookNanos;
    }

    Stream<OpenStep> stream() {
      return Arrays.stream(steps).filter(Objects::nonNull);
    }
  }

  /** The steps that other threads run for the iteration. */
  private static final class ConcurrentSteps {
    /** Each thread's innermost open step. */
    private final Map<Thread, OpenStep> open = new HashMap<>();

    private final SlowestSteps ended = new SlowestSteps();

    synchronized @Nullable OpenStep openOn(Thread thread) {
      return open.get(thread);
    }

    synchronized void open(@Nullable OpenStep openStep) {
      open.compute(Thread.currentThread(), (thread, before) -> openStep);
    }

    synchronized void add(OpenStep openStep) {
      ended.add(openStep);
    }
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
  public OpenStep begin(String name, SeriesKey.@Nullable Kind kind, Report report, long nanos) {
    OpenStep openStep = inGroup(name, StepRole.of(kind), open(), nanos);
    openStep.report = report;
    openStep.earlierPauses = ownPauses;
    openStep.trigger = report.isWait() ? new Trigger() : null;
    open(openStep);
    return openStep;
  }

  /**
   * Creates a step inside the innermost open one of this thread, or else of the iteration's own.
   */
  private OpenStep inGroup(String name, StepRole role, @Nullable OpenStep around, long nanos) {
    OpenStep running = around == null ? (OpenStep) OPEN.getAcquire(this) : around;
    OpenStep group = running != null && running.role == StepRole.REQUEST ? running.group : running;
    OpenStep openStep =
        new OpenStep(
            scenario.step(group == null ? null : group.step, name, previous), role, around, nanos);
    previous = openStep.step;
    openStep.outer = group;
    if (running != null && running.trigger != null) {
      running.trigger.hasSteps = true;
      openStep.outer = running;
    }
    if (delay > 0 && Objects.equals(openStep.outer, delayed)) {
      takeDelay(openStep);
    }
    if (group != null) {
      openStep.group = group;
      group.hasInnerSteps = true;
      group.progressed(nanos);
    }
    return openStep;
  }

  /** Of several steps that begin at once, only one is the first. */
  private synchronized void takeDelay(OpenStep openStep) {
    if (Objects.equals(openStep.outer, delayed)) {
      openStep.delay = delay;
      delayed = openStep;
    }
  }

  /** Tells whether the iteration has begun a step. */
  public boolean hasSteps() {
    return previous != null;
  }

  /** Sets an open request aside, and returns what opens it again without the time in between. */
  public Runnable suspend(OpenStep openStep, LongSupplier nanos) {
    if (!openStep.equals(open())) {
      throw new IllegalStateException(
          "request \"%s\" is not the innermost step of this thread"
              .formatted(openStep.step.name()));
    }
    long begin = nanos.getAsLong();
    open(openStep.around);
    return () -> {
      long end = nanos.getAsLong();
      openStep.paused += end - begin;
      openStep.progressed(end);
      open(openStep);
    };
  }

  /** Notes that a step ends, the one that the thread began last. */
  public void end(OpenStep openStep, ScenarioRecorder.Call call) {
    keep(openStep, call);
    leave(openStep, call.end());
  }

  /** Notes the final time and outcome of a step. */
  public void keep(OpenStep openStep, ScenarioRecorder.Call call) {
    openStep.hasEnded = true;
    openStep.step.ended(call.outcome(), call.took() - openStep.delay);
    openStep.tookNanos = call.took();
    openStep.outcome = call.outcome();
    openStep.report = Report.NONE; // it may hold on to a response
    add(openStep);
  }

  /** Notes that the thread no longer waits for its innermost step. */
  public void leave(OpenStep openStep, long nanos) {
    if (openStep.group != null) {
      openStep.group.progressed(nanos);
    }
    open(openStep.around);
  }

  /** Notes that the calling thread waits again for a request that has yet to end. */
  public void reopen(OpenStep openStep, long nanos) {
    openStep.around = open();
    openStep.progressed(nanos);
    open(openStep);
  }

  /**
   * Returns the late start that a request would include if it began now.
   *
   * @param around the {@linkplain #open() open step} of its thread
   */
  public long delay(@Nullable OpenStep around) {
    return Objects.equals(around == null ? OPEN.getAcquire(this) : around, delayed) ? delay : 0;
  }

  /** Notes the timeout of the thread's open step. */
  public void timeout(long nanos) {
    OpenStep openStep = open();
    if (openStep != null) {
      openStep.timeout(nanos);
    }
  }

  /** Notes that the thread waits by its own choice, and not for an answer. */
  public void idle() {
    OpenStep openStep = open();
    if (openStep != null) {
      openStep.progress = OpenStep.IDLE;
    }
  }

  /** Leaves a pause out of the thread's open steps. */
  public void paused(long nanos) {
    for (OpenStep each = open(); each != null; each = each.around) {
      each.paused += nanos;
    }
    if (isOwner()) {
      long before = ownPauses;
      ownPauses = before + nanos;
    }
  }

  /** Leaves the pauses so far out of a deferred request, if this is the iteration's own thread. */
  public void leaveOutPauses(OpenStep deferred) {
    if (isOwner()) {
      deferred.paused = Math.max(deferred.paused, ownPauses - deferred.earlierPauses);
    }
  }

  /** Notes that the calling thread began another request while one was deferred. */
  public void requestedBeside(OpenStep deferred, long nanos) {
    if (isOwner() && deferred.movedOnAt == null && ownPauses > deferred.earlierPauses) {
      deferred.movedOnAt = nanos;
    }
  }

  /** Notes that the thread is no longer {@link #idle}. */
  public void resume(long nanos) {
    OpenStep openStep = open();
    if (openStep != null) {
      openStep.progress = nanos - openStep.begin;
    }
  }

  /** Notes a request that was timed elsewhere, and returns it with its place in the iteration. */
  public OpenStep request(String name, ScenarioRecorder.Call call, Report report, long now) {
    OpenStep openStep = inGroup(name, StepRole.REQUEST, open(), now);
    openStep.report = report;
    openStep.step.ended(call.outcome(), call.took());
    add(ended(openStep.step, StepRole.REQUEST, openStep.call(call)));
    return openStep;
  }

  /** Notes a phase. */
  public void phase(ScenarioRecorder.Step phase, ScenarioRecorder.Call call) {
    add(ended(phase, StepRole.PHASE, call));
  }

  private static OpenStep ended(
      ScenarioRecorder.Step step, StepRole role, ScenarioRecorder.Call call) {
    OpenStep openStep = new OpenStep(step, role, null, call.begin());
    openStep.tookNanos = call.took();
    openStep.outcome = call.outcome();
    return openStep;
  }

  /** Returns the calling thread's innermost open step, if any. */
  public @Nullable OpenStep open() {
    return isOwner() ? open : others().openOn(Thread.currentThread());
  }

  /** Returns the steps that a wait's trigger has open on another thread, the innermost first. */
  public List<OpenStep> openInTrigger(OpenStep wait) {
    Thread thread = wait.trigger == null ? null : wait.trigger.thread;
    List<OpenStep> steps = new ArrayList<>(0);
    if (thread != null) {
      for (OpenStep each = others().openOn(thread); each != null; each = each.around) {
        steps.add(each);
      }
    }
    return steps;
  }

  private void open(@Nullable OpenStep openStep) {
    if (isOwner()) {
      OPEN.setRelease(this, openStep);
    } else {
      others().open(openStep);
    }
  }

  private void add(OpenStep openStep) {
    if (isOwner()) {
      own.add(openStep);
    } else {
      others().add(openStep);
    }
  }

  private boolean isOwner() {
    return Thread.currentThread().equals(owner);
  }

  private ConcurrentSteps others() {
    ConcurrentSteps known = others;
    return known == null ? firstOthers() : known;
  }

  private synchronized ConcurrentSteps firstOthers() {
    others = others == null ? new ConcurrentSteps() : others;
    return others;
  }

  /** Returns the iteration's own open poll, if it is {@linkplain Grace#isOverdue overdue}. */
  public Optional<OpenStep> overduePoll(long now) {
    for (OpenStep each = (OpenStep) OPEN.getAcquire(this); each != null; each = each.around) {
      if (each.role == StepRole.POLL
          && Grace.isOverdue(now - each.begin, each.step.longestSuccess())) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the step that has been waiting longest for an answer, on any thread. A group waits for
   * one only if it is a poll or has a timeout, and no other thread has a step open inside it.
   */
  public Optional<OpenStep> longestWaiting() {
    List<OpenStep> innermost = new ArrayList<>();
    Optional.ofNullable((OpenStep) OPEN.getAcquire(this)).ifPresent(innermost::add);
    ConcurrentSteps beside = others;
    if (beside != null) {
      synchronized (beside) {
        innermost.addAll(beside.open.values());
        for (OpenStep last : beside.open.values()) {
          for (OpenStep outer = last.outer; outer != null; outer = outer.outer) {
            innermost.remove(outer);
          }
        }
      }
    }
    return innermost.stream()
        .filter(OpenStep::waitsForAnswer)
        .min(Comparator.comparingLong(OpenStep::waitingSince));
  }

  /**
   * Returns the iteration's steps. Open steps are timed up to now.
   *
   * @param mask takes secrets out of names
   */
  RecordedSteps recorded(
      IterationOutcome outcome, long start, long now, UnaryOperator<String> mask) {
    List<OpenStep> running = new ArrayList<>();
    for (OpenStep each = (OpenStep) OPEN.getAcquire(this); each != null; each = each.around) {
      running.add(each);
    }
    ConcurrentSteps beside = others();
    synchronized (beside) {
      for (OpenStep last : beside.open.values()) {
        for (OpenStep each = last; each != null; each = each.around) {
          running.add(each);
        }
      }
      List<SlowIteration.Step> longest =
          Stream.concat(
                  running.stream()
                      .map(each -> step(each, outcome, now - each.begin + each.delay, start, mask)),
                  Stream.concat(own.stream(), beside.ended.stream())
                      .filter(each -> !running.contains(each)) // may just have ended
                      .map(each -> step(each, each.outcome, each.tookNanos, start, mask)))
              .sorted(Comparator.comparing(SlowIteration.Step::took).reversed())
              .limit(SlowIteration.MAX_STEPS)
              .sorted(Comparator.comparing(SlowIteration.Step::began))
              .toList();
      long all = running.size() + own.all + beside.ended.all;
      return new RecordedSteps(longest, Math.max(0, all - longest.size()));
    }
  }

  /**
   * What an iteration did.
   *
   * @param more how many steps were omitted
   */
  record RecordedSteps(List<SlowIteration.Step> steps, long more) {}

  private static SlowIteration.Step step(
      OpenStep openStep,
      IterationOutcome outcome,
      long tookNanos,
      long start,
      UnaryOperator<String> mask) {
    return new SlowStepData(
        TextClipper.text(mask.apply(openStep.step.name()), SlowIteration.MAX_TEXT_LENGTH),
        openStep.role == StepRole.PHASE,
        outcome,
        (openStep.begin - openStep.delay - start) / 1_000,
        Math.max(0, tookNanos / 1_000));
  }
}
