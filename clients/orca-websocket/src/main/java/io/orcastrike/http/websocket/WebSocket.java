package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Conversation;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Wait;
import io.orcastrike.api.Wait.Condition;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.api.internal.conversation.MessageWait;
import io.orcastrike.http.InvalidJsonException;
import io.orcastrike.http.JsonCodec;
import io.orcastrike.http.JsonText;
import io.orcastrike.http.internal.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * An open WebSocket. Messages are buffered from the handshake on, each with its arrival time. A
 * wait takes the oldest match and leaves the rest. Pings are answered in the background.
 *
 * <p>It is closed with the iteration that opened it, unless {@link WebSockets#keep} carries it
 * over.
 *
 * <p>Safe for use by many threads that the iteration starts.
 */
@Experimental
public final class WebSocket implements Conversation<String> {
  private static final int SHOWN_BYTES = 64;

  private final Connection connection;
  private final String subprotocol;
  private final JsonCodec codec;

  WebSocket(Connection connection, String subprotocol, JsonCodec codec) {
    this.connection = connection;
    this.subprotocol = subprotocol;
    this.codec = codec;
  }

  /** Returns the subprotocol that the server chose, or an empty string if none was offered. */
  public String subprotocol() {
    return subprotocol;
  }

  @Override
  public boolean isOpen() {
    return connection.state.isOpen();
  }

  @Override
  @CheckReturnValue
  public Step step(String name) {
    return new Step(name);
  }

  /** {@inheritDoc} Listeners still get their messages. */
  @Override
  public void hold() throws IOException, InterruptedException {
    connection.state.hold();
  }

  /**
   * Sends a text message, which is counted but is no step. This waits only if about 64 KiB are
   * unsent.
   *
   * @throws IOException if the socket has ended, or the server does not read in time
   */
  public void send(String text) throws IOException, InterruptedException {
    send(true, text.getBytes(UTF_8), text);
  }

  /** Sends a binary message, as {@link #send(String)}. */
  public void send(byte[] bytes) throws IOException, InterruptedException {
    byte[] copy = bytes.clone();
    send(false, copy, copy);
  }

  void send(boolean isText, byte[] bytes, Object shown) throws IOException, InterruptedException {
    Iteration iteration = caller();
    if (isText) {
      connection
          .settings
          .guard()
          .check(
              iteration == null ? null : ClientIteration.of(iteration),
              () -> new String(bytes, UTF_8),
              "message");
    }
    connection.send(isText, bytes);
    showSent(iteration, shown);
  }

  /** Returns the iteration that calls, or null in a listener. */
  private @Nullable Iteration caller() {
    return connection.listeners.isCurrentThread() ? null : connection.state.iteration();
  }

  private void showSent(@Nullable Iteration iteration, Object shown) {
    if (iteration != null) {
      ClientIteration.of(iteration)
          .exchange(
              () ->
                  "sent to " + connection.state.name() + "\n" + connection.mask.apply(show(shown)));
    }
  }

  /**
   * Sends a text message in the background, such as a heartbeat: after each interval, until the
   * socket ends. The messages are counted, but are no steps. One is skipped if the previous one is
   * still waiting, and the socket is lost if the server does not read in time, as with {@link
   * #send(String)}.
   *
   * <p>Call this in the opener of {@link WebSockets#keep}, so that a socket that replaces this one
   * sends the message too.
   *
   * @throws IllegalArgumentException if the interval is not positive
   * @throws IllegalStateException if this socket already sends a message at an interval
   */
  public void sendEvery(Duration interval, String text) {
    connection.settings.guard().check(null, () -> text, "message");
    byte[] bytes = text.getBytes(UTF_8);
    connection.sendEvery(interval, true, () -> bytes);
  }

  /** Sends a binary message, as {@link #sendEvery(Duration, String)}. */
  public void sendEvery(Duration interval, byte[] bytes) {
    byte[] copy = bytes.clone();
    connection.sendEvery(interval, false, () -> copy);
  }

  /**
   * Sends a text that may change each time, as {@link #sendEvery(Duration, String)}.
   *
   * @param text runs as one of the socket's {@linkplain Listener listeners}, and never at the same
   *     time as another. An exception fails the socket
   */
  public void sendEvery(Duration interval, Callable<String> text) {
    connection.sendEvery(interval, true, () -> text.call().getBytes(UTF_8));
  }

  /** Sends an object {@linkplain #toJson as JSON}, in a text message. */
  public void sendJson(Object value) throws IOException, InterruptedException {
    send(toJson(value));
  }

  /**
   * Returns an object as {@link io.orcastrike.http.HttpCall#json(Object)} would send it. A string
   * is taken to be JSON already.
   *
   * @throws IllegalArgumentException if it cannot be written as JSON
   */
  public String toJson(Object value) {
    return value instanceof CharSequence text
        ? text.toString()
        : new String(Json.of(value, each -> codec.write(each).getBytes(UTF_8)), UTF_8);
  }

  /** Returns a message, or a part of one, for reading as JSON. It is checked only when read. */
  public JsonText parse(String text) {
    return new JsonText(codec, connection.mask) {
      @Override
      public String text() {
        return text;
      }

      @Override
      public String toString() {
        return text;
      }
    };
  }

  /** Shows a message. Bytes are percent-encoded, a form in which secrets are still masked. */
  static String show(Object content) {
    if (!(content instanceof byte[] bytes)) {
      return content.toString();
    }
    StringBuilder text =
        new StringBuilder(String.format(Locale.ROOT, "(%,d bytes of binary data) ", bytes.length));
    for (int i = 0; i < Math.min(bytes.length, SHOWN_BYTES); i++) {
      boolean isPlain = bytes[i] >= ' ' && bytes[i] <= '~' && bytes[i] != '%';
      text.append(
          isPlain ? Character.toString(bytes[i]) : String.format(Locale.ROOT, "%%%02X", bytes[i]));
    }
    return text + (bytes.length > SHOWN_BYTES ? "…" : "");
  }

  /**
   * Gives matching text messages to a listener instead of the buffer, starting with those that are
   * already buffered. If several listeners match, the first one gets the message.
   */
  public void onText(Condition<? super String> which, Listener<String> listener) {
    listen(String.class, which, listener);
  }

  /** Gives matching binary messages to a listener, as {@link #onText}. */
  public void onBinary(Condition<? super byte[]> which, Listener<byte[]> listener) {
    listen(byte[].class, which, listener);
  }

  <M> void listen(Class<M> type, Condition<? super M> which, Listener<M> listener) {
    connection.listeners.add(only(type, which), content -> listener.accept(type.cast(content)));
  }

  private static <M> Condition<Object> only(Class<M> type, Condition<? super M> wanted) {
    return content -> {
      try {
        return type.isInstance(content) && wanted.test(type.cast(content));
      } catch (InvalidJsonException e) {
        if (Json.isNonJsonMessage(e, body(content))) {
          return false;
        }
        throw e;
      }
    };
  }

  private static byte[] body(Object content) {
    return switch (content) {
      case byte[] bytes -> bytes;
      case StompFrame frame -> frame.body();
      default -> content.toString().getBytes(UTF_8);
    };
  }

  /**
   * Closes the socket with code 1000, and waits until the server has answered or hung up, and the
   * listeners have got all messages. An interrupted thread does not wait.
   *
   * @throws WebSocketException if that times out, or if the socket was lost and no other method has
   *     thrown for that
   */
  @Override
  public void close() throws IOException {
    connection.state.close();
  }

  /**
   * Closes the socket as {@link #close} does, with a last text message before the close frame. A
   * server that answers the message by hanging up causes no loss. If the socket has already ended,
   * nothing is sent.
   */
  public void sendAndClose(String text) throws IOException {
    connection.settings.guard().check(null, () -> text, "message");
    sendAndClose(true, text.getBytes(UTF_8), text);
  }

  /** Closes with a binary message, such as MQTT's DISCONNECT, as {@link #sendAndClose(String)}. */
  public void sendAndClose(byte[] bytes) throws IOException {
    byte[] copy = bytes.clone();
    sendAndClose(false, copy, copy);
  }

  private void sendAndClose(boolean isText, byte[] bytes, Object shown) throws IOException {
    if (isOpen()) {
      showSent(caller(), shown);
      connection.endWith(isText, bytes);
    }
    close();
  }

  Connection connection() {
    return connection;
  }

  JsonCodec codec() {
    return codec;
  }

  /**
   * Handles a socket's messages one by one, in order, on a virtual thread. While it runs, later
   * messages reach neither listeners nor waits. It may send, but must not use an iteration; {@link
   * io.orcastrike.api.DroneContext} takes its metrics.
   *
   * @param <M> the type of the messages
   */
  @Experimental
  @FunctionalInterface
  public interface Listener<M> {
    /** Handles a message. An exception fails the socket. */
    void accept(M message) throws Exception;
  }

  /**
   * A wait for one message. The step ends when the message arrived, not when the user woke up.
   *
   * <p>A wait throws {@link TimeoutException} if nothing matches in time, {@link
   * WebSocketException} if the socket ends first, and whatever its trigger or condition throws.
   *
   * <p>Used by one thread, once.
   */
  @Experimental
  public final class Step implements Wait<String> {
    private final MessageWait<Object> wait;

    private Step(String name) {
      wait =
          new MessageWait<>(connection.state, name, message -> connection.mask.apply(show(message)))
              .timeout(connection.settings.timeout());
    }

    @Override
    public Step timeout(Duration limit) {
      wait.timeout(limit);
      return this;
    }

    @Override
    public Step after(Iteration.Action trigger) {
      wait.after(trigger);
      return this;
    }

    /** Sends a text message, and returns the first matching text that arrives afterwards. */
    public String request(String text, Condition<? super String> reply) throws Exception {
      return after(() -> send(text)).await(reply);
    }

    /** Sends a binary message, and returns the first matching one that arrives afterwards. */
    public byte[] request(byte[] bytes, Condition<? super byte[]> reply) throws Exception {
      return after(() -> send(bytes)).awaitBinary(reply);
    }

    /** Sends an object as JSON, and awaits the reply as {@link #awaitJson} does. */
    public JsonText requestJson(Object value, Condition<? super JsonText> reply) throws Exception {
      String text = toJson(value); // outside the step's timing
      return after(() -> send(text)).awaitJson(reply);
    }

    @Override
    public String await(Condition<? super String> wanted) throws Exception {
      return await(String.class, wanted);
    }

    <M> M await(Class<M> type, Condition<? super M> wanted) throws Exception {
      return type.cast(wait.await(only(type, wanted)));
    }

    /**
     * Returns the oldest matching text. One that the condition cannot read because it is not JSON
     * does not match.
     */
    public JsonText awaitJson(Condition<? super JsonText> wanted) throws Exception {
      return parse(await(text -> wanted.test(parse(text))));
    }

    /** Returns the oldest matching binary message. */
    public byte[] awaitBinary(Condition<? super byte[]> wanted) throws Exception {
      return await(byte[].class, wanted);
    }

    /** Runs the trigger again at this interval while there is no match. */
    void repeating(Duration interval) {
      wait.repeating(interval);
    }
  }
}
