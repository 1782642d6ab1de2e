package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import java.util.List;
import java.util.Optional;

/**
 * Receives the results of one run. The leader calls it on a dedicated thread, in this order: {@link
 * #started} once, {@link #progressed} once a second, {@link #ended} once, {@link #close} once. If
 * the load never starts, {@code started} is skipped. An exception becomes a warning and stops
 * neither the run nor other sinks. A slow sink misses progress updates, but never the end.
 *
 * <p>To learn what happened to the other sinks, implement {@link OutcomeSink}. To wrap a sink,
 * extend {@link ForwardingSink}.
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
   * Receives all sinks of the run, before any of them receives an event. The thread that starts the
   * run calls this method, so it must not block.
   */
  @Experimental
  default void joined(List<ResultSink> sinks) {}

  /**
   * Receives the reason why a drone does not take part, as soon as the leader knows it. This can
   * happen at any time before {@link #ended}, for up to 1,000 drones. Name and reason come from the
   * drone and may contain control characters.
   */
  default void refused(String runId, String drone, String reason) throws Exception {}

  /**
   * Receives the reason why the leader has not started the load, such as "3 drones are busy with
   * run X, for about 4 more minutes". It comes when it has changed, at most every few seconds.
   */
  default void waiting(String runId, String reason) throws Exception {}

  /** Receives the run's description when the load starts. */
  default void started(RunInfo info) throws Exception {}

  /** Receives the run's current status. */
  default void progressed(Progress progress) throws Exception {}

  /** Receives the final report. */
  void ended(RunReport report) throws Exception;

  /**
   * Lets Orca's result files add their baseline to {@code Run.outcome()}; empty by default. Other
   * sinks only pass this call on. To fail a run from a sink of your own, make it {@linkplain
   * IntervalSink#required required} and throw from {@link #ended}.
   *
   * <p>The leader asks on its own thread, after it has closed all sinks. The outcome with the
   * highest exit code counts, but a run that has already failed keeps its code.
   */
  @Experimental
  default Optional<RunOutcome> outcome(RunReport report, Deliveries deliveries) {
    return Optional.empty();
  }

  /** Releases the sink's resources. Called even if other methods threw. */
  @Override
  default void close() throws Exception {}
}
