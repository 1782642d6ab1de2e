package io.orcastrike.redis;

import static io.orcastrike.fixtures.Await.until;
import static io.orcastrike.redis.Messages.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.SwarmDrone;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.config.Swarm;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(90)
@Tag("machine")
class LazyConnectionTest {
  private static final LoadTest TEST =
      _ ->
          Plan.named("five")
              .load("callers", LoadProfile.iterations(5))
              .scenario("call", iteration -> iteration.step("nothing", () -> {}))
              .build();

  private final RedisServer server = RedisServer.start();

  @AfterEach
  void stopRedis() {
    server.close();
  }

  @Test
  void subscribesOnceRedisIsUp() throws Exception {
    server.kill();
    try (RedisTransport lazy = RedisTransport.connectLazily(server.address());
        Transport.Subscription early = lazy.subscribe(CHANNEL)) {
      assertThat(lazy.isConnected()).isFalse();
      awaitFailure(lazy, "cannot be reached");

      server.restart();

      Messages.assertFlows(lazy, early);
    }
  }

  @Test
  void namesARejectedLoginWithoutThePassword() throws Exception {
    RedisAddress address = server.address().as("nobody", () -> "hunter2");
    try (RedisTransport lazy = RedisTransport.connectLazily(address)) {
      awaitFailure(lazy, "rejected the user name or password");

      assertThat(Messages.failure(lazy, CHANNEL)).hasMessageNotContaining("hunter2");
    }
  }

  @Test
  void closesWithoutEverHavingConnected() throws Exception {
    server.kill();
    RedisTransport lazy = RedisTransport.connectLazily(server.address());

    lazy.close();

    assertThatThrownBy(() -> lazy.subscribe(CHANNEL)).hasMessage("the transport is closed");
  }

  @Test
  void runAndDroneWaitForRedis() throws Exception {
    server.kill();
    try (RedisTransport lazy = RedisTransport.connectLazily(server.address())) {
      Swarm swarm = Swarm.on(lazy);
      ClassPathLoader loader = new ClassPathLoader(() -> TEST);
      try (SwarmDrone _ = Orca.drone(loader, swarm).jvmWarmUp(JvmWarmUp.NONE).start();
          Run run = Orca.test(() -> TEST).on(swarm).start()) {
        awaitFailure(lazy, "cannot be reached");

        server.restart();

        assertThat(run.await().iterationTotals().succeeded()).isEqualTo(5);
      }
    }
  }

  @Test
  void runNamesRedisIfItStaysDown() throws Exception {
    server.kill();
    try (RedisTransport lazy = RedisTransport.connectLazily(server.address())) {
      awaitFailure(lazy, "cannot be reached");

      assertNoQuorum(lazy, "not connected to redis://" + server.hostAndPort());
    }
  }

  @Test
  void runFailsWithoutWaitingIfTheTransportIsNotLazy() throws Exception {
    try (RedisTransport eager = RedisTransport.connect(server.address())) {
      server.kill();
      awaitFailure(eager, "cannot be reached");

      assertNoQuorum(eager, "cannot subscribe");
    }
  }

  private void assertNoQuorum(Transport transport, String reason) throws Exception {
    Swarm brief = Swarm.on(transport).quorumWithin(Duration.ofMillis(300));
    RunReport report = Orca.test(() -> TEST).on(brief).start().await();

    assertThat(report.verdict()).isEqualTo(Verdict.NO_QUORUM);
    assertThat(report.reasons().getFirst())
        .startsWith("cannot reach the drones: " + reason)
        .contains(server.hostAndPort() + " cannot be reached");
  }

  private static void awaitFailure(Transport transport, String text) {
    until(
        () -> {
          IOException failure = Messages.failure(transport, CHANNEL);
          return failure.getMessage().startsWith("not connected")
              && failure.getMessage().contains(text);
        });
  }
}
