package io.orcastrike.samples.orders;

import static io.orcastrike.samples.orders.OrderService.Event.COMMITTED;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.Orca;
import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.http.RunningServer;
import io.orcastrike.redis.RedisServer;
import io.orcastrike.redis.RedisTransport;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.samples.orders.OrderService.Fault;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs on three drone processes, over a Redis that is restarted; nginx must be installed. */
@Tag("machine")
@Timeout(180)
class OrderSwarmTest {
  private final List<DroneProcess> drones = new ArrayList<>();
  private final CountDownLatch redisKilled = new CountDownLatch(1);
  private final CountDownLatch redisRestarted = new CountDownLatch(1);
  private RedisServer redis;
  private Postgres postgres;

  @BeforeEach
  void start() throws Exception {
    redis = RedisServer.start();
    for (int i = 0; i < 3; i++) {
      drones.add(DroneProcess.start(redis));
    }
    postgres = new Postgres();
  }

  @AfterEach
  void stop() throws Exception {
    try (RedisServer _ = redis;
        Postgres _ = postgres) {
      for (DroneProcess drone : drones) {
        drone.kill();
      }
    }
  }

  /** Kills Redis at the 150th commit. At the 300th, applies a fault and then restarts Redis. */
  private Fault duringRedisOutage(Fault fault) {
    return entry -> {
      if (entry.is(COMMITTED, 150)) {
        redis.kill();
        redisKilled.countDown();
      } else if (entry.is(COMMITTED, 300)) {
        redisKilled.await();
        fault.after(entry);
        redis.restart();
        redisRestarted.countDown();
      }
    };
  }

  private RunReport run(String server) throws Exception {
    try (RedisTransport transport = RedisTransport.connect(redis.address())) {
      RunReport report =
          Orca.test(OrdersTest::new)
              .on(Swarm.on(transport))
              .drones(3)
              .onLoss(LossPolicy.carryOn(0.5))
              .parameters(Map.of("server", server, "database", postgres.url(), "duration", "6s"))
              .maxLag(Duration.ofHours(1))
              .start()
              .await();
      assertThat(redisRestarted.getCount()).as("pending restarts; %s", report.reasons()).isZero();
      return report;
    }
  }

  @Test
  void reportsExactlyTheLostAndDuplicatedOrders(@TempDir Path folder) throws Exception {
    Fault outage = duringRedisOutage(_ -> postgres.crash());
    Fault faults =
        entry -> {
          outage.after(entry);
          if (entry.is(COMMITTED, 500)) {
            postgres.crash();
          } else if (entry.event() == COMMITTED && entry.number() % 23 == 0) {
            throw new SQLException("fails after the commit");
          }
        };
    try (OrderService service = new OrderService(postgres.url(), "off", faults);
        RunningServer proxy = RetryingProxy.start(service, folder)) {
      RunReport report = run(proxy.url());
      LedgerResult orders = report.ledger("orders").orElseThrow();
      Evidence evidence = Evidence.of(service, postgres);

      assertThat(report).isComplete().isBalanced().hasVerdict(Verdict.FAILED);
      assertThat(orders.acknowledged()).isEqualTo(evidence.acknowledged().size());
      assertThat(orders.lost().orElseThrow().ids())
          .isNotEmpty()
          .containsExactlyInAnyOrderElementsOf(evidence.missing());
      assertThat(orders.duplicated().orElseThrow().ids())
          .isNotEmpty()
          .containsExactlyInAnyOrderElementsOf(evidence.duplicates());
      assertThat(orders.recovered().orElseThrow().ids())
          .containsExactlyInAnyOrderElementsOf(evidence.storedAnyway());
      assertThat(orders.unexpected().orElseThrow().count()).isZero();
      assertThat(orders.unreported().orElseThrow()).isZero();
    }
  }

  /** The drone cannot have reported what it wrote between the death of Redis and its own. */
  @Test
  void neitherAccusesNorPassesWhenADroneIsKilled() throws Exception {
    Fault faults = duringRedisOutage(_ -> drones.getFirst().kill());
    try (OrderService service = new OrderService(postgres.url(), "on", faults)) {
      RunReport report = run(service.url());
      LedgerResult orders = report.ledger("orders").orElseThrow();
      Evidence evidence = Evidence.of(service, postgres);

      assertThat(report.losses()).hasSize(1);
      assertThat(evidence.missing()).isEmpty();
      assertThat(List.of(orders.lost(), orders.duplicated(), orders.unexpected()))
          .containsOnly(Optional.empty());
      assertThat(orders.unreported().orElseThrow())
          .isPositive()
          .isEqualTo(evidence.rows().size() - orders.found().orElseThrow());
      assertThat(report)
          .doesNotHaveVerdict(Verdict.PASSED)
          .hasThreshold("lost(orders) <= 0 by default", State.INCONCLUSIVE);
    }
  }
}
