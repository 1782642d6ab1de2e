package io.orcastrike.core.internal.drone;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.client.ClientContext;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StuckWarmUpTest {
  private final Clock clock = new FreezeProofClock();
  private final Semaphore stuck = new Semaphore(0);
  private final ClassPathLoader loader = new ClassPathLoader(StuckClient::new);

  private final class StuckClient implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("stuck").load("load", iterations(1)).scenario("one", _ -> {}).build();
    }

    @Override
    public void prepare(DroneContext drone) throws InterruptedException {
      ClientContext.of(drone).warmUp(_ -> stuck.acquireUninterruptibly());
    }
  }

  @Test
  void droneJoinsAlthoughWarmUpOfClientIgnoresInterrupts() throws Exception {
    try (InProcessTransport transport = new InProcessTransport()) {
      Swarm swarm = Swarm.on(transport).timeScale(0.1).quorumWithin(Duration.ofMinutes(1));
      Drone drone = new Drone(settings(swarm), "secret");
      Thread thread = Thread.ofPlatform().start(drone);
      try (drone) {
        RunReport report = Orca.test(loader, loader.name()).on(swarm).clock(clock).start().await();

        assertThat(report.iterationTotals().succeeded()).as("%s", report.reasons()).isEqualTo(1);
      } finally {
        stuck.release();
        thread.join();
      }
    }
  }

  private DroneSettings settings(Swarm swarm) {
    return DroneFixture.settings(swarm.transport(), swarm.namespace(), loader, clock)
        .timing(ProtocolTiming.of(swarm))
        .warmUp(new DroneWarmUp(clock, JvmWarmUp.CODE, Duration.ofMillis(10)))
        .build();
  }
}
