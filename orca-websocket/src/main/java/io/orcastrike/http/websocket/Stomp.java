package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Iteration;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A STOMP 1.2 session over a WebSocket, which it owns. Messages are buffered and awaited as on a
 * {@link WebSocket}. An {@code ERROR} frame ends the session with a {@link WebSocketException}.
 *
 * <pre>{@code
 * try (Stomp stomp = Stomp.connect(sockets.open(user, "/ws"))) {
 *   stomp.subscribe("/user/queue/quotes");
 *   stomp.step("quote").request("/app/quote", "ACME", frame -> frame.text().contains("ACME"));
 * }
 * }</pre>
 *
 * <p>Headers are given as names, each followed by its value.
 *
 * <p>Safe for use by many threads that the iteration starts.
 */
public final class Stomp implements AutoCloseable {
  private static final Pattern HEART_BEAT = Pattern.compile(" *(\\d{1,9}) *, *(\\d{1,9}) *");
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(200);

  /** How many heartbeat intervals the broker may be silent for, as in Spring's client. */
  private static final int MISSED = 3;

  private static final byte[] EMPTY = {};

  private final WebSocket socket;
  private final AtomicLong ids = new AtomicLong();

  private Stomp(WebSocket socket) {
    this.socket = socket;
  }

  /**
   * Connects as the step {@code STOMP connect}, and closes the socket if that fails. Heartbeats are
   * then sent in the background, and the session fails if the broker misses three of its own.
   *
   * @param headers such as {@code login}, {@code passcode} or {@code Authorization}. By default,
   *     {@code host} is {@code /} and {@code heart-beat} is {@code 10000,10000} (milliseconds)
   * @throws Exception as a {@link WebSocket.Step} does
   */
  public static Stomp connect(WebSocket socket, String... headers) throws Exception {
    Stomp stomp = new Stomp(socket);
    try {
      stomp.handshake(
          headers(headers, "accept-version", "1.2", "host", "/", "heart-beat", "10000,10000"));
      return stomp;
    } catch (Exception e) {
      socket.abort();
      throw e;
    }
  }

  private void handshake(Map<String, String> headers) throws Exception {
    Matcher own = HEART_BEAT.matcher(headers.getOrDefault("heart-beat", ""));
    if (!own.matches()) {
      throw new IllegalArgumentException(
          "heart-beat must be milliseconds such as 10000,10000, was " + headers.get("heart-beat"));
    }
    Connection connection = socket.connection();
    connection.receiveWith(new StompCodec(connection));
    StompFrame connected =
        socket
            .step("STOMP connect")
            .after(() -> send("CONNECT", headers))
            .await(StompFrame.class, frame -> frame.is("CONNECTED"));
    Matcher broker = HEART_BEAT.matcher(connected.header("heart-beat").orElse("0,0"));
    if (!broker.matches()) {
      throw new ProtocolException(connection.name + " sent an invalid STOMP heart-beat header");
    }
    connection.keepAlive(
        new Heartbeat(
            "STOMP heartbeat",
            agreed(own.group(1), broker.group(2)),
            () -> FrameCodec.frame(true, new byte[] {'\n'}),
            agreed(own.group(2), broker.group(1)).multipliedBy(MISSED)));
    connection.inSession = true;
    socket.beforeClose(this::disconnect);
  }

  private static Duration agreed(String own, String broker) {
    long first = Long.parseLong(own);
    long second = Long.parseLong(broker);
    return Duration.ofMillis(first == 0 || second == 0 ? 0 : Math.max(first, second));
  }

  /** Starts a timed wait with the given step name. */
  public Step step(String name) {
    return new Step(socket.step(name));
  }

  /**
   * Subscribes without waiting. A broker may handle later frames first; the {@code subscribe}
   * methods of {@link Step} wait until the subscription is active.
   *
   * @return the id of the subscription
   */
  public String subscribe(String destination, String... headers)
      throws IOException, InterruptedException {
    Map<String, String> all = headers(headers, "id", nextId(), "destination", destination);
    send("SUBSCRIBE", all);
    return all.getOrDefault("id", "");
  }

  /** Ends the subscription with the given id. */
  public void unsubscribe(String id) throws IOException, InterruptedException {
    send("UNSUBSCRIBE", Map.of("id", id));
  }

  /** Sends a text, which is counted but is no step. */
  public void send(String destination, String body, String... headers)
      throws IOException, InterruptedException {
    send(true, destination, body.getBytes(UTF_8), headers);
  }

  /** Sends bytes in a binary message. */
  public void send(String destination, byte[] body, String... headers)
      throws IOException, InterruptedException {
    send(false, destination, body, headers);
  }

  private void send(boolean isText, String destination, byte[] body, String[] headers)
      throws IOException, InterruptedException {
    Map<String, String> all = headers(headers, "destination", destination);
    all.put("content-length", Integer.toString(body.length));
    StompFrame frame = new StompFrame("SEND", all, body);
    socket.send(isText, StompCodec.encode(frame), frame);
  }

  private void send(String command, Map<String, String> headers)
      throws IOException, InterruptedException {
    StompFrame frame = new StompFrame(command, headers, EMPTY);
    socket.send(true, StompCodec.encode(frame), frame);
  }

  /** Gives matching messages to a listener, as {@link WebSocket#onText} does. */
  public void onMessage(Predicate<StompFrame> which, WebSocket.Listener<StompFrame> listener) {
    socket.listen(StompFrame.class, frame -> frame.is("MESSAGE") && which.test(frame), listener);
  }

  /** Disconnects, and closes the socket as {@link WebSocket#close} does. */
  @Override
  public void close() throws IOException {
    socket.close();
  }

  WebSocket socket() {
    return socket;
  }

  /** Waits for the receipt, after which the broker has read all earlier frames. */
  private void disconnect() throws IOException {
    Connection connection = socket.connection();
    connection.inSession = false;
    if (connection.isEnded() || connection.isReader()) {
      return;
    }
    String id = nextId();
    try {
      socket.listen(StompFrame.class, frame -> frame.is("MESSAGE"), frame -> {});
      connection.send(
          true, StompCodec.encode(new StompFrame("DISCONNECT", Map.of("receipt", id), EMPTY)));
      Inbox.Message receipt =
          connection.inbox.take(
              message -> message.content() instanceof StompFrame frame && isReceipt(frame, id),
              System.nanoTime() + connection.settings.timeout().toNanos());
      if (receipt == null) {
        connection.reportFailure();
        throw new WebSocketException(
            connection.name + " did not confirm STOMP DISCONNECT, so earlier frames may be lost",
            0,
            "");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isReceipt(StompFrame frame, String id) {
    return frame.is("RECEIPT") && id.equals(frame.headers().get("receipt-id"));
  }

  private String nextId() {
    return "orca-" + ids.incrementAndGet();
  }

  private static Map<String, String> headers(String[] given, String... defaults) {
    if (given.length % 2 != 0) {
      throw new IllegalArgumentException(
          "headers must be pairs of name and value, but %s strings were given"
              .formatted(given.length));
    }
    Map<String, String> all = new LinkedHashMap<>();
    for (String[] pairs : new String[][] {defaults, given}) {
      for (int i = 0; i < pairs.length; i += 2) {
        all.put(pairs[i], pairs[i + 1]);
      }
    }
    return all;
  }

  /**
   * A wait for one frame, which is timed and fails as a {@link WebSocket.Step} does.
   *
   * <p>Used by one thread, once.
   */
  public final class Step {
    private final WebSocket.Step step;

    private Step(WebSocket.Step step) {
      this.step = step;
    }

    /** Replaces the client's timeout, as {@link WebSocket.Step#timeout}. */
    public Step timeout(Duration limit) {
      step.timeout(limit);
      return this;
    }

    /** Adds an action that causes the message, as {@link WebSocket.Step#after}. */
    public Step after(Iteration.Action action) {
      step.after(action);
      return this;
    }

    /** Returns the oldest matching message of any subscription. */
    public StompFrame await(Predicate<StompFrame> wanted) throws Exception {
      return step.await(StompFrame.class, frame -> frame.is("MESSAGE") && wanted.test(frame));
    }

    /** Sends a text, and returns the first matching message that arrives afterwards. */
    public StompFrame request(
        String destination, String body, Predicate<StompFrame> reply, String... headers)
        throws Exception {
      return after(() -> send(destination, body, headers)).await(reply);
    }

    /**
     * Subscribes and waits for the broker's receipt. Spring's simple broker sends none; use {@link
     * #subscribeAndProbe} there.
     *
     * @return the id of the subscription
     */
    public String subscribe(String destination, String... headers) throws Exception {
      String receipt = nextId();
      Map<String, String> all = headers(headers, "id", receipt, "destination", destination);
      all.put("receipt", receipt);
      step.after(() -> send("SUBSCRIBE", all))
          .await(StompFrame.class, frame -> isReceipt(frame, receipt));
      return all.getOrDefault("id", receipt);
    }

    /**
     * Subscribes, and runs a probe every 200 ms until its message arrives on the subscription.
     *
     * @param probe causes a message to the destination
     * @param isProbe recognizes the probes of all users; the subscription discards them from then
     *     on
     * @return the id of the subscription
     */
    public String subscribeAndProbe(
        String destination,
        Iteration.Action probe,
        Predicate<StompFrame> isProbe,
        String... headers)
        throws Exception {
      String id = Stomp.this.subscribe(destination, headers);
      Predicate<StompFrame> arrived =
          frame -> id.equals(frame.headers().get("subscription")) && isProbe.test(frame);
      step.repeating(PROBE_INTERVAL);
      after(probe).await(arrived);
      onMessage(arrived, frame -> {});
      return id;
    }
  }
}
