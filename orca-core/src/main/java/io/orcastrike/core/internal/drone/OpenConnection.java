package io.orcastrike.core.internal.drone;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.recorder.Arguments;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.IterationEvent.Connection.State;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Records one socket or stream. It has no reference to the iteration that opened it.
 *
 * <p>Safe for use by many threads.
 */
final class OpenConnection implements ConnectionRecorder {
  private final WorkloadRun workload;
  private final ScenarioRecorder recorder;
  private final String protocol;
  private final long iteration;
  private final long user;
  private final @Nullable IterationListener listener;
  private final AtomicBoolean ended = new AtomicBoolean();

  /** Counts the connection as opened. */
  OpenConnection(
      WorkloadRun workload,
      String protocol,
      long iteration,
      long user,
      @Nullable IterationListener listener) {
    Arguments.checkName("protocol", protocol);
    this.workload = workload;
    this.recorder = workload.recorder(workload.schedule().scenarioOf(iteration));
    this.protocol = protocol;
    this.iteration = iteration;
    this.user = user;
    this.listener = listener;
    record(State.OPENED, "");
  }

  @Override
  public void sent() {
    count(protocol + " messages sent");
  }

  @Override
  public void received() {
    count(protocol + " messages received");
  }

  @Override
  public void dropped() {
    count(protocol + " messages dropped");
  }

  @Override
  public void reconnected() {
    count(protocol + " reconnects");
  }

  private void count(String counter) {
    if (!workload.isWarmUp(workload.clock().nanos())) {
      workload.count(counter, 1);
    }
    if (listener != null) {
      listener.happened(new IterationEvent.Count(counter, 1));
    }
  }

  @Override
  public void timed(String name, long beginNanos, long endNanos, @Nullable Throwable failure) {
    long took = endNanos - beginNanos;
    Arguments.checkStep(name, took);
    long end = workload.clock().nanos() - Math.max(0, Clock.system().nanos() - endNanos);
    recorder.step(name, Shortage.outcomeOf(failure), workload.isWarmUp(end), end, took);
    if (failure != null) {
      recorder.error(name, failure, "", iteration, user);
    }
    if (listener != null) {
      listener.happened(
          new IterationEvent.Step(
              name,
              Duration.ofNanos(took),
              Optional.ofNullable(failure),
              "",
              failure == null && name.contains(Iteration.PART)));
    }
  }

  @Override
  public void ended(String reason) {
    if (ended.compareAndSet(false, true)) {
      record(State.ENDED, reason);
    }
  }

  @Override
  public void lost(String reason) {
    if (ended.compareAndSet(false, true)) {
      record(State.LOST, reason);
    }
  }

  private void record(State state, String reason) {
    if (listener != null) {
      listener.happened(new IterationEvent.Connection(protocol, state, reason));
    }
  }
}
