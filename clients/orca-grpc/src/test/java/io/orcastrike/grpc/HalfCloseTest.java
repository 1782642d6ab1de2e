package io.orcastrike.grpc;

import static io.orcastrike.grpc.EchoServer.BOTH;
import static io.orcastrike.grpc.EchoServer.UP;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What closing a {@link GrpcStream} waits for after the test's {@code halfClose()}. */
@Timeout(60)
@Tag("slow")
class HalfCloseTest {
  /** A test that waited for this deadline would time out. */
  private static final Duration LONG = Duration.ofHours(1);

  /** Longer than a freeze, since it also limits the opening. */
  private static final Duration SHORT = Duration.ofSeconds(3);

  private final EchoServer server = new EchoServer();
  private final FakeIteration it = new FakeIteration();
  private final FakeDrone drone = new FakeDrone();
  private final ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor();
  private GrpcClient client;
  private ServerCall<String, String> call;

  HalfCloseTest() throws IOException {}

  @AfterEach
  void close() {
    later.shutdownNow();
    server.close();
    client.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1_500})
  void failsOnAnErrorStatus(int millis) throws Exception {
    var stream = halfClosed(channel(LONG), BOTH);
    endAfter(millis, Status.INTERNAL);

    assertThatThrownBy(stream::close).hasMessageStartingWith("INTERNAL");
    assertThat(it.lostConnections()).containsExactly("INTERNAL");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1_500})
  void passesOnOk(int millis) throws Exception {
    halfClosed(channel(LONG), BOTH);
    endAfter(millis, Status.OK);
    it.close();

    assertThat(it.endedConnections()).containsExactly("OK");
    assertThat(it.failedSteps()).isEmpty();
    assertThat(drone.warnings()).isEmpty();
  }

  @Test
  void failsAnImportThatReportsProgressFirst() throws Exception {
    halfClosed(channel(LONG), BOTH);
    feed();
    endAfter(1_500, Status.INTERNAL);

    assertThatThrownBy(it::close).hasStackTraceContaining("INTERNAL");
  }

  @Test
  void failsAnUploadWhoseErrorFollowsItsReply() throws Exception {
    var stream = halfClosed(channel(LONG), UP);
    endAfter(1_500, Status.INTERNAL);
    stream.step("reply").await("ack"::equals);

    assertThatThrownBy(stream::close).hasMessageStartingWith("INTERNAL");
    assertThat(it.failedSteps()).containsExactly("t.Echo/Up");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void timesOutWithoutAStatus(boolean isUpload) throws Exception {
    var stream = halfClosed(channel(SHORT), isUpload ? UP : BOTH);

    assertThatThrownBy(stream::close)
        .hasMessageStartingWith("DEADLINE_EXCEEDED: no status or message for 3 s after halfClose()")
        .hasMessageContaining("expect(CANCELLED)");
    assertThat(it.lostConnections()).containsExactly("DEADLINE_EXCEEDED");
  }

  @Test
  void cancelsAFeedWithAWarning() throws Exception {
    var stream = halfClosed(channel(SHORT), BOTH);
    feed();
    stream.close();

    assertThat(it.lostConnections()).isEmpty();
    assertThat(drone.warnings()).singleElement().asString().contains("expect(CANCELLED)");
  }

  @Test
  void cancelsIfTheTestExpectsThat() throws Exception {
    halfClosed(channel(LONG).expect(Status.Code.CANCELLED), BOTH);
    it.close();

    assertThat(it.lostConnections()).isEmpty();
    assertThat(drone.warnings()).isEmpty();
  }

  @Test
  void cancelsAStreamThatWasHeld() throws Exception {
    halfClosed(channel(LONG), BOTH).hold();
    it.close();

    assertThat(it.lostConnections()).isEmpty();
  }

  @Test
  void waitsOnlyOnceForAServerThatHangs() throws Exception {
    var stream = halfClosed(channel(LONG), BOTH);
    assertThatThrownBy(() -> stream.step("done").timeout(Duration.ofMillis(20)).await(_ -> false))
        .isInstanceOf(TimeoutException.class);
    stream.close();

    assertThat(it.failedSteps()).containsExactly("done");
  }

  private GrpcChannel channel(Duration deadline) {
    client = GrpcClient.to(server.target()).plaintext().deadline(deadline).open(drone);
    return client.channel(it);
  }

  /** Returns a stream whose server acknowledges its message, and leaves the rest to the test. */
  private GrpcStream<String, String> halfClosed(
      GrpcChannel channel, MethodDescriptor<String, String> method) throws Exception {
    GrpcStream<String, String> stream = channel.stream(method);
    stream.send("ack hold");
    stream.halfClose();
    call = server.held.take();
    return stream;
  }

  private void feed() {
    var _ = later.scheduleWithFixedDelay(() -> call.sendMessage("more"), 0, 100, MILLISECONDS);
  }

  private void endAfter(int millis, Status status) {
    var _ = later.schedule(() -> call.close(status, new Metadata()), millis, MILLISECONDS);
  }
}
