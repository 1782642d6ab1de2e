package io.orcastrike.core.config;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
   * @param tags the first ten by name, which may say whose run it is
   * @param quorum how many drones it needs
   * @param waited how long it has been waiting for enough drones to be ready; empty if it no longer
   *     waits
   */
  @Experimental
  public record SwarmRun(
      String id, String test, Map<String, String> tags, int quorum, Optional<Duration> waited) {
    /** Copies the tags. */
    public SwarmRun {
      tags = Map.copyOf(tags);
    }
  }
}
