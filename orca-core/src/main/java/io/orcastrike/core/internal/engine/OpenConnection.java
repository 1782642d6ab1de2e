package io.orcastrike.core.internal.engine;

import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.api.internal.BuiltInCounters;
import io.orcastrike.core.internal.recorder.Arguments;
import io.orcastrike.core.internal.recorder.OpenTime;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.IterationEvent.Connection;
import io.orcastrike.result.IterationEvent.Connection.State;
import io.orcastrike.spi.Clock;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Records one socket or stream. It has no reference to the iteration that opened it.
 *
 * <p>Safe for use by many threads.
 */
final class OpenConnection implements ConnectionRecorder, WorkloadRun.WarmConnection {
  private final WorkloadRun workload;
  private final ScenarioRecorder recorder;
  private final User user;
  private final OpenTime openTime;
  private final String protocol;
  private final String sent;
  private final String received;
  private final IterationListener listener;
  private final AtomicBoolean ended = new AtomicBoolean();

  /** Counts the connection as opened. */
  OpenConnection(
      WorkloadRun workload,
      String protocol,
      long iteration,
      User user,
      IterationListener listener) {
    Arguments.checkName("protocol", protocol);
    this.workload = workload;
    this.recorder = workload.recorder(workload.schedule().scenarioOf(iteration));
    this.user = user;
    this.protocol = protocol;
    this.listener = listener;
    this.sent = BuiltInCounters.sent(protocol);
    this.received = BuiltInCounters.received(protocol);
    this.openTime = recorder.openTime(protocol);
    openTime.opened(workload.clock().nanos());
    if (workload.isWarmingUp()) {
      workload.warmConnections().add(this);
    } else {
      recorder.connection(opened(), List.of());
    }
    listener.happened(opened());
  }

  @Override
  public void sent() {
    count(sent);
  }

  @Override
  public void received() {
    count(received);
  }

  @Override
  public void dropped() {
    count(BuiltInCounters.dropped(protocol));
  }

  @Override
  public void reconnected() {
    count(BuiltInCounters.reconnects(protocol));
  }

  private void count(String counter) {
    if (!workload.isWarmingUp()) {
      workload.count(counter, 1);
    }
    listener.happened(new IterationEvent.Count(counter, 1));
  }

  @Override
  public void recordPhase(String request, String phase, long beginNanos, long endNanos) {
    long took = endNanos - beginNanos;
    Arguments.checkPhase(request, phase, took);
    long end = workload.clock().nanos() - Math.max(0, Clock.system().nanos() - endNanos);
    recorder.recordPhase(
        recorder.phase(request, phase), new ScenarioRecorder.Call(null, end - took, end, took));
    listener.phaseRecorded(request, phase, took, null);
  }

  @Override
  public void ended(String reason) {
    end(new Connection(protocol, State.ENDED, reason));
  }

  @Override
  public void lost(String reason) {
    end(new Connection(protocol, State.LOST, reason));
  }

  @Override
  public void closed() {
    endOnce();
    leaveWarmUp();
  }

  /** Notes the end, and tells whether it is the first. */
  private boolean endOnce() {
    boolean isFirst = ended.compareAndSet(false, true);
    if (isFirst) {
      openTime.closed(workload.clock().nanos());
    }
    return isFirst;
  }

  private void end(Connection event) {
    if (endOnce()) {
      if (leaveWarmUp()) {
        recorder.connection(event, user.tokens());
      }
      listener.happened(event);
    }
  }

  @Override
  public boolean leaveWarmUp() {
    boolean isMeasured = !workload.isWarmingUp();
    if (workload.warmConnections().remove(this) && isMeasured) {
      recorder.connection(opened(), List.of());
    }
    return isMeasured;
  }

  private Connection opened() {
    return new Connection(protocol, State.OPENED, "");
  }
}
