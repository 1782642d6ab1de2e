package io.orcastrike.cli.process;

import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Tells whether a drone is alive: connected and polling for messages. A drone polls constantly
 * unless it hangs.
 *
 * <p>Safe for use by many threads.
 */
public final class LivenessMonitor {
  /** Longer than a drone's loop may wait for a connection in between. */
  private static final long MAX_NANOS = 5_000_000_000L;

  private final Clock clock;
  private final Set<MonitoredSubscription> inboxes = ConcurrentHashMap.newKeySet();
  private volatile BooleanSupplier connected = () -> false;

  public LivenessMonitor(Clock clock) {
    this.clock = clock;
  }

  /** Wraps the drone's transport to monitor it. */
  public Transport of(Transport transport) {
    connected = transport::isConnected;
    return new MonitoredTransport(transport);
  }

  /** Tells whether the drone is connected and all its loops have polled recently. */
  public boolean heartbeats() {
    long now = clock.nanos();
    return connected.getAsBoolean()
        && !inboxes.isEmpty()
        && inboxes.stream().allMatch(inbox -> now - inbox.asked < MAX_NANOS);
  }

  private final class MonitoredTransport implements Transport {
    private final Transport transport;

    MonitoredTransport(Transport transport) {
      this.transport = transport;
    }

    @Override
    public void publish(String channel, byte[] message) throws IOException {
      transport.publish(channel, message);
    }

    @Override
    public Subscription subscribe(String... channels) throws IOException {
      MonitoredSubscription inbox = new MonitoredSubscription(transport.subscribe(channels));
      inboxes.add(inbox);
      return inbox;
    }

    @Override
    public boolean isConnected() {
      return transport.isConnected();
    }

    @Override
    public void close() {
      transport.close();
    }
  }

  private final class MonitoredSubscription implements Transport.Subscription {
    private final Transport.Subscription subscription;
    private volatile long asked = clock.nanos();

    MonitoredSubscription(Transport.Subscription subscription) {
      this.subscription = subscription;
    }

    @Override
    public Optional<byte[]> next(Duration timeout) throws InterruptedException {
      asked = clock.nanos();
      return subscription.next(timeout);
    }

    @Override
    public void add(String channel) throws IOException {
      subscription.add(channel);
    }

    @Override
    public void remove(String channel) {
      subscription.remove(channel);
    }

    @Override
    public void close() {
      inboxes.remove(this);
      subscription.close();
    }
  }
}
