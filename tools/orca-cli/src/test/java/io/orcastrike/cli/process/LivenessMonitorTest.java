package io.orcastrike.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.fixtures.ManualClock;
import io.orcastrike.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LivenessMonitorTest {
  private final ManualClock clock = new ManualClock();
  private final LivenessMonitor heartbeat = new LivenessMonitor(clock);
  private final AtomicBoolean connected = new AtomicBoolean(true);

  private record Switched(Transport transport, AtomicBoolean connected) implements Transport {
    @Override
    public boolean isConnected() {
      return connected.get();
    }

    @Override
    public void publish(String channel, byte[] message) throws IOException {
      transport.publish(channel, message);
    }

    @Override
    public Subscription subscribe(String... channels) throws IOException {
      return transport.subscribe(channels);
    }

    @Override
    public void close() {
      transport.close();
    }
  }

  @Test
  void beatsWhileConnectedAndPolled() throws Exception {
    assertThat(heartbeat.heartbeats()).as("before there is a drone").isFalse();
    try (Transport transport = heartbeat.of(new Switched(new InProcessTransport(), connected))) {
      assertThat(heartbeat.heartbeats()).as("before it hears anything").isFalse();
      try (Transport.Subscription inbox = transport.subscribe("one")) {
        assertThat(heartbeat.heartbeats()).isTrue();
        connected.set(false);
        assertThat(heartbeat.heartbeats()).as("cut off").isFalse();
        connected.set(true);
        clock.advance(Duration.ofSeconds(4));
        assertThat(heartbeat.heartbeats()).isTrue();
        clock.advance(Duration.ofSeconds(1));
        assertThat(heartbeat.heartbeats()).as("not asked for 5 s").isFalse();
        assertThat(inbox.next(Duration.ZERO)).isEmpty();
        assertThat(heartbeat.heartbeats()).isTrue();
      }
      assertThat(heartbeat.heartbeats()).as("at the end").isFalse();
    }
  }

  @Test
  void stopsWhenAnySubscriberHangs() throws Exception {
    try (Transport transport = heartbeat.of(new Switched(new InProcessTransport(), connected));
        Transport.Subscription turning = transport.subscribe("one");
        Transport.Subscription hanging = transport.subscribe("one")) {
      clock.advance(Duration.ofSeconds(5));
      assertThat(turning.next(Duration.ZERO)).isEmpty();
      assertThat(heartbeat.heartbeats()).isFalse();
      assertThat(hanging.next(Duration.ZERO)).isEmpty();
      assertThat(heartbeat.heartbeats()).isTrue();
    }
  }

  @Test
  void forwardsMessages() throws Exception {
    try (Transport transport = heartbeat.of(new Switched(new InProcessTransport(), connected));
        Transport.Subscription inbox = transport.subscribe("one")) {
      inbox.add("two");
      transport.publish("two", new byte[] {2});
      assertThat(inbox.next(Duration.ofSeconds(20))).hasValue(new byte[] {2});
      inbox.remove("two");
      transport.publish("two", new byte[] {3});
      transport.publish("one", new byte[] {1});
      assertThat(inbox.next(Duration.ofSeconds(20))).hasValue(new byte[] {1});
    }
  }
}
