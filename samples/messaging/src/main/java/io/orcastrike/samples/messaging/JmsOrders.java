package io.orcastrike.samples.messaging;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Target;
import io.orcastrike.api.client.Replies;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.activemq.ActiveMQConnection;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.transport.DefaultTransportListener;
import org.jspecify.annotations.Nullable;

/** Sends orders to a JMS queue, and times each until its confirmation arrives. */
@SuppressWarnings("NullAway.Init") // prepare sets the fields
public final class JmsOrders implements LoadTest {
  /** A persistent send waits for the broker, so one session sends one order per round trip. */
  private static final int SESSIONS = 16;

  private final ExecutorService sender = Executors.newFixedThreadPool(SESSIONS);

  /** A session must be used by one thread at a time. There is one for each thread. */
  private final BlockingQueue<Line> idle = new ArrayBlockingQueue<>(SESSIONS);

  private @Nullable JmsShop ownShop;
  private Replies<String, String> replies;
  private Queue replyQueue;
  private Duration timeout;

  private record Line(Session session, MessageProducer producer) {}

  @Override
  public Plan plan(Parameters parameters) {
    return Orders.plan("orders over JMS", parameters, this::buy);
  }

  /**
   * Takes the given broker, or starts one in this process, which only drones of this host reach.
   */
  @Override
  public Map<String, String> setUp(Parameters parameters) throws Exception {
    String given = parameters.text("broker", "");
    if (!given.isEmpty()) {
      return Map.of("broker", given);
    }
    ownShop = new JmsShop();
    return Map.of("broker", ownShop.start());
  }

  @Override
  public void tearDown(Parameters parameters, Map<String, String> values) throws Exception {
    if (ownShop != null) {
      ownShop.stop();
    }
  }

  @Override
  public void prepare(DroneContext drone) throws IOException, JMSException {
    timeout = Orders.timeout(drone.parameters());
    replies = new Replies<>(drone, Orders.REPLIES, sender);
    Target broker = Orders.permittedBroker(drone);
    ActiveMQConnection connection = drone.closeAtEnd(connect(broker));
    drone.closeAtEnd(sender::shutdownNow);
    try {
      connection.setClientID(drone.runId() + "-" + drone.droneId()); // waits for the broker
    } catch (JMSException e) {
      throw new IOException("cannot connect to the broker at " + broker, e);
    }
    connection.setExceptionListener(replies::listenerFailed);
    // Unlike Artemis, ActiveMQ does not tell the exception listener while it reconnects.
    connection.addTransportListener(
        new DefaultTransportListener() {
          @Override
          public void transportInterupted() {
            replies.listenerFailed(new IOException("lost the connection to " + broker));
          }
        });
    Session listening = connection.createSession();
    replyQueue = listening.createTemporaryQueue(); // this drone's own
    listening.createConsumer(replyQueue).setMessageListener(this::receive);
    for (int i = 0; i < SESSIONS; i++) {
      Session session = connection.createSession();
      idle.add(new Line(session, session.createProducer(session.createQueue(Orders.REQUESTS))));
    }
    connection.start();
  }

  private void receive(Message reply) {
    try {
      String text = reply instanceof TextMessage message ? message.getText() : null;
      replies.deliver(reply.getJMSCorrelationID(), text == null ? "" : text);
    } catch (JMSException e) {
      replies.listenerFailed(e);
    }
  }

  void buy(Iteration it) throws Exception {
    String order = "order " + it.number();
    String reply = replies.step(it, "order").timeout(timeout).awaitReplyTo(() -> send(order));
    it.require("the order is confirmed", reply.equals("confirmed " + order));
  }

  /** Returns the message id, which is assigned while sending. */
  private String send(String order) throws JMSException {
    Line line = idle.remove();
    try {
      Message message = line.session().createTextMessage(order);
      message.setJMSReplyTo(replyQueue);
      line.producer().send(message);
      return message.getJMSMessageID();
    } finally {
      idle.add(line);
    }
  }

  /** Fails if the broker is down at first. Later it reconnects, and only to this broker. */
  static ActiveMQConnection connect(Target broker) throws JMSException {
    String failover = "failover:(tcp://" + broker + "?soWriteTimeout=10000)";
    String options =
        "?timeout=10000&maxReconnectDelay=1000&startupMaxReconnectAttempts=1&updateURIsSupported=false";
    var factory = new ActiveMQConnectionFactory(failover + options);
    factory.setWatchTopicAdvisories(false);
    factory.setConnectResponseTimeout(10_000);
    return (ActiveMQConnection) factory.createConnection();
  }
}
