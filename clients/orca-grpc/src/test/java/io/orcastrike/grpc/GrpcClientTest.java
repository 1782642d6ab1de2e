package io.orcastrike.grpc;

import static io.grpc.CallOptions.DEFAULT;
import static io.grpc.stub.ClientCalls.asyncBidiStreamingCall;
import static io.grpc.stub.ClientCalls.blockingBidiStreamingCall;
import static io.grpc.stub.ClientCalls.blockingClientStreamingCall;
import static io.grpc.stub.ClientCalls.blockingServerStreamingCall;
import static io.grpc.stub.ClientCalls.blockingUnaryCall;
import static io.grpc.stub.ClientCalls.blockingV2ServerStreamingCall;
import static io.grpc.stub.ClientCalls.futureUnaryCall;
import static io.orcastrike.grpc.EchoServer.BOTH;
import static io.orcastrike.grpc.EchoServer.DOWN;
import static io.orcastrike.grpc.EchoServer.UNARY;
import static io.orcastrike.grpc.EchoServer.UP;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.StreamObserver;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.NotPermittedException;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Target;
import io.orcastrike.api.internal.ClientLimitTimeoutException;
import io.orcastrike.core.DebugRun;
import io.orcastrike.core.Orca;
import io.orcastrike.fixtures.FreePort;
import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@ExtendWith(OutputOnFailure.class)
@Tag("slow")
class GrpcClientTest {
  private final EchoServer server;
  private final FakeIteration it = new FakeIteration();
  private final List<GrpcClient> clients = new ArrayList<>();

  GrpcClientTest() throws IOException {
    server = new EchoServer();
  }

  @AfterEach
  void close() {
    server.close();
    clients.forEach(GrpcClient::close);
  }

  @Test
  void usesChannelsInTurn() {
    GrpcChannel channel = channel(builder().channels(3));
    for (int i = 0; i < 6; i++) {
      assertThat(call(channel, "a OK")).isEqualTo("a");
    }
    assertThat(Set.copyOf(server.peers)).hasSize(3);
    assertThat(it.stepsWithoutPhases()).hasSize(6).containsOnly("t.Echo/One");
  }

  @Test
  void failsIterationThatNeverStartsItsCall() throws Exception {
    GrpcClient client = open(builder());
    Plan plan =
        Plan.named("echo")
            .load("once", LoadProfile.iterations(1))
            .scenario(
                "forget",
                each -> client.channel(each).newCall(EchoServer.UNARY, CallOptions.DEFAULT))
            .build();
    DebugRun run = DebugRun.of(Orca.test(() -> _ -> plan));

    assertThat(run.results().getFirst().failure().orElseThrow())
        .hasMessageStartingWith("built but never sent: step \"t.Echo/One\";");
  }

  @Test
  void givesEachUserItsOwnChannel() {
    GrpcClient client = open(builder().channelPerUser());
    for (int user = 0; user < 2; user++) {
      try (FakeIteration each = new FakeIteration(user)) {
        call(client.channel(each), "a OK");
        call(client.channel(each), "a OK");
      }
    }
    assertThat(Set.copyOf(server.peers)).hasSize(2);
  }

  @Test
  void countsQueuedCallsAsInFlight() throws Exception {
    try (EchoServer narrow = new EchoServer(InsecureServerCredentials.create(), 1)) {
      GrpcChannel channel = channel(GrpcClient.to(narrow.target()).plaintext());
      call(channel, "a OK");
      List<Future<String>> calls = List.of(hold(channel), hold(channel), hold(channel));
      for (Future<String> each : calls) {
        EchoServer.answer(narrow.held.take());
        assertThat(each.get()).isEqualTo("late");
      }
      assertThat(it.values("gRPC calls in flight per channel")).containsExactly(1.0, 1.0, 2.0, 3.0);
    }
  }

  @Test
  void recordsWaitForPlaceOnConnection() throws Exception {
    try (EchoServer narrow = new EchoServer(InsecureServerCredentials.create(), 2)) {
      GrpcChannel channel = channel(GrpcClient.to(narrow.target()).plaintext());
      call(channel, "a OK");
      List<Future<String>> calls =
          List.of(hold(channel), hold(channel), hold(channel.step("queued")));
      var placed = List.of(narrow.held.take(), narrow.held.take());
      assertThat(timeOut(channel.step("never placed")))
          .hasRootCauseInstanceOf(ClientLimitTimeoutException.class)
          .cause()
          .hasMessageContainingAll("never sent", "raise channels(...)")
          .hasMessageNotContaining("raise deadline");
      placed.forEach(EchoServer::answer);
      EchoServer.answer(narrow.held.take());
      for (Future<String> each : calls) {
        assertThat(each.get()).isEqualTo("late");
      }
      assertThat(it.steps())
          .contains("queued > response")
          .doesNotContain("never placed > response")
          .filteredOn(step -> step.endsWith("pool wait"))
          .containsExactly("never placed > pool wait", "queued > pool wait");
    }
  }

  @Test
  void takesNoOutageForWaitForPlace() throws Exception {
    GrpcChannel channel = channel(GrpcClient.to("127.0.0.1:" + FreePort.find()).plaintext());
    blockingServerStreamingCall(channel, DOWN, DEFAULT.withWaitForReady(), "a");
    assertThat(timeOut(channel.step("patient"))).cause().hasMessageNotContaining("channels");
    assertThatThrownBy(() -> call(channel.step("refused"), "a"))
        .hasMessageContaining("UNAVAILABLE");

    assertThat(it.steps()).containsExactly("patient", "refused");
    channel.cancelStreams();
  }

  private static Throwable timeOut(GrpcChannel channel) {
    var brief = DEFAULT.withWaitForReady().withDeadlineAfter(Duration.ofMillis(500));
    return assertThatThrownBy(() -> blockingUnaryCall(channel, UNARY, brief, "a"))
        .hasMessageContaining("DEADLINE_EXCEEDED")
        .actual();
  }

  @Test
  void drainsBeforeClosing() throws Exception {
    GrpcClient client = open(builder());
    Future<String> running = hold(client.channel(it));
    ServerCall<String, String> call = server.held.take();
    Thread closing = Thread.startVirtualThread(client::close);
    while (closing.getState() != Thread.State.TIMED_WAITING && closing.isAlive()) {
      Thread.yield();
    }
    EchoServer.answer(call);
    assertThat(running.get()).isEqualTo("late");
    assertThat(it.failedSteps()).isEmpty();
  }

  @Test
  void failsStepUnlessStatusIsExpected() {
    GrpcChannel channel = channel(builder()).expect(Status.Code.NOT_FOUND);
    assertThatThrownBy(() -> call(channel.step("absent"), "NOT_FOUND")).hasMessage("NOT_FOUND: no");
    assertThatThrownBy(() -> call(channel.step("broken"), "INTERNAL"))
        .hasRootCauseMessage("INTERNAL: no (t.Echo/One at " + server.target() + ")");
    assertThatThrownBy(() -> call(channel.step("empty"), "OK")).hasMessageContaining("RST_STREAM");
    assertThat(it.stepsWithoutPhases()).containsExactly("absent", "broken", "empty");
    assertThat(it.failedSteps()).containsExactly("broken", "empty");
  }

  @Test
  void explainsRefusedSlowAndResetCalls() throws Exception {
    GrpcChannel nowhere = channel(GrpcClient.to("127.0.0.1:" + FreePort.find()).plaintext());
    assertThatThrownBy(() -> call(nowhere, "a OK")).cause().hasMessageContaining("server is up");
    GrpcChannel encrypted = channel(GrpcClient.to(server.target()));
    assertThatThrownBy(() -> call(encrypted, "a OK")).cause().hasMessageContaining("plaintext()");
    Future<String> reset = hold(channel(builder()));
    server.held.take();
    GrpcChannel hurried = channel(builder().deadline(Duration.ofMillis(50)));
    assertThatThrownBy(() -> call(hurried, "hold")).cause().hasMessageContaining("raise deadline");
    server.close();
    assertThatThrownBy(reset::get).hasStackTraceContaining("t.Echo/One at");
    assertThat(it.failedSteps()).hasSize(4);
  }

  @Test
  void failsIterationWhoseAsynchronousCallHasAlreadyFailed() {
    Future<String> call = futureUnaryCall(channel(builder()).newCall(UNARY, DEFAULT), "INTERNAL");
    assertThatThrownBy(call::get).hasMessageContaining("INTERNAL");
    assertThatThrownBy(it::close).hasStackTraceContaining("INTERNAL");
  }

  @Test
  void namesSettingForLargeReply() {
    GrpcChannel channel = channel(builder().configure(each -> each.maxInboundMessageSize(3)));
    assertThatThrownBy(() -> call(channel, "large OK"))
        .cause()
        .hasMessageContaining("maxInboundMessageSize");
  }

  @Test
  void sendsHeadersAndDeadlineOnUnmeasuredChannel() {
    call(open(builder().channelPerUser().header("a", "1")).unmeasured(), "a OK");
    assertThat(server.headers.remove().keys()).contains("a", "grpc-timeout");
  }

  @Test
  void timesStreamOnArrivalBeforeItIsRead() {
    Iterator<String> words = stream(channel(builder()), "a b c OK");
    while (!it.steps().contains("t.Echo/Down")) {
      Thread.yield();
    }
    assertThat(words).toIterable().containsExactly("a", "b", "c");
    it.close();
    assertThat(it.steps())
        .containsExactly(
            "t.Echo/Down > first message",
            "t.Echo/Down > message gap",
            "t.Echo/Down > message gap",
            "t.Echo/Down > response",
            "t.Echo/Down");
    assertThat(it.counters()).containsEntry("grpc messages received", 3L);
    assertThat(it.values("t.Echo/Down messages per second")).hasSize(1);
    assertThat(it.events())
        .anyMatch(event -> event instanceof IterationEvent.Step step && step.note().equals("OK"));
  }

  @Test
  void readsStreamLongerThanItsBuffer() {
    assertThat(stream(channel(builder()), "a ".repeat(3_000) + "OK")).toIterable().hasSize(3_000);
  }

  @Test
  void supportsBlockingStreamsInBothDirections() throws Exception {
    GrpcChannel channel = channel(builder());
    BlockingClientCall<String, String> up = blockingClientStreamingCall(channel, UP, DEFAULT);
    up.write("");
    up.write("sum OK");
    up.halfClose();
    assertThat(up.read()).isEqualTo("sum");
    BlockingClientCall<String, String> both = blockingBidiStreamingCall(channel, BOTH, DEFAULT);
    both.write("a");
    assertThat(both.read()).isEqualTo("a");
    both.write("b OK");
    assertThat(both.read()).isEqualTo("b");
    assertThat(both.read()).isNull();
    it.close();
    assertThat(it.failedSteps()).isEmpty();
    assertThat(it.counters()).containsEntry("grpc messages sent", 4L);
  }

  @Test
  void tellsWriterThatStreamFailed() {
    BlockingClientCall<String, String> both =
        blockingBidiStreamingCall(channel(builder()), BOTH, DEFAULT);
    assertThatThrownBy(
            () -> {
              both.write("a b c ABORTED");
              while (both.write("")) {
                Thread.yield();
              }
            })
        .isInstanceOf(StatusException.class)
        .hasMessageContaining("ABORTED");
  }

  @Test
  void timesAsynchronousStream() throws Exception {
    CompletableFuture<List<String>> all = new CompletableFuture<>();
    StreamObserver<String> observer =
        new StreamObserver<>() {
          private final List<String> words = new ArrayList<>();

          @Override
          public void onNext(String word) {
            words.add(word);
          }

          @Override
          public void onError(Throwable e) {
            all.completeExceptionally(e);
          }

          @Override
          public void onCompleted() {
            all.complete(words);
          }
        };
    asyncBidiStreamingCall(channel(builder()).newCall(BOTH, DEFAULT), observer).onNext("a b OK");
    assertThat(all.get()).containsExactly("a", "b");
    assertThat(it.steps()).endsWith("t.Echo/Both");
  }

  @Test
  void countsCancelledSubscriptionAsSuccess() throws Exception {
    GrpcChannel channel = channel(builder());
    BlockingClientCall<?, String> call = blockingV2ServerStreamingCall(channel, DOWN, DEFAULT, "a");
    assertThat(call.read()).isEqualTo("a");
    call.cancel("enough", null);
    try (Context.CancellableContext context = Context.current().withCancellation()) {
      assertThat(context.call(() -> stream(channel, "a").next())).isEqualTo("a");
    }
    assertThat(stream(channel, "a").next()).isEqualTo("a");
    channel.cancelStreams();
    it.close();
    assertThat(it.steps()).filteredOn("t.Echo/Down"::equals).hasSize(3);
    assertThat(it.failedSteps()).isEmpty();
  }

  /** Pins the names of gRPC's own executors, by which {@link TimedCall} knows a blocking stub. */
  @Test
  void recognizesBlockingStubs() throws Exception {
    GrpcChannel channel = channel(builder());
    List<Boolean> blocking = new ArrayList<>();
    Channel watched =
        ClientInterceptors.intercept(
            channel,
            new ClientInterceptor() {
              @Override
              public <Q, R> ClientCall<Q, R> interceptCall(
                  MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                ClientCall<Q, R> call = next.newCall(method, options);
                blocking.add(((TimedCall<Q, R>) call).isBlocking());
                return call;
              }
            });

    call(watched, "a OK");
    blockingV2ServerStreamingCall(watched, DOWN, DEFAULT, "a").read();
    futureUnaryCall(watched.newCall(UNARY, DEFAULT), "a OK").get();
    channel.cancelStreams();

    assertThat(blocking).containsExactly(true, true, false);
  }

  @Test
  void suggestsPlaintextForServerWithoutTls() {
    GrpcChannel channel = channel(GrpcClient.to(server.target()));
    assertThatThrownBy(() -> call(channel, "a OK"))
        .cause()
        .hasMessageEndingWith("the server has no TLS, so add plaintext()")
        .hasMessageNotContaining("Pipeline");
  }

  @Test
  void failsSubscriptionThatWasNeverAnswered() throws Exception {
    try (ServerSocket mute = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      GrpcChannel channel = channel(GrpcClient.to("127.0.0.1:" + mute.getLocalPort()).plaintext());
      stream(channel, "a");
      channel.cancelStreams();
      assertThatThrownBy(it::close).hasStackTraceContaining("before the server answered");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a hold", "a INTERNAL", "a b c INTERNAL"})
  void failsIterationThatIgnoresHowStreamEnds(String words) {
    assertThat(stream(channel(builder()), words).next()).isEqualTo("a");
    assertThatThrownBy(it::close)
        .rootCause()
        .hasMessageContaining(words.endsWith("hold") ? "still open" : "INTERNAL");
    assertThat(it.failedSteps()).containsExactly("t.Echo/Down");
  }

  @Test
  void rejectsChannelOfEndedIteration() {
    GrpcChannel channel = channel(builder());
    it.close();
    assertThatThrownBy(() -> call(channel, "a OK")).hasMessageContaining("has ended");
  }

  @Test
  void leavesOwnTraceparentUnchanged() {
    call(channel(builder().traced()).header("traceparent", "mine"), "a OK");

    assertThat(requireNonNull(server.headers.peek()).getAll(key("traceparent")))
        .containsExactly("mine");
    assertThat(it.trace()).isEmpty();
  }

  @Test
  void sendsHeadersAndTraceId() {
    call(channel(builder().header("a", "1").header("b", "2").traced()).header("b", "3"), "a OK");
    Metadata sent = requireNonNull(server.headers.peek());
    assertThat(sent.getAll(key("a"))).containsExactly("1");
    assertThat(sent.getAll(key("b"))).containsExactly("3");
    assertThat(sent.get(key("traceparent")))
        .matches("00-" + it.trace().orElseThrow() + "-[0-9a-f]{16}-01");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder().header("a", "secret\n"))
        .withMessageNotContaining("secret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"b:1", "dns:///b:1", "dns:b:1", "dns:///a:2", "[::1]:1", "dns:1"})
  void enforcesTargetRestriction(String target) {
    FakeDrone drone = new FakeDrone().permitting(Target.of("a:1"));
    clients.add(GrpcClient.to("dns:///a:1").open(drone));
    assertThatThrownBy(() -> GrpcClient.to(target).open(drone))
        .isInstanceOf(NotPermittedException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "dns://a:1/b:1", "unix:///a", "xds:///a:1", "https://a:1"})
  void rejectsTargetThatCannotBeChecked(String target) {
    assertThatIllegalArgumentException().isThrownBy(() -> GrpcClient.to(target));
  }

  @Test
  void explainsHostWithUnderscore() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> GrpcClient.to("order_service:1"))
        .withMessageContainingAll("underscore", "order_service", "alias");
  }

  @Test
  void logsTrailers() {
    call(channel(builder()).header("echo", "4711"), "a OK");
    assertThat(it.events())
        .anyMatch(
            event ->
                event instanceof IterationEvent.Exchange exchange
                    && exchange.text().get().endsWith("< a\n< echo: 4711"));
  }

  @Test
  void keepsTrailersOfFailedStream() {
    GrpcChannel channel = channel(builder()).header("echo", "4711");
    assertThatThrownBy(() -> channel.stream(DOWN, "ABORTED").step("a").await("a"::equals))
        .isInstanceOfSatisfying(
            CallFailure.class, e -> assertThat(e.responseText()).isEqualTo("ABORTED\necho: 4711"));
    assertThat(it.events())
        .anyMatch(
            event ->
                event instanceof IterationEvent.Exchange exchange
                    && exchange.text().get().endsWith("ended with ABORTED: no\necho: 4711"));
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  private static String call(Channel channel, String words) {
    return blockingUnaryCall(channel, UNARY, DEFAULT, words);
  }

  private static Future<String> hold(Channel channel) {
    return futureUnaryCall(channel.newCall(UNARY, DEFAULT), "hold");
  }

  private static Iterator<String> stream(Channel channel, String words) {
    return blockingServerStreamingCall(channel, DOWN, DEFAULT, words);
  }

  private GrpcBuilder builder() {
    return GrpcClient.to(server.target()).plaintext();
  }

  private GrpcClient open(GrpcBuilder builder) {
    clients.add(builder.open(new FakeDrone()));
    return clients.getLast();
  }

  private GrpcChannel channel(GrpcBuilder builder) {
    return open(builder).channel(it);
  }
}
