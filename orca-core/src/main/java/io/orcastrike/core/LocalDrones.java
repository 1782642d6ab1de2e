package io.orcastrike.core;

import io.orcastrike.core.config.DroneLimits;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.drone.Drone;
import io.orcastrike.core.internal.drone.DroneSettings;
import io.orcastrike.core.internal.drone.DroneSettingsBuilder;
import io.orcastrike.core.internal.drone.DroneWarmUp;
import io.orcastrike.core.internal.leader.TestLifecycle;
import io.orcastrike.core.internal.net.TimeLimit;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.transport.InProcessTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * The in-process drones of a local run.
 *
 * <p>Used by one thread at a time: the leader's.
 */
final class LocalDrones implements AutoCloseable {
  /** Longer than all of the limits on the cleanup of a drone that was closed. */
  private static final Duration MAX_CLOSING = Duration.ofMinutes(2);

  private final InProcessTransport transport = new InProcessTransport();
  private final List<Drone> drones = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  private LocalDrones() {}

  /** Returns a swarm without drones. */
  static LocalDrones none() {
    return new LocalDrones();
  }

  /** Returns the drones that a run asks for, not started. */
  static LocalDrones of(Orca.Builder asked, TestLifecycle leader) throws IOException {
    LocalDrones local = new LocalDrones();
    DroneWarmUp warmUp = new DroneWarmUp(asked.clock, asked.jvmWarmUp);
    for (int i = 1; i <= asked.drones; i++) {
      DroneSettings settings = local.settings(asked, leader, i, warmUp);
      local.drones.add(new Drone(settings, UUID.randomUUID().toString()));
    }
    return local;
  }

  /** Returns the settings for a local drone. */
  DroneSettings settings(Orca.Builder asked, TestLifecycle leader, int number, DroneWarmUp warmUp) {
    Swarm swarm = swarm();
    return DroneSettingsBuilder.builder()
        .name("drone-" + number)
        .namespace(swarm.namespace())
        .transport(swarm.transport())
        .loader(asked.loader)
        .clock(asked.clock)
        .timing(ProtocolTiming.IN_PROCESS)
        .secrets(leader::secret)
        .localRows(Optional.of(leader::rows))
        .warmUp(warmUp)
        .requestLog(asked.requestLog)
        .limits(DroneLimits.NONE)
        .build();
  }

  Swarm swarm() {
    return Swarm.on(transport).namespace("local");
  }

  void start() {
    for (Drone drone : drones) {
      threads.add(Thread.ofPlatform().name("orca-drone").daemon().start(drone));
    }
  }

  @Override
  public void close() throws InterruptedException {
    close(() -> false);
  }

  /** Stops the drones and waits for them to end, unless the wait is stopped. */
  void close(BooleanSupplier stopped) throws InterruptedException {
    drones.forEach(Drone::close);
    for (Thread thread : threads) {
      if (TimeLimit.await(thread::join, MAX_CLOSING, stopped) != TimeLimit.Outcome.DONE) {
        break;
      }
    }
    transport.close();
  }
}
