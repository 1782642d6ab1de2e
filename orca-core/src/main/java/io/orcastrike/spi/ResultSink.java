package io.orcastrike.spi;

import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;

/**
 * Receives the results of one run. The leader calls it on a dedicated thread, in this order: {@link
 * #started} once, {@link #progressed} once a second, {@link #ended} once, {@link #concluded} once,
 * {@link #close} once. If the load never starts, {@code started} is skipped. Up to {@code ended},
 * an exception becomes a warning. It stops neither the run nor other sinks. A slow sink misses
 * progress updates, but never the end.
 *
 * <p>To wrap a sink, extend {@link ForwardingSink}.
 */
public interface ResultSink extends AutoCloseable {

  /** Returns the sink's name for use in warnings. */
  String name();

  /**
   * Tells whether this sink keeps state that belongs to its run; false by default. An application
   * that shares sinks between runs, as the Spring Boot starter does with singletons, must not share
   * such a sink.
   */
  default boolean keepsRunState() {
    return false;
  }

  /**
   * Receives the reason why a drone does not take part, as soon as the leader knows it. This can
   * happen at any time before {@link #ended}, for up to 1,000 drones. Name and reason come from the
   * drone and may contain control characters.
   */
  default void refused(String runId, String drone, String reason) throws Exception {}

  /**
   * Receives the reason why the leader has not started the load, such as "3 drones are busy with
   * run X, for about 4 more minutes". It is called when the reason changes, at most every few
   * seconds.
   */
  default void waiting(String runId, String reason) throws Exception {}

  /** Receives the run's description when the load starts. */
  default void started(RunInfo info) throws Exception {}

  /** Receives the run's current status. */
  default void progressed(Progress progress) throws Exception {}

  /**
   * Receives the final report, whose verdict is about the load alone. To fail the run if this
   * throws an exception, make the sink {@linkplain IntervalSink#required required}. The call is
   * interrupted after 60 seconds, or after 5 seconds if the load never started.
   */
  default void ended(RunReport report) throws Exception {}

  /**
   * Receives the outcome of the whole run, which covers required sinks and a baseline too. The
   * result is saved by then, so an exception is only logged. The call is interrupted after 15
   * seconds.
   */
  default void concluded(RunOutcome outcome) throws Exception {}

  /**
   * Releases the sink's resources. Called even if other methods threw. An exception is only logged,
   * so finish all writing, and flush any buffer, in {@link #ended}, and again in {@link #concluded}
   * if the sink writes there.
   */
  @Override
  default void close() throws Exception {}
}
