package io.orcastrike.core.internal.engine;

import static io.orcastrike.core.internal.recorder.Arguments.checkName;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.BuiltCall;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.api.internal.LeakNames;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.result.IterationEvent;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a protocol client sees of its iteration.
 *
 * <p>Follows the threading rules of {@link ClientIteration}.
 */
final class IterationClient implements ClientIteration {
  private final IterationState state;
  private final WorkloadRun workload;
  private final IterationSteps steps;
  private final IterationListener listener;
  private final EndActions endActions = new EndActions();
  private final BuiltCalls calls = new BuiltCalls();
  private final GivenOptionals optionals = new GivenOptionals();

  /** Null until the first write, so that other iterations do not pay for it. */
  private volatile @Nullable IterationWrites writes;

  IterationClient(
      IterationState state,
      WorkloadRun workload,
      IterationSteps steps,
      IterationListener listener) {
    this.state = state;
    this.workload = workload;
    this.steps = steps;
    this.listener = listener;
  }

  @Override
  public ClientRequest request(String name) {
    return new OpenRequest(steps, name);
  }

  @Override
  public Optional<String> traceparent() {
    return steps.trace().traceparent(steps.now());
  }

  @Override
  public String workload() {
    return workload.schedule().name();
  }

  @Override
  public void exchange(Supplier<String> text) {
    steps.logExchange(text);
    listener.happened(new IterationEvent.Exchange(text));
  }

  @Override
  public void maskToken(String token) {
    state.user().addToken(token);
  }

  @Override
  public void check(String name, boolean passed, boolean withRequest, Supplier<String> note) {
    checkName("check", name);
    if (counts(name) || (workload.schedule().isSmoke() && !state.hasEnded())) {
      steps.recorder().check(name, steps.now(), passed, withRequest);
    }
    listener.checked(name, passed, note);
  }

  /** Tells whether a check or a value is recorded now. A leak counts whenever it is seen. */
  boolean counts(String name) {
    return (!state.hasEnded() && !workload.isWarmingUp()) || LeakNames.METRICS.contains(name);
  }

  @Override
  public BuiltCall built(String step) {
    return calls.add(step);
  }

  @Override
  public boolean awaitsLogin() {
    return steps.login().isAwaited();
  }

  @Override
  public void loggingIn() {
    steps.login().end(true);
  }

  @Override
  public void gave(Optional<String> value) {
    optionals.add(value);
  }

  @Override
  public boolean hasGivenOptional(String text) {
    return optionals.isAnyIn(text);
  }

  @Override
  public boolean hasGivenOptional() {
    return !optionals.isEmpty();
  }

  @Override
  public void onEnd(Iteration.Action action) {
    endActions.add(action);
  }

  @Override
  public void sent(boolean isSafe, int times, Predicate<String> mayContain) {
    IterationWrites begun = writes;
    if (begun != null) {
      begun.resends().sent(isSafe, times, mayContain);
    }
  }

  @Override
  public boolean mayContinueAfter(Throwable failure) {
    IterationWrites begun = writes;
    boolean isWriting = begun != null && begun.resends().isWriting();
    return !state.hasEnded() && !isWriting && Shortage.of(failure).isEmpty();
  }

  synchronized IterationWrites writes() {
    IterationWrites begun = writes;
    if (begun == null) {
      begun = new IterationWrites(workload, state::hasEnded, listener);
      writes = begun;
    }
    return begun;
  }

  @Override
  public <T> T pauseUntil(Future<T> work) throws InterruptedException, ExecutionException {
    long begin = steps.beginPause();
    try {
      return work.get();
    } catch (InterruptedException e) {
      state.threw();
      throw e;
    } finally {
      steps.endPause(begin);
    }
  }

  @Override
  public ConnectionRecorder opened(String protocol) {
    steps.connected();
    return new OpenConnection(workload, protocol, state.number(), state.user(), listener);
  }

  @Override
  public CompletionStage<?> loadEnd() {
    state.hold();
    return listener.loadEnd(workload.loadEnd().of(state.user().number()));
  }

  /** Runs the end actions, and returns the scenario's failure or else the first of theirs. */
  @Nullable Throwable runEndActions(@Nullable Throwable failure) {
    Throwable first = endActions.run(failure);
    Throwable withoutLogin = state.hasEnded() ? null : steps.login().end(false);
    return first == null ? withoutLogin : first;
  }

  /** Records the calls that were never sent, and returns a failure if no other was sent. */
  @Nullable Throwable recordUnsentCalls() {
    return calls.end(workload.unsent());
  }
}
