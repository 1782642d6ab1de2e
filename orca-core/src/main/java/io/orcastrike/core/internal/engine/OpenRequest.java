package io.orcastrike.core.internal.engine;

import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.DeferredRequest;
import io.orcastrike.api.client.RequestDetails;
import io.orcastrike.core.internal.metrics.Redirect;
import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.recorder.OpenStep;
import io.orcastrike.core.internal.recorder.StepReport;
import io.orcastrike.core.internal.recorder.Trigger;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects what a client reports of one request, and passes the request on to its iteration.
 *
 * <p>Used by one thread at a time. A thread that cuts off the iteration reads the report.
 */
final class OpenRequest implements ClientRequest, StepReport {
  private final IterationSteps steps;
  private final String name;

  /** The step in which the request was created, if any. */
  private final @Nullable OpenStep around;

  private long delay;
  private boolean isWait;
  private boolean isSharedLogin;
  private boolean isUsed;
  private @Nullable Deferral deferral;
  private Duration timeout = Duration.ZERO;
  private long arrivedAt = Long.MAX_VALUE;
  private volatile Reply reply = Reply.NONE;
  private @Nullable Supplier<RequestDetails> details;
  private Supplier<String> note = () -> "";

  /** Null unless the request is running. */
  private @Nullable OpenStep openStep;

  OpenRequest(IterationSteps steps, String name) {
    this.steps = steps;
    this.name = name;
    this.around = steps.stepRecorder().open();
    this.delay = steps.stepRecorder().delay(around);
  }

  @Override
  public ClientRequest timeout(Duration limit) {
    requireUnrecorded();
    timeout = limit.compareTo(timeout) > 0 ? limit : timeout;
    if (openStep != null) {
      openStep.timeout(TimeUnit.NANOSECONDS.convert(limit));
    }
    return this;
  }

  @Override
  public void mayWait(Duration limit) {
    requireUnrecorded();
    if (around != null) {
      around.timeout(TimeUnit.NANOSECONDS.convert(limit));
    }
  }

  @Override
  public ClientRequest asWait() {
    requireUnused();
    isWait = true;
    return this;
  }

  @Override
  public void inSharedLogin() {
    isSharedLogin = true;
  }

  @Override
  public boolean isWait() {
    return isWait;
  }

  @Override
  public <T extends @Nullable Object> T trigger(Callable<T> action) throws Exception {
    OpenStep running = openStep;
    Trigger trigger = running == null ? null : running.trigger();
    return trigger == null ? action.call() : trigger.run(action, steps::now);
  }

  @Override
  public <T extends @Nullable Object> T run(Callable<T> action) throws Exception {
    useOnce();
    OpenStep begun = steps.begin(name, SeriesKey.Kind.REQUEST, this);
    begun.timeout(TimeUnit.NANOSECONDS.convert(timeout));
    steps.deferred().requested(begun.begin());
    if (deferral != null) {
      deferral.begin(begun);
    }
    openStep = begun;
    delay = begun.delay();
    try {
      return steps.run(name, begun, action);
    } finally {
      openStep = null;
    }
  }

  @Override
  public DeferredRequest defer() {
    requireUnused();
    if (deferral == null) {
      deferral = new Deferral(steps, this::addReceivedBytes);
    }
    return deferral;
  }

  @Override
  public void awaitLogin(RuntimeException otherwise, boolean holdsBack) {
    if (holdsBack && deferral == null && openStep != null) {
      deferral = new Deferral(steps, this::addReceivedBytes);
      deferral.begin(openStep);
    }
    steps.login().add(otherwise, deferral == null ? _ -> {} : deferral::recordRun);
  }

  @Override
  public boolean hold() {
    if (deferral != null) {
      deferral.hold(name);
    }
    return deferral != null;
  }

  @Override
  public void record(long beginNanos, long endNanos, @Nullable Throwable failure) {
    useOnce();
    steps.recordRequest(name, steps.between(beginNanos, endNanos, failure), this);
  }

  private void useOnce() {
    requireUnused();
    isUsed = true;
  }

  private void requireUnrecorded() {
    if (openStep == null && (deferral == null || !deferral.isHeld())) {
      requireUnused();
    }
  }

  private void requireUnused() {
    if (isUsed) {
      throw new IllegalStateException("request \"%s\" was already run or recorded".formatted(name));
    }
  }

  @Override
  public void responded(String status, long sentBytes, long receivedBytes) {
    requireUnrecorded();
    Redirect to = reply.redirect();
    reply = new Reply(status, sentBytes, receivedBytes, false, to);
  }

  private void addReceivedBytes(long bytes) {
    Reply known = reply;
    responded(known.status(), known.sentBytes(), known.receivedBytes() + bytes);
  }

  @Override
  public void redirected(String path, boolean expected) {
    requireUnrecorded();
    Reply known = reply;
    Redirect to = new Redirect(path, expected);
    reply = new Reply(known.status(), known.sentBytes(), known.receivedBytes(), false, to);
  }

  @Override
  public void arrived(Duration ago) {
    requireUnrecorded();
    arrivedAt = steps.now() - ago.toNanos();
  }

  @Override
  public void phase(String phase, Duration took) {
    steps.recordPhase(name, phase, steps.endedAgo(0, took.toNanos(), null));
  }

  @Override
  public void phase(String phase, long beginNanos, long endNanos, @Nullable Throwable failure) {
    steps.recordPhase(name, phase, steps.between(beginNanos, endNanos, failure));
  }

  @Override
  public <T extends @Nullable Object> T untimed(Callable<T> work) throws Exception {
    if (openStep == null) {
      return work.call();
    }
    Runnable resume = steps.stepRecorder().suspend(openStep, steps::now);
    try {
      return work.call();
    } finally {
      resume.run();
    }
  }

  @Override
  public Duration delay() {
    return Duration.ofNanos(delay);
  }

  @Override
  public void note(Supplier<String> text) {
    requireUnrecorded();
    note = text;
  }

  @Override
  public void describe(Supplier<RequestDetails> source) {
    requireUnrecorded();
    if (steps.hasRequestLog()) {
      details = source;
    }
  }

  @Override
  public String noteText() {
    return note.get();
  }

  @Override
  public Reply reply() {
    return isSharedLogin ? reply.ofSharedLogin() : reply;
  }

  @Override
  public long arrivedAt() {
    return arrivedAt;
  }

  @Override
  public @Nullable RequestDetails details() {
    return details == null ? null : details.get();
  }
}
