package io.orcastrike.http.internal.wire;

import io.orcastrike.http.internal.socket.TimeoutWatcher;
import io.orcastrike.http.internal.socket.TlsSocket;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections of an HTTP/2 pool, in the same way as those for HTTP/1.1.
 *
 * <p>Safe for use by many threads.
 */
public final class Http2Connector {
  /** Holds a connection only while it is being opened. */
  private final ConnectionPool opening;

  private final boolean spreads;

  Http2Connector(ConnectionPool opening, boolean spreads) {
    this.opening = opening;
    this.spreads = spreads;
  }

  public Origin origin() {
    return opening.origin();
  }

  public WireSettings settings() {
    return opening.settings();
  }

  /** Returns the maximum number of connections. */
  public int limit() {
    return opening.limit();
  }

  /** Tells whether another connection is preferred to a second stream on a busy one. */
  public boolean spreads() {
    return spreads;
  }

  public TimeoutWatcher watcher() {
    return opening.client().watcher();
  }

  /**
   * Connects, through a tunnel if there is a proxy, and performs the TLS handshake if any.
   *
   * @throws NotOfferedException if the server does not choose h2 in the handshake
   */
  public Transport open(PhaseTimings timings) throws IOException {
    HttpConnection connection = new ConnectionOpener(opening, timings, true).run();
    Transport transport = connection.transport();
    if (transport.tls() != null && !"h2".equals(transport.tls().protocol())) {
      connection.close();
      opening.forget(connection);
      throw notOffered();
    }
    opening.detach(connection);
    return transport;
  }

  /** Aborts the connections that are being opened. */
  public void close() {
    opening.close();
  }

  public IOException closedException() {
    return opening.closedException();
  }

  public NotOfferedException notOffered() {
    return new NotOfferedException(
        "%s does not speak HTTP/2 (%s); enable it on the server, or remove http2()"
            .formatted(
                origin(),
                origin().secure()
                    ? "it did not choose h2 in the TLS handshake"
                    : "its answer to the cleartext preface was not HTTP/2"));
  }

  /**
   * An open connection.
   *
   * @param tls the established session; null for cleartext
   * @param unread cleartext that was already read from the channel
   * @param idleClock knows how long the connect took
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Transport(
      SocketChannel channel, @Nullable TlsSocket tls, byte[] unread, IdleClock idleClock) {
    /** Closes the channel and frees the session. */
    public void release() {
      try (channel) {
        if (tls != null) {
          tls.abort();
        }
      } catch (IOException _) {
        // it is of no use either way
      }
    }
  }

  /** Thrown when a server speaks only HTTP/1.1. It has not processed the request. */
  public static final class NotOfferedException extends IOException {
    private static final long serialVersionUID = 1;

    private NotOfferedException(String message) {
      super(message);
    }
  }
}
