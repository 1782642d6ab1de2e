package io.orcastrike.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.transport.InProcessTransport;
import io.orcastrike.fixtures.FaultyTransport;
import io.orcastrike.spi.Transport;
import io.orcastrike.testkit.TransportContract;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Without faults, the wrapper satisfies the transport contract. */
class FaultyTransportTest extends TransportContract {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final InProcessTransport bus = new InProcessTransport();
  private final FaultyTransport link = new FaultyTransport(bus, 1);

  @Override
  protected Transport connect() {
    return link;
  }

  @Test
  void dropsAllMessagesWhileCutOff() throws Exception {
    try (Transport.Subscription there = bus.subscribe("to bus");
        Transport.Subscription here = link.subscribe("from bus")) {
      link.cutOff();
      link.publish("to bus", bytes("lost"));
      bus.publish("from bus", bytes("lost"));
      assertThat(here.next(Duration.ZERO)).isEmpty();
      link.reconnect();
      link.publish("to bus", bytes("sent"));
      bus.publish("from bus", bytes("received"));

      assertThat(there.next(PATIENCE)).contains(bytes("sent"));
      assertThat(here.next(PATIENCE)).contains(bytes("received"));
    }
  }

  @Test
  void dropsConfiguredShareOfMessages() throws Exception {
    try (Transport.Subscription there = bus.subscribe("channel")) {
      link.lose(0.3);
      for (int i = 0; i < 1_000; i++) {
        link.publish("channel", bytes("" + i));
      }
      int arrived = 0;
      while (there.next(Duration.ZERO).isPresent()) {
        arrived++;
      }
      assertThat(arrived).isBetween(600, 800);
    }
  }

  @Test
  void delaysMessagesAndPreservesOrder() throws Exception {
    try (Transport.Subscription here = link.subscribe("channel")) {
      link.delay(Duration.ofMillis(50));
      long before = System.nanoTime();
      bus.publish("channel", bytes("first"));
      bus.publish("channel", bytes("second"));

      assertThat(here.next(PATIENCE)).contains(bytes("first"));
      assertThat(System.nanoTime() - before).isGreaterThanOrEqualTo(50_000_000L);
      assertThat(here.next(PATIENCE)).contains(bytes("second"));
    }
  }

  @Test
  void holdsMessageBackUntilItIsDue() throws Exception {
    try (Transport.Subscription here = link.subscribe("channel")) {
      link.delay(Duration.ofHours(1));
      bus.publish("channel", bytes("late"));

      assertThat(here.next(Duration.ZERO)).isEmpty();
    }
  }

  @Test
  void rejectsInvalidLossRateAndDelay() {
    assertThatThrownBy(() -> link.lose(1.1)).hasMessageEndingWith("must be 0 to 1, was 1.1");
    assertThatThrownBy(() -> link.delay(Duration.ofMillis(-1)))
        .hasMessageEndingWith("was PT-0.001S");
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
