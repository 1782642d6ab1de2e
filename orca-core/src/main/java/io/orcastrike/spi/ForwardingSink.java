package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;

/**
 * A sink that passes every method of {@link ResultSink} on to another, including those that later
 * versions add. A subclass overrides only what it changes. To wrap an {@link IntervalSink}, it must
 * also implement that interface and pass on its methods.
 */
@Experimental
public abstract class ForwardingSink implements ResultSink {
  private final ResultSink sink;

  /**
   * Creates a wrapper of a sink.
   *
   * @throws IllegalArgumentException if the sink is an {@link IntervalSink} and this wrapper is not
   */
  protected ForwardingSink(ResultSink sink) {
    if (sink instanceof IntervalSink && !(this instanceof IntervalSink)) {
      throw new IllegalArgumentException(
          "a wrapper of an IntervalSink must implement IntervalSink: " + getClass().getName());
    }
    this.sink = sink;
  }

  @Override
  public String name() {
    return sink.name();
  }

  @Override
  public boolean keepsRunState() {
    return sink.keepsRunState();
  }

  @Override
  public void refused(String runId, String drone, String reason) throws Exception {
    sink.refused(runId, drone, reason);
  }

  @Override
  public void waiting(String runId, String reason) throws Exception {
    sink.waiting(runId, reason);
  }

  @Override
  public void started(RunInfo info) throws Exception {
    sink.started(info);
  }

  @Override
  public void progressed(Progress progress) throws Exception {
    sink.progressed(progress);
  }

  @Override
  public void ended(RunReport report) throws Exception {
    sink.ended(report);
  }

  @Override
  public void concluded(RunOutcome outcome) throws Exception {
    sink.concluded(outcome);
  }

  @Override
  public void close() throws Exception {
    sink.close();
  }
}
