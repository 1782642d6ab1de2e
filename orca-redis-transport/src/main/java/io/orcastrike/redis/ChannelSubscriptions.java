package io.orcastrike.redis;

import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.orcastrike.spi.Mailbox;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the readers of each channel. It subscribes for the first reader and after each reconnect,
 * and unsubscribes when the last reader leaves. Messages are delivered on Lettuce's thread, which
 * never blocks here.
 *
 * <p>Safe for use by many threads. Its monitor guards the connection, and keeps the Redis
 * subscriptions in sync with the map.
 */
final class ChannelSubscriptions extends RedisPubSubAdapter<String, byte[]> {
  private final Map<String, Set<Mailbox>> mailboxes = new ConcurrentHashMap<>();
  private final Set<Mailbox> all = ConcurrentHashMap.newKeySet();

  private final boolean lazy;
  private @Nullable RedisConnection link;
  private @Nullable IOException disconnectCause;
  private boolean closed;

  /**
   * Creates an instance without a connection.
   *
   * @param lazy whether readers may be added while there is no connection
   */
  ChannelSubscriptions(boolean lazy) {
    this.lazy = lazy;
  }

  @Override
  public void message(String channel, byte[] message) {
    for (Mailbox mailbox : mailboxes.getOrDefault(channel, Set.of())) {
      mailbox.put(message.clone());
    }
  }

  /**
   * Subscribes to all channels on a new connection.
   *
   * @throws IOException if it does not confirm them
   */
  synchronized void moveTo(RedisConnection next) throws IOException {
    next.subscribe(mailboxes.keySet());
    link = next;
  }

  /** Drops the connection and records the reason. */
  synchronized void leave(IOException reason) {
    link = null;
    disconnectCause = reason;
  }

  Transport.Subscription subscribe(String... channels) throws IOException {
    Inbox inbox = new Inbox();
    try {
      for (String channel : channels) {
        inbox.add(channel);
      }
      return inbox;
    } catch (IOException e) {
      inbox.close();
      throw e;
    }
  }

  /** Wakes all waiting readers. No reader can be added afterwards. */
  synchronized void close() {
    closed = true;
    all.forEach(Mailbox::close);
    mailboxes.clear();
  }

  private synchronized void add(String channel, Mailbox mailbox) throws IOException {
    RedisConnection now = link;
    if (closed || !all.contains(mailbox)) {
      throw new IOException("the %s is closed".formatted(closed ? "transport" : "subscription"));
    }
    if (now == null && !lazy) {
      String reason = disconnectCause == null ? "not connected" : disconnectCause.getMessage();
      throw new IOException(
          "cannot subscribe to %s: %s".formatted(channel, reason), disconnectCause);
    }
    Set<Mailbox> readers = mailboxes.computeIfAbsent(channel, _ -> ConcurrentHashMap.newKeySet());
    if (readers.add(mailbox) && readers.size() == 1 && now != null) {
      subscribe(now, channel, mailbox);
    }
  }

  private void subscribe(RedisConnection now, String channel, Mailbox mailbox) throws IOException {
    try {
      now.subscribe(Set.of(channel));
    } catch (IOException e) {
      remove(channel, mailbox);
      throw e;
    }
  }

  private synchronized void remove(String channel, Mailbox mailbox) {
    Set<Mailbox> readers = mailboxes.get(channel);
    if (readers != null && readers.remove(mailbox) && readers.isEmpty()) {
      mailboxes.remove(channel);
      if (link != null) {
        link.unsubscribe(channel);
      }
    }
  }

  private final class Inbox implements Transport.Subscription {
    private final Mailbox mailbox = new Mailbox();

    Inbox() {
      all.add(mailbox);
    }

    @Override
    public Optional<byte[]> next(Duration timeout) throws InterruptedException {
      return mailbox.next(timeout);
    }

    @Override
    public void add(String channel) throws IOException {
      ChannelSubscriptions.this.add(channel, mailbox);
    }

    @Override
    public void remove(String channel) {
      ChannelSubscriptions.this.remove(channel, mailbox);
    }

    @Override
    public void close() {
      mailboxes.keySet().forEach(this::remove);
      all.remove(mailbox);
      mailbox.close();
    }
  }
}
