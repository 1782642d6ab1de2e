package io.orcastrike.testkit;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.Orca;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.TestLoader;
import java.io.IOException;

/**
 * A drone in a {@link TestSwarm} that a test can stop, kill or disconnect.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class TestDrone {
  private final String name;
  private final FaultyTransport link;
  private final SwarmDrone drone;

  private TestDrone(String name, FaultyTransport link, SwarmDrone drone) {
    this.name = name;
    this.link = link;
    this.drone = drone;
  }

  static TestDrone start(String name, FaultyTransport link, TestLoader loader, Clock clock)
      throws IOException {
    Swarm swarm = TestSwarm.swarm(link);
    return new TestDrone(name, link, Orca.drone(loader, swarm).name(name).clock(clock).start());
  }

  /** Returns its name, as it appears in reports. */
  public String name() {
    return name;
  }

  /** Returns the drone's transport. */
  public FaultyTransport link() {
    return link;
  }

  /** Simulates a crash: the drone's load ends and it sends nothing more. Returns at once. */
  public void kill() {
    link.cutOff();
    drone.close();
  }

  /**
   * Stops the drone gracefully: it announces the stop and sends its remaining data. Returns at
   * once.
   */
  public void stop() {
    drone.close();
  }

  void close() throws InterruptedException {
    drone.close();
    drone.await();
    link.close();
  }
}
