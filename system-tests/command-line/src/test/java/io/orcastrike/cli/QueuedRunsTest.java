package io.orcastrike.cli;

import static io.orcastrike.api.LoadProfile.iterations;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.RunState;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.fixtures.Await;
import io.orcastrike.redis.RedisServer;
import io.orcastrike.redis.RedisTransport;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs of one test that wait for the same two drones, and use the same data. */
@Timeout(180)
class QueuedRunsTest {
  private final Clock clock = new FreezeProofClock();
  private final ClassPathLoader loader = new ClassPathLoader(Seeded::new);
  private final AtomicBoolean productExists = new AtomicBoolean();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final CountDownLatch mayFinishSetUp = new CountDownLatch(1);

  /** Creates a product, reads it under load, and deletes it. */
  private final class Seeded implements LoadTest {
    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("seeded")
          .load("visits", iterations(20).users(2))
          .scenario(
              "visit",
              it -> it.require("the product exists", it.step("read", () -> productExists.get())))
          .build();
    }

    @Override
    public Map<String, String> setUp(Parameters parameters) throws InterruptedException {
      calls.add("setUp");
      productExists.set(true);
      mayFinishSetUp.await();
      return Map.of();
    }

    @Override
    public void tearDown(Parameters parameters, Map<String, String> values) {
      productExists.set(false);
      calls.add("tearDown");
    }
  }

  @Test
  @Tag("slow")
  void fiveRunsPassWhileOthersAreCancelled() throws Exception {
    try (Transport transport = new InProcessTransport()) {
      queueRuns(transport);
    }
  }

  @Test
  @Tag("machine")
  void fiveRunsPassOverRedisWhileOthersAreCancelled() throws Exception {
    try (RedisServer redis = RedisServer.start();
        Transport transport = RedisTransport.connect(redis.address())) {
      queueRuns(transport);
    }
  }

  private void queueRuns(Transport transport) throws Exception {
    Swarm swarm = Swarm.on(transport).timeScale(0.2).quorumWithin(Duration.ofMinutes(3));
    List<Run> runs = new ArrayList<>();
    List<SwarmDrone> drones = new ArrayList<>();
    try {
      for (String name : List.of("a", "b")) {
        drones.add(Orca.drone(loader, swarm).clock(clock).name(name).start());
      }
      for (int i = 0; i < 7; i++) {
        runs.add(
            Orca.test(loader, loader.name())
                .on(swarm)
                .drones(2)
                .clock(clock)
                .maxLag(Duration.ofHours(1))
                .start());
      }
      Await.until(productExists::get);

      cancelOne(runs, RunState.WAITING_FOR_DRONES);
      assertThat(calls).containsExactly("setUp");
      cancelOne(runs, RunState.SETTING_UP);
      mayFinishSetUp.countDown();

      for (Run run : runs) {
        RunReport report = run.await();
        assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.PASSED);
      }
      assertThat(String.join(" ", calls)).isEqualTo("setUp tearDown ".repeat(6).strip());
    } finally {
      runs.forEach(Run::close);
      drones.forEach(SwarmDrone::close);
      for (SwarmDrone drone : drones) {
        drone.await();
      }
    }
  }

  private static void cancelOne(List<Run> runs, RunState state) throws InterruptedException {
    Run run = runs.stream().filter(each -> each.state() == state).findFirst().orElseThrow();
    run.abort("cancelled");
    run.await();
    runs.remove(run);
  }
}
