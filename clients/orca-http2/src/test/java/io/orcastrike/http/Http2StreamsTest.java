package io.orcastrike.http;

import static io.orcastrike.http.FrameServer.DATA;
import static io.orcastrike.http.FrameServer.END_STREAM;
import static io.orcastrike.http.FrameServer.HEADERS;
import static io.orcastrike.http.FrameServer.MAX_FRAME;
import static io.orcastrike.http.FrameServer.REFUSED_STREAM;
import static io.orcastrike.http.FrameServer.RST_STREAM;
import static io.orcastrike.http.FrameServer.WINDOW_UPDATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.http.FrameServer.Frame;
import io.orcastrike.http.FrameServer.Peer;
import io.orcastrike.http.FrameServer.Request;
import io.orcastrike.http.FrameServer.Script;
import io.orcastrike.testkit.FakeIteration;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How requests are spread over streams and connections, and when they are resent. */
@Timeout(30)
class Http2StreamsTest {

  private final ExecutorService users = Executors.newVirtualThreadPerTaskExecutor();
  private final FakeIteration it = new FakeIteration();

  @AfterEach
  void end() {
    users.close();
    it.close();
  }

  @Test
  void finishesAcceptedStreamsAfterGoAwayAndResendsLaterOnes() throws Exception {
    Script script =
        peer -> {
          int first = peer.request().stream();
          if (peer.number == 0) {
            peer.request();
            peer.goAway(first);
          }
          peer.answer(first, "connection " + peer.number);
        };
    try (FrameServer server = new FrameServer(script);
        Http http = server.client().sharedConnections(1).open()) {
      assertThat(together(2, () -> http.user(it).request().json("1").post("/").text()))
          .containsExactlyInAnyOrder("connection 0", "connection 1");
      assertThat(it.failedSteps()).isEmpty();
      assertThat(server.ended.tryAcquire(30, SECONDS)).isTrue();
    }
  }

  @Test
  void neverLendsAConnectionAfterGoAway() throws Exception {
    Script script =
        peer -> {
          int stream = peer.request().stream();
          peer.goAway(Integer.MAX_VALUE);
          peer.answer(stream, "connection " + peer.number);
        };
    try (FrameServer server = new FrameServer(script);
        Http http = server.client().sharedConnections(1).open()) {
      for (int i = 0; i < 3; i++) {
        assertThat(http.user(it).get("/").text()).isEqualTo("connection " + i);
      }
      assertThat(it.counters()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void resendsARefusedPostWithItsBody(boolean streamed) throws Exception {
    Script script =
        peer -> {
          peer.reset(peer.next(HEADERS).stream(), REFUSED_STREAM);
          peer.reset(peer.request().stream(), REFUSED_STREAM);
          Request third = peer.request();
          peer.answer(third.stream(), third.body());
        };
    try (FrameServer server = new FrameServer(script);
        Http http = server.client().sharedConnections(1).open()) {
      InputStream once = new ByteArrayInputStream("[1]".getBytes(UTF_8));
      HttpCall call = http.user(it).request();
      call = streamed ? call.body(once::transferTo, "text/plain") : call.json("[1]");

      assertThat(call.post("/").text()).isEqualTo("[1]");
      assertThat(it.steps()).containsOnlyOnce("POST /");
      assertThat(it.counters()).containsEntry("http retries", 2L);
    }
  }

  @Test
  void runsTheHookAgainForARefusedRequest() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    Script script =
        peer -> {
          peer.reset(peer.request().stream(), REFUSED_STREAM);
          peer.answer(peer.request().stream(), "done");
        };
    try (FrameServer server = new FrameServer(script);
        Http http =
            server
                .client()
                .sharedConnections(1)
                .beforeRequest(_ -> calls.incrementAndGet())
                .open()) {
      http.user(it).post("/");

      assertThat(calls).hasValue(2);
    }
  }

  @Test
  void givesUpAfterFiveRefusals() throws Exception {
    AtomicInteger attempts = new AtomicInteger();
    Script script =
        peer -> {
          while (true) {
            int stream = peer.request().stream();
            attempts.incrementAndGet();
            peer.reset(stream, REFUSED_STREAM);
          }
        };
    try (FrameServer server = new FrameServer(script);
        Http http = server.client().sharedConnections(1).open()) {
      assertThatThrownBy(() -> http.user(it).request().json("1").post("/"))
          .hasMessageContaining("the server reset the stream (REFUSED_STREAM)");
      assertThat(attempts).hasValue(6);
    }
  }

  @Test
  void resendsOnlyIdempotentRequestsWhenAReusedConnectionEnds() throws Exception {
    Script script =
        peer -> {
          peer.answer(peer.request().stream(), "connection " + peer.number);
          peer.request();
          peer.socket.close();
        };
    try (FrameServer server = new FrameServer(script);
        Http http = server.client().sharedConnections(1).open()) {
      http.user(it).get("/");
      assertThat(http.user(it).get("/").text()).isEqualTo("connection 1");
      assertThatThrownBy(() -> http.user(it).post("/")).isInstanceOf(IOException.class);
      assertThat(server.connections).hasValue(2);
    }
  }

  @Test
  void sendsAUsersRequestsOnOneConnectionAndClosesItWithTheUser() throws Exception {
    try (FrameServer server = new FrameServer(peer -> answerTogether(peer, 20));
        Http http = server.client().connectionsPerUser(6).open()) {
      HttpUser user = http.user(it);
      assertThat(together(20, () -> user.get("/").text())).containsOnly("connection 0");
      it.close();
      assertThat(server.ended.tryAcquire(30, SECONDS)).isTrue();
    }
  }

  @Test
  void loadsPageResourcesOnThePagesConnection() throws Exception {
    Script script =
        peer -> {
          int page = peer.request().stream();
          peer.headers(page, 0, ":status", "200", "content-type", "text/html");
          peer.data(
              page,
              END_STREAM,
              IntStream.range(0, 10)
                  .mapToObj("<img src=/%s>"::formatted)
                  .collect(Collectors.joining()));
          answerTogether(peer, 10);
        };
    try (FrameServer server = new FrameServer(script);
        Http http = server.client().connectionsPerUser(6).open()) {
      http.user(it).request().withResources().get("/");
      assertThat(it.failedChecks()).isEmpty();
      assertThat(server.connections).hasValue(1);
    }
  }

  @Test
  void spreadsASharedPoolOverItsConnections() throws Exception {
    CyclicBarrier all = new CyclicBarrier(3);
    try (FrameServer server = new FrameServer(peer -> answerWith(peer, all));
        Http http = server.client().sharedConnections(3).open()) {
      assertThat(together(3, () -> http.user(it).get("/").text())).doesNotHaveDuplicates();
    }
  }

  @Test
  void opensAnotherConnectionAtTheStreamLimit() throws Exception {
    CyclicBarrier both = new CyclicBarrier(2);
    try (FrameServer server = new FrameServer(1, peer -> answerWith(peer, both));
        Http http = server.client().connectionsPerUser(2).open()) {
      HttpUser user = http.user(it);
      assertThat(together(2, () -> user.get("/").text())).doesNotHaveDuplicates();
    }
  }

  @Test
  void waitsAtTheStreamLimitAndShowsTheWait() throws Exception {
    CountDownLatch held = new CountDownLatch(1);
    Script script =
        peer -> {
          peer.request();
          held.countDown();
        };
    try (FrameServer server = new FrameServer(1, script);
        Http http = server.client().sharedConnections(1).waitTimeout(ofMillis(50)).open()) {
      users.submit(() -> http.user(it).get("/held"));
      held.await();

      assertThatThrownBy(() -> http.user(it).get("/"))
          .hasMessageMatching("waiting for a free HTTP/2 stream to .* timed out after 50 ms");
      assertThat(it.steps()).contains("GET / > pool wait");
    }
  }

  @Test
  void servesAllWhoWaitAtTheStreamLimit() throws Exception {
    Script script =
        peer -> {
          while (true) {
            answerTogether(peer, 2);
          }
        };
    try (FrameServer server = new FrameServer(2, script);
        Http http = server.client().sharedConnections(1).open()) {
      assertThat(together(100, () -> http.user(it).get("/").text())).containsOnly("connection 0");
      assertThat(it.counters()).isEmpty();
    }
  }

  @Test
  void aSlowReaderHoldsBackOnlyItsOwnStream() throws Exception {
    int window = 1 << 20;
    CompletableFuture<Frame> afterWindow = new CompletableFuture<>();
    Script script =
        peer -> {
          int slow = peer.request().stream();
          peer.headers(slow, 0, ":status", "200");
          for (int sent = 0; sent < window; sent += MAX_FRAME) {
            peer.send(DATA, 0, slow, new byte[MAX_FRAME]);
          }
          Frame next = peer.next();
          while (next.stream() == 0) {
            next = peer.next();
          }
          afterWindow.complete(next);
          peer.answer(next.stream(), "other");
          peer.next(WINDOW_UPDATE);
          peer.data(slow, END_STREAM, "end");
        };
    try (FrameServer server = new FrameServer(script);
        Http http = server.client().sharedConnections(1).open()) {
      BodyReader reader =
          body -> {
            assertThat(users.submit(() -> http.user(it).get("/").text()))
                .succeedsWithin(30, SECONDS)
                .isEqualTo("other");
            assertThat(body.readAllBytes()).hasSize(window + 3);
          };
      http.user(it).request().streaming(reader).get("/slow");
      assertThat(afterWindow.get().type()).isEqualTo(HEADERS);
    }
  }

  @Test
  void resetsOnlyTheStreamOfAnInterruptedUser() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    Script script =
        peer -> {
          peer.request();
          asked.countDown();
          int code = peer.next(RST_STREAM).number();
          peer.answer(peer.request().stream(), "reset with " + code);
        };
    try (FrameServer server = new FrameServer(script);
        Http http = server.client().sharedConnections(1).open()) {
      FutureTask<Response> call = new FutureTask<>(() -> http.user(it).get("/"));
      Thread user = Thread.ofVirtual().start(call);
      asked.await();
      user.interrupt();

      assertThatThrownBy(call::get).hasCauseInstanceOf(InterruptedException.class);
      assertThat(http.user(it).get("/").text()).isEqualTo("reset with 8");
    }
  }

  @Test
  void closingTheClientEndsCallsAndWaits() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    Script script =
        peer -> {
          peer.request();
          asked.countDown();
        };
    try (FrameServer server = new FrameServer(1, script)) {
      Http http = server.client().sharedConnections(1).open();
      List<Future<Response>> calls =
          Stream.generate(() -> users.submit(() -> http.user(it).get("/"))).limit(3).toList();
      asked.await();
      http.close();

      assertThat(calls)
          .allSatisfy(call -> assertThatThrownBy(call::get).hasMessageContaining("closed"));
    }
  }

  private static void answerTogether(Peer peer, int count) throws IOException {
    List<Request> requests = new ArrayList<>();
    while (requests.size() < count) {
      requests.add(peer.request());
    }
    for (Request request : requests.reversed()) {
      peer.answer(request.stream(), "connection " + peer.number);
    }
  }

  private static void answerWith(Peer peer, CyclicBarrier others) throws Exception {
    int stream = peer.request().stream();
    others.await();
    peer.answer(stream, "connection " + peer.number);
  }

  private List<String> together(int count, Callable<String> call) throws Exception {
    List<String> results = new ArrayList<>();
    for (Future<String> one : users.invokeAll(Collections.nCopies(count, call))) {
      results.add(one.get());
    }
    return results;
  }
}
