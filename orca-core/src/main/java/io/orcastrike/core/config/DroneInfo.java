package io.orcastrike.core.config;

import io.orcastrike.api.Experimental;
import java.time.Instant;
import java.util.Optional;

/**
 * What a drone of a swarm says about itself. Anyone with a drone's password can say anything, so
 * the texts are clipped, and their control characters are replaced.
 *
 * <p>Immutable.
 *
 * @param version of Orca; empty if it is not known
 * @param run the id of the {@linkplain SwarmInfo#runs run} that holds the drone
 * @param since when the drone entered this state, by the caller's clock; empty if it is {@link
 *     State#INCOMPATIBLE}
 * @param draining whether it takes no further run, because it is being shut down
 * @param refusal why it is {@link State#INCOMPATIBLE}, with its version and the caller's
 */
@Experimental
public record DroneInfo(
    String name,
    Optional<String> version,
    State state,
    Optional<String> run,
    Optional<Instant> since,
    boolean draining,
    Optional<String> refusal) {

  /** What a drone is doing. */
  @Experimental
  public enum State {
    /** Waiting for a run. */
    IDLE,
    /** Held by a run that waits for more drones, or calls its test's {@code setUp}. */
    RESERVED,
    /** Loading a test, or calling its {@code prepare}. */
    PREPARING,
    /** Prepared, and waiting for the other drones of the run. */
    READY,
    /** Generating load. */
    RUNNING,
    /** Handing over results, or waiting for the test's code to end, here or on the leader. */
    FINISHING,
    /** Unknown, because the drone cannot serve the caller's version of Orca. */
    INCOMPATIBLE
  }
}
