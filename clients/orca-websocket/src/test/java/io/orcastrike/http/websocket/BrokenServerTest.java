package io.orcastrike.http.websocket;

import static io.orcastrike.fixtures.Await.until;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.http.Http;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.Inflater;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A server that sends given bytes together with its handshake, and then neither reads nor writes.
 */
@Tag("slow")
class BrokenServerTest {
  private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final List<Socket> accepted = new CopyOnWriteArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private String headers = "";

  BrokenServerTest() throws IOException {}

  @AfterEach
  void stop() throws IOException {
    listener.close();
    for (Socket each : accepted) {
      each.close();
    }
  }

  private String serve(String hex) {
    Thread.startVirtualThread(new FutureTask<>(() -> answer(hex)));
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  private Socket answer(String hex) throws Exception {
    Socket socket = listener.accept();
    accepted.add(socket);
    String request = head(socket);
    if (request.startsWith("CONNECT")) {
      socket.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(ISO_8859_1));
      request = head(socket);
    }
    String key =
        request.replaceAll("(?s).*Key: (\\S+).*", "$1") + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    byte[] hash = MessageDigest.getInstance("SHA-1").digest(key.getBytes(ISO_8859_1));
    String reply =
        "HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: "
            + Base64.getEncoder().encodeToString(hash)
            + headers
            + "\r\n\r\n"
            + new String(HexFormat.of().parseHex(hex), ISO_8859_1);
    socket.getOutputStream().write(reply.getBytes(ISO_8859_1));
    return socket;
  }

  private static String text(String payload) {
    return "\201" + (char) payload.length() + payload;
  }

  private String head(Socket socket) throws IOException {
    StringBuilder head = new StringBuilder();
    for (int next; head.indexOf("\r\n\r\n") < 0 && (next = socket.getInputStream().read()) >= 0; ) {
      head.append((char) next);
    }
    requests.add(head.toString());
    return head.toString();
  }

  @Test
  void joinsFragmentsThatCameWithTheHandshake() throws Exception {
    // "Hel", a ping and "lo", from RFC 6455, section 5.7
    try (Client client = new Client(serve("010348656c" + "890548656c6c6f" + "80026c6f"))) {
      assertThat(client.open("/").step("x").await(_ -> true)).isEqualTo("Hello");
    }
  }

  @Test
  void tunnelsThroughProxy() throws Exception {
    try (Client client = new Client("http://127.0.0.1:9");
        Http proxied =
            Http.to("http://chat.example")
                .connectionsPerUser(6)
                .proxy(serve("810161"))
                .withoutKeepAlive()
                .open()) {
      client.sockets.open(proxied.user(client.iteration), "/x").step("x").await("a"::equals);
      assertThat(requests.getFirst()).startsWith("CONNECT chat.example:80 ");
      assertThat(requests.getLast()).startsWith("GET /x ").doesNotContain("close");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "8102c328, invalid frame",
    "0101618001c3, invalid frame",
    "8103eda080, invalid frame",
    "8300, invalid frame",
    "c10161, invalid frame",
    "800161, invalid frame",
    "827f0000000100000000, exceeds",
    "8800, code 1005"
  })
  void rejectsInvalidFrames(String hex, String error) throws Exception {
    try (Client client = new Client(serve(hex));
        WebSocket socket = client.open("/")) {
      assertThatThrownBy(() -> socket.step("x").await(_ -> true)).hasMessageContaining(error);
    }
  }

  @Test
  void acceptsAReplacementCharacterThatIsSplitBetweenFrames() throws Exception {
    try (Client client = new Client(serve("0102efbf8001bd" + "880203e8"));
        WebSocket socket = client.open("/")) {
      assertThat(socket.step("x").await(_ -> true)).isEqualTo("\uFFFD");
    }
  }

  /** A few compressed bytes can be megabytes of such frames, for each user. */
  @Test
  void dropsFramesBeyondFullBuffer() throws Exception {
    try (Client client = new Client(serve("810161".repeat(9)), WebSockets.builder().buffer(1, 9))) {
      WebSocket socket = client.open("/");
      until(() -> client.iteration.counters().getOrDefault("websocket messages dropped", 0L) == 8);

      assertThat(socket.isOpen()).isTrue();
      assertThat(client.iteration.counters()).containsEntry("websocket messages received", 9L);
    }
  }

  @Test
  void limitsWriteToServerThatDoesNotRead() throws Exception {
    try (Client client = new Client(serve(""), WebSockets.builder().timeout(ofMillis(200)));
        WebSocket socket = client.open("/")) {
      assertThatThrownBy(() -> socket.send(new byte[32 << 20]))
          .hasMessageContaining("the server does not read")
          .hasCauseInstanceOf(TimeoutException.class);
    }
  }

  @Test
  void losesSocketInsteadOfPilingUpHeartbeats() throws Exception {
    try (Client client = new Client(serve(""), WebSockets.builder().timeout(ofMillis(200)))) {
      WebSocket socket = client.open("/");
      String large = "x".repeat(32 << 20);
      AtomicInteger made = new AtomicInteger();
      socket.sendEvery(ofMillis(1), () -> large + made.incrementAndGet());
      Client.awaitEnd(socket);

      assertThatThrownBy(socket::close).hasMessageContaining("the server does not read");
      assertThat(made).hasValue(1);
    }
  }

  @Test
  void limitsClosingHandshake() throws Exception {
    try (Client client = new Client(serve(""), WebSockets.builder().timeout(ofMillis(100)))) {
      assertThatThrownBy(client.open("/")::close)
          .hasMessageContaining("did not answer the close frame")
          .hasCauseInstanceOf(TimeoutException.class);
    }
  }

  @Test
  void sendsPingsAndNoticesSilence() throws Exception {
    WebSockets.Builder builder =
        WebSockets.builder().pingEvery(ofMillis(100)).timeout(ofMillis(300));
    try (Client client = new Client(serve(""), builder)) {
      WebSocket socket = client.open("/");
      Client.awaitEnd(socket);
      assertThatThrownBy(socket::close)
          .hasMessageContaining("no pong or message for 400 ms")
          .hasCauseInstanceOf(TimeoutException.class);
    }
  }

  @Test
  void noticesMissingStompHeartbeatsAndJoinsSplitFrames() throws Exception {
    try (Client client = new Client(serve(""))) {
      WebSocket socket = client.open("/");
      FutureTask<Stomp> connect =
          new FutureTask<>(() -> Stomp.connect(socket, "heart-beat", "0,100"));
      Thread.startVirtualThread(connect);
      Socket broker = accepted.getFirst();
      assertThat(broker.getInputStream().read()).isEqualTo(0x81);
      String frames =
          text("CONNECTED\r\nheart-beat:100,0\n\n\0\nMESSAGE\na:b\\cc\na:d\ncontent-")
              + text("length:3\n\nx\0y\0");
      broker.getOutputStream().write(frames.getBytes(ISO_8859_1));
      Stomp stomp = connect.get();
      StompFrame frame = stomp.step("x").await(_ -> true);
      assertThat(frame.header("a")).hasValue("b:c");
      assertThat(frame.text()).isEqualTo("x\0y");
      assertThatThrownBy(() -> stomp.step("y").await(_ -> true))
          .hasMessageContaining("no STOMP heartbeat or message for 300 ms");
    }
  }

  @Test
  void readsStompFramesThatArriveByteByByte() throws Exception {
    String body = "x\0".repeat(10_000);
    String frames = "\r\n\nMESSAGE\ncontent-length:20000\n\n" + body + "\0\nMESSAGE\n\nlast\0";
    StringBuilder split = new StringBuilder();
    frames.chars().forEach(each -> split.append(text(Character.toString(each))));
    try (Client client = new Client(serve(""))) {
      Stomp stomp = connected(client);
      accepted.getFirst().getOutputStream().write(split.toString().getBytes(ISO_8859_1));
      assertThat(stomp.step("x").await(_ -> true).text()).isEqualTo(body);
      assertThat(stomp.step("y").await(_ -> true).text()).isEqualTo("last");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "MESSAGE|content-length:1||xy, longer than its content-length",
    "MESSAGE|content-length:-1||, invalid content-length",
    "MESSAGE|a||, header without a colon",
    "MESSAGE||0123456789012345678901234567890123456789, exceeds 50 bytes"
  })
  void rejectsInvalidStompFrames(String frame, String error) throws Exception {
    try (Client client = new Client(serve(""), WebSockets.builder().maxMessage(50))) {
      Stomp stomp = connected(client);
      String sent = text(frame.replace('|', '\n')) + text("more");
      accepted.getFirst().getOutputStream().write(sent.getBytes(ISO_8859_1));
      assertThatThrownBy(() -> stomp.step("x").await(_ -> true)).hasMessageContaining(error);
    }
  }

  @Test
  @Tag("machine") // the messages must arrive before the wait for the answer is over
  void blamesListenerThatKeepsTheAnswerToCloseFromBeingRead() throws Exception {
    WebSockets.Builder builder = WebSockets.builder().buffer(1, 9).timeout(ofMillis(1_000));
    try (Client client = new Client(serve(""), builder)) {
      WebSocket socket = client.open("/");
      socket.onText(_ -> true, _ -> new CountDownLatch(1).await());
      FutureTask<?> close =
          new FutureTask<>(
              () ->
                  assertThatThrownBy(socket::close)
                      .hasMessageContaining("listeners did not finish"));
      Thread.startVirtualThread(close);
      read(0x88);
      accepted.getFirst().getOutputStream().write(HexFormat.of().parseHex("810161810161"));
      close.get();
      assertThat(client.iteration.lostConnections()).isEmpty();
    }
  }

  @Test
  void blamesListenerThatIsStuckWhileClosing() throws Exception {
    WebSockets.Builder builder = WebSockets.builder().buffer(1, 9).timeout(ofMillis(300));
    try (Client client = new Client(serve(""), builder)) {
      WebSocket socket = client.open("/");
      Semaphore turns = new Semaphore(0);
      socket.onText(_ -> true, _ -> turns.acquire());
      accepted.getFirst().getOutputStream().write(HexFormat.of().parseHex("810161"));
      until(socket.connection().listeners::isPaused);
      FutureTask<?> close =
          new FutureTask<>(
              () ->
                  assertThatThrownBy(socket::close)
                      .hasMessageContaining("listeners did not finish"));
      Thread closing = Thread.ofPlatform().start(close);
      until(() -> closing.getState() == Thread.State.TIMED_WAITING || close.isDone());

      // The listener lets the close frame go out, and is then stuck on a message behind it.
      socket.connection().onMessage("b", 1, System.nanoTime());
      turns.release();

      read(0x88);
      close.get();
      assertThat(client.iteration.lostConnections()).isEmpty();
    }
  }

  @Test
  void countsLossThatWaitsBehindFailingListener() throws Exception {
    try (Client client = new Client(serve(""))) {
      WebSocket socket = client.open("/");
      socket.onText(
          _ -> true,
          _ -> {
            while (!socket.connection().isEnded()) {
              Thread.yield();
            }
            throw new IllegalStateException("broken listener");
          });
      accepted.getFirst().getOutputStream().write(HexFormat.of().parseHex("810161880203f3"));
      assertThatThrownBy(socket::hold).hasMessageContaining("broken listener");
      assertThat(client.iteration.lostConnections()).containsExactly("close code 1011");
    }
  }

  @Test
  void countsNoLossForFailureOfTheClient() throws Exception {
    try (Client client = new Client(serve(""))) {
      WebSocket socket = client.open("/");
      socket.connection().onError(new OutOfMemoryError("Cannot reserve direct buffer memory"));
      assertThatThrownBy(socket::hold).hasCauseInstanceOf(OutOfMemoryError.class);
      assertThat(client.iteration.lostConnections()).isEmpty();
    }
  }

  @Test
  void waitsForTheReceiptOfSubscription() throws Exception {
    try (Client client = new Client(serve(""))) {
      Stomp stomp = connected(client);
      Socket broker = accepted.getFirst();
      byte[] receipt = text("RECEIPT\nreceipt-id:orca-1\n\n\0").getBytes(ISO_8859_1);
      assertThat(
              stomp.step("a").after(() -> broker.getOutputStream().write(receipt)).subscribe("/a"))
          .isEqualTo("orca-1");
      assertThatThrownBy(() -> stomp.step("b").timeout(ofMillis(50)).subscribe("/b"))
          .hasMessageContaining("timed out");
    }
  }

  @Test
  void failsSessionThatTheBrokerClosesNormally() throws Exception {
    try (Client client = new Client(serve(""))) {
      Stomp stomp = connected(client);
      accepted.getFirst().getOutputStream().write(HexFormat.of().parseHex("880203e8"));
      Client.awaitEnd(stomp.socket());
      assertThatThrownBy(stomp::close).hasMessageContaining("closed by the server with code 1000");
    }
  }

  @Test
  void acceptsCloseInPlaceOfTheReceiptForDisconnect() throws Exception {
    try (Client client = new Client(serve(""))) {
      Stomp stomp = connected(client);
      Socket broker = accepted.getFirst();
      FutureTask<?> close =
          new FutureTask<>(
              () -> {
                stomp.close();
                return true;
              });
      Thread.startVirtualThread(close);
      assertThat(broker.getInputStream().read()).isEqualTo(0x81);
      broker.getOutputStream().write(HexFormat.of().parseHex("880203e8"));
      assertThat(close.get()).isEqualTo(true);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void acceptsHangingUpAsTheAnswerToLastMessage(boolean isText) throws Exception {
    try (Client client = new Client(serve(""))) {
      WebSocket socket = client.open("/");
      FutureTask<String> server =
          new FutureTask<>(
              () -> {
                String frames = read(isText ? 0x81 : 0x82) + read(0x88);
                accepted.getFirst().close();
                return frames;
              });
      Thread.startVirtualThread(server);
      if (isText) {
        socket.sendAndClose("bye");
      } else {
        socket.sendAndClose("bye".getBytes(ISO_8859_1));
      }

      assertThat(server.get()).isEqualTo("bye\3\350");
      assertThat(client.iteration.lostConnections()).isEmpty();
      assertThat(client.transcript().getLast()).endsWith("bye");
    }
  }

  @Test
  void reportsLossThatPrecedesLastMessage() throws Exception {
    try (Client client = new Client(serve("880203f3"))) {
      WebSocket socket = client.open("/");
      Client.awaitEnd(socket);

      assertThatThrownBy(() -> socket.sendAndClose("bye")).hasMessageContaining("code 1011");
    }
  }

  @Test
  void acknowledgesMessagesAndSendsJson() throws Exception {
    try (Client client = new Client(serve(""))) {
      Stomp stomp = connected(client);
      accepted
          .getFirst()
          .getOutputStream()
          .write(
              (text("MESSAGE\n\nnot JSON\0") + text("MESSAGE\nack:a7\n\n{\"n\":1}\0"))
                  .getBytes(ISO_8859_1));
      StompFrame frame = stomp.step("x").await(each -> each.json("/n", int.class) == 1);
      stomp.ack(frame);
      stomp.nack(frame, "requeue", "false");
      stomp.sendJson("/a", Map.of("n", 2));
      assertThat(read(0x81)).isEqualTo("ACK\nid:a7\n\n\0");
      assertThat(read(0x81)).isEqualTo("NACK\nid:a7\nrequeue:false\n\n\0");
      assertThat(read(0x81)).contains("content-type:application/json\n").endsWith("{\"n\":2}\0");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sendsCloseFrameWhenRunIsStopped(boolean interrupts) throws Exception {
    try (Client client = new Client(serve(""))) {
      WebSocket socket = client.open("/");
      if (interrupts) {
        Thread.currentThread().interrupt();
        socket.close();
        assertThat(Thread.interrupted()).isTrue();
      } else {
        client.sockets.close();
      }
      assertThat(read(0x88)).isEqualTo("\3\350");
      assertThat(client.iteration.lostConnections()).isEmpty();
    }
  }

  /** Random bytes shrink only by references to their repetition. */
  @ParameterizedTest
  @CsvSource({"100, true", "1025, false"})
  void compressesWithinTheWindowThatTheServerChose(int period, boolean shrinks) throws Exception {
    headers = "\r\nSec-WebSocket-Extensions: permessage-deflate; client_max_window_bits=10";
    byte[] noise = new byte[period];
    new Random(1).nextBytes(noise);
    byte[] message = new String(noise, ISO_8859_1).repeat(3).getBytes(ISO_8859_1);
    Inflater inflater = new Inflater(true);
    try (Client client = new Client(serve(""), WebSockets.builder().compression())) {
      WebSocket socket = client.open("/");
      for (int i = 0; i < 5; i++) {
        socket.send(message);
        String packed = read(0xc2);
        assertThat(packed.length() < message.length).isEqualTo(shrinks);
        inflater.setInput((packed + "\0\0\377\377").getBytes(ISO_8859_1));
        byte[] plain = new byte[message.length + 1];
        assertThat(inflater.inflate(plain)).isEqualTo(message.length);
        assertThat(plain).startsWith(message);
      }
    } finally {
      inflater.end();
    }
  }

  @Test
  void namesServerThatSpeaksOnlyHttp2() throws Exception {
    try (Client client = new Client("http://127.0.0.1:" + listener.getLocalPort())) {
      FutureTask<WebSocket> open = new FutureTask<>(() -> client.open("/"));
      Thread.startVirtualThread(open);
      accepted.add(listener.accept());
      accepted.getFirst().getOutputStream().write(HexFormat.of().parseHex("000000040000000000"));
      assertThatThrownBy(open::get).hasMessageContaining("speaks only HTTP/2");
    }
  }

  /** Returns the payload of the client's next frame, which has less than 64 KiB. */
  private String read(int firstByte) throws IOException {
    DataInputStream in = new DataInputStream(accepted.getFirst().getInputStream());
    assertThat(in.read()).isEqualTo(firstByte);
    int length = in.read() & 0x7f;
    byte[] payload = new byte[length == 126 ? in.readUnsignedShort() : length];
    byte[] mask = in.readNBytes(4);
    in.readFully(payload);
    for (int i = 0; i < payload.length; i++) {
      payload[i] ^= mask[i % 4];
    }
    return new String(payload, ISO_8859_1);
  }

  private Stomp connected(Client client) throws Exception {
    WebSocket socket = client.open("/");
    FutureTask<Stomp> connect = new FutureTask<>(() -> Stomp.connect(socket));
    Thread.startVirtualThread(connect);
    Socket broker = accepted.getFirst();
    assertThat(read(0x81)).startsWith("CONNECT");
    broker.getOutputStream().write(text("CONNECTED\n\n\0").getBytes(ISO_8859_1));
    return connect.get();
  }

  @Test
  void masksTheTokenOfTheHandshakeInMessagesAndInTheCloseReason() throws Exception {
    String token = HexFormat.of().formatHex("hush-7".getBytes(ISO_8859_1));
    try (Client client = new Client(serve("8106" + token + "88080fa1" + token))) {
      WebSocket socket = client.sockets.open(client.user.request().bearer("hush-7"), "/");

      assertThat(socket.step("echo").await(_ -> true)).isEqualTo("hush-7");
      assertThatThrownBy(() -> socket.parse("[\"hush-7\"]").json("/id", int.class))
          .hasMessageEndingWith("[\"***\"]");
      assertThatThrownBy(() -> socket.step("more").await(_ -> true))
          .hasMessageContaining("code 4001: ***");
      assertThat(client.transcript()).noneMatch(text -> text.contains("hush"));
    }
  }

  @Test
  void masksTheTokensOfTheFirstAndLatestMessagesInTheCloseReason() throws Exception {
    try (Client client = new Client(serve(""))) {
      WebSocket socket = client.open("/");
      for (int i = 10; i <= 30; i++) {
        socket.send("{\"token\": \"hush-" + i + "\"}");
      }
      socket.connection().onClose(4001, "neither hush-10 nor hush-30");

      assertThatThrownBy(() -> socket.step("more").await(_ -> true))
          .hasMessageContaining("code 4001: neither *** nor ***");
    }
  }

  @Test
  void closesSocketWithItsIteration() throws Exception {
    try (Client client = new Client(serve("880203f3"))) {
      WebSocket socket = client.open("/");
      Client.awaitEnd(socket);
      assertThatThrownBy(client.iteration::close).cause().hasMessageContaining("code 1011");
      assertThatThrownBy(() -> socket.step("x")).hasMessageContaining("keep(...)");
    }
  }
}
