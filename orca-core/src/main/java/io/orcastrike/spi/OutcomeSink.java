package io.orcastrike.spi;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import java.io.IOException;

/**
 * A sink that shows how a run ended as a whole, as the result files do. It receives the report
 * after the other sinks, together with what happened to them.
 *
 * <p>If the other sinks need more than 5 seconds, {@link #ending} is called first, with their
 * status so far. What {@code ended} then shows must replace that. A terminated run waits for it as
 * usual, so it should not depend on a network.
 *
 * <p>None of this applies to a sink that is also an {@link IntervalSink}, or is wrapped by {@link
 * IntervalSink#required}. It is one of the other sinks, and receives {@link Deliveries#NONE}.
 */
public interface OutcomeSink extends ResultSink {

  /** Receives the final report, and what happened to the sinks before this one. */
  void ended(RunReport report, Deliveries deliveries) throws IOException;

  /**
   * Receives the final report while other sinks are still at work; by default, as {@code ended}.
   */
  @Experimental
  default void ending(RunReport report, Deliveries soFar) throws IOException {
    ended(report, soFar);
  }

  /** Receives a report without deliveries. */
  @Override
  default void ended(RunReport report) throws IOException {
    ended(report, Deliveries.NONE);
  }

  /**
   * Tells whether this sink is there to save the run's result, and has not done so; false by
   * default. The leader asks on its own thread, before and after {@code ended}. Such a sink is
   * called ahead of the other outcome sinks. If it fails, the deliveries have {@linkplain
   * Deliveries#failed failed}, and the run's journal is kept.
   */
  @Experimental
  default boolean isResultUnsaved() {
    return false;
  }
}
