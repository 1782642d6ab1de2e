package io.orcastrike.result.internal;

import io.orcastrike.result.SteeringEvent;
import java.time.Duration;

/**
 * The implementation of {@link SteeringEvent}.
 *
 * @param second of the run at which it came
 */
public record SteeringEventData(
    long second, String command, String by, boolean accepted, String text)
    implements SteeringEvent {
  @Override
  public Duration at() {
    return Duration.ofSeconds(second);
  }
}
