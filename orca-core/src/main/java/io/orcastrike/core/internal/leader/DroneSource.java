package io.orcastrike.core.internal.leader;

import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.loader.InlineBundle;
import java.util.Optional;

/**
 * Where a run gets its drones.
 *
 * @param size the total number of drones; 0 if unknown
 * @param isLocal whether the run has its own drones, in this process
 * @param bundle the test, if the leader sends it to the drones
 */
public record DroneSource(
    Swarm swarm, ProtocolTiming timing, int size, boolean isLocal, Optional<InlineBundle> bundle) {
  /** Returns the run's own drones, in this process. */
  public static DroneSource local(Swarm swarm, int size) {
    return new DroneSource(swarm, ProtocolTiming.IN_PROCESS, size, true, Optional.empty());
  }

  /** Returns the drones of a swarm that other runs may use too. */
  public static DroneSource shared(Swarm swarm, Optional<InlineBundle> bundle) {
    return new DroneSource(swarm, ProtocolTiming.of(swarm), swarm.size().orElse(0), false, bundle);
  }
}
