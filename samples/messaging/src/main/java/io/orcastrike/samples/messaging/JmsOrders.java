package io.orcastrike.samples.messaging;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Replies;
import io.orcastrike.api.Target;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.jspecify.annotations.Nullable;

/** Sends orders to a JMS queue, and times each until its confirmation arrives. */
@SuppressWarnings("NullAway.Init") // prepare sets the fields
public final class JmsOrders implements LoadTest {
  /** A JMS session must be used by one thread at a time. */
  private final ExecutorService sender = Executors.newSingleThreadExecutor();

  private @Nullable JmsShop ownShop;
  private Replies<String, String> replies;
  private Session session;
  private MessageProducer producer;
  private Queue replyQueue;
  private Duration timeout;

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
  public void prepare(DroneContext drone) throws JMSException {
    timeout = Orders.timeout(drone.parameters());
    replies = new Replies<>(drone, Orders.REPLIES, sender);
    Connection connection = drone.closeAtEnd(connect(Orders.permittedBroker(drone)));
    drone.closeAtEnd(sender::shutdownNow);
    connection.setClientID(drone.runId() + "-" + drone.droneId());
    connection.setExceptionListener(replies::failAll);
    Session listening = connection.createSession();
    replyQueue = listening.createTemporaryQueue(); // this drone's own
    listening.createConsumer(replyQueue).setMessageListener(this::receive);
    session = connection.createSession();
    producer = session.createProducer(session.createQueue(Orders.REQUESTS));
    producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
    connection.start();
  }

  private void receive(Message reply) {
    try {
      String text = reply instanceof TextMessage message ? message.getText() : null;
      replies.deliver(reply.getJMSCorrelationID(), text == null ? "" : text);
    } catch (JMSException e) {
      replies.failAll(e);
    }
  }

  void buy(Iteration it) throws Exception {
    String order = "order " + it.number();
    String reply = replies.step(it, "order").timeout(timeout).awaitReplyTo(() -> send(order));
    it.require("the order is confirmed", reply.equals("confirmed " + order));
  }

  /** Returns the message id, which is assigned while sending. */
  private String send(String order) throws JMSException {
    Message message = session.createTextMessage(order);
    message.setJMSReplyTo(replyQueue);
    producer.send(message);
    return message.getJMSMessageID();
  }

  static Connection connect(Target broker) throws JMSException {
    var factory = new ActiveMQConnectionFactory("tcp://" + broker + "?soWriteTimeout=10000");
    factory.setWatchTopicAdvisories(false);
    factory.setConnectResponseTimeout(10_000);
    return factory.createConnection();
  }
}
