package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;

/**
 * A steering command that a run accepted or refused.
 *
 * <p>Immutable.
 */
@Experimental
public interface SteeringEvent {
  /** Returns when it came, in whole seconds from the start of the run. */
  Duration at();

  /** Returns the command, such as {@code stop} or {@code rate 1.5}. */
  String command();

  /** Returns its sender, such as {@code terminal} or {@code live page}. */
  String by();

  /** Tells whether the run accepted it. */
  boolean accepted();

  /** Returns when it takes effect, or why it was refused. */
  String text();
}
