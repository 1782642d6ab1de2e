package io.orcastrike.core.config;

import io.orcastrike.api.Experimental;

/**
 * A run's response to a steering command.
 *
 * <p>Immutable.
 *
 * @param accepted whether the command was accepted
 * @param text in plain words: when the command takes effect, or why it is refused
 */
@Experimental
public record SteeringResponse(boolean accepted, String text) {
  public static SteeringResponse yes(String text) {
    return new SteeringResponse(true, text);
  }

  public static SteeringResponse no(String text) {
    return new SteeringResponse(false, text);
  }
}
