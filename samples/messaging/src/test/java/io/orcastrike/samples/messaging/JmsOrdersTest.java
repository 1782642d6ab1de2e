package io.orcastrike.samples.messaging;

import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.NotPermittedException;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Target;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import io.orcastrike.testkit.ProgressWatch;
import jakarta.jms.Connection;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** One real broker for all cases; the last one stops it. */
@Tag("machine")
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class JmsOrdersTest {
  private static final JmsShop SHOP = new JmsShop();
  private static String broker;

  @BeforeAll
  static void start() throws Exception {
    broker = SHOP.start();
  }

  @AfterAll
  static void stop() throws Exception {
    SHOP.stop();
  }

  @Test
  void countsAsManyOrdersOnTwoDronesAsBroker() throws Exception {
    long before = SHOP.orders();
    RunReport report =
        Orca.test(JmsOrders::new)
            .drones(2)
            .parameters(Map.of("broker", broker, "duration", "1s", "timeout", "30s"))
            .maxLag(Duration.ofHours(1))
            .start()
            .await();

    assertThat(report).isComplete().isBalanced().hasNoErrors();
    assertThat(report).step("order").count().isEqualTo(50).isEqualTo(SHOP.orders() - before);
  }

  @Test
  void failsIterationWithWrongReply() throws Exception {
    JmsOrders test = new JmsOrders();
    try (FakeDrone drone =
            new FakeDrone(Parameters.of(Map.of("timeout", "30s")), Map.of("broker", broker));
        Connection rival = JmsOrders.connect(Target.of(broker))) {
      Session session = rival.createSession();
      var orders = session.createConsumer(session.createQueue("orders?consumer.priority=9"));
      rival.start();
      test.prepare(drone);
      var buying =
          new FutureTask<>(
              () -> {
                test.buy(new FakeIteration());
                return true;
              });
      Thread.startVirtualThread(buying);
      Message order = orders.receive();
      Message reply = session.createTextMessage("sold out");
      reply.setJMSCorrelationID(order.getJMSMessageID());
      session.createProducer(order.getJMSReplyTo()).send(reply);

      assertThatThrownBy(buying::get).hasRootCauseMessage("required: the order is confirmed");
    }
  }

  @Test
  void reportsForbiddenAndUnreachableBroker() throws Exception {
    String closed = "127.0.0.1:" + FreePort.find();
    FakeDrone drone = new FakeDrone(Parameters.of(Map.of()), Map.of("broker", closed));
    JmsOrders test = new JmsOrders();

    assertThatThrownBy(() -> test.prepare(drone))
        .hasMessageContaining(closed)
        .hasRootCauseInstanceOf(ConnectException.class);
    assertThatThrownBy(() -> test.prepare(drone.permitting(Target.of(broker))))
        .isInstanceOf(NotPermittedException.class);
    drone.close();
  }

  @Test
  void goesOnAfterReconnect() throws Exception {
    ProgressWatch watch = new ProgressWatch();
    long earlier = SHOP.orders();
    Run run = startLongRun(watch);
    SHOP.disconnectClients();
    long sent = SHOP.orders() - earlier;
    watch.await(progress -> progress.iterationTotals().succeeded() > sent + 20);
    run.stop("the test has seen enough");

    assertThat(run.await()).isBalanced();
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void failsRunWithCauseWhenBrokerStops() throws Exception {
    ProgressWatch watch = new ProgressWatch();
    Run run = startLongRun(watch);
    SHOP.stop();
    watch.await(progress -> progress.iterationTotals().failed() > 20);
    run.stop("the test has seen enough");

    assertThat(run.await()).isBalanced().hasError("lost the connection to " + broker);
  }

  private static Run startLongRun(ProgressWatch watch) throws Exception {
    Run run =
        Orca.test(JmsOrders::new)
            .parameters(Map.of("broker", broker, "duration", "10m", "timeout", "2s"))
            .maxLag(Duration.ofHours(1))
            .sink(watch)
            .start();
    watch.await(progress -> progress.iterationTotals().succeeded() > 0);
    return run;
  }
}
