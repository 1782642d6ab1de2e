package io.orcastrike.http.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.http.Http;
import io.orcastrike.http.internal.socket.AddressSettings;
import io.orcastrike.http.internal.socket.TlsSettings;
import io.orcastrike.testkit.FakeIteration;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls that no timeout of a phase would end. */
@Timeout(30)
class CallTimeoutTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @Test
  void endsAnEndlessBody() throws Exception {
    assertTimesOut(
        line -> {
          line.head();
          line.send("HTTP/1.1 200 OK\r\n\r\n");
          while (true) {
            line.send(".");
          }
        });
  }

  @Test
  void coversAllRedirects() throws Exception {
    assertTimesOut(
        line -> {
          while (!line.head().isEmpty()) {
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos()); // a slow target
            line.send("HTTP/1.1 302 Found\r\nLocation: /\r\nContent-Length: 0\r\n\r\n");
          }
        });
  }

  @Test
  void endsTheWaitForAConnectionButNotOtherCalls() throws Exception {
    try (ScriptedServer server = new ScriptedServer(ScriptedServer.Line::serve);
        WireClient wire = wire();
        Connections connections = wire.connections(1);
        WireResponse held = connections.exchange(server.origin(), Sent.get(), new PhaseTimings())) {
      assertThatThrownBy(() -> connections.exchange(server.origin(), Sent.get(), almostOver()))
          .hasMessageStartingWith("call timed out after 60 s: ");
      PhaseTimings own =
          new PhaseTimings(System.nanoTime(), Timeouts.standard().ofCall(Duration.ofMillis(50)));
      assertThatThrownBy(() -> connections.exchange(server.origin(), Sent.get(), own))
          .hasMessageStartingWith("call timed out after 50 ms: ");
      assertThat(held.readAll(10)).asString().isEqualTo("ok");
    }
  }

  @Test
  void endsARetry() throws Exception {
    try (ScriptedServer server =
            new ScriptedServer(
                line -> {
                  if (line.number() == 1) {
                    line.serveOnce();
                    line.head();
                  } else {
                    line.hold();
                  }
                });
        WireClient wire = wire();
        Connections connections = wire.connections(1)) {
      try (WireResponse first =
          connections.exchange(server.origin(), Sent.get(), new PhaseTimings())) {
        first.discard();
      }
      assertThatThrownBy(() -> connections.exchange(server.origin(), Sent.get(), almostOver()))
          .hasMessageStartingWith("call timed out after 60 s: ");
    }
  }

  private static void assertTimesOut(ScriptedServer.Script script) throws Exception {
    try (ScriptedServer server = new ScriptedServer(script);
        Http http =
            Http.to(server.url())
                .sharedConnections(1)
                .redirects(100)
                .callTimeout(Duration.ofMillis(200))
                .open();
        FakeIteration it = new FakeIteration()) {
      assertThatThrownBy(() -> http.user(it).step("call").discardBody().get("/"))
          .isInstanceOf(HttpTimeoutException.class)
          .hasMessageStartingWith("call timed out after 200 ms: ");
      assertThat(it.failedSteps()).containsExactly("call");
    }
  }

  private static PhaseTimings almostOver() {
    return new PhaseTimings(System.nanoTime() - LONG.minusMillis(200).toNanos(), null);
  }

  private static WireClient wire() {
    Timeouts timeouts = new Timeouts(LONG, LONG, LONG, LONG, LONG, LONG, false);
    return new WireClient(
        new WireSettings(
            timeouts, TlsSettings.STANDARD, AddressSettings.STANDARD, true, null, 65_536, null));
  }
}
