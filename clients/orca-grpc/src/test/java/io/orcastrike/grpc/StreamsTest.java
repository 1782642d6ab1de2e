package io.orcastrike.grpc;

import static io.grpc.CallOptions.DEFAULT;
import static io.grpc.stub.ClientCalls.blockingServerStreamingCall;
import static io.grpc.stub.ClientCalls.blockingUnaryCall;
import static io.orcastrike.fixtures.Await.until;
import static io.orcastrike.grpc.EchoServer.BOTH;
import static io.orcastrike.grpc.EchoServer.DOWN;
import static io.orcastrike.grpc.EchoServer.UNARY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.DeferredRequest;
import io.orcastrike.api.internal.ClientLimitTimeoutException;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Streams of stubs, and {@link GrpcStream}. */
@Timeout(60)
@Tag("slow")
class StreamsTest {
  private static final String GAP = "t.Echo/Down > message gap";
  private static final String LARGE = "x".repeat(1 << 20);

  private final EchoServer server = new EchoServer();
  private final FakeIteration it = new FakeIteration();
  private final FakeDrone drone = new FakeDrone();
  private final GrpcClient client = to(server).open(drone);
  private final GrpcChannel channel = client.channel(it);

  StreamsTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
    client.close();
  }

  @Test
  void countsHowStreamsOfStubsEnd() {
    assertThat(stub(channel, "OK")).isExhausted();
    assertThatThrownBy(stub(channel.expect(Status.Code.ABORTED), "ABORTED")::next);
    assertThatThrownBy(stub(channel, "INTERNAL")::next);
    stub(channel, "a").next();
    channel.cancelStreams();

    assertThatThrownBy(it::close).hasStackTraceContaining("INTERNAL");
    assertThat(it.openedConnections()).hasSameSizeAs(server.peers).containsOnly("grpc");
    assertThat(it.endedConnections()).containsExactly("OK", "ABORTED");
    assertThat(it.lostConnections()).containsExactly("INTERNAL");
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void reportsStatusAfterMessageThatNobodyAwaits(boolean halfCloses) throws Exception {
    stub(channel, "a").next(); // connects, and loads the classes
    channel.cancelStreams();
    GrpcStream<String, String> stream = channel.stream(BOTH);
    stream.send("INTERNAL");
    if (halfCloses) {
      stream.halfClose();
    }

    assertThatThrownBy(it::close).hasStackTraceContaining("INTERNAL");
    assertThat(it.lostConnections()).containsExactly("INTERNAL");
  }

  @Test
  void warnsOfMethodWhoseStreamsGotNoAnswer() throws Exception {
    channel.header("mute", "yes").stream(DOWN, "hold");
    var chat = channel.stream(BOTH);
    chat.step("a").after(() -> chat.send("a")).await("a"::equals);

    assertThat(warningsAtEnd())
        .singleElement()
        .asString()
        .startsWith("no stream of t.Echo/Down got any answer");
  }

  @Test
  void acceptsSilentStreamIfAnotherGotAnAnswer() throws Exception {
    channel.stream(DOWN, "a").step("a").await("a"::equals);
    channel.header("mute", "yes").stream(DOWN, "hold");

    assertThat(warningsAtEnd()).isEmpty();
  }

  @Test
  void takesStatusWithoutHeadersForAnAnswer() throws Exception {
    var stream = channel.header("mute", "yes").stream(DOWN, "OK");
    until(() -> !stream.isOpen());

    assertThat(warningsAtEnd()).isEmpty();
  }

  @Test
  void acceptsSilenceThatTheTestExpects() throws Exception {
    channel.header("mute", "yes").expect(Status.Code.CANCELLED).stream(DOWN, "hold");

    assertThat(warningsAtEnd()).isEmpty();
  }

  private List<String> warningsAtEnd() throws Exception {
    it.close();
    client.close();
    return drone.warnings();
  }

  @Test
  void countsSilenceWhenTestEndsStream() throws Exception {
    try (Context.CancellableContext context = Context.current().withCancellation()) {
      context.call(() -> stub(channel, "a").next());
    }
    stub(channel, "a").next();
    channel.cancelStreams();
    channel.stream(DOWN, "a").step("a").await("a"::equals);
    it.close();

    assertThat(it.steps()).filteredOn(GAP::equals).hasSize(3);
    assertThat(it.lostConnections()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"DEADLINE_EXCEEDED, 1", "OK, 0"})
  void countsSilenceBeforeExpectedDeadline(Status.Code code, int gaps) {
    stub(channel.expect(code), "a " + code);
    until(() -> it.steps().contains("t.Echo/Down"));
    assertThat(it.steps()).filteredOn(GAP::equals).hasSize(gaps);
  }

  @Test
  void stopsReadingAheadWhenLargeMessagesFollowSmallOnes() throws Exception {
    Iterator<String> messages = stub(channel, "a b hold");
    ServerCall<String, String> call = server.held.take();
    Collections.nCopies(5, LARGE).forEach(call::sendMessage);
    call.close(Status.OK, new Metadata());
    until(() -> count("received") >= 3);
    blockingUnaryCall(channel, UNARY, DEFAULT, LARGE.repeat(3) + " OK"); // time to read on

    assertThat(count("received")).isEqualTo(3);
    assertThat(messages).toIterable().hasSize(7);
  }

  @Test
  void countsNoSilenceWhileHoldingStreamBack() {
    long begin = System.nanoTime();
    stub(channel, "a " + LARGE);
    until(() -> count("received") == 2);
    blockingUnaryCall(channel, UNARY, DEFAULT, "a OK"); // the transport is done with the message
    long longerThanAnyGap = 2 * System.nanoTime() - begin;
    until(() -> System.nanoTime() - longerThanAnyGap > 0);
    channel.cancelStreams();
    it.close();
    assertThat(it.steps()).containsOnlyOnce(GAP);
  }

  @Test
  void leavesUnmatchedMessagesForLaterWaits() throws Exception {
    GrpcStream<String, String> chat = channel.stream(BOTH);
    chat.step("b").after(() -> chat.send("a b OK")).await("b"::equals);
    until(() -> !chat.isOpen());

    assertThat(chat.step("a").await(_ -> true)).isEqualTo("a");
    assertThatThrownBy(() -> chat.send("c")).hasMessageContaining("server has ended the stream");
    it.close();
    assertThat(it.endedConnections()).containsExactly("OK");
    assertThat(List.of(count("sent"), count("received"))).containsExactly(1L, 2L);
  }

  @Test
  void dropsOldestMessagesThatNoWaitMatched() throws Exception {
    channel.stream(DOWN, "a ".repeat(1_499) + "z OK").step("last").await("z"::equals);
    assertThat(count("dropped")).isEqualTo(500);
  }

  @Test
  void namesTheBufferIfAStreamEndsNormallyAfterDrops() throws Exception {
    assertThatThrownBy(() -> awaitFirstOfBurst(channel, "OK"))
        .isInstanceOf(ClientLimitTimeoutException.class)
        .hasMessageContaining("ended normally, but Orca's full buffer dropped messages")
        .hasMessageContaining("raise buffer(...)");
  }

  @Test
  void reportsAnErrorStatusDespiteDrops() {
    assertThatThrownBy(() -> awaitFirstOfBurst(channel, "INTERNAL"))
        .hasMessageStartingWith("INTERNAL");
  }

  @Test
  void reportsAnEarlyEndIfNothingWasDropped() {
    assertThatThrownBy(() -> channel.stream(DOWN, "a OK").step("z").await("z"::equals))
        .hasMessageEndingWith("the server has ended the stream");
  }

  @Test
  void keepsABurstInALargerBuffer() throws Exception {
    try (GrpcClient roomy = to(server).buffer(1_500, 1 << 20).open(drone)) {
      awaitFirstOfBurst(roomy.channel(it), "OK");
    }
    assertThat(count("dropped")).isZero();
    assertThatThrownBy(() -> to(server).buffer(0, 1)).isInstanceOf(IllegalArgumentException.class);
  }

  private static void awaitFirstOfBurst(GrpcChannel channel, String status) throws Exception {
    var rows = channel.stream(DOWN, "first " + "a ".repeat(1_499) + status);
    until(() -> !rows.isOpen());
    rows.step("first").await("first"::equals);
  }

  @Test
  void readsOnWhileTriggerRunsWithFullBuffer() throws Exception {
    GrpcStream<String, String> chat = channel.stream(BOTH);
    exchange(chat, 1_000);
    assertThat(chat.step("z").after(() -> exchange(chat, 3)).await("z"::equals)).isEqualTo("z");
    assertThat(count("dropped")).isEqualTo(3);
  }

  @Test
  void explainsTriggerThatOverfillsBuffer() throws Exception {
    GrpcStream<String, String> chat = channel.stream(BOTH);
    var wait = chat.step("z").timeout(Duration.ofMillis(200)).after(() -> exchange(chat, 1_500));
    assertThatThrownBy(() -> wait.await("z"::equals))
        .isInstanceOf(TimeoutException.class)
        .isInstanceOf(ClientLimitTimeoutException.class)
        .hasMessageContaining("more messages arrived during its trigger than the buffer holds");
  }

  /** Asks for replies, of which the last is "z", and waits until they have arrived. */
  private void exchange(GrpcStream<String, String> chat, int replies) throws Exception {
    long total = count("received") + replies;
    chat.send("a ".repeat(replies - 1) + "z");
    until(() -> count("received") == total);
  }

  @Test
  void countsSilenceOfStreamWithoutMessages() throws Exception {
    channel.stream(DOWN, "hold").close();
    assertThat(it.steps()).containsOnlyOnce(GAP);
  }

  @Test
  void holdsWithoutDeadlineUntilLost() throws Exception {
    it.withHold(Duration.ofHours(1));
    assertThatThrownBy(channel.stream(DOWN, "a INTERNAL")::hold).hasMessageStartingWith("INTERNAL");
    assertThat(it.lostConnections()).containsExactly("INTERNAL");
    assertThat(server.headers.remove().keys()).doesNotContain("grpc-timeout");
  }

  @Test
  void reopensKeptStreamThatHasEnded() throws Exception {
    GrpcStream<String, String> first = client.keep(it, "chat", () -> channel.stream(BOTH));
    assertThat(client.keep(it, "chat", () -> channel.stream(BOTH))).isSameAs(first);
    first.send("OK");
    until(() -> !first.isOpen());

    assertThat(client.keep(it, "chat", () -> channel.stream(BOTH)).isOpen()).isTrue();
    assertThat(it.counters()).containsEntry("grpc reconnects", 1L);
  }

  @Test
  void failsUploadThatIsClosedBeforeItsReply() throws Exception {
    channel.step("given up").stream(EchoServer.UP).close();
    channel.step("expected").expect(Status.Code.CANCELLED).stream(EchoServer.UP).close();
    client.keep(it, "kept", () -> channel.step("kept").stream(EchoServer.UP)).send("hold");
    it.close();

    assertThat(it.stepsWithoutPhases()).containsExactly("given up", "expected", "kept");
    assertThat(it.failedSteps()).containsExactly("given up");
  }

  @Test
  void countsSilentFeedAfterDeadline() throws Exception {
    CountDownLatch recorded = new CountDownLatch(1);
    DeferredRequest deferred =
        new DeferredRequest() {
          @Override
          public void resume(Duration timeout) {}

          @Override
          public void partArrived(long nanos) {}

          @Override
          public void addReceivedBytes(long bytes) {}

          @Override
          public void incomplete() {}

          @Override
          public void sending() {}

          @Override
          public void record() {
            recorded.countDown();
          }

          @Override
          public void record(long endNanos, Throwable failure) {
            throw new AssertionError("recorded twice");
          }
        };
    CallTracer tracer = new CallTracer(client.new Connection(), it, () -> {});
    var feed = new StreamRequest(ClientIteration.of(it).request("feed"), deferred, tracer, false);

    feed.opened(Duration.ofMillis(1));
    assertThat(recorded.await(30, TimeUnit.SECONDS)).isTrue();
    feed.ended(Status.INTERNAL, System.nanoTime(), new IOException("too late"));
  }

  @Test
  void limitsOpeningAndSendingByDeadline() throws Exception {
    try (EchoServer narrow = new EchoServer(InsecureServerCredentials.create(), 1);
        GrpcClient hurried =
            to(narrow)
                .deadline(Duration.ofMillis(200))
                .configure(each -> each.intercept(new DeafCallsOpenAtOnce()))
                .open(new FakeDrone());
        GrpcStream<String, String> only = hurried.channel(it).header("deaf", "").stream(BOTH)) {
      assertThatThrownBy(() -> hurried.channel(it).stream(BOTH))
          .isInstanceOf(ClientLimitTimeoutException.class)
          .hasMessageEndingWith("raise channels(...)");
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 50; i++) {
                  only.send(LARGE);
                }
              })
          .hasMessageEndingWith("the server is not reading");
    }
    assertThat(it.openedConnections()).hasSize(1);
  }

  @Test
  void failsToOpenWithoutServer() throws Exception {
    try (GrpcClient nowhere =
        GrpcClient.to("127.0.0.1:" + FreePort.find()).plaintext().open(new FakeDrone())) {
      assertThatThrownBy(() -> nowhere.channel(it).stream(BOTH))
          .hasMessageContaining("server is up");
      assertThatThrownBy(stub(nowhere.channel(it), "a")::next).hasMessageContaining("UNAVAILABLE");
    }
    assertThat(it.failedSteps()).containsExactly("t.Echo/Both", "t.Echo/Down");
    assertThat(it.lostConnections()).isEmpty();
    assertThat(it.openedConnections()).isEmpty();
  }

  @Test
  void rejectsMethodOfAnotherKind() {
    assertThatThrownBy(() -> channel.stream(DOWN)).hasMessageContaining("stream(method, request)");
    assertThatThrownBy(() -> channel.stream(UNARY, "a")).isInstanceOf(UsageException.class);
  }

  private long count(String what) {
    return it.counters().getOrDefault("grpc messages " + what, 0L);
  }

  private static GrpcBuilder to(EchoServer server) {
    return GrpcClient.to(server.target()).plaintext();
  }

  private static Iterator<String> stub(GrpcChannel channel, String words) {
    return blockingServerStreamingCall(channel, DOWN, DEFAULT, words);
  }

  /** Lets a call with the header "deaf" open while it starts, so that no deadline covers that. */
  private static final class DeafCallsOpenAtOnce implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
        MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
      return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
        @Override
        public void start(Listener<R> listener, Metadata headers) {
          AtomicBoolean goesOn = new AtomicBoolean(!headers.keys().contains("deaf"));
          super.start(
              new SimpleForwardingClientCallListener<>(listener) {
                @Override
                public void onReady() {
                  super.onReady();
                  goesOn.set(true);
                }
              },
              headers);
          until(goesOn::get);
        }
      };
    }
  }
}
