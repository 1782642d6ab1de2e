package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An event within an iteration.
 *
 * <p>Immutable.
 */
@Experimental
public sealed interface IterationEvent {
  /**
   * A step ended.
   *
   * @param note its outcome in a few words, such as a status and an address; may be empty
   * @param phase whether it is a phase of another step, such as connecting
   */
  @Experimental
  record Step(
      String name, Duration duration, Optional<Throwable> failure, String note, boolean phase)
      implements IterationEvent {}

  /**
   * A check was counted.
   *
   * @param note why it failed, such as the expected and the actual value; may be empty
   */
  @Experimental
  record Check(String name, boolean passed, String note) implements IterationEvent {}

  /** A request was sent and possibly answered. The text is built on demand. */
  @Experimental
  record Exchange(Supplier<String> text) implements IterationEvent {}

  /** The iteration was chosen for tracing, and its calls send this trace id. */
  @Experimental
  record Trace(String id) implements IterationEvent {}

  /** The iteration paused, or skipped a pause. */
  @Experimental
  record Pause(Duration duration, boolean skipped) implements IterationEvent {}

  /** A write ended. Unless it was acknowledged, its outcome is unknown. */
  @Experimental
  record Write(String ledger, String id, boolean acknowledged) implements IterationEvent {}

  /** A counter was incremented. */
  @Experimental
  record Count(String name, long amount) implements IterationEvent {}

  /** A value of a distribution was recorded, or 1 or 0 for a share. */
  @Experimental
  record Value(String name, double value, boolean isShare) implements IterationEvent {}

  /**
   * A socket or stream was opened, or came to an end that the test did not ask for.
   *
   * @param reason why it ended; empty if it was opened
   */
  @Experimental
  record Connection(String protocol, State state, String reason) implements IterationEvent {
    /** What happened to a connection. */
    @Experimental
    public enum State {
      /** It was opened. */
      OPENED,
      /** The server ended it normally. */
      ENDED,
      /** It ended in any other way. */
      LOST
    }
  }
}
