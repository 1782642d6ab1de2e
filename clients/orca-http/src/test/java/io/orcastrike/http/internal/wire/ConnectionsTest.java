package io.orcastrike.http.internal.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.fixtures.FreePort;
import io.orcastrike.http.internal.tls.TlsOptions;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How connections are kept, shared, limited, renewed and closed. */
class ConnectionsTest {
  private final WireClient wire = new WireClient(WireSettings.standard());

  @AfterEach
  void close() {
    wire.close();
  }

  @Test
  void reusesConnection() throws Exception {
    try (wire;
        Connections connections = wire.connections(10);
        ScriptedServer server = new ScriptedServer(ScriptedServer.Line::serve)) {
      PhaseTimings first = new PhaseTimings();
      ask(connections, server, first);
      PhaseTimings second = new PhaseTimings();
      ask(connections, server, second);

      assertThat(server.connections()).isEqualTo(1);
      assertThat(first.connect()).isPositive();
      assertThat(first.firstByte()).isPositive();
      assertThat(first.body()).isNotNegative();
      assertThat(first.tls()).isEqualTo(-1);
      assertThat(first.waited()).isEqualTo(-1);
      assertThat(first.sending()).isEqualTo(-1);
      assertThat(second.connect()).isEqualTo(-1);
      assertThat(second.firstByte()).isPositive();
    }
  }

  @Test
  void sendsKeepAliveProbesAfterEachSilentMinute() throws Exception {
    try (wire;
        ScriptedServer server = new ScriptedServer(ScriptedServer.Line::serve)) {
      ConnectionPool pool = new ConnectionPool(server.origin(), 1, TlsOptions.CLIENT_ALIAS, wire);
      try (SocketChannel channel =
          new Http2Connector(pool, false).open(new PhaseTimings()).channel()) {
        assertThat(channel.getOption(StandardSocketOptions.SO_KEEPALIVE)).isTrue();
        assertThat(channel.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(60);
        assertThat(channel.getOption(ExtendedSocketOptions.TCP_KEEPINTERVAL)).isEqualTo(60);
      }
    }
  }

  @Test
  void retiredPoolFinishesItsExchangesAndKeepsNoConnection() throws Exception {
    try (wire;
        ScriptedServer server = new ScriptedServer(ScriptedServer.Line::serve)) {
      Connections.Pool pool = wire.pool(server.origin(), 2, true, TlsOptions.CLIENT_ALIAS);
      try (WireResponse busy = pool.exchange(Sent.get(), new PhaseTimings())) {
        try (WireResponse done = pool.exchange(Sent.get(), new PhaseTimings())) {
          done.discard();
        }
        pool.retire();
        assertThat(wire.openConnections()).isOne();
        busy.discard();
      }
      for (int i = 0; i < 3; i++) {
        try (WireResponse late = pool.exchange(Sent.get(), new PhaseTimings())) {
          late.discard();
        }
      }

      assertThat(wire.openConnections()).isZero();
    }
  }

  @Test
  void closesConnectionWithUnreadBody() throws Exception {
    try (wire;
        Connections connections = wire.connections(10);
        ScriptedServer server =
            new ScriptedServer(
                line -> {
                  line.head();
                  line.send("HTTP/1.1 200 OK\r\nContent-Length: 100000\r\n\r\nbegin");
                  line.hold();
                })) {
      PhaseTimings timings = new PhaseTimings();
      connections.exchange(server.origin(), Sent.get(), timings).close();
      assertThat(wire.openConnections()).isZero();
      assertThat(timings.body()).isEqualTo(-1);
    }
  }

  @Test
  void reusesConnectionWhenUnreadBodyIsBuffered() throws Exception {
    try (wire;
        Connections connections = wire.connections(10);
        ScriptedServer server =
            new ScriptedServer(
                line -> {
                  while (!line.head().isEmpty()) {
                    line.send(
                        "HTTP/1.1 200 OK\r\n"
                            + "Transfer-Encoding: chunked\r\n\r\n"
                            + "2\r\n"
                            + "ok\r\n"
                            + "0\r\n\r\n");
                  }
                })) {
      for (int i = 0; i < 2; i++) {
        try (WireResponse reply =
            connections.exchange(server.origin(), Sent.get(), new PhaseTimings())) {
          assertThat(reply.body().readNBytes(2)).asString().isEqualTo("ok");
        }
      }
      assertThat(server.connections()).isEqualTo(1);
    }
  }

  @Test
  void enforcesLimitAndServesWaitersInOrder() throws Exception {
    List<Integer> served = new CopyOnWriteArrayList<>();
    try (wire;
        Connections connections = wire.connections(2);
        ScriptedServer server = new ScriptedServer(ScriptedServer.Line::serve);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      WireResponse first = connections.exchange(server.origin(), Sent.get(), new PhaseTimings());
      WireResponse second = connections.exchange(server.origin(), Sent.get(), new PhaseTimings());
      List<Future<PhaseTimings>> waiting = new ArrayList<>();
      for (int i = 0; i < 5; i++) {
        int number = i;
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        waiting.add(
            threads.submit(
                () -> {
                  PhaseTimings timings = new PhaseTimings();
                  thread.complete(Thread.currentThread());
                  try (WireResponse reply =
                      connections.exchange(server.origin(), Sent.get(), timings)) {
                    served.add(number);
                    reply.readAll(10);
                  }
                  return timings;
                }));
        awaitParked(thread.get());
      }
      first.readAll(10);
      first.close();
      for (Future<PhaseTimings> one : waiting) {
        assertThat(one.get().waited()).isPositive();
      }
      assertThat(served).containsExactly(0, 1, 2, 3, 4);
      second.readAll(10);
      second.close();
      assertThat(server.connections()).isEqualTo(2);
    }
  }

  @Test
  void waiterReplacesLostConnection() throws Exception {
    try (wire;
        Connections connections = wire.connections(1);
        ScriptedServer server = new ScriptedServer(ScriptedServer.Line::serve);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      WireResponse unread =
          connections.exchange(server.origin(), Sent.of("HEAD"), new PhaseTimings());
      CompletableFuture<Thread> thread = new CompletableFuture<>();
      Future<String> waiting =
          threads.submit(
              () -> {
                thread.complete(Thread.currentThread());
                return ask(connections, server, new PhaseTimings());
              });
      awaitParked(thread.get());
      unread.close(); // HEAD was answered with a body: there is too much
      assertThat(waiting.get()).isEqualTo("ok");
      assertThat(server.connections()).isEqualTo(2);
    }
  }

  @Test
  void reconnectsWhenTargetClosedIdleConnection() throws Exception {
    try (wire;
        Connections connections = wire.connections(1);
        ScriptedServer server = new ScriptedServer(ScriptedServer.Line::serveOnce)) {
      PhaseTimings timings = new PhaseTimings();
      ask(connections, server, timings);
      assertThat(ask(connections, server, timings)).isEqualTo("ok");
      assertThat(timings.retried()).isBetween(0, 1); // unless the poller has noticed
      assertThat(server.connections()).isEqualTo(2);
    }
  }

  @Test
  void retriesWhenTargetClosesWithoutResponse() throws Exception {
    try (wire;
        Connections connections = wire.connections(1);
        ScriptedServer server =
            new ScriptedServer(
                line -> {
                  line.serveOnce();
                  line.head();
                })) {
      PhaseTimings timings = new PhaseTimings();
      ask(connections, server, timings);
      assertThat(ask(connections, server, timings)).isEqualTo("ok");
      assertThat(timings.retried()).isEqualTo(1);
      assertThat(server.connections()).isEqualTo(2);
    }
  }

  @Test
  void doesNotRetryNonRepeatableRequest() throws Exception {
    CountDownLatch heard = new CountDownLatch(1);
    try (wire;
        Connections connections = wire.connections(1);
        ScriptedServer server =
            new ScriptedServer(
                line -> {
                  line.serveOnce();
                  line.head();
                  heard.countDown();
                })) {
      PhaseTimings timings = new PhaseTimings();
      ask(connections, server, timings);
      assertThatThrownBy(
              () -> connections.exchange(server.origin(), Sent.of("POST", "once"), timings))
          .isInstanceOf(IOException.class)
          .hasMessageContaining(server.origin().toString());
      assertThat(heard.await(1, TimeUnit.MINUTES)).isTrue();
      assertThat(timings.retried()).isZero();
      assertThat(server.connections()).isEqualTo(1);
    }
  }

  @Test
  void doesNotRetryOnNewConnection() throws Exception {
    try (wire;
        Connections connections = wire.connections(1);
        ScriptedServer server = new ScriptedServer(ScriptedServer.Line::head)) {
      assertThatThrownBy(() -> ask(connections, server, new PhaseTimings()))
          .isInstanceOf(EOFException.class)
          .hasMessage(
              "waiting for the first byte from %s failed: connection closed", server.origin());
      assertThat(server.connections()).isEqualTo(1);
    }
  }

  @Test
  void failsOnResetAtEveryStage() throws Exception {
    for (String before : List.of("", "HTTP/1.1 200 OK\r\nConte", "HTTP/1.1 200 OK\r\n\r\nhel")) {
      try (WireClient own = new WireClient(WireSettings.standard());
          Connections connections = own.connections(1);
          ScriptedServer server =
              new ScriptedServer(
                  line -> {
                    line.head();
                    line.send(before);
                    line.reset();
                  })) {
        assertThatThrownBy(() -> ask(connections, server, new PhaseTimings()))
            .as(before)
            .isInstanceOf(IOException.class)
            .hasMessageContaining("Connection reset")
            .hasMessageContaining(server.origin().toString());
        assertThat(own.openConnections()).isZero();
      }
    }
  }

  @Test
  void reportsConnectionRefused() throws Exception {
    int port = FreePort.find();
    try (wire;
        Connections connections = wire.connections(1)) {
      for (String host : List.of("127.0.0.1", "localhost")) {
        Origin origin = new Origin(false, host, port);
        for (int i = 0; i < 2; i++) { // room for one is made again
          assertThatThrownBy(() -> connections.exchange(origin, Sent.get(), new PhaseTimings()))
              .isInstanceOf(ConnectException.class)
              .hasMessageStartingWith("connecting to %s failed: ", origin)
              .hasMessageContaining("Connection refused");
        }
      }
      assertThat(wire.openConnections()).isZero();
    }
  }

  @Test
  void reportsUnknownHost() {
    Origin origin = new Origin(false, "nowhere.invalid", 80);
    try (wire;
        Connections connections = wire.connections(1)) {
      assertThatThrownBy(() -> connections.exchange(origin, Sent.get(), new PhaseTimings()))
          .isInstanceOf(UnknownHostException.class)
          .hasMessageContaining("nowhere.invalid");
    }
  }

  @Test
  void closeWakesReadersAndWaiters() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    try (ScriptedServer server = new ScriptedServer(line -> line.holdWhenAsked(asked));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Connections connections = wire.connections(1);
      Future<String> reading = threads.submit(() -> ask(connections, server, new PhaseTimings()));
      asked.await();
      CompletableFuture<Thread> thread = new CompletableFuture<>();
      Future<String> waiting =
          threads.submit(
              () -> {
                thread.complete(Thread.currentThread());
                return ask(connections, server, new PhaseTimings());
              });
      awaitParked(thread.get());
      wire.close();
      for (Future<String> one : List.of(reading, waiting)) {
        assertThatThrownBy(one::get)
            .isInstanceOf(ExecutionException.class)
            .cause()
            .isInstanceOf(IOException.class)
            .hasMessageContaining("connection pool")
            .hasMessageContaining("closed");
      }
      assertThat(wire.openConnections()).isZero();
      assertThatThrownBy(() -> ask(connections, server, new PhaseTimings()))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("is closed");
      assertThatThrownBy(() -> ask(wire.connections(1), server, new PhaseTimings()))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("is closed");
    }
    assertThat(Thread.getAllStackTraces().keySet())
        .extracting(Thread::getName)
        .doesNotContain("orca-http watcher");
  }

  @Test
  void closesOnlyConnectionsOfOneUser() throws Exception {
    try (wire;
        Connections shared = wire.connections(1);
        ScriptedServer server = new ScriptedServer(ScriptedServer.Line::serve)) {
      ask(shared, server, new PhaseTimings());
      try (Connections own = wire.connections(6)) {
        ask(own, server, new PhaseTimings());
        assertThat(wire.openConnections()).isEqualTo(2);
      }
      assertThat(wire.openConnections()).isEqualTo(1);
      ask(shared, server, new PhaseTimings());
      assertThat(server.connections()).isEqualTo(2);
    }
  }

  @Test
  void interruptAbortsExchangeImmediately() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    try (wire;
        Connections connections = wire.connections(1);
        ScriptedServer server = new ScriptedServer(line -> line.holdWhenAsked(asked))) {
      CompletableFuture<Throwable> failure = new CompletableFuture<>();
      Thread thread =
          Thread.ofVirtual()
              .start(
                  () -> {
                    try {
                      ask(connections, server, new PhaseTimings());
                    } catch (Throwable e) {
                      failure.complete(e);
                    }
                  });
      asked.await();
      thread.interrupt();
      assertThat(failure.get())
          .isInstanceOf(InterruptedException.class)
          .hasMessage("waiting for the first byte from %s was interrupted", server.origin());
      thread.join();
      assertThat(wire.openConnections()).isZero();
    }
  }

  @Test
  void interruptCancelsWaitWithoutAffectingOthers() throws Exception {
    try (wire;
        Connections connections = wire.connections(1);
        ScriptedServer server = new ScriptedServer(ScriptedServer.Line::serve)) {
      WireResponse held = connections.exchange(server.origin(), Sent.get(), new PhaseTimings());
      CompletableFuture<Throwable> failure = new CompletableFuture<>();
      Thread thread =
          Thread.ofVirtual()
              .start(
                  () -> {
                    try {
                      ask(connections, server, new PhaseTimings());
                    } catch (Throwable e) {
                      failure.complete(e);
                    }
                  });
      awaitParked(thread);
      thread.interrupt();
      assertThat(failure.get())
          .isInstanceOf(InterruptedException.class)
          .hasMessage("interrupted while waiting for a connection to %s", server.origin());
      held.readAll(10);
      held.close();
      assertThat(ask(connections, server, new PhaseTimings())).isEqualTo("ok");
      assertThat(server.connections()).isEqualTo(1);
    }
  }

  private static String ask(Connections connections, ScriptedServer server, PhaseTimings timings)
      throws IOException, InterruptedException {
    try (WireResponse reply = connections.exchange(server.origin(), Sent.get(), timings)) {
      return new String(reply.readAll(1_000), ISO_8859_1);
    }
  }

  private static void awaitParked(Thread thread) {
    while (thread.getState() != Thread.State.WAITING) {
      assertThat(thread.isAlive()).isTrue();
      Thread.onSpinWait();
    }
  }
}
