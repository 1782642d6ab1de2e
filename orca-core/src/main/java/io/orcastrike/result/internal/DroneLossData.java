package io.orcastrike.result.internal;

import io.orcastrike.result.DroneLoss;
import java.time.Duration;

/**
 * The implementation of {@link DroneLoss}.
 *
 * @param second the second of the run in which the leader declared it lost
 */
public record DroneLossData(String drone, long second, String reason) implements DroneLoss {
  @Override
  public Duration at() {
    return Duration.ofSeconds(second);
  }
}
