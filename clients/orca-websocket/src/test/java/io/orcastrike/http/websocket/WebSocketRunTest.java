package io.orcastrike.http.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.fixtures.TestSwarm;
import io.orcastrike.http.Http;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.OrcaAssertions;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole runs on two drones. */
@Tag("machine")
class WebSocketRunTest {
  private static final int USERS = 20;
  private static final int CROWD = 500;
  private static final int BROADCASTS = 5;

  @Test
  void keepsSocketsAcrossIterationsAndCountsAsTheServerDoes() throws Exception {
    JettyChat server = new JettyChat();
    try (TestSwarm swarm = TestSwarm.of(2, () -> new Echo(server))) {
      RunReport report = swarm.test().start().await();
      OrcaAssertions.assertThat(report).hasNoErrors();
      assertThat(server.received).hasValue(200);
      OrcaAssertions.assertThat(report).counter("websocket messages sent").isEqualTo(200);
      OrcaAssertions.assertThat(report)
          .counter("websocket messages received")
          .isEqualTo(server.sent.get());
      int opened = (int) server.sent.get() - 200; // each got a welcome
      assertThat(opened).isBetween(1, 4);
      assertThat(server.closes.tryAcquire(opened, 30, TimeUnit.SECONDS)).isTrue();
    } finally {
      server.stop();
    }
  }

  @Test
  void closesEveryKeptSocketWithAHandshake() throws Exception {
    JettyChat server = new JettyChat();
    try (TestSwarm swarm = TestSwarm.of(2, () -> new Crowd(server))) {
      RunReport report = swarm.test().start().await();
      OrcaAssertions.assertThat(report).hasNoErrors();
      assertThat(report.warnings()).noneMatch(warning -> warning.contains("closing"));
      assertThat(server.sent).as("welcomes").hasValue(CROWD);
      assertThat(server.closes.tryAcquire(CROWD, 30, TimeUnit.SECONDS)).isTrue();
    } finally {
      server.stop();
    }
  }

  @Test
  void reportsDelayAndShareReachedOfBroadcasts() throws Exception {
    JettyChat server = new JettyChat();
    CountDownLatch listening = new CountDownLatch(USERS);
    try (TestSwarm swarm = TestSwarm.of(2, () -> new Broadcast(server, listening))) {
      RunReport report = swarm.test().start().await();
      OrcaAssertions.assertThat(report).hasNoErrors();
      assertThat(report.distributions().get("reached").mean()).hasValue(0.8);
      assertThat(report.thresholds())
          .extracting(each -> each.state().name())
          .contains("PASSED", "FAILED");
    } finally {
      server.stop();
    }
  }

  private abstract static class ChatTest implements LoadTest {
    private final JettyChat server;
    Http http;
    WebSockets sockets;
    DroneContext drone;

    ChatTest(JettyChat server) {
      this.server = server;
    }

    @Override
    public void prepare(DroneContext context) {
      drone = context;
      http = context.closeAtEnd(Http.to(server.url()).connectionsPerUser(6).open());
      sockets = WebSockets.builder().open(context);
    }
  }

  private static final class Echo extends ChatTest {
    Echo(JettyChat server) {
      super(server);
    }

    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("echo")
          .load("users", LoadProfile.iterations(200).users(4))
          .scenario(
              "echo",
              it ->
                  sockets
                      .keep(it, "chat", () -> sockets.open(http.user(it), "/chat"))
                      .step("echo")
                      .request("x", "x"::equals))
          .build();
    }
  }

  /** Users that all still have their sockets when the load ends. */
  private static final class Crowd extends ChatTest {
    Crowd(JettyChat server) {
      super(server);
    }

    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("crowd")
          .load("users", LoadProfile.users(CROWD).hold(Duration.ofSeconds(5)))
          .scenario("stay", this::stay)
          .build();
    }

    private void stay(Iteration it) throws Exception {
      sockets.keep(it, "chat", () -> sockets.open(http.user(it), "/chat"));
      it.pause(Duration.ofMillis(500));
    }
  }

  /** The recipe of the documentation, with a sender that leaves out one message. */
  private static final class Broadcast extends ChatTest {
    private final CountDownLatch listening;

    Broadcast(JettyChat server, CountDownLatch listening) {
      super(server);
      this.listening = listening;
    }

    @Override
    public Plan plan(Parameters parameters) {
      return Plan.named("broadcast")
          .load("audience", LoadProfile.iterations(USERS).users(USERS))
          .scenario("listen", this::listen)
          .load("speaker", LoadProfile.iterations(1))
          .scenario("speak", this::speak)
          .threshold(Metric.percentileOf("delay ms", 99).below(30_000))
          .threshold(Metric.share("reached").above(0.99))
          .build();
    }

    private void speak(Iteration it) throws Exception {
      it.require("all listen", listening.await(30, TimeUnit.SECONDS));
      try (WebSocket chat = sockets.open(http.user(it), "/chat")) {
        for (int i = 1; i < BROADCASTS; i++) {
          chat.send("all " + i + " " + System.currentTimeMillis());
        }
      }
    }

    private void listen(Iteration it) throws Exception {
      Set<Integer> seen = ConcurrentHashMap.newKeySet();
      CountDownLatch all = new CountDownLatch(BROADCASTS - 1);
      try (WebSocket chat = sockets.open(http.user(it), "/chat")) {
        chat.onText(
            text -> text.startsWith("all "),
            text -> {
              String[] parts = text.split(" ", -1);
              if (seen.add(Integer.parseInt(parts[1]))) {
                drone.record(
                    "delay ms", Math.max(0, System.currentTimeMillis() - Long.parseLong(parts[2])));
                all.countDown();
              }
            });
        chat.step("joined").await("welcome"::equals);
        listening.countDown();
        it.require("in time", all.await(30, TimeUnit.SECONDS));
      } finally {
        for (int i = 0; i < BROADCASTS; i++) {
          it.record("reached", seen.contains(i));
        }
      }
    }
  }
}
