package io.orcastrike.core.config;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What the drones of a swarm say about themselves and about its runs. Anyone with a drone's
 * password can say anything, so the texts are clipped, and their control characters are replaced.
 *
 * <p>Immutable.
 *
 * @param drones by name, at most 10,000
 * @param runs that hold a drone or wait for drones, the oldest first; each drone reports at most 32
 */
@Experimental
public record SwarmInfo(List<DroneInfo> drones, List<SwarmRun> runs) {
  /** Copies the lists. */
  public SwarmInfo {
    drones = List.copyOf(drones);
    runs = List.copyOf(runs);
  }

  /**
   * A run that holds a drone or waits for drones.
   *
   * @param test its Maven coordinates, its path, or the name of its class
   * @param owner the value of its tag {@code owner}, if it has one
   * @param quorum how many drones it needs
   * @param waited how long it has been waiting for enough drones to be ready; empty if it no longer
   *     waits
   */
  @Experimental
  public record SwarmRun(
      String id, String test, Optional<String> owner, int quorum, Optional<Duration> waited) {}
}
