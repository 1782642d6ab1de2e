package io.orcastrike.http.websocket;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientContext;
import io.orcastrike.api.client.JoinGuard;
import io.orcastrike.api.internal.WaitTimes;
import io.orcastrike.api.internal.conversation.UserConversations;
import io.orcastrike.http.HttpCall;
import io.orcastrike.http.HttpUser;
import io.orcastrike.http.Response;
import io.orcastrike.http2.internal.NettyEngine;
import io.orcastrike.http2.internal.WebSocketChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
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
 * <p>Reports and counters call its connections {@code websocket}, with or without STOMP.
 *
 * <p>Safe for use by many threads.
 */
@Experimental
public final class WebSockets implements AutoCloseable {
  private final Settings settings;
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final NettyEngine engine = new NettyEngine();
  private volatile boolean closed;

  private WebSockets(Settings settings) {
    this.settings = settings;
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
   * and the HTTP client's headers, timeouts, proxy, TLS and JSON settings. A header {@code
   * Sec-WebSocket-Protocol} offers subprotocols ahead of those of this client.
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
    Handshake upgrade = new Handshake(settings, withoutQuery(path));
    WebSocketChannel channel = null;
    try {
      Response response = handshake.streaming(upgrade).get(upgrade.httpAddress(path), values);
      Handshake.Result agreed = upgrade.result();
      if (agreed == null) { // the call accepted an error status
        throw new IOException(
            "handshake of WebSocket %s was rejected".formatted(withoutQuery(path)));
      }
      channel =
          WebSocketChannel.open(
              engine, agreed.transport(), agreed.deflate(), settings.maxMessage());
      Connection connection =
          new Connection(
              agreed.name(), upgrade.mask(), channel, settings, agreed.iteration(), connections);
      connection.start();
      if (closed) {
        connection.abort();
      }
      return new WebSocket(connection, agreed.subprotocol(), response.jsonCodec());
    } finally {
      Handshake.Result unwanted = upgrade.result();
      if (channel == null && unwanted != null) {
        unwanted.transport().release();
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
   * @throws WebSocketException if the socket was lost unnoticed; the next call opens a new one
   * @throws Exception what the opener threw; the sockets that it opened are closed with the
   *     iteration
   */
  public WebSocket keep(Iteration iteration, String name, Callable<WebSocket> opener)
      throws Exception {
    return UserConversations.keep(
        iteration, new Key(this, name, false), opener, socket -> socket.connection().state);
  }

  /** Returns a STOMP session that the user keeps across iterations, as {@link #keep} does. */
  public Stomp keepStomp(Iteration iteration, String name, Callable<Stomp> opener)
      throws Exception {
    return UserConversations.keep(
        iteration, new Key(this, name, true), opener, stomp -> stomp.socket().connection().state);
  }

  /** Closes all sockets at once, which is no loss. Waiting or sending threads get an exception. */
  @Override
  public void close() {
    closed = true;
    connections.forEach(Connection::abort);
    engine.close();
  }

  private record Key(WebSockets client, String name, boolean isStomp) {}

  /**
   * A builder for a client. Its settings apply to each socket.
   *
   * <p>Used by one thread. Methods throw {@link IllegalArgumentException} for invalid values.
   */
  @Experimental
  public static final class Builder {
    private List<String> subprotocols = List.of();
    private final Set<Integer> closeCodes = new HashSet<>();
    private boolean compression;
    private Duration timeout = WaitTimes.DEFAULT_TIMEOUT;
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

    /**
     * Adds close codes with which the server may end a socket without it counting as lost. By
     * default, that is only 1000, and none in a STOMP session.
     *
     * @param codes 1000 to 4999. 1005 stands for a close frame without a code. 1006, a connection
     *     that ends without a close frame, cannot be accepted
     */
    public Builder acceptCloseCodes(int... codes) {
      for (int code : codes) {
        if (code < 1000 || code > 4999 || code == WebSocketChannel.LOST) {
          throw new IllegalArgumentException(
              "close code must be 1000 to 4999 and not 1006, was " + code);
        }
        closeCodes.add(code);
      }
      return this;
    }

    /** Offers permessage-deflate, as browsers do. It takes about 300 KB for each socket. */
    public Builder compression() {
      compression = true;
      return this;
    }

    /**
     * Limits each wait, each send that has to wait, and the closing handshake. The default is 30 s.
     */
    public Builder timeout(Duration limit) {
      timeout = WaitTimes.requireTime("timeout", limit);
      return this;
    }

    /**
     * Sends pings in the background. A socket fails if nothing arrives for the interval plus the
     * timeout. By default, pings are only answered, as in browsers.
     */
    public Builder pingEvery(Duration interval) {
      pingInterval = WaitTimes.requireTime("ping interval", interval);
      return this;
    }

    /** Limits the size of a received message, after decompression. The default is 4 MiB. */
    public Builder maxMessage(int bytes) {
      requirePositive("maxMessage", bytes);
      maxMessage = bytes;
      return this;
    }

    /**
     * Limits the messages that no wait has taken. Beyond either limit, a socket drops and counts
     * its oldest messages, once a wait in progress has tested them. The defaults are 1,000 messages
     * and 16 MiB. If as much is waiting for listeners, reading pauses.
     */
    public Builder buffer(int messages, long bytes) {
      requirePositive("buffered messages", messages);
      requirePositive("buffered bytes", bytes);
      bufferMessages = messages;
      bufferBytes = bytes;
      return this;
    }

    /**
     * Returns the client. The drone watches its event loops, and closes it at the end of the run.
     */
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
              bufferBytes,
              Set.copyOf(closeCodes),
              new JoinGuard(drone.parameters()));
      WebSockets client = drone.closeAtEnd(new WebSockets(settings));
      WebSocketChannel.warmUp(client.engine);
      client.engine.eventLoops().forEach(ClientContext.of(drone)::watchEventLoop);
      return client;
    }

    private static void requirePositive(String name, long value) {
      if (value < 1) {
        throw new IllegalArgumentException("%s must be >= 1, was %s".formatted(name, value));
      }
    }
  }
}
