package io.orcastrike.http;

import static io.orcastrike.http.FrameServer.CONTINUATION;
import static io.orcastrike.http.FrameServer.END_STREAM;
import static io.orcastrike.http.FrameServer.HEADERS;
import static io.orcastrike.http.FrameServer.MAX_FRAME;
import static io.orcastrike.http.FrameServer.PING;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.orcastrike.fixtures.OutputOnFailure;
import io.orcastrike.http.FrameServer.Peer;
import io.orcastrike.http.FrameServer.Script;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Against broken, hostile and unusual servers: a clear error, and nothing hangs. */
@Timeout(30)
@ExtendWith(OutputOnFailure.class)
@Tag("slow")
class Http2FaultsTest {
  private final FakeIteration it = new FakeIteration();

  /** What a server does after the head of a request. */
  private interface Answer {
    void to(Peer peer, int stream) throws Exception;
  }

  private static Arguments fault(String name, String message, Answer answer) {
    return arguments(named(name, answer), message);
  }

  static Stream<Arguments> faults() {
    return Stream.of(
        fault(
            "reset in the body",
            "reading the body from .* reset the stream \\(INTERNAL_ERROR\\)",
            (peer, stream) -> {
              peer.headers(stream, 0, ":status", "200");
              peer.data(stream, 0, "half");
              peer.reset(stream, 2);
            }),
        fault(
            "end in the body",
            "reading the body from .* failed: connection closed",
            (peer, stream) -> {
              peer.headers(stream, 0, ":status", "200");
              peer.socket.shutdownOutput();
            }),
        fault(
            "less than declared",
            ".* does not match content-length.*",
            (peer, stream) -> {
              peer.headers(stream, 0, ":status", "200", "content-length", "10");
              peer.data(stream, END_STREAM, "half");
            }),
        fault(
            "nothing of the declared",
            ".* stream ended after 0 of 10 bytes",
            (peer, stream) ->
                peer.headers(stream, END_STREAM, ":status", "200", "content-length", "10")),
        fault(
            "1 MB of headers",
            ".* failed: HTTP/2 PROTOCOL_ERROR: Header size exceeded .*",
            (peer, stream) -> {
              byte[] block =
                  Peer.block(Collections.nCopies(160, "x".repeat(100)).toArray(String[]::new));
              peer.send(HEADERS, 0, stream, Peer.block(":status", "200"));
              for (int i = 0; i < 64; i++) {
                peer.send(CONTINUATION, 0, stream, block);
              }
            }),
        fault(
            "no status",
            ".*:status.*",
            (peer, stream) -> peer.headers(stream, END_STREAM, "a", "b")),
        fault(
            "invalid status",
            ".*:status.*",
            (peer, stream) -> peer.headers(stream, END_STREAM, ":status", "2xx")),
        fault(
            "line break in a value",
            ".*header.*",
            (peer, stream) ->
                peer.headers(stream, END_STREAM, ":status", "200", "set-cookie", "a=b\r\nx: y")),
        fault(
            "data first",
            ".* data before the headers",
            (peer, stream) -> peer.data(stream, END_STREAM, "x")),
        fault(
            "oversized frame",
            ".* failed: HTTP/2 FRAME_SIZE_ERROR.*",
            (peer, stream) -> peer.send(HEADERS, 0, stream, new byte[MAX_FRAME + 1])),
        fault(
            "an error, and then a graceful GOAWAY",
            ".* \\(GOAWAY, ENHANCE_YOUR_CALM: too many pings\\)",
            (peer, stream) -> {
              peer.goAway(stream, FrameServer.ENHANCE_YOUR_CALM, "too\033many\npings\0");
              peer.goAway(stream);
            }),
        fault(
            "a graceful GOAWAY, and then an error with a long text",
            ".* \\(GOAWAY, error 99: x{4096}\\)",
            (peer, stream) -> {
              peer.goAway(Integer.MAX_VALUE);
              peer.goAway(stream, 99, "x".repeat(16_000));
            }),
        fault(
            "always going away",
            ".* closed the connection \\(GOAWAY, NO_ERROR\\); the request was not processed, .*",
            (peer, _) -> peer.goAway(0)));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void reportsFault(Answer answer, String message) throws Exception {
    try (FrameServer server = serving(answer);
        Http http = server.client().sharedConnections(1).open()) {
      assertThatThrownBy(() -> http.user(it).get("/"))
          .isInstanceOf(IOException.class)
          .hasMessageMatching(message);
    }
  }

  @Test
  void doesNotResendWhatTheServerHadAcceptedBeforeItFailed() throws Exception {
    Script script =
        peer -> {
          peer.answer(peer.request().stream(), "");
          peer.goAway(peer.request().stream(), FrameServer.INTERNAL_ERROR, "");
          peer.socket.close();
        };
    try (FrameServer server = new FrameServer(script);
        Http http = server.client().sharedConnections(1).open()) {
      http.user(it).get("/");
      assertThatThrownBy(() -> http.user(it).get("/"))
          .hasMessageEndingWith("(GOAWAY, INTERNAL_ERROR)");
      assertThat(server.connections).hasValue(1);
    }
  }

  /**
   * The client gives up when too many of its answers are unsent. An upload fills the socket
   * buffers, since the answers alone would take too long to fill them.
   */
  @Test
  void endsAFloodOfPings() throws Exception {
    byte[] window = ByteBuffer.allocate(4).putInt(1 << 30).array();
    Answer flood =
        (peer, stream) -> {
          peer.send(FrameServer.WINDOW_UPDATE, 0, 0, window);
          peer.send(FrameServer.WINDOW_UPDATE, 0, stream, window);
          while (true) {
            peer.send(PING, 0, 0, new byte[8]);
          }
        };
    try (FrameServer server = serving(flood);
        Http http = server.client().sharedConnections(1).open()) {
      HttpCall call = http.user(it).request().body(out -> out.write(new byte[32 << 20]), "a/b");
      assertThatThrownBy(() -> call.post("/"))
          .hasMessageContaining("failed: HTTP/2 ENHANCE_YOUR_CALM");
    }
  }

  @Test
  void holdsBackAnUploadWhoseWindowNeverOpens() throws Exception {
    AtomicLong written = new AtomicLong();
    try (FrameServer server = serving((_, _) -> {});
        Http http = server.client().sharedConnections(1).bodyTimeout(ofMillis(200)).open()) {
      assertThatThrownBy(() -> http.user(it).request().body(endless(written), "a/b").post("/"))
          .hasMessageMatching("sending to .* stalled for more than 200 ms");
      assertThat(written.get()).isLessThan(400_000);
    }
  }

  @ParameterizedTest
  @CsvSource({"413, false", "413, true", "200, true"})
  void stopsAnUploadThatIsAnsweredEarly(int status, boolean reset) throws Exception {
    Answer early =
        (peer, stream) -> {
          peer.headers(stream, END_STREAM, ":status", "" + status);
          if (reset) {
            peer.reset(stream, 0);
          }
        };
    try (FrameServer server = serving(early);
        Http http = server.client().sharedConnections(1).open()) {
      HttpCall call =
          http.user(it).request().acceptStatus(status).body(endless(new AtomicLong()), "a/b");
      assertThat(call.post("/").status()).isEqualTo(status);
    }
  }

  @Test
  void acceptsMoreThanAWindowOfTheResponseDuringAnUpload() throws Exception {
    int frames = 1024 * 1024 / MAX_FRAME;
    Answer echoing =
        (peer, stream) -> {
          peer.headers(stream, 0, ":status", "200");
          for (int i = 0; i < frames; i++) {
            peer.data(stream, 0, "x".repeat(MAX_FRAME));
          }
          while (peer.next(FrameServer.WINDOW_UPDATE).stream() != stream) {}
          peer.data(stream, END_STREAM, "y");
          peer.reset(stream, 0);
        };
    try (FrameServer server = serving(echoing);
        Http http = server.client().sharedConnections(1).open()) {
      HttpCall call = http.user(it).request().body(endless(new AtomicLong()), "a/b");
      assertThat(call.post("/").body()).hasSize(frames * MAX_FRAME + 1);
    }
  }

  @Test
  void timesOutAStalledBodyAndAWholeCall() throws Exception {
    Answer stalling = (peer, stream) -> peer.headers(stream, 0, ":status", "200");
    try (FrameServer server = serving(stalling);
        Http body = server.client().sharedConnections(1).bodyTimeout(ofMillis(50)).open();
        Http call = server.client().sharedConnections(1).callTimeout(ofMillis(50)).open()) {
      assertThatThrownBy(() -> body.user(it).get("/"))
          .hasMessageMatching("reading the body from .* stalled for more than 50 ms");
      assertThatThrownBy(() -> call.user(it).get("/"))
          .hasMessageStartingWith("call timed out after 50 ms");
    }
  }

  @Test
  void replacesAConnectionThatHasFallenSilent() throws Exception {
    Script script = peer -> peer.answer(peer.request().stream(), "connection " + peer.number);
    try (FrameServer server = new FrameServer(script);
        Http http = server.client().sharedConnections(1).firstByteTimeout(ofMillis(50)).open()) {
      http.user(it).request().timeout(ofSeconds(30)).get("/");

      assertThatThrownBy(() -> http.user(it).get("/"))
          .hasMessageMatching("waiting for the first byte from .* timed out after 50 ms");
      assertThat(server.ended.tryAcquire(30, SECONDS)).isTrue();
      assertThat(http.user(it).request().timeout(ofSeconds(30)).get("/").text())
          .isEqualTo("connection 1");
    }
  }

  @Test
  void skipsInterimResponsesAndTrailers() throws Exception {
    Answer answer =
        (peer, stream) -> {
          peer.headers(stream, 0, ":status", "103", "link", "</a>");
          peer.headers(stream, 0, ":status", "200", "a", "1", "a", "2");
          peer.data(stream, 0, "body");
          peer.headers(stream, END_STREAM, "a", "3");
        };
    try (FrameServer server = serving(answer);
        Http http = server.client().sharedConnections(1).open()) {
      Response response = http.user(it).get("/");
      assertThat(response.headers("A")).containsExactly("1", "2");
      assertThat(response.text()).isEqualTo("body");
    }
  }

  @Test
  void readsAnEmptyBodyThatEndsInAFrameOfItsOwn() throws Exception {
    Answer answer =
        (peer, stream) -> {
          peer.headers(stream, 0, ":status", "200", "content-length", "0");
          peer.ping();
          peer.data(stream, END_STREAM, "");
        };
    try (FrameServer server = serving(answer);
        Http http = server.client().sharedConnections(1).maxBody(0).open()) {
      assertThat(http.user(it).get("/").body()).isEmpty();
    }
  }

  private static FrameServer serving(Answer answer) throws IOException {
    return new FrameServer(peer -> answer.to(peer, peer.next(HEADERS).stream()));
  }

  private static BodyWriter endless(AtomicLong written) {
    return out -> {
      while (true) {
        out.write(new byte[1_000]);
        written.addAndGet(1_000);
      }
    };
  }
}
