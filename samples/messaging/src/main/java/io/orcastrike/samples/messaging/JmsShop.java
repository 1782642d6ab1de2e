package io.orcastrike.samples.messaging;

import io.orcastrike.api.Target;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.TransportConnector;
import org.apache.activemq.command.ActiveMQQueue;
import org.jspecify.annotations.Nullable;

/** A system to test: an ActiveMQ broker in this process, and a service that confirms orders. */
final class JmsShop {
  private final BrokerService broker = new BrokerService();
  private @Nullable Connection connection;

  /** Starts broker and service on the loopback interface, and returns the broker's address. */
  String start() throws Exception {
    broker.setPersistent(false);
    broker.setUseJmx(false);
    broker.setUseShutdownHook(false);
    broker.getSystemUsage().getMemoryUsage().setLimit(64 << 20);
    broker.getSystemUsage().getTempUsage().setLimit(0);
    TransportConnector connector = broker.addConnector("tcp://127.0.0.1:0");
    broker.start();
    Target address = new Target("127.0.0.1", connector.getConnectUri().getPort());
    connection = JmsOrders.connect(address);
    Session session = connection.createSession();
    MessageProducer producer = session.createProducer(null);
    producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
    session
        .createConsumer(session.createQueue(Orders.REQUESTS))
        .setMessageListener(order -> confirm(order, session, producer));
    connection.start();
    return address.toString();
  }

  private static void confirm(Message order, Session session, MessageProducer producer) {
    try {
      Message reply = session.createTextMessage("confirmed " + ((TextMessage) order).getText());
      reply.setJMSCorrelationID(order.getJMSMessageID());
      producer.send(order.getJMSReplyTo(), reply);
    } catch (JMSException e) {
      throw new JMSRuntimeException("cannot confirm an order", e.getErrorCode(), e);
    }
  }

  /** Returns the broker's own count of the orders. */
  long orders() throws Exception {
    var queue = broker.getDestination(new ActiveMQQueue(Orders.REQUESTS));
    return queue.getDestinationStatistics().getEnqueues().getCount();
  }

  /** Cuts the connections of all clients. */
  void disconnectClients() throws Exception {
    for (var client : broker.getBroker().getClients()) {
      client.stop();
    }
  }

  void stop() throws Exception {
    try {
      if (connection != null) {
        connection.close();
      }
    } finally {
      broker.stop();
    }
  }
}
