package io.orcastrike.http;

import static io.orcastrike.fixtures.Await.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Event streams that reconnect, are kept, or end with the load. */
@Timeout(60)
class EventStreamEndsTest {
  private static final String TYPE = "text/event-stream";
  private static final String GAP = "s > event gap";

  private final FakeIteration it = new FakeIteration().withHold(ofMinutes(2));
  private final FakeIteration first = new FakeIteration(1).withHold(ofMinutes(2));
  private final Semaphore proceed = new Semaphore(0);
  private final Target target = new Target();
  private final Http http = Protocol.to(target.url()).connectionsPerUser(2).open();

  EventStreamEndsTest() throws IOException {}

  @AfterEach
  void stop() {
    try {
      it.close();
    } finally {
      proceed.release(100); // the server waits for its handlers
      http.close();
      target.close();
    }
  }

  @Test
  void resumesKeptStreamInLaterIteration() throws Exception {
    serveUntilCut();
    EventStream stream = keep(first, each -> each.reconnects(1));
    assertThat(stream.next().data()).isEqualTo("1");
    cut(stream);
    first.close();

    assertThat(keep(it, each -> each)).isSameAs(stream);
    assertThat(target.last().header("Last-Event-ID")).isEqualTo("1");
    assertThat(stream.next().data()).isEqualTo("2");
    assertThat(first.lostConnections()).hasSize(1);
    assertThat(it.steps()).containsOnlyOnce("s reconnect").doesNotContain("s");
    assertThat(it.counters()).containsEntry("sse reconnects", 1L);

    cut(stream);
    assertThatIOException().isThrownBy(() -> keep(it, each -> each)).withMessageContaining("broke");
    assertThat(keep(it, each -> each)).isNotSameAs(stream);
    assertThat(target.last().header("Last-Event-ID")).isNull();
  }

  @Test
  void reconnectsKeptStreamWhileReading() throws Exception {
    serve("retry: 1\nid: 7\ndata: 1\n\n");
    assertThat(EventStreamTest.all(keep(it, each -> each.reconnects(2)))).hasSize(3);
    assertThat(target.last().header("Last-Event-ID")).isEqualTo("7");
  }

  @Test
  void reconnectsAfterCallWithoutResponse() throws Exception {
    serve("retry: 1\nid: 1\ndata: 1\n\ndata: half");
    EventStream stream = call(it).events("GET", "/s").reconnects(2);
    target.on(
        "/s",
        exchange -> {
          if (!it.counters().containsKey("http retries")) {
            throw new IOException("restarting");
          }
          Target.answer(exchange, 200, "data: 2\n\n", "Content-Type", TYPE);
        });
    assertThat(EventStreamTest.all(stream)).containsExactly("1", "2");
    assertThat(target.last().header("Last-Event-ID")).isEqualTo("1");
    assertThat(it.steps()).containsOnlyOnce("s", "s reconnect");
    assertThat(it.failedSteps()).isEmpty();
    assertThat(it.counters()).containsEntry("sse messages incomplete", 1L);
  }

  @Test
  void failsWhenRefusedCallsHaveUsedUpAllReconnects() throws Exception {
    // A kept connection that the target closes could add a retry of its own.
    target.on(
        "/s",
        exchange ->
            Target.answer(
                exchange,
                200,
                "retry: 1\ndata: 1\n\n",
                "Content-Type",
                TYPE,
                "Connection",
                "close"));
    EventStream stream = call(it).events("GET", "/s").reconnects(3);
    until(() -> !stream.isOpen());
    target.close();
    assertThatIOException().isThrownBy(stream::hold);
    assertThat(it.failedSteps()).containsExactly("s reconnect");
    assertThat(it.counters()).containsEntry("http retries", 2L);
    assertThat(it.lostConnections()).isEmpty();
  }

  @Test
  @Tag("slow")
  void failsWhenReconnectHangsBeyondLoad() throws Exception {
    try (Http impatient = impatient()) {
      EventStream stream = reconnecting(impatient, it::endLoad);
      assertThatIOException().isThrownBy(stream::hold).withMessageContaining("first byte");
      assertThat(it.counters()).containsEntry("http retries", 1L);
    }
  }

  @Test
  @Tag("slow")
  void failsWhenReconnectHangsBeyondTimeoutOfStream() throws Exception {
    try (Http impatient = impatient()) {
      EventStream stream = reconnecting(impatient, () -> {}).timeout(ofSeconds(2));
      assertThatIOException().isThrownBy(stream::hasNext).withMessageContaining("first byte");
      assertThat(it.counters()).containsEntry("http retries", 1L);
    }
  }

  @Test
  @Tag("slow")
  void failsWhenReconnectHangsBeyondTimeoutOfWait() throws Exception {
    try (Http impatient = impatient()) {
      EventStream stream = reconnecting(impatient, () -> {});
      assertThatThrownBy(() -> stream.await("w", ofSeconds(2), _ -> true))
          .hasMessageContaining("timed out after 2 s");
      assertThat(it.failedSteps()).containsExactly("w");
      assertThat(it.counters()).containsEntry("http retries", 1L);
    }
  }

  @Test
  @Tag("slow")
  void acceptsReconnectThatIsAnsweredAfterNormalEnd() throws Exception {
    EventStream stream =
        reconnecting(
            http,
            () ->
                CompletableFuture.delayedExecutor(2500, TimeUnit.MILLISECONDS)
                    .execute(proceed::release));
    assertThat(stream.endAfter(ofSeconds(2)).hasNext()).isFalse();
    assertThat(it.failedSteps()).isEmpty();
  }

  @Test
  void stopsReconnectingAtErrorStatus() throws Exception {
    serve("retry: 1\ndata: 1\n\n");
    EventStream stream = call(it).events("GET", "/s").reconnects(3);
    target.on("/s", exchange -> Target.answer(exchange, 503, ""));
    assertThatThrownBy(stream::hold).isInstanceOf(HttpStatusException.class);
    assertThat(target.asked()).hasSize(2);
    assertThat(it.failedSteps()).containsExactly("s reconnect");
    assertThat(it.steps()).containsOnlyOnce(GAP);
  }

  @Test
  void recordsNoStreamAfterAssertionFailsWhileReconnecting() throws Exception {
    serve("retry: 1\ndata: 1\n\n");
    HttpCheck onlyOnce =
        HttpCheck.that(
            "first call",
            _ -> {
              assertThat(target.asked()).hasSize(1);
              return true;
            });
    try (EventStream stream = call(it).require(onlyOnce).events("GET", "/s").reconnects(2)) {
      stream.next();
      assertThatThrownBy(stream::hasNext).isInstanceOf(AssertionError.class);
    }
    assertThat(it.steps()).doesNotContain("s > stream");
  }

  @Test
  void saysWhereTheTimeoutBelongsIfTheHeadersAreLate() throws Exception {
    target.on("/s", _ -> awaitProceed());
    try (Http impatient =
        Protocol.to(target.url()).connectionsPerUser(1).firstByteTimeout(ofMillis(50)).open()) {
      assertThatIOException()
          .isThrownBy(() -> impatient.user(it).step("s").events("GET", "/s").timeout(ofMinutes(2)))
          .withMessageContaining("timed out after 50 ms")
          .withMessageEndingWith(
              "; to wait longer, put timeout(...) before events(...); it limits the whole stream");
      assertThatIOException()
          .isThrownBy(() -> impatient.user(it).step("s").timeout(ofMillis(50)).events("GET", "/s"))
          .withMessageNotContaining("before events");
    }
  }

  @Test
  void endsHoldBeforeLateHeadersWithoutFailure() throws Exception {
    target.on("/s", _ -> awaitProceed());
    try (EventStream stream = call(it).lateHeaders(ofMillis(1)).events("GET", "/s")) {
      it.endLoad();
      stream.hold();
    }
    assertThat(it.steps()).contains("s");
    assertThat(it.failedSteps()).isEmpty();
  }

  @Test
  void endsWithLoadBeforeLateHeadersWithoutFailure() throws Exception {
    target.on("/s", _ -> awaitProceed());
    EventStream stream = call(it).lateHeaders(ofMillis(1)).events("GET", "/s").endWithLoad();
    it.endLoad();
    assertThat(stream.hasNext()).isFalse();
    assertThat(it.failedSteps()).isEmpty();
  }

  @Test
  void countsSilenceDuringLastRetryDelayAsGap() throws Exception {
    serve("retry: 600000\ndata: 1\n\n");
    EventStream stream = call(it).events("GET", "/s").reconnects(1);
    until(() -> !stream.isOpen());
    it.endLoad();
    stream.hold();
    assertThat(it.steps()).containsOnlyOnce(GAP);
  }

  @Test
  void countsSilenceOfLostStreamThatIsClosedBeforeReconnecting() throws Exception {
    serveUntilCut();
    EventStream stream = call(it).events("GET", "/s").reconnects(1);
    stream.next();
    cut(stream);
    assertThatIOException().isThrownBy(stream::close).withMessageContaining("broke");
    assertThat(it.failedSteps()).containsExactly("s", "s > stream");
    assertThat(it.steps()).containsOnlyOnce(GAP);
  }

  @Test
  void failsBrokenAnswerThatTheServerDoesNotResume() throws Exception {
    target.on(
        "/s",
        exchange -> {
          if (target.asked().size() > 1) {
            exchange.sendResponseHeaders(204, -1);
          } else {
            send(exchange, "retry: 1\ndata: 1\n\n");
            awaitProceed();
          }
        });
    EventStream stream = call(it).events("GET", "/s").reconnects(1);
    stream.next();
    cut(stream);
    assertThat(stream.hasNext()).isFalse();
    assertThat(it.failedSteps()).containsOnlyOnce("s");
  }

  @Test
  void endsSilenceWhenLoadEnds() throws Exception {
    serveUntilCut();
    long begin = System.nanoTime();
    EventStream stream = call(it).events("GET", "/s").endWithLoad();
    stream.next();
    it.endLoad();
    long untilEnd = System.nanoTime() - begin;
    until(() -> System.nanoTime() - begin > 2 * untilEnd);
    assertThat(stream.hasNext()).isFalse();
    assertThat(it.events())
        .filteredOn(each -> each instanceof IterationEvent.Step step && step.name().equals(GAP))
        .map(each -> ((IterationEvent.Step) each).duration())
        .singleElement()
        .matches(gap -> gap.compareTo(Duration.ofNanos(untilEnd)) <= 0);
  }

  @Test
  void endsKeptStreamWithLoadInLaterIteration() throws Exception {
    serveUntilCut();
    keep(first, EventStream::endWithLoad).next();
    first.close();
    it.endLoad();
    assertThat(keep(it, each -> each).hasNext()).isFalse();
    assertThat(target.asked()).hasSize(1);
  }

  @Test
  void pausesForRetryDelayWhileHeld() throws Exception {
    serve("retry: 1\ndata: 1\n\n");
    AtomicInteger pauses = new AtomicInteger();
    ClientIteration client =
        route(
            ClientIteration.class,
            method -> {
              pauses.addAndGet(method.equals("pauseUntil") ? 1 : 0);
              return ClientIteration.of(it);
            });
    Iteration counting =
        (Iteration)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Iteration.class},
                (_, method, values) ->
                    method.getName().equals("unwrap") ? client : method.invoke(it, values));
    call(counting).events("GET", "/s").reconnects(1).hold();
    assertThat(pauses).as("two connections, and the delay between them").hasValue(3);
  }

  @Test
  void readsKeptStreamOnAfterIterationThatTookAnEvent() throws Exception {
    target.on(
        "/s",
        exchange -> {
          send(exchange, "data: 1\n\n");
          awaitProceed();
          byte[] large = ("data: " + "x".repeat(1_000_000) + "\n\n").getBytes(UTF_8);
          for (int i = 0; i < 12; i++) {
            exchange.getResponseBody().write(large);
          }
        });
    EventStream stream = keep(first, each -> each);
    stream.next();
    first.close();
    cut(stream);
    assertThat(first.lostConnections()).hasSize(1);
    assertThat(first.counters()).containsKey("sse messages dropped");
  }

  @Test
  void throwsFromEveryHoldAfterLoss() throws Exception {
    serveUntilCut();
    EventStream stream = call(it).events("GET", "/s");
    cut(stream);
    assertThatIOException().isThrownBy(stream::hold).withMessageContaining("broke");
    assertThatIOException().isThrownBy(stream::hold).withMessageContaining("broke");
  }

  @Test
  void losesStreamThatFallsSilent() throws Exception {
    serveUntilCut();
    try (Http impatient =
        Protocol.to(target.url()).connectionsPerUser(1).bodyTimeout(ofMillis(50)).open()) {
      EventStream stream = impatient.user(it).step("s").events("GET", "/s");

      assertThatIOException().isThrownBy(stream::hold).withMessageContaining("stalled");
    }
    assertThat(it.lostConnections())
        .singleElement()
        .asString()
        .startsWith("silent or open for longer");
  }

  @Test
  void appliesExplicitBodyTimeoutDespiteLongerTimeouts() throws Exception {
    serveUntilCut();
    try (Http impatient =
        Protocol.to(target.url()).connectionsPerUser(1).bodyTimeout(ofMillis(50)).open()) {
      HttpCall call = impatient.user(it).step("s").timeout(ofMinutes(2));
      EventStream stream = call.events("GET", "/s").timeout(ofMinutes(2));

      assertThatIOException()
          .isThrownBy(() -> EventStreamTest.all(stream))
          .withMessageContaining("stalled for more than 50 ms");
    }
  }

  @Test
  @Tag("machine") // waits for the defaults
  @Timeout(120)
  void replacesDefaultsWithTimeoutOfCallOrStream() throws Exception {
    serveUntilCut();
    try (Http client = Protocol.to(target.url()).connectionsPerUser(3).open()) {
      HttpUser user = client.user(it);
      EventStream plain = user.step("a").events("GET", "/s");
      EventStream ofCall = user.step("b").timeout(ofMinutes(2)).events("GET", "/s");
      EventStream ofStream = user.step("c").events("GET", "/s").timeout(ofSeconds(61));

      assertThatIOException()
          .isThrownBy(() -> EventStreamTest.all(plain))
          .withMessageContaining("stalled for more than 30 s");
      assertThatIOException()
          .isThrownBy(() -> EventStreamTest.all(ofStream))
          .withMessageContaining("did not end within");
      assertThat(ofCall.isOpen()).isTrue();
      proceed.release(3);
      assertThatIOException()
          .isThrownBy(() -> EventStreamTest.all(ofCall))
          .withMessageContaining("broke");
    }
  }

  private HttpCall call(Iteration iteration) {
    return http.user(iteration).step("s");
  }

  /** Keeps a stream in an iteration that has the same user as {@link #it}. */
  private EventStream keep(FakeIteration in, Function<EventStream, EventStream> options)
      throws Exception {
    Iteration shared = route(Iteration.class, method -> method.equals("userState") ? it : in);
    return http.keep(shared, "s", () -> options.apply(call(shared).events("GET", "/s")));
  }

  /** Returns an object that passes each call on to the receiver for the method's name. */
  private static <T> T route(Class<T> type, Function<String, T> receiver) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, values) -> {
              try {
                return method.invoke(receiver.apply(method.getName()), values);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }

  /**
   * Returns a stream that has ended, and whose reconnects get no headers until {@link #proceed}.
   */
  private EventStream reconnecting(Http client, Runnable onReconnect) throws Exception {
    serve("retry: 1\ndata: 1\n\n");
    EventStream stream = client.user(it).step("s").events("GET", "/s").reconnects(5);
    stream.next();
    until(() -> !stream.isOpen());
    target.on(
        "/s",
        exchange -> {
          onReconnect.run();
          awaitProceed();
          Target.answer(exchange, 200, "data: 2\n\n", "Content-Type", TYPE);
        });
    return stream;
  }

  private void serve(String body) {
    target.on("/s", exchange -> Target.answer(exchange, 200, body, "Content-Type", TYPE));
  }

  /** Serves the number of the request as an event, and then waits for {@link #cut}. */
  private void serveUntilCut() {
    target.on(
        "/s",
        exchange -> {
          send(exchange, "retry: 1\nid: %s\ndata: %1$s\n\n".formatted(target.asked().size()));
          awaitProceed();
        });
  }

  /** Begins a response that announces more bytes than it will have. */
  private static void send(HttpExchange exchange, String text) throws IOException {
    exchange.getResponseHeaders().add("Content-Type", TYPE);
    exchange.sendResponseHeaders(200, 100_000_000);
    exchange.getResponseBody().write(text.getBytes(UTF_8));
    exchange.getResponseBody().flush();
  }

  private void cut(EventStream stream) {
    proceed.release();
    until(() -> !stream.isOpen());
  }

  private void awaitProceed() throws IOException {
    try {
      assertThat(proceed.tryAcquire(2, TimeUnit.MINUTES)).isTrue();
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  private Http impatient() {
    return Protocol.to(target.url()).connectionsPerUser(1).firstByteTimeout(ofSeconds(3)).open();
  }
}
