package io.orcastrike.http.websocket;

import static io.orcastrike.fixtures.Await.until;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.fixtures.DocPage;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class HeartbeatTest {
  private static final Duration OFTEN = ofMillis(1);

  private final JettyChat server = new JettyChat();
  private final Client client = new Client(server.url());

  HeartbeatTest() throws Exception {}

  @AfterEach
  void stop() throws Exception {
    client.close();
    server.stop();
  }

  @Test
  void sendsChangingMessageDuringHoldAndCountsAsTheServerDoes() throws Exception {
    client.iteration.withHold(Duration.ofMinutes(1));
    WebSocket socket = client.open("/chat");
    AtomicInteger ref = new AtomicInteger();
    socket.sendEvery(OFTEN, () -> "beat " + ref.incrementAndGet());
    Thread.startVirtualThread(
        () -> {
          until(() -> server.beats.size() >= 20);
          client.iteration.endLoad();
        });
    socket.hold();
    socket.sendAndClose("beat last");

    assertThat(server.closes.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    assertThat(server.beats)
        .hasSizeGreaterThan(20)
        .startsWith(
            IntStream.rangeClosed(1, ref.get()).mapToObj(n -> "beat " + n).toArray(String[]::new))
        .endsWith("beat last");
    assertThat(client.iteration.counters())
        .containsEntry("websocket messages sent", server.received.get());
    assertThat(client.iteration.steps()).containsExactly("open /chat");
  }

  @Test
  void sendsBytesDuringWait() throws Exception {
    WebSocket socket = client.open("/chat");
    socket.sendEvery(ofMillis(100), new byte[] {7});

    assertThat(socket.step("echo").awaitBinary(_ -> true)).containsExactly(7);
  }

  @Test
  void outlastsTheIterationOfKeptSocket() throws Exception {
    ClientIteration.of(client.iteration)
        .onEnd( // the oldest action runs last, when the iteration has released its sockets
            () -> {
              int before = server.beats.size();
              until(() -> server.beats.size() > before + 20);
            });
    client
        .sockets
        .keep(client.iteration, "chat", () -> client.open("/chat"))
        .sendEvery(OFTEN, "beat");
    client.iteration.close();

    assertThat(server.closes.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void startsAgainWhenKeptSocketReconnects() throws Exception {
    AtomicInteger opened = new AtomicInteger();
    Callable<WebSocket> opener =
        () -> {
          WebSocket socket = client.open("/chat");
          socket.sendEvery(OFTEN, "beat " + opened.incrementAndGet());
          return socket;
        };
    WebSocket first = client.sockets.keep(client.iteration, "chat", opener);
    until(() -> server.beats.contains("beat 1"));
    first.send("drop");
    Client.awaitEnd(first);

    assertThatThrownBy(() -> client.sockets.keep(client.iteration, "chat", opener))
        .isInstanceOf(WebSocketException.class);
    client.sockets.keep(client.iteration, "chat", opener);
    until(() -> server.beats.contains("beat 2"));
  }

  @Test
  void leavesNothingBehindThatWaitsForTheNextInterval() throws Exception {
    WebSocket socket = client.open("/chat");
    WeakReference<?> message = sendHourly(socket);
    socket.close();

    until(
        () -> {
          System.gc();
          return message.refersTo(null);
        });
    assertThat(server.beats).isEmpty();
  }

  private static WeakReference<?> sendHourly(WebSocket socket) {
    Callable<String> message = new StringBuilder("beat")::toString;
    socket.sendEvery(Duration.ofHours(1), message);
    return new WeakReference<>(message);
  }

  @Test
  void failsSocketWithoutBlamingTheServerIfTheMessageCannotBeMade() throws Exception {
    WebSocket socket = client.open("/chat");
    IOException cause = new IOException("no sequence number");
    socket.sendEvery(
        OFTEN,
        () -> {
          throw cause;
        });
    Client.awaitEnd(socket);

    assertThatThrownBy(socket::close).hasCause(cause).hasMessageContaining("sendEvery failed");
    assertThat(client.iteration.lostConnections()).isEmpty();
  }

  @Test
  void runsThePhoenixRecipe(@TempDir Path folder) throws Exception {
    DocPage page = DocPage.read("docs/guides/websocket.md");
    try (URLClassLoader loader = page.compileMethod("void phoenix(", folder);
        WebSocket socket = client.open("/chat")) {
      loader
          .loadClass("Recipe")
          .getMethod("phoenix", WebSocket.class, Duration.class)
          .invoke(null, socket, ofMillis(100));

      assertThat(socket.step("echo").await(text -> text.contains("2")))
          .isEqualTo("[null,\"2\",\"phoenix\",\"heartbeat\",{}]");
    }
  }

  @Test
  void rejectsZeroIntervalAndSecondHeartbeat() throws Exception {
    WebSocket socket = client.open("/chat");

    assertThatIllegalArgumentException().isThrownBy(() -> socket.sendEvery(Duration.ZERO, "beat"));
    socket.sendEvery(OFTEN, "beat");
    assertThatIllegalStateException().isThrownBy(() -> socket.sendEvery(OFTEN, "beat"));
  }
}
