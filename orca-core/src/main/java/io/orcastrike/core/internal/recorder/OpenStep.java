package io.orcastrike.core.internal.recorder;

import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.recorder.ScenarioRecorder.Call;
import io.orcastrike.result.IterationOutcome;
import org.jspecify.annotations.Nullable;

/**
 * A step that has begun. Once it has ended, it holds its time and outcome.
 *
 * <p>Up to four kinds of thread use it:
 *
 * <ul>
 *   <li>The thread that runs the step writes its delay, its pauses and the step around it. A
 *       deferred request passes to the thread that reads its response, and the iteration's own
 *       thread can add pauses to it.
 *   <li>The threads of the steps inside it write only the volatile fields.
 *   <li>The one thread that wins {@link #claim} writes its result.
 *   <li>A thread that cuts off the iteration only reads. It sees at least what was there when the
 *       last step began or ended.
 * </ul>
 */
public final class OpenStep {
  private static final long IDLE = Long.MIN_VALUE;

  /** What kind of step it is, which is fixed when it begins. */
  enum Role {
    /** A step of the test, which becomes a group if another step begins inside it. */
    STEP,
    /** A client's request. A step that begins inside it belongs to the group around it. */
    REQUEST,
    /** A group that waits for a result, even between the steps inside it. */
    POLL,
    /** A part of a request's time, which is reported when it is over. */
    PHASE
  }

  private final ScenarioRecorder.Step step;
  private final Role role;
  private final long begin;
  private final @Nullable OpenStep group;

  /** The trigger that has made this step, if any. */
  private final @Nullable Trigger madeBy;

  /** The step that was open on the same thread, and is so again after this one. */
  private @Nullable OpenStep around;

  /** Null unless it is a wait for a message. */
  private @Nullable Trigger trigger;

  /** The part of its time that had passed when it began. */
  private long delay;

  private long paused;
  private StepReport report = StepReport.NONE;

  private volatile boolean hasInnerSteps;

  /** When it last made progress, counted from its beginning. */
  private volatile long progress;

  private volatile long timeout;

  /** The first failure of a request inside it. */
  private volatile @Nullable Throwable innerFailure;

  private boolean isClaimed;
  private boolean hasEnded;
  private long tookNanos;
  private IterationOutcome outcome = IterationOutcome.INTERRUPTED;

  OpenStep(
      ScenarioRecorder.Step step,
      Role role,
      long begin,
      @Nullable OpenStep group,
      @Nullable Trigger madeBy) {
    this.step = step;
    this.role = role;
    this.begin = begin;
    this.group = group;
    this.madeBy = madeBy;
  }

  /** Returns the step that this is a call of. */
  public ScenarioRecorder.Step step() {
    return step;
  }

  Role role() {
    return role;
  }

  /** Returns when the step began, in nanoseconds of the run's clock. */
  public long begin() {
    return begin;
  }

  /** Returns the group around it, if any. */
  public @Nullable OpenStep group() {
    return group;
  }

  /** Returns the step that waits for this one: the wait that it triggers, or else its group. */
  @Nullable OpenStep parent() {
    return madeBy == null ? group : madeBy.waiting();
  }

  @Nullable OpenStep around() {
    return around;
  }

  void around(@Nullable OpenStep open) {
    around = open;
  }

  /** Returns its trigger, if it is a wait for a message. */
  public @Nullable Trigger trigger() {
    return trigger;
  }

  /** Returns what its client has reported. Available until the step has ended. */
  public StepReport report() {
    return report;
  }

  void report(StepReport ofClient, @Nullable Trigger ofWait) {
    report = ofClient;
    trigger = ofWait;
  }

  /** Returns what is known about the answer to its call. */
  public Reply reply(Call call) {
    return trigger == null ? report.reply() : report.reply().ofWait(trigger.micros(call));
  }

  /** Returns by how much it began late. */
  public long delay() {
    return delay;
  }

  void delay(long nanos) {
    delay = nanos;
  }

  void paused(long nanos) {
    paused += nanos;
  }

  /** Leaves at least so much time out of it. */
  public void pausedAtLeast(long nanos) {
    paused = Math.max(paused, nanos);
  }

  /** Returns the timeout that its client applies; 0 if there is none. */
  public long timeout() {
    return timeout;
  }

  /** Notes a timeout. Of several, the longest counts. */
  public void timeout(long nanos) {
    timeout = Math.max(timeout(), nanos);
  }

  /** Tells whether it is a poll, or has had a step inside it. */
  public boolean isGroup() {
    return role == Role.POLL || hasInnerSteps;
  }

  void beganInside(long nanos) {
    hasInnerSteps = true;
    progressed(nanos);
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

  /** Notes that its thread, or each of its parallel calls, waits by choice and for no answer. */
  public void idle() {
    progress = IDLE;
  }

  /** Notes since when it is no longer {@link #idle}. */
  public void resume(long nanos) {
    progress = nanos - begin;
  }

  void progressed(long nanos) {
    if (progress != IDLE) {
      resume(nanos);
    }
  }

  boolean waitsForAnswer() {
    return progress != IDLE && (!hasInnerSteps || role == Role.POLL || timeout > 0);
  }

  /** Returns since when it has been waiting for an answer. */
  public long waitingSince() {
    return begin + Math.max(0, progress);
  }

  /** Returns its response time, if that ends at the given instant. */
  public long timeUntil(long end) {
    return Math.max(0, end - begin - paused) + delay;
  }

  /**
   * Returns its call, if that ends now. A group fails with a request inside it. A success is timed
   * until its response arrived, if that was reported.
   */
  public Call call(@Nullable Throwable thrown, long now) {
    long end = thrown == null ? Math.min(report.arrivedAt(), now) : now;
    return new Call(thrown == null ? innerFailure : thrown, begin - delay, now, timeUntil(end));
  }

  /** Returns its call, if that was timed elsewhere. */
  public Call call(Call timed) {
    return new Call(timed.failure(), timed.begin() - delay, timed.end(), timed.took() + delay);
  }

  /** Makes the caller the one to record this step, unless another thread already is. */
  public synchronized boolean claim(boolean hasFailed) {
    if (isClaimed) {
      return false;
    }
    isClaimed = true;
    if (madeBy != null) {
      madeBy.stepEnded(hasFailed);
    }
    return true;
  }

  /** Notes its final time and outcome. */
  OpenStep end(Call call) {
    hasEnded = true;
    tookNanos = call.took();
    outcome = call.outcome();
    report = StepReport.NONE; // it may hold on to a response
    return this;
  }

  /** Tells whether it has its final time and outcome. */
  public boolean hasEnded() {
    return hasEnded;
  }

  long tookNanos() {
    return tookNanos;
  }

  IterationOutcome outcome() {
    return outcome;
  }
}
