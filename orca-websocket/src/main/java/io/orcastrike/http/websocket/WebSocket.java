package io.orcastrike.http.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.BuiltCall;
import io.orcastrike.api.internal.Formats;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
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
public final class WebSocket implements AutoCloseable {
  private final Connection connection;
  private final String subprotocol;
  private final UserSockets owner;
  private volatile Iteration iteration;
  private volatile boolean kept;
  private volatile boolean expired;
  private volatile Closeable beforeClose = () -> {};

  WebSocket(Connection connection, String subprotocol, Iteration iteration) {
    this.connection = connection;
    this.subprotocol = subprotocol;
    this.iteration = iteration;
    this.owner = UserSockets.of(iteration);
    owner.open.add(this);
    iteration.forClient().onEnd(this::closeUnlessKept);
  }

  private void closeUnlessKept() throws IOException {
    if (!kept) {
      try {
        close();
      } finally {
        expired = true;
      }
    }
  }

  private void requireCurrent() {
    if (expired && !connection.isReader()) {
      throw new IllegalStateException(
          connection.name + " was closed with its iteration; use WebSockets.keep to carry it over");
    }
  }

  /** Returns the subprotocol that the server chose, or an empty string if none was offered. */
  public String subprotocol() {
    return subprotocol;
  }

  /** Tells whether the socket is still open. Buffered messages can be awaited even if it is not. */
  public boolean isOpen() {
    return !connection.isEnded();
  }

  /** Starts a timed wait with the given step name. */
  public Step step(String name) {
    requireCurrent();
    return new Step(name);
  }

  /**
   * Sends a text message, which is counted but is no step.
   *
   * @throws WebSocketException if the socket has ended, or the server does not read in time
   */
  public void send(String text) throws IOException, InterruptedException {
    send(true, text.getBytes(UTF_8), text);
  }

  /** Sends a binary message, as {@link #send(String)}. */
  public void send(byte[] bytes) throws IOException, InterruptedException {
    send(false, bytes, bytes);
  }

  void send(boolean isText, byte[] bytes, Object shown) throws IOException, InterruptedException {
    requireCurrent();
    connection.send(isText, bytes);
    if (!connection.isReader()) {
      iteration.forClient().exchange(() -> "sent to " + connection.name + "\n" + Inbox.text(shown));
    }
  }

  /**
   * Gives matching text messages to a listener instead of the buffer, starting with those that are
   * already buffered. If several listeners match, the first one gets the message.
   */
  public void onText(Predicate<String> which, Listener<String> listener) {
    listen(String.class, which, listener);
  }

  /** Gives matching binary messages to a listener, as {@link #onText}. */
  public void onBinary(Predicate<byte[]> which, Listener<byte[]> listener) {
    listen(byte[].class, which, listener);
  }

  <M> void listen(Class<M> type, Predicate<M> which, Listener<M> listener) {
    connection.inbox.listen(
        content -> type.isInstance(content) && which.test(type.cast(content)),
        content -> {
          try {
            listener.accept(type.cast(content));
          } catch (Exception e) {
            if (e instanceof InterruptedException && !connection.isReader()) {
              Thread.currentThread().interrupt();
            }
            connection.listenerFailed(e);
          }
        });
  }

  /**
   * Closes the socket with code 1000, and waits until the server confirms it.
   *
   * @throws WebSocketException if the socket has failed and no other method has thrown for that
   */
  @Override
  public void close() throws IOException {
    if (owner.open.remove(this)) {
      try {
        beforeClose.close();
      } finally {
        connection.close();
      }
    }
    connection.reportFailure();
  }

  Connection connection() {
    return connection;
  }

  void abort() {
    owner.open.remove(this);
    connection.abort();
  }

  /** Keeps the socket open beyond this iteration, which fails if the socket does. */
  void continueIn(Iteration next) {
    kept = true;
    iteration = next;
    next.forClient().onEnd(connection::reportFailure);
  }

  void beforeClose(Closeable action) {
    beforeClose = action;
  }

  /**
   * Handles messages as they arrive, on a thread that reads many sockets. It may send, but must not
   * wait or use an iteration; {@link io.orcastrike.api.DroneContext} takes its metrics.
   *
   * @param <M> the type of the messages
   */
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
  public final class Step {
    private final String name;
    private final BuiltCall built;
    private Duration timeout = connection.settings.timeout();
    private Iteration.@Nullable Action trigger;
    private @Nullable Duration repeat;

    private Step(String name) {
      this.name = name;
      this.built = iteration.forClient().built(name);
    }

    /** Replaces the client's timeout. It counts from the start of the step. */
    public Step timeout(Duration limit) {
      timeout = Settings.requireTime("timeout", limit);
      return this;
    }

    /**
     * Adds an action that causes the message, such as an HTTP call. It runs at the start of the
     * step, and only messages that arrive from then on can match.
     */
    public Step after(Iteration.Action action) {
      Iteration.Action earlier = trigger;
      trigger =
          earlier == null
              ? action
              : () -> {
                earlier.run();
                action.run();
              };
      return this;
    }

    /** Sends a text message, and returns the first matching text that arrives afterwards. */
    public String request(String text, Predicate<String> reply) throws Exception {
      return after(() -> send(text)).await(reply);
    }

    /** Sends a binary message, and returns the first matching one that arrives afterwards. */
    public byte[] request(byte[] bytes, Predicate<byte[]> reply) throws Exception {
      return after(() -> send(bytes)).awaitBinary(reply);
    }

    /** Returns the oldest matching text. Without a trigger, a buffered one takes no time. */
    public String await(Predicate<String> wanted) throws Exception {
      return await(String.class, wanted);
    }

    /** Returns the oldest matching binary message, as {@link #await}. */
    public byte[] awaitBinary(Predicate<byte[]> wanted) throws Exception {
      return await(byte[].class, wanted);
    }

    /** Runs the trigger again at this interval while there is no match. */
    Step repeating(Duration interval) {
      repeat = interval;
      return this;
    }

    <M> M await(Class<M> type, Predicate<M> wanted) throws Exception {
      built.sent();
      Iteration current = iteration;
      return current.step(
          name,
          () -> {
            long begin = System.nanoTime();
            Inbox.Message match = take(begin, type, wanted);
            Object content = match.content();
            current
                .forClient()
                .exchange(() -> "received from " + connection.name + "\n" + Inbox.text(content));
            long now = System.nanoTime();
            current
                .forClient()
                .stepEnded(Duration.ofNanos(Math.min(now - match.arrived(), now - begin)));
            return type.cast(content);
          });
    }

    private <M> Inbox.Message take(long begin, Class<M> type, Predicate<M> wanted)
        throws Exception {
      long deadline = begin + timeout.toNanos();
      Predicate<Inbox.Message> matches =
          message ->
              (trigger == null || message.arrived() - begin >= 0)
                  && message.arrived() - deadline <= 0
                  && type.isInstance(message.content())
                  && wanted.test(type.cast(message.content()));
      do {
        if (trigger != null) {
          trigger.run();
        }
        long until = repeat == null ? deadline : System.nanoTime() + repeat.toNanos();
        Inbox.Message match =
            connection.inbox.take(matches, until - deadline < 0 ? until : deadline);
        if (match != null) {
          return match;
        }
        if (connection.isEnded()) {
          throw connection.failure();
        }
      } while (System.nanoTime() - deadline < 0);
      throw connection.inbox.timedOut(
          "wait on %s timed out after %s".formatted(connection.name, Formats.duration(timeout)));
    }
  }
}
