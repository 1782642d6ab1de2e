package io.orcastrike.connections;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.connections.Broker.Counts;
import io.orcastrike.core.Run;
import io.orcastrike.fixtures.TestSwarm;
import io.orcastrike.http.Http;
import io.orcastrike.http.websocket.Stomp;
import io.orcastrike.http.websocket.StompFrame;
import io.orcastrike.http.websocket.WebSockets;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.testkit.OrcaAssertions;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs on two drones against real brokers, each of which closes sessions differently. */
@Tag("machine")
@Timeout(300)
class BrokersTest {
  private static final int USERS = 6;
  private static final int VISITS = 30;
  private static final int MESSAGES_PER_VISIT = 3;

  private Broker broker;

  @BeforeEach
  void create(@TempDir Path folder) {
    broker = new Broker(folder);
  }

  @AfterEach
  void kill() throws InterruptedException {
    broker.kill();
  }

  @Test
  void passesArtemisUntilItIsKilled() throws Exception {
    broker.startArtemis();
    passesWithTheBrokersTotals(true);
    failsWhenKilled();
  }

  @Test
  void passesRabbitMqUntilItIsKilled() throws Exception {
    broker.startRabbitMq();
    passesWithTheBrokersTotals(true);
    getsARejectedMessageAgain();
    failsWhenKilled();
  }

  @Test
  void passesSpringUntilItIsKilled() throws Exception {
    broker.startSpring();
    passesWithTheBrokersTotals(false);
    failsWhenKilled();
  }

  private void passesWithTheBrokersTotals(boolean acknowledges) throws Exception {
    RunReport report =
        run(
            VISITS,
            (it, stomp) -> {
              for (int i = 0; i < MESSAGES_PER_VISIT; i++) {
                StompFrame message = say(it, stomp);
                if (acknowledges) {
                  stomp.ack(message);
                }
              }
            },
            () -> {});

    int messages = VISITS * MESSAGES_PER_VISIT;
    OrcaAssertions.assertThat(report)
        .passed()
        .hasNoErrors()
        .step("say")
        .count()
        .isEqualTo(messages);
    assertConnections(report, VISITS, 0);
    Counts reported = new Counts(VISITS, messages, acknowledges ? messages : 0);
    assertThat(broker.awaitCounts(reported)).isEqualTo(reported);
  }

  private void getsARejectedMessageAgain() throws Exception {
    RunReport report =
        run(
            USERS,
            (it, stomp) -> {
              StompFrame first = say(it, stomp);
              StompFrame again =
                  stomp.step("again").after(() -> stomp.nack(first)).await(_ -> true);
              assertThat(again.text()).isEqualTo(first.text());
              assertThat(again.header("redelivered")).hasValue("true");
              stomp.ack(again);
            },
            () -> {});

    OrcaAssertions.assertThat(report).passed().hasNoErrors();
  }

  /** Half of the users are idle at the time, and the others are talking. */
  private void failsWhenKilled() throws Exception {
    CountDownLatch connected = new CountDownLatch(USERS);
    RunReport report =
        run(
            USERS,
            (it, stomp) -> {
              say(it, stomp);
              connected.countDown();
              while (it.number() < USERS / 2) {
                say(it, stomp);
              }
              stomp.hold();
            },
            () -> {
              assertThat(connected.await(60, SECONDS)).isTrue();
              broker.kill();
            });

    OrcaAssertions.assertThat(report)
        .hasVerdict(Verdict.FAILED)
        .hasReason("the share of lost connections")
        .failedIterations()
        .isEqualTo(USERS);
    assertConnections(report, USERS, USERS);
  }

  private static void assertConnections(RunReport report, long opened, long lost) {
    assertThat(report.connections())
        .extracting(ConnectionResult::opened, ConnectionResult::ended, ConnectionResult::lost)
        .containsExactly(tuple(opened, 0L, lost));
  }

  private static StompFrame say(Iteration it, Stomp stomp) throws Exception {
    String text = "hello " + it.random().nextLong();
    return stomp.step("say").request(queue(it), text, frame -> frame.text().equals(text));
  }

  private static String queue(Iteration it) {
    return "/queue/visit-" + it.number();
  }

  private interface Visit {
    void run(Iteration it, Stomp stomp) throws Exception;
  }

  /** Runs visits that each have a session, which has subscribed to a queue of its own. */
  private RunReport run(int visits, Visit visit, Iteration.Action meanwhile) throws Exception {
    class Load implements LoadTest {
      private Http http;
      private WebSockets sockets;

      @Override
      public Plan plan(Parameters parameters) {
        return Plan.named("broker")
            .load("users", LoadProfile.iterations(visits).users(USERS))
            .scenario("visit", this::connect)
            .build();
      }

      @Override
      public void prepare(DroneContext drone) {
        http = Http.to("http://127.0.0.1:" + broker.port).connectionsPerUser(1).open(drone);
        sockets = WebSockets.builder().subprotocols("v12.stomp").open(drone);
      }

      private void connect(Iteration it) throws Exception {
        var socket = sockets.open(http.user(it), "/ws");
        try (Stomp stomp = Stomp.connect(socket, "login", "guest", "passcode", "guest")) {
          stomp.subscribe(queue(it), "ack", "client-individual");
          visit.run(it, stomp);
        }
      }
    }
    try (TestSwarm swarm = TestSwarm.of(2, () -> new Load());
        Run run = swarm.test().start()) {
      meanwhile.run();
      return run.await();
    }
  }
}
