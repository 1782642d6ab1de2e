package io.orcastrike.testkit;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.LoadTest;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * An in-process swarm whose drones can be killed or disconnected, to see how a load test,
 * transport, loader or sink reacts. The leader and drones are real, and each has its own link to
 * the transport. Protocol timings are a tenth of normal, so a silent drone counts as lost after 1.5
 * s.
 *
 * <pre>{@code
 * ProgressWatch watch = new ProgressWatch();
 * try (TestSwarm swarm = TestSwarm.of(3, ShopTest::new)) {
 *   Run run = swarm.test().onLoss(LossPolicy.carryOn(0.5)).sink(watch).start();
 *   watch.await(progress -> progress.totals().succeeded() > 20);
 *   swarm.drone(2).kill();
 *   assertThat(run.await()).isBalanced().hasWarning("drone-2 was lost");
 * }
 * }</pre>
 *
 * <p>The swarm's clock stands still while the whole JVM is frozen, so that no drone is lost by
 * accident. Its runs are therefore not suitable for measuring times. The clock has one daemon
 * thread, which stays until the JVM ends.
 *
 * <p>Used by one thread at a time.
 */
@Experimental
public final class TestSwarm implements AutoCloseable {
  /** A generous lag limit, since these tests are not about measurement accuracy. */
  private static final Duration WIDE = Duration.ofHours(1);

  private final TestLoader loader;
  private final String test;
  private final FaultyTransport leader;
  private final Clock clock = new FreezeProofClock();
  private final List<TestDrone> drones = new ArrayList<>();

  private TestSwarm(TestLoader loader, String test, FaultyTransport leader) {
    this.loader = loader;
    this.test = test;
    this.leader = leader;
  }

  /** Opens connections to the swarm's transport. */
  @Experimental
  @FunctionalInterface
  public interface Connection {

    /** Connects one more process, whose transport the swarm closes. */
    Transport connect() throws IOException;
  }

  /** Starts drones that run a test from the class path, on their own transport. */
  public static TestSwarm of(int drones, Supplier<? extends LoadTest> test) throws IOException {
    ClassPathLoader loader = new ClassPathLoader(test);
    InProcessTransport shared = new InProcessTransport();
    return of(drones, loader, loader.name(), () -> shared);
  }

  /**
   * Starts drones.
   *
   * @param loader of the leader and of all drones
   * @param test the test's address for the loader
   * @param connection called once for the leader and once for each drone
   */
  public static TestSwarm of(int drones, TestLoader loader, String test, Connection connection)
      throws IOException {
    TestSwarm swarm = new TestSwarm(loader, test, new FaultyTransport(connection.connect(), 0));
    for (int number = 1; number <= drones; number++) {
      FaultyTransport link = new FaultyTransport(connection.connect(), number);
      swarm.drones.add(TestDrone.start("drone-" + number, link, loader, swarm.clock));
    }
    return swarm;
  }

  /**
   * Returns a builder for a run on all drones. Its lag limit is so high that a slow machine does
   * not invalidate the run.
   */
  public Orca.Builder test() {
    return Orca.test(loader, test)
        .on(swarm(leader))
        .drones(drones.size())
        .maxLag(WIDE)
        .clock(clock);
  }

  /**
   * Returns a drone.
   *
   * @param number from 1: the drone's name is {@code drone-1} and so on
   */
  public TestDrone drone(int number) {
    if (number < 1 || number > drones.size()) {
      throw new IllegalArgumentException(
          "drone number must be 1 to %s, was %s".formatted(drones.size(), number));
    }
    return drones.get(number - 1);
  }

  /** Returns the leader's transport. */
  public FaultyTransport leaderLink() {
    return leader;
  }

  /** Stops the drones, waits for them, and closes all transports. */
  @Override
  public void close() throws InterruptedException {
    for (TestDrone drone : drones) {
      drone.stop();
    }
    for (TestDrone drone : drones) {
      drone.close();
    }
    leader.close();
  }

  /** Ten times as fast as a real swarm, but with the usual time to load and prepare a test. */
  static Swarm swarm(Transport transport) {
    Swarm usual = Swarm.on(transport);
    return usual.timeScale(0.1).quorumWithin(usual.quorumWithin());
  }
}
