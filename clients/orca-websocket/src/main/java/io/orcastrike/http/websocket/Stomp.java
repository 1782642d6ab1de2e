package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Conversation;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Wait;
import io.orcastrike.api.Wait.Condition;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.api.internal.Tokens;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
@Experimental
public final class Stomp implements Conversation<StompFrame> {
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
      socket.connection().abort();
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
    ClientIteration client = ClientIteration.of(connection.state.iteration());
    headers.forEach((name, value) -> Tokens.inHeader(name, value).ifPresent(client::maskToken));
    connection.speak(new StompCodec(connection, socket.codec()));
    StompFrame connected =
        socket
            .step("STOMP connect")
            .after(() -> send("CONNECT", headers))
            .await(StompFrame.class, frame -> frame.is("CONNECTED"));
    Matcher broker = HEART_BEAT.matcher(connected.header("heart-beat").orElse("0,0"));
    if (!broker.matches()) {
      throw new ProtocolException(
          connection.state.name() + " sent an invalid STOMP heart-beat header");
    }
    Duration outgoing = agreed(own.group(1), broker.group(2));
    if (outgoing.isPositive()) {
      connection.channel.sendEvery(outgoing, new byte[] {'\n'});
    }
    Duration incoming = agreed(own.group(2), broker.group(1));
    if (incoming.isPositive()) {
      connection.limitSilence("STOMP heartbeat", incoming.multipliedBy(MISSED));
    }
  }

  private static Duration agreed(String own, String broker) {
    long first = Long.parseLong(own);
    long second = Long.parseLong(broker);
    return Duration.ofMillis(first == 0 || second == 0 ? 0 : Math.max(first, second));
  }

  @Override
  public boolean isOpen() {
    return socket.isOpen();
  }

  /** {@inheritDoc} Listeners still get their messages. */
  @Override
  public void hold() throws IOException, InterruptedException {
    socket.hold();
  }

  @Override
  @CheckReturnValue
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
    StompFrame frame = new StompFrame("SEND", all, body, socket.codec());
    socket.send(isText, StompCodec.encode(frame), frame);
  }

  private void send(String command, Map<String, String> headers)
      throws IOException, InterruptedException {
    StompFrame frame = new StompFrame(command, headers, EMPTY, socket.codec());
    socket.send(true, StompCodec.encode(frame), frame);
  }

  /**
   * Sends an object {@linkplain WebSocket#toJson as JSON}, by default as {@code application/json}.
   */
  public void sendJson(String destination, Object value, String... headers)
      throws IOException, InterruptedException {
    Stream<String> all =
        Stream.concat(Stream.of("content-type", "application/json"), Stream.of(headers));
    send(destination, socket.toJson(value), all.toArray(String[]::new));
  }

  /**
   * Tells the broker that a message was consumed.
   *
   * @throws IllegalArgumentException if the broker expects no acknowledgment for it
   */
  public void ack(StompFrame message, String... headers) throws IOException, InterruptedException {
    send("ACK", headers(headers, "id", ackId(message)));
  }

  /** Tells the broker that a message was not consumed; otherwise as {@link #ack}. */
  public void nack(StompFrame message, String... headers) throws IOException, InterruptedException {
    send("NACK", headers(headers, "id", ackId(message)));
  }

  private static String ackId(StompFrame message) {
    String id = message.headers().get("ack");
    if (id == null) {
      throw new IllegalArgumentException(
          "the message has no ack header; subscribe with \"ack\", \"client-individual\", on a"
              + " broker that supports it");
    }
    return id;
  }

  /** Gives matching messages to a listener, as {@link WebSocket#onText} does. */
  public void onMessage(
      Condition<? super StompFrame> which, WebSocket.Listener<StompFrame> listener) {
    socket.listen(StompFrame.class, frame -> frame.is("MESSAGE") && which.test(frame), listener);
  }

  /**
   * Sends {@code DISCONNECT}, and waits until the broker confirms it or hangs up; otherwise as
   * {@link WebSocket#close}. An {@code ERROR} frame still fails the session.
   */
  @Override
  public void close() throws IOException {
    socket.close();
  }

  WebSocket socket() {
    return socket;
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
  @Experimental
  public final class Step implements Wait<StompFrame> {
    private final WebSocket.Step step;

    private Step(WebSocket.Step step) {
      this.step = step;
    }

    @Override
    public Step timeout(Duration limit) {
      step.timeout(limit);
      return this;
    }

    @Override
    public Step after(Iteration.Action trigger) {
      step.after(trigger);
      return this;
    }

    /** Returns the oldest matching message of any subscription. */
    @Override
    public StompFrame await(Condition<? super StompFrame> wanted) throws Exception {
      return step.await(StompFrame.class, frame -> frame.is("MESSAGE") && wanted.test(frame));
    }

    /** Sends a text, and returns the first matching message that arrives afterwards. */
    public StompFrame request(
        String destination, String body, Condition<? super StompFrame> reply, String... headers)
        throws Exception {
      step.after(() -> send(destination, body, headers));
      return await(reply);
    }

    /** Sends an object as {@link Stomp#sendJson} does; otherwise as {@link #request}. */
    public StompFrame requestJson(
        String destination, Object value, Condition<? super StompFrame> reply, String... headers)
        throws Exception {
      String text = socket.toJson(value); // outside the step's timing
      step.after(() -> sendJson(destination, text, headers));
      return await(reply);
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
          .await(StompFrame.class, frame -> frame.isReceipt(receipt));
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
        Condition<? super StompFrame> isProbe,
        String... headers)
        throws Exception {
      String id = Stomp.this.subscribe(destination, headers);
      Condition<StompFrame> arrived =
          frame -> id.equals(frame.headers().get("subscription")) && isProbe.test(frame);
      step.repeating(PROBE_INTERVAL);
      after(probe).await(arrived);
      onMessage(arrived, _ -> {});
      return id;
    }
  }
}
