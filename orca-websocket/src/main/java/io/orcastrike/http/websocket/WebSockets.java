package io.orcastrike.http.websocket;

import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtension;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.http.HttpCall;
import io.orcastrike.http.HttpUser;
import io.orcastrike.http.internal.socket.PollerPool;
import io.orcastrike.http.internal.wire.Http2Connector;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The WebSocket client of one drone. Open it in {@code prepare}; the drone closes it.
 *
 * <pre>{@code
 * sockets = WebSockets.builder().open(drone);
 * ...
 * try (WebSocket chat = sockets.open(http.user(it), "/chat")) {
 *   chat.step("greet").request("hello", text -> text.contains("hello"));
 * }
 * }</pre>
 *
 * <p>It adds to the counters {@code websocket messages sent}, {@code websocket messages received},
 * {@code websocket connections failed} and {@code websocket reconnects}.
 *
 * <p>Safe for use by many threads.
 */
public final class WebSockets implements AutoCloseable {
  /** How often heartbeats and the deadlines of writes are checked. */
  static final Duration TICK = Duration.ofMillis(100);

  private final Settings settings;
  private final DroneContext drone;
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final PollerPool pollers = new PollerPool();
  private final Thread timer;
  private volatile boolean closed;

  private WebSockets(Settings settings, DroneContext drone) {
    this.settings = settings;
    this.drone = drone;
    // Netty keeps stack traces and, before Java 24, the access control context of the thread that
    // initializes it. Those of a new virtual thread hold none of a test's classes.
    CompletableFuture.runAsync(
            () -> new FrameCodec(null, null, 1, new ArrayDeque<>()).close(),
            Thread::startVirtualThread)
        .join();
    this.timer = Thread.ofPlatform().daemon().name("orca-websocket timer").start(this::watch);
  }

  /** Starts building a client. */
  public static Builder builder() {
    return new Builder();
  }

  /**
   * Opens a socket as the step {@code open <path>}; see {@link #open(HttpCall, String, Object...)}.
   */
  public WebSocket open(HttpUser user, String path, Object... values)
      throws IOException, InterruptedException {
    return open(user.step("open " + withoutQuery(path)), path, values);
  }

  /**
   * Opens a socket. The handshake is an HTTP/1.1 call on a new connection, with the user's cookies
   * and the HTTP client's headers, timeouts, proxy and TLS settings.
   *
   * @param handshake a call that has not been sent, such as {@code user.step("join").bearer(token)}
   * @param path as for {@link HttpCall#send}, or a {@code ws://} or {@code wss://} URL
   * @return the socket, for use in this iteration; the caller closes it
   * @throws IOException if the server cannot be reached or rejects the handshake
   */
  public WebSocket open(HttpCall handshake, String path, Object... values)
      throws IOException, InterruptedException {
    if (closed) {
      throw new IOException("the WebSocket client is closed");
    }
    boolean isUrl = path.startsWith("ws://") || path.startsWith("wss://");
    Handshake upgrade = new Handshake(this, settings, withoutQuery(path));
    boolean opened = false;
    try {
      handshake.streaming(upgrade).get(isUrl ? "http" + path.substring(2) : path, values);
      WebSocket socket = upgrade.socket();
      if (socket == null) { // the call accepted an error status
        throw new IOException(
            "handshake of WebSocket %s was rejected".formatted(withoutQuery(path)));
      }
      opened = true;
      return socket;
    } finally {
      WebSocket unwanted = upgrade.socket();
      if (!opened && unwanted != null) {
        unwanted.abort();
      }
    }
  }

  private static String withoutQuery(String path) {
    int query = path.indexOf('?');
    return query < 0 ? path : path.substring(0, query);
  }

  /**
   * Returns a socket that the user keeps across iterations, and that is closed when the user ends.
   * Call this in each iteration that uses the socket.
   *
   * @param name tells the user's sockets apart
   * @param opener opens and prepares the socket: on first use, and again after it has ended
   * @throws WebSocketException if the socket has failed unnoticed; the next call opens a new one
   * @throws Exception what the opener threw; the sockets that it opened are then closed
   */
  public WebSocket keep(Iteration iteration, String name, Callable<WebSocket> opener)
      throws Exception {
    return UserSockets.of(iteration)
        .keep(iteration, new Key(this, name, false), opener, Function.identity());
  }

  /** Returns a STOMP session that the user keeps across iterations, as {@link #keep} does. */
  public Stomp keepStomp(Iteration iteration, String name, Callable<Stomp> opener)
      throws Exception {
    return UserSockets.of(iteration)
        .keep(iteration, new Key(this, name, true), opener, Stomp::socket);
  }

  /** Closes all sockets at once. Waiting or sending threads get an exception. */
  @Override
  public void close() {
    closed = true;
    connections.forEach(Connection::abort);
    pollers.close();
    LockSupport.unpark(timer);
    try {
      timer.join(Duration.ofSeconds(5).toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // it ends by itself
    }
  }

  Connection start(
      String name, Http2Connector.Transport transport, @Nullable WebSocketExtension deflate) {
    Connection connection = new Connection(name, transport, deflate, settings, drone, pollers);
    connection.start();
    connections.add(connection);
    if (closed) {
      connection.abort();
    }
    return connection;
  }

  private void watch() {
    while (!closed) {
      long now = System.nanoTime();
      connections.removeIf(connection -> !connection.tick(now));
      LockSupport.parkNanos(TICK.toNanos());
    }
  }

  private record Key(WebSockets client, String name, boolean isStomp) {}

  /**
   * A builder for a client. Its settings apply to each socket.
   *
   * <p>Used by one thread. Methods throw {@link IllegalArgumentException} for invalid values.
   */
  public static final class Builder {
    private List<String> subprotocols = List.of();
    private boolean compression;
    private Duration timeout = Duration.ofSeconds(30);
    private @Nullable Duration pingInterval;
    private int maxMessage = 4 << 20;
    private int bufferMessages = 1_000;
    private long bufferBytes = 16 << 20;

    private Builder() {}

    /** Offers subprotocols, best first. The handshake fails unless the server chooses one. */
    public Builder subprotocols(String... names) {
      for (String name : names) {
        if (!name.matches("[\\w!#$%&'*+.^`|~-]+")) {
          throw new IllegalArgumentException(
              "subprotocol must be a single name such as v12.stomp, was \"%s\"".formatted(name));
        }
      }
      subprotocols = List.of(names);
      return this;
    }

    /** Offers permessage-deflate, as browsers do. It takes about 300 KB for each socket. */
    public Builder compression() {
      compression = true;
      return this;
    }

    /** Limits each wait, each stalled write and the closing handshake. The default is 30 s. */
    public Builder timeout(Duration limit) {
      timeout = Settings.requireTime("timeout", limit);
      return this;
    }

    /**
     * Sends pings in the background, at most ten per second. A socket fails if nothing arrives for
     * the interval plus the timeout. By default, pings are only answered, as in browsers.
     */
    public Builder pingEvery(Duration interval) {
      pingInterval = Settings.requireTime("ping interval", interval);
      return this;
    }

    /** Limits the size of a received message, after decompression. The default is 4 MiB. */
    public Builder maxMessage(int bytes) {
      requirePositive("maxMessage", bytes);
      maxMessage = bytes;
      return this;
    }

    /**
     * Limits the messages that no wait has taken. A socket fails if it exceeds either limit. The
     * defaults are 1,000 messages and 16 MiB.
     */
    public Builder buffer(int messages, long bytes) {
      requirePositive("buffered messages", messages);
      requirePositive("buffered bytes", bytes);
      bufferMessages = messages;
      bufferBytes = bytes;
      return this;
    }

    /** Returns the client. The drone counts its messages, and closes it at the end of the run. */
    public WebSockets open(DroneContext drone) {
      Objects.requireNonNull(drone, "drone");
      Settings settings =
          new Settings(
              subprotocols,
              compression,
              timeout,
              pingInterval,
              maxMessage,
              bufferMessages,
              bufferBytes);
      return drone.closeAtEnd(new WebSockets(settings, drone));
    }

    private static void requirePositive(String name, long value) {
      if (value < 1) {
        throw new IllegalArgumentException("%s must be >= 1, was %s".formatted(name, value));
      }
    }
  }
}
