package io.orcastrike.http;

import static io.orcastrike.fixtures.Await.until;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.orcastrike.http.EventStream.Event;
import io.orcastrike.http.internal.wire.Certificates;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class EventStreamTest {
  private static final String TYPE = "text/event-stream; charset=utf-8";

  private final FakeIteration it = new FakeIteration();
  private final BlockingQueue<String> live = new LinkedBlockingQueue<>();
  private volatile boolean over;
  private Target target;
  private Http http;
  private HttpUser user;

  @BeforeEach
  void start() throws IOException {
    target = new Target().on("/live", exchange -> relay(begin(exchange)));
    open(Protocol.to(target.url()).connectionsPerUser(2));
  }

  @AfterEach
  void stop() {
    over = true;
    it.close();
    http.close();
    target.close();
  }

  @Test
  void beginsWithAnyMethodBodyCookieAndRedirect() throws Exception {
    serve("/new", "data: 1\n\n");
    target.on(
        "/old", each -> Target.answer(each, 307, "", "Location", "/new", "Set-Cookie", "a=b"));
    HttpCall call = user.step("s").json("{}").bearer("t").require(HttpCheck.status(200));
    assertThat(all(call.events("PUT", "/old"))).containsExactly("1");
    Target.Asked asked = target.last();
    assertThat(
            List.of(asked.method(), asked.body(), asked.header("Cookie"), asked.header("Accept")))
        .containsExactly("PUT", "{}", "a=b", "text/event-stream");
    assertThat(asked.header("Authorization")).isEqualTo("Bearer t");
  }

  @Test
  void joinsDataLinesAndEndsNormallyWithoutReconnecting() throws Exception {
    serve("/s", "retry: 1\ndata: a\ndata: b\n\n: ping\n\ndata: c\n\ndata: d");
    assertThat(all(events("/s"))).containsExactly("a\nb", "c");
    assertThat(it.steps()).endsWith("s > first event", "s > event gap", "s > stream");
    assertThat(it.failedSteps()).isEmpty();
    assertThat(it.counters())
        .containsEntry("sse messages received", 2L)
        .containsEntry("sse messages incomplete", 1L);
    user.get("/");
    assertThat(target.asked()).hasSize(2).allMatch(each -> each.from() == target.last().from());
  }

  @Test
  void heartbeatsDoNotExtendTheDeadline() throws Exception {
    EventStream stream = events("/live").timeout(ofMillis(200));
    assertThatIOException()
        .isThrownBy(() -> all(stream))
        .withMessageStartingWith("event stream of GET /live did not end within 200 ms");
    assertThat(it.failedSteps()).containsExactly("s", "s > stream");
    assertThat(all(events("/live").endAfter(ofMillis(50)).allowEmpty())).isEmpty();
  }

  @Test
  void allowsOtherCallsWhileOpen() throws Exception {
    try (EventStream stream = events("/live")) {
      assertThatThrownBy(() -> stream.await("early", ofMillis(20), _ -> true))
          .isInstanceOf(TimeoutException.class)
          .hasMessageContaining("timed out after 20 ms");
      assertThat(user.get("/").text()).isEqualTo("hello");
      live.add("data: other\n\nevent: order\ndata: {\"id\": 7}\n\n");
      Event order = stream.await("told", ofSeconds(30), event -> event.type().equals("order"));
      assertThat(order.json("/id", Integer.class)).isEqualTo(7);
      assertThat(stream.step("skipped").await(_ -> true).data()).isEqualTo("other");
    }
    assertThat(it.failedSteps()).containsExactly("early");
  }

  @Test
  void failsOnlyTheWaitIfAFeedStaysSilent() throws Exception {
    try (EventStream stream = events("/live")) {
      assertThatThrownBy(() -> stream.await("told", ofMillis(20), _ -> true))
          .isInstanceOf(TimeoutException.class);
    }
    assertThat(it.failedSteps()).containsExactly("told");
  }

  @Test
  void eventThatIsNotJsonMatchesNoJsonCondition() throws Exception {
    serve("/s", "data: ping\n\ndata: {\"id\":7}\n\n");
    Response plain = user.get("/");
    try (EventStream stream = events("/s")) {
      assertThat(stream.step("a").await(event -> event.json("/id").isPresent()).data())
          .isEqualTo("{\"id\":7}");
      assertThatThrownBy(() -> stream.step("b").await(_ -> plain.json("/id").isPresent()))
          .hasMessageEndingWith("body: hello");
      assertThatThrownBy(() -> stream.next().json("/id")).hasMessageEndingWith("message: ping");
    }
  }

  @Test
  void timesAnEventWhenItArrived() throws Exception {
    serve("/s", "data: 1\n\n");
    try (EventStream stream = events("/s")) {
      awaitNoReader();
      long later = System.nanoTime();
      assertThat(stream.next().arrivalNanos() - later).isNegative();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void timesAClosedAnswerUntilItsEventArrivedHoweverLateItIsRead(boolean lateHeaders)
      throws Exception {
    long begin = System.nanoTime();
    EventStream stream =
        lateHeaders
            ? user.step("s").lateHeaders(ofMillis(1)).events("GET", "/live")
            : events("/live");
    until(() -> it.steps().contains("s"));
    long opened = System.nanoTime();
    long silence = doubleTimeSince(begin) - opened;
    live.add("data: 1\n\n");
    until(() -> it.steps().contains("s > first event"));
    long untilRead = doubleTimeSince(begin) - begin;

    assertThat(stream.hasNext()).isTrue();
    stream.close();
    assertThat(requestTime().toNanos()).isBetween(silence, untilRead * 3 / 4);
    assertThat(it.steps()).containsOnlyOnce("s");
  }

  @Test
  void timesAnAnswerUntilItEndedHoweverLateItIsRead() throws Exception {
    long begin = System.nanoTime();
    EventStream stream = events("/live");
    long opened = System.nanoTime();
    live.add("data: 1\n\n");
    stream.next();
    long untilEnd = doubleTimeSince(begin) - opened;
    over = true;
    until(() -> !stream.isOpen());
    long untilRead = doubleTimeSince(begin) - begin;

    assertThat(stream.hasNext()).isFalse();
    assertThat(requestTime().toNanos()).isBetween(untilEnd, untilRead * 3 / 4);
    assertThat(it.failedSteps()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"close", "hold", "await"})
  void endsAnAnswerThatTheTestLeavesWithTheLastEventThatItRead(String use) throws Exception {
    long begin = System.nanoTime();
    EventStream stream = events("/live");
    long opened = System.nanoTime();
    live.add("data: 1\n\n");
    stream.next();
    long untilLast = doubleTimeSince(begin) - opened;
    live.add("data: [DONE]\n\n");
    stream.next();
    long untilUnread = doubleTimeSince(begin) - begin;
    live.add("data: unread\n\n");
    until(() -> it.counters().get("sse messages received") == 3);
    it.endLoad();
    switch (use) {
      case "hold" -> stream.hold();
      case "await" -> stream.step("told").await(_ -> true);
      default -> stream.close();
    }

    assertThat(requestTime().toNanos()).isBetween(untilLast, untilUnread * 3 / 4);
    assertThat(it.failedSteps()).isEmpty();
  }

  @Test
  void endsAnAnswerBeforeAReconnectThatFindsNothingMore() throws Exception {
    serve("/s", "retry: 200\ndata: 1\n\n");
    long begin = System.nanoTime();
    EventStream stream = events("/s").reconnects(1);
    target.on("/s", exchange -> Target.answer(exchange, 204, ""));

    assertThat(all(stream)).containsExactly("1");
    assertThat(requestTime().plusMillis(200).toNanos()).isLessThan(System.nanoTime() - begin);
  }

  @Test
  void acceptsAnAnswerThatResumesAfterABreak() throws Exception {
    BlockingQueue<String> read = serveBreaking(1);
    EventStream stream = events("/s").reconnects(1);
    read.add(stream.next().data());
    serve("/s", "data: 2\n\n");

    assertThat(all(stream)).containsExactly("2");
    assertThat(it.failedSteps()).containsExactly("s > stream");
  }

  @Test
  void failsAnEmptyAnswerWhenItEnded() throws Exception {
    serve("/s", ": ping\n\n");
    long begin = System.nanoTime();
    EventStream stream = events("/s");
    until(() -> !stream.isOpen());
    long untilRead = doubleTimeSince(begin) - begin;

    assertThatIOException().isThrownBy(stream::hasNext);
    assertThat(it.failedSteps()).containsExactly("s", "s > stream");
    assertThat(requestTime().toNanos()).isLessThan(untilRead * 3 / 4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"endAfter", "endWithLoad", "allowEmpty", "keep", "await"})
  void timesAFeedUntilItsHeaders(String use) throws Exception {
    it.withHold(ofSeconds(60));
    EventStream stream = events("/live");
    Duration untilHeaders = requestTime();
    live.add("data: 1\n\ndata: 2\n\n");
    switch (use) {
      case "endAfter" -> stream.endAfter(ofSeconds(60));
      case "endWithLoad" -> stream.endWithLoad();
      case "allowEmpty" -> stream.allowEmpty();
      case "keep" -> http.keep(it, "feed", () -> stream);
      default -> stream.step("told").await(_ -> true);
    }

    assertThat(stream.hasNext()).isTrue();
    stream.close();
    assertThat(requestTime()).isEqualTo(untilHeaders);
  }

  @Test
  void timesAnAnswerAcrossAReconnect() throws Exception {
    serve("/s", "retry: 200\n\n");
    EventStream stream = events("/s").reconnects(1);
    serve("/s", "data: 1\n\n");

    assertThat(all(stream)).containsExactly("1");
    assertThat(requestTime()).isGreaterThan(ofMillis(200));
    assertThat(it.failedSteps()).isEmpty();
  }

  /** Lets as much time pass again as has passed since an instant, and returns the time then. */
  private static long doubleTimeSince(long begin) throws Exception {
    long passed = System.nanoTime() - begin;
    until(() -> System.nanoTime() - begin > 2 * passed);
    return System.nanoTime();
  }

  private Duration requestTime() {
    return it.events().stream()
        .filter(each -> each instanceof IterationEvent.Step step && step.name().equals("s"))
        .map(each -> ((IterationEvent.Step) each).duration())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void reconnectsWhenAskedWithLastEventId() throws Exception {
    target.on(
        "/s",
        exchange -> {
          int number = target.asked().size();
          String body = "retry: 1\nid: …%s\ndata: %1$s\n\nid: lost\n".formatted(number);
          Target.answer(
              exchange, number < 3 ? 200 : 204, number < 3 ? body : "", "Content-Type", TYPE);
        });
    assertThat(all(events("/s").reconnects(1))).containsExactly("1", "2");
    assertThat(target.last().header("Last-Event-ID").getBytes(ISO_8859_1))
        .asString(UTF_8)
        .isEqualTo("…1");
    assertThat(it.counters()).containsEntry("sse reconnects", 1L);
    assertThatIOException().isThrownBy(() -> events("/s")).withMessageContaining("http 204");
  }

  @Test
  void failsWhenEndAfterPassesBeforeTheFirstEvent() {
    assertThatIOException()
        .isThrownBy(() -> all(events("/live").endAfter(ofMillis(1))))
        .withMessageContaining("had no event within 1 ms");
  }

  @Test
  void stopsReconnectingAtNoContent() throws Exception {
    serve("/s", "retry: 1\ndata: 1\n\n");
    EventStream stream = events("/s").reconnects(5);
    target.on("/s", exchange -> Target.answer(exchange, 204, ""));
    assertThat(all(stream)).containsExactly("1");
    assertThat(target.asked()).hasSize(2);
  }

  @Test
  void failsWithoutAnyEventEvenIfNobodyReads() throws Exception {
    serve("/s", ": ping\n\n");
    assertThatIOException().isThrownBy(() -> all(events("/s"))).withMessageContaining("no event");
    assertThatIOException().isThrownBy(events("/live")::close).withMessageContaining("no event");
  }

  @Test
  void rejectsOtherContentUnlessItsStatusIsAccepted() throws Exception {
    assertThatIOException()
        .isThrownBy(() -> events("/"))
        .withMessageStartingWith("expected text/event-stream, got http 200 from GET /");
    target.on("/busy", exchange -> Target.answer(exchange, 429, "later"));
    assertThatThrownBy(() -> events("/busy")).isInstanceOf(HttpStatusException.class);
    EventStream refused = user.step("s").acceptStatus(429).events("GET", "/busy");
    assertThat(all(refused)).isEmpty();
    assertThat(refused.response().text()).isEqualTo("later");
    assertThat(it.failedSteps()).containsExactly("s", "s");
  }

  @Test
  void returnsJsonIfItsStatusIsAccepted() throws Exception {
    target.on("/rpc", exchange -> Target.answer(exchange, 200, "{\"result\": 1}"));
    EventStream reply = user.step("s").acceptStatus(200).events("POST", "/rpc");
    assertThat(all(reply)).isEmpty();
    assertThat(reply.response().json("/result")).contains("1");
    assertThat(it.openedConnections()).isEmpty();
  }

  @Test
  void dropsAndCountsTheOldestUnreadEvents() throws Exception {
    serve("/s", largeEvents());
    EventStream stream = events("/s");
    awaitNoReader();
    assertThat(stream.next().id()).isEqualTo("3");
    for (int i = 0; i < 8; i++) {
      stream.next();
    }
    assertThat(it.counters()).containsEntry("sse messages dropped", 3L);
    assertThatThrownBy(stream::next)
        .isInstanceOf(NoSuchElementException.class)
        .rootCause()
        .hasMessageContaining("buffer dropped events; raise maxBody(...)");
    assertThatThrownBy(() -> stream.step("first").await(event -> event.id().equals("0")))
        .hasMessageContaining("ended normally (events: 12), but Orca's full buffer dropped")
        .hasMessageContaining("raise maxBody(...)");
  }

  /** Returns twelve events, of which nine fit into the buffer. */
  private static String largeEvents() {
    return IntStream.range(0, 12)
        .mapToObj(id -> "id: " + id + "\ndata: " + "x".repeat(1_000_000) + "\n\n")
        .collect(Collectors.joining());
  }

  @Test
  void runsATriggerBeforeLateHeaders() throws Exception {
    BlockingQueue<String> trigger = new LinkedBlockingQueue<>();
    target.on(
        "/s",
        exchange -> {
          take(trigger);
          Target.answer(exchange, 200, "data: 1\n\n", "Content-Type", TYPE);
        });
    try (EventStream stream = user.step("s").lateHeaders(ofMillis(1)).events("GET", "/s")) {
      Event event = stream.step("told").after(() -> trigger.add("now")).await(_ -> true);
      assertThat(event.data()).isEqualTo("1");
    }
    assertThat(it.failedSteps()).isEmpty();
  }

  @Test
  void throwsForLateHeadersThatRejectTheCall() throws Exception {
    target.on(
        "/s",
        exchange -> {
          take(live);
          Target.answer(exchange, 503, "");
        });
    EventStream stream = user.step("s").lateHeaders(ofMillis(1)).events("GET", "/s");
    live.add("now");
    assertThatThrownBy(stream::hasNext).isInstanceOf(HttpStatusException.class);
  }

  @Test
  void readsUntilTheLoadEnds() throws Exception {
    it.withHold(ofSeconds(60));
    try (EventStream stream = events("/live").endWithLoad()) {
      live.add("data: 1\n\n");
      assertThat(stream.next().data()).isEqualTo("1");
      it.endLoad();
      assertThat(stream.hasNext()).isFalse();
    }
    assertThat(it.steps()).as("the silence is a gap").endsWith("s > first event", "s > event gap");
    assertThat(it.lostConnections()).isEmpty();
  }

  @Test
  void countsSilenceFromTheStartAsAGap() throws Exception {
    events("/live").allowEmpty().close();
    assertThat(it.steps()).endsWith("s > event gap", "s > stream");
  }

  @Test
  void reconnectsWhileHeld() throws Exception {
    it.withHold(ofSeconds(60));
    serve("/s", "retry: 1\ndata: 1\n\n");
    events("/s").reconnects(2).hold();
    assertThat(target.asked()).hasSize(3);
    assertThat(it.endedConnections()).hasSize(3);
  }

  @Test
  void freesTheOnlyConnectionWhenClosedOrLeftOpen() throws Exception {
    http.close();
    open(Protocol.to(target.url()).sharedConnections(1).waitTimeout(ofSeconds(20)));
    live.add("data: 1\n\n");
    try (EventStream stream = events("/live")) {
      stream.next();
    }
    assertThatThrownBy(() -> user.request().require(HttpCheck.status(201)).events("GET", "/live"))
        .hasMessageContaining("required");
    events("/live").allowEmpty();
    it.close();
    try (FakeIteration other = new FakeIteration(1)) {
      assertThat(http.user(other).get("/").text()).isEqualTo("hello");
    }
    awaitNoReader();
  }

  @Test
  void explainsAPoolThatStreamsExhaust() throws Exception {
    http.close();
    open(
        Protocol.to(target.url())
            .connectionsPerUser(1)
            .waitTimeout(ofMillis(Protocol.HTTP2 ? 20_000 : 50)));
    events("/live").allowEmpty();
    if (Protocol.HTTP2) {
      assertThat(user.get("/").status()).isEqualTo(200);
    } else {
      assertThatIOException()
          .isThrownBy(() -> user.get("/"))
          .withMessageContaining("each open event stream (now 1) holds a connection");
    }
  }

  @Test
  void decodesGzipOverTlsAsItArrives(@TempDir Path folder) throws Exception {
    SSLContext tls = new Certificates(folder, "dns:localhost").context();
    stop();
    over = false;
    target = Target.secure(tls);
    target.on(
        "/live",
        exchange -> {
          exchange.getResponseHeaders().add("Content-Encoding", "gzip");
          relay(new GZIPOutputStream(begin(exchange), /* syncFlush= */ true));
        });
    http = Protocol.to(target.url()).tls(tls).connectionsPerUser(1).open();
    try (FakeIteration other = new FakeIteration();
        EventStream stream = http.user(other).request().events("GET", "/live")) {
      for (String data : List.of("one", "two")) {
        live.add("data: " + data + "\n\n");
        assertThat(stream.next().data()).isEqualTo(data);
      }
    }
  }

  @Test
  void failsIfABreakLeavesNoTimeToReconnect() throws Exception {
    BlockingQueue<String> read = serveBreaking(600_000);
    try (EventStream stream = events("/s").reconnects(1).endAfter(ofSeconds(60))) {
      read.add(stream.next().data());
      assertThatIOException().isThrownBy(stream::hasNext).withMessageContaining("broke");
    }
    assertThat(it.steps()).containsOnlyOnce("s > stream");
  }

  /** Serves one event, and breaks the stream when something is added to the returned queue. */
  private BlockingQueue<String> serveBreaking(int retryMillis) {
    BlockingQueue<String> read = new LinkedBlockingQueue<>();
    target.on(
        "/s",
        exchange -> {
          exchange.getResponseHeaders().add("Content-Type", TYPE);
          exchange.sendResponseHeaders(200, 1_000);
          exchange
              .getResponseBody()
              .write(("retry: " + retryMillis + "\nid: 1\ndata: 1\n\n").getBytes(UTF_8));
          exchange.getResponseBody().flush();
          take(read); // a reset may overtake data
        });
    return read;
  }

  @Test
  void countsABreakAsAnErrorAndResumesIfAsked() throws Exception {
    BlockingQueue<String> read = serveBreaking(1);
    try (EventStream stream = events("/s").reconnects(1)) {
      for (int i = 0; i < 2; i++) {
        read.add(stream.next().data());
      }
      assertThatIOException()
          .isThrownBy(stream::hasNext)
          .withMessageContaining("broke (events: 2)");
    }
    assertThat(target.last().header("Last-Event-ID")).isEqualTo("1");
    assertThat(it.failedSteps()).containsExactly("s", "s > stream", "s > stream");
    assertThat(it.lostConnections()).hasSize(2);
  }

  @Test
  void failsIterationThatLeavesAStreamOpenWithoutEvents() throws Exception {
    FakeIteration forgetful = new FakeIteration(1);
    http.user(forgetful).request().events("GET", "/live");

    assertThatThrownBy(forgetful::close).cause().hasMessageContaining("had no event");
    assertThat(http.client().streams().count()).isZero();
  }

  @Test
  void endsWhenInterruptedOrTheClientCloses() throws Exception {
    try (EventStream stream = events("/live").allowEmpty()) {
      Thread.currentThread().interrupt();
      assertThatThrownBy(stream::hasNext).isInstanceOf(InterruptedException.class);
    }
    EventStream stream = events("/live");
    http.close();
    assertThatIOException().isThrownBy(stream::hasNext).withMessageContaining("broke");
    assertThat(http.client().streams().count()).isZero();
  }

  private static void take(BlockingQueue<String> queue) throws IOException {
    try {
      assertThat(queue.poll(30, TimeUnit.SECONDS)).isNotNull();
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  private void open(HttpBuilder builder) {
    http = builder.open();
    user = http.user(it);
  }

  private EventStream events(String path) throws Exception {
    return user.step("s").events("GET", path);
  }

  private void serve(String path, String body) {
    target.on(path, exchange -> Target.answer(exchange, 200, body, "Content-Type", TYPE));
  }

  private static OutputStream begin(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().add("Content-Type", TYPE);
    exchange.sendResponseHeaders(200, 0);
    return exchange.getResponseBody();
  }

  /** Sends what the test hands in, and heartbeats in between. */
  private void relay(OutputStream body) throws IOException {
    try {
      while (!over) {
        String text = live.poll(10, TimeUnit.MILLISECONDS);
        body.write((text == null ? ": ping\n\n" : text).getBytes(UTF_8));
        body.flush();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void awaitNoReader() throws InterruptedException {
    while (http.client().streams().count() > 0) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      Thread.onSpinWait();
    }
  }

  static List<String> all(EventStream stream) throws Exception {
    List<String> data = new ArrayList<>();
    try (stream) {
      while (stream.hasNext()) {
        data.add(stream.next().data());
      }
    }
    return data;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gzip, deflate, br, zstd|gzip, deflate",
        "BR;q=1.0,gzip|gzip",
        "br|identity",
        "gzip|gzip"
      })
  void doesNotAskForBrotli(String configured, String sent) throws Exception {
    serve("/s", "data: 1\n\n");

    all(user.request().header("Accept-Encoding", configured).events("GET", "/s"));
    assertThat(target.last().header("Accept-Encoding")).isEqualTo(sent);

    all(user.header("Accept-Encoding", configured).request().events("GET", "/s"));
    assertThat(target.last().header("Accept-Encoding")).isEqualTo(sent);
  }
}
