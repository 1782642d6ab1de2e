package io.orcastrike.samples.jms;

import io.orcastrike.spi.RefusedException;
import io.orcastrike.spi.Transport;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries messages over topics of a broker that speaks JMS. When the connection is lost, a new one
 * is made and everything is subscribed to again; what is sent meanwhile is lost, and {@link
 * #publish} says so.
 *
 * <p>Safe for use by many threads.
 */
public final class JmsTransport implements Transport {
  private static final Logger LOG = LoggerFactory.getLogger(JmsTransport.class);
  private static final Duration RETRY = Duration.ofMillis(500);

  private final ConnectionFactory broker;
  private final Set<Inbox> inboxes = ConcurrentHashMap.newKeySet();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private volatile @Nullable Link link;
  private volatile boolean closed;

  private JmsTransport(ConnectionFactory broker) {
    this.broker = broker;
  }

  /**
   * Connects to a broker.
   *
   * @param broker bounds how long connecting and sending may take
   * @throws RefusedException if it rejects the login
   * @throws IOException if it cannot be reached
   */
  public static JmsTransport connect(ConnectionFactory broker) throws IOException {
    JmsTransport transport = new JmsTransport(broker);
    try {
      transport.link = transport.newLink();
    } catch (JMSSecurityException _) {
      throw new RefusedException("the broker rejected the login");
    } catch (JMSException e) {
      throw new IOException("the broker cannot be reached: " + e.getMessage(), e);
    }
    Thread.ofVirtual().name("orca-jms-upkeep").start(transport::maintainConnection);
    return transport;
  }

  private Link newLink() throws JMSException {
    return new Link(broker, this::received, this::lost);
  }

  private void received(String channel, byte[] message) {
    inboxes.forEach(inbox -> inbox.take(channel, message));
  }

  @Override
  public void publish(String channel, byte[] message) throws IOException {
    Transport.requireSendable(channel, message);
    Link current = requireLink();
    try {
      current.publish(channel, message);
    } catch (JMSException e) {
      lost(current);
      throw new IOException(
          "cannot publish to channel %s: %s".formatted(channel, e.getMessage()), e);
    }
  }

  private Link requireLink() throws IOException {
    Link current = link;
    if (closed) {
      throw new IOException("the transport is closed");
    }
    if (current == null) {
      throw new IOException("the broker is unavailable; reconnecting every %s".formatted(RETRY));
    }
    return current;
  }

  @Override
  public Subscription subscribe(String... channels) throws IOException {
    Inbox inbox = new Inbox(this);
    inboxes.add(inbox);
    try {
      requireLink();
      for (String channel : channels) {
        add(inbox, channel);
      }
      return inbox;
    } catch (IOException e) {
      inbox.close();
      throw e;
    }
  }

  /** Hears a channel, if no inbox has it yet; the inbox has it first, so that it misses nothing. */
  void add(Inbox inbox, String channel) throws IOException {
    lock.lock();
    try {
      Link current = requireLink();
      if (inbox.channels().add(channel) && !current.isSubscribed(channel)) {
        current.subscribe(channel);
      }
    } catch (JMSException e) {
      inbox.channels().remove(channel);
      throw new IOException(
          "cannot subscribe to channel %s: %s".formatted(channel, e.getMessage()), e);
    } finally {
      lock.unlock();
    }
  }

  void remove(Inbox inbox, String channel) {
    lock.lock();
    try {
      Link current = link;
      boolean removed = inbox.channels().remove(channel);
      if (removed && current != null && !subscribedChannels().contains(channel)) {
        current.forget(channel);
      }
    } catch (JMSException e) {
      LOG.debug("unsubscribe failed; the next connection will omit the channel", e);
    } finally {
      lock.unlock();
    }
  }

  void remove(Inbox inbox) {
    List.copyOf(inbox.channels()).forEach(channel -> remove(inbox, channel));
    inboxes.remove(inbox);
  }

  private List<String> subscribedChannels() {
    return inboxes.stream().flatMap(inbox -> inbox.channels().stream()).distinct().toList();
  }

  /** Called on a thread of the broker's client too, which must not be kept. */
  private void lost(Link gone) {
    Thread.ofVirtual().name("orca-jms-lost").start(() -> replace(gone));
  }

  private void replace(Link gone) {
    lock.lock();
    try {
      if (gone == link) {
        link = null;
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
    gone.close();
  }

  /** Makes a new connection whenever there is none, until all is closed. */
  private void maintainConnection() {
    lock.lock();
    try {
      while (!closed) {
        if (link != null) {
          changed.await();
        } else if (!tryReconnect()) {
          changed.await(RETRY.toMillis(), TimeUnit.MILLISECONDS);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt(); // not expected: the thread is private
    } finally {
      lock.unlock();
    }
  }

  private boolean tryReconnect() {
    Link next = null;
    try {
      next = newLink();
      for (String channel : subscribedChannels()) {
        next.subscribe(channel);
      }
      link = next;
      LOG.info("reconnected to the broker");
      return true;
    } catch (JMSException e) {
      LOG.debug("the broker is still unavailable", e);
      if (next != null) {
        next.close();
      }
      return false;
    }
  }

  @Override
  public boolean isConnected() {
    return link != null;
  }

  @Override
  public void close() {
    closed = true;
    inboxes.forEach(Inbox::close);
    lock.lock();
    try {
      Link last = link;
      link = null;
      changed.signalAll();
      if (last != null) {
        last.close();
      }
    } finally {
      lock.unlock();
    }
  }
}
