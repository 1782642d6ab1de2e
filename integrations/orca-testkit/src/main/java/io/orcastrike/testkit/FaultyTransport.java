package io.orcastrike.testkit;

import io.orcastrike.api.Experimental;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Random;

/**
 * Wraps one process's transport to inject outages, delays and message loss. Both sent and received
 * messages can be lost, silently, as on a network.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class FaultyTransport implements Transport {
  private final Transport delegate;
  private final Random random;
  private volatile boolean cut;
  private volatile double lost;
  private volatile Duration delay = Duration.ZERO;

  /**
   * Wraps a transport, initially without faults.
   *
   * @param delegate the underlying transport, closed with this one
   * @param seed the random seed for losses
   */
  public FaultyTransport(Transport delegate, long seed) {
    this.delegate = delegate;
    this.random = new Random(seed);
  }

  /** Drops all messages from now on, in both directions. */
  public void cutOff() {
    cut = true;
  }

  /** Lets messages through again. Those dropped meanwhile stay lost. */
  public void reconnect() {
    cut = false;
  }

  /**
   * Drops each message with the given probability from now on.
   *
   * @param share 0 to 1
   */
  public void lose(double share) {
    if (!(share >= 0 && share <= 1)) {
      throw new IllegalArgumentException("loss rate must be 0 to 1, was " + share);
    }
    lost = share;
  }

  /** Delays incoming messages from now on, keeping their order. Zero means no delay. */
  public void delay(Duration by) {
    if (by.isNegative()) {
      throw new IllegalArgumentException("delay must be >= 0, was " + by);
    }
    delay = by;
  }

  private boolean loses() {
    double share = lost;
    return cut || (share > 0 && random.nextDouble() < share);
  }

  @Override
  public void publish(String channel, byte[] message) throws IOException {
    if (!loses()) {
      delegate.publish(channel, message);
    }
  }

  @Override
  public Subscription subscribe(String... channels) throws IOException {
    return new Delayed(delegate.subscribe(channels));
  }

  @Override
  public void close() {
    delegate.close();
  }

  /** A message that is under way, and when it arrives by {@link System#nanoTime()}. */
  private static final class DelayedMessage {
    final byte[] message;
    final long due;

    DelayedMessage(byte[] message, long due) {
      this.message = message;
      this.due = due;
    }
  }

  /** Holds messages back until they are due. Buffers at most {@link #MAX_LATE}. */
  private final class Delayed implements Subscription {
    private static final int MAX_LATE = 16_384;

    private final Subscription arriving;
    private final Deque<DelayedMessage> late = new ArrayDeque<>();

    Delayed(Subscription arriving) {
      this.arriving = arriving;
    }

    @Override
    public Optional<byte[]> next(Duration timeout) throws InterruptedException {
      long end = System.nanoTime() + timeout.toNanos();
      while (true) {
        long now = System.nanoTime();
        DelayedMessage first = late.peek();
        if (first != null && first.due - now <= 0) {
          late.remove();
          return Optional.of(first.message);
        }
        long until = first == null || end - first.due < 0 ? end : first.due;
        if (late.size() == MAX_LATE) {
          late.remove(); // drop the oldest, as every subscription does
        }
        Optional<byte[]> arrived = arriving.next(Duration.ofNanos(until - now));
        if (arrived.isPresent()) {
          take(arrived.get());
        } else if (System.nanoTime() - end >= 0 || isClosed(until)) {
          return Optional.empty();
        }
      }
    }

    /** An early empty result means that the underlying subscription is closed. */
    private boolean isClosed(long until) {
      return System.nanoTime() - until < 0;
    }

    private void take(byte[] message) {
      if (!loses()) {
        late.add(new DelayedMessage(message, System.nanoTime() + delay.toNanos()));
      }
    }

    @Override
    public void add(String channel) throws IOException {
      arriving.add(channel);
    }

    @Override
    public void remove(String channel) {
      arriving.remove(channel);
    }

    @Override
    public void close() {
      arriving.close();
    }
  }
}
