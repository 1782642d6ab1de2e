package io.orcastrike.spi;

import io.orcastrike.api.internal.Formats;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Carries messages between leader and drones by publish and subscribe. Delivery is best effort:
 * messages may be lost, duplicated, delayed or reordered. Callers number and retransmit the
 * important ones.
 *
 * <p>An implementation follows these rules:
 *
 * <ul>
 *   <li>It delivers messages in order while the connection is healthy, and gives each subscriber
 *       its own copy of the bytes.
 *   <li>It uses neither persistence nor durable queues, because old messages can disturb a run.
 *   <li>It escapes colons, braces, dots and hyphens in channel names if the broker treats them as
 *       patterns.
 *   <li>It drops the oldest messages of a slow subscriber instead of blocking other subscribers. A
 *       {@link Mailbox} does that.
 *   <li>It notices a dead connection within seconds, by means of heartbeats. It then reconnects and
 *       subscribes again.
 * </ul>
 *
 * <p>Implementations are safe for use by many threads.
 */
public interface Transport extends AutoCloseable {

  /** The largest message, in bytes. */
  int MAX_BYTES = 512 * 1024;

  /**
   * Sends a message to the current subscribers. The leader and drones call this on their own
   * threads. It may block for a bounded time.
   *
   * @param message at most {@link #MAX_BYTES}
   * @throws IOException if sending takes too long, or this or an earlier message apparently was not
   *     sent; the caller continues and retransmits
   */
  void publish(String channel, byte[] message) throws IOException;

  /**
   * Rejects a message that is too long for {@link #publish}.
   *
   * @throws IOException if the message is too long
   */
  static void requireSendable(String channel, byte[] message) throws IOException {
    if (message.length > MAX_BYTES) {
      throw new IOException(
          "message too large: the limit is %s bytes, was %s (channel %s)"
              .formatted(Formats.count(MAX_BYTES), Formats.count(message.length), channel));
    }
  }

  /**
   * Subscribes to future messages on the channels. The leader and drones call this at startup. A
   * drone then adds the channels of each run. It returns only after the broker has confirmed the
   * subscription.
   *
   * @throws IOException if subscribing fails
   */
  Subscription subscribe(String... channels) throws IOException;

  /**
   * Tells whether the transport is connected, as far as it knows; for health checks. It does not
   * block. Returns true by default.
   */
  default boolean isConnected() {
    return true;
  }

  /**
   * Sends pending messages, ends all subscriptions, and releases threads and connections. It may be
   * called more than once. Afterwards, {@link #publish} and {@link #subscribe} throw an {@link
   * IOException} whose message contains "closed".
   */
  @Override
  void close();

  /**
   * The incoming messages of a set of channels. The buffer is bounded and drops the oldest message
   * when full.
   */
  interface Subscription extends AutoCloseable {

    /**
     * Waits for the next message and returns it. Called by one thread at a time.
     *
     * @return empty if no message arrived in time, or the subscription is closed
     * @throws InterruptedException if the thread is interrupted meanwhile
     */
    Optional<byte[]> next(Duration timeout) throws InterruptedException;

    /**
     * Subscribes to another channel, and returns only after the broker has confirmed that.
     *
     * @throws IOException if subscribing fails
     */
    void add(String channel) throws IOException;

    /** Unsubscribes from a channel. */
    void remove(String channel);

    /** Ends the subscription. */
    @Override
    void close();
  }
}
