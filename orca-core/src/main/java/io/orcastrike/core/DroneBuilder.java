package io.orcastrike.core;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.config.DroneLimits;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.drone.Drone;
import io.orcastrike.core.internal.drone.DroneSettings;
import io.orcastrike.core.internal.drone.DroneSettingsBuilder;
import io.orcastrike.core.internal.drone.DroneWarmUp;
import io.orcastrike.core.internal.protocol.Identity;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.internal.settings.TestEnvironment;
import io.orcastrike.core.loader.LibraryResolver;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.TestLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Configures and starts a drone for a swarm.
 *
 * <p>Used by one thread at a time.
 */
@Experimental
public final class DroneBuilder {
  private final TestLoader loader;
  private final Swarm swarm;
  private final String secret = UUID.randomUUID().toString();
  private String name = "drone-" + new Identity(secret).process().substring(0, 8);
  private Function<String, Optional<String>> secrets = _ -> Optional.empty();
  private Optional<Path> requestLog = Optional.empty();
  private DroneLimits limits = DroneLimits.NONE;
  private Clock clock = Clock.system();
  private JvmWarmUp jvmWarmUp = JvmWarmUp.CODE;
  private int maxRuns;
  private Optional<LibraryResolver> inline = Optional.empty();

  DroneBuilder(TestLoader loader, Swarm swarm) {
    this.loader = loader;
    this.swarm = swarm;
  }

  /**
   * Stops the drone after this many runs, so that it can be restarted under the same name. A run
   * counts even if the drone has only prepared it. Unlimited by default.
   */
  public DroneBuilder maxRuns(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("maxRuns must be at least 1, was " + count);
    }
    maxRuns = count;
    return this;
  }

  /** Sets the display name. The default is derived from the drone's process id. */
  public DroneBuilder name(String text) {
    name = text;
    return this;
  }

  /** Adds a function that looks up secrets by name. The first source that has a secret wins. */
  public DroneBuilder secrets(Function<String, Optional<String>> source) {
    secrets = TestEnvironment.firstOf(secrets, source);
    return this;
  }

  /**
   * Writes every request of each run to a file in this folder, as CSV in JMeter's columns and with
   * secrets masked. Rows that the disk cannot take are left out, and counted in a warning of the
   * run. The drone refuses runs while it cannot write to the folder, and never deletes a file.
   */
  public DroneBuilder requestLog(Path path) {
    requestLog = Optional.of(path);
    return this;
  }

  /** Accepts any test that a leader sends, even one that the drone's loader would not find. */
  public DroneBuilder acceptInline() {
    return acceptInline(LibraryResolver.NONE);
  }

  /**
   * Accepts any test that a leader sends, and fetches libraries that were too large to send. The
   * drone refuses the run if their SHA-256 differs from the leader's.
   */
  public DroneBuilder acceptInline(LibraryResolver libraries) {
    inline = Optional.of(libraries);
    return this;
  }

  /** Refuses runs that exceed these limits. Unlimited by default. */
  public DroneBuilder limits(DroneLimits max) {
    limits = max;
    return this;
  }

  /** Sets how the drone warms up before each run; {@link JvmWarmUp#CODE} by default. */
  public DroneBuilder jvmWarmUp(JvmWarmUp mode) {
    jvmWarmUp = mode;
    return this;
  }

  /** Replaces the system clock. */
  public DroneBuilder clock(Clock other) {
    clock = other;
    return this;
  }

  /**
   * Starts the drone, which then waits for runs.
   *
   * @throws IOException if the swarm's transport cannot be subscribed to
   */
  public SwarmDrone start() throws IOException {
    DroneSettings settings =
        DroneSettingsBuilder.builder()
            .name(name)
            .namespace(swarm.namespace())
            .transport(swarm.transport())
            .loader(loader)
            .clock(clock)
            .timing(ProtocolTiming.SWARM.scaled(swarm.timeScale()))
            .secrets(secrets)
            .warmUp(new DroneWarmUp(clock, jvmWarmUp))
            .requestLog(requestLog)
            .inline(inline)
            .limits(limits)
            .maxRuns(maxRuns)
            .build();
    return new StartedDrone(new Drone(settings, secret));
  }
}
