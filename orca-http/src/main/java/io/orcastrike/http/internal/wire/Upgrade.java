package io.orcastrike.http.internal.wire;

import io.orcastrike.api.Iteration;
import java.io.IOException;
import java.util.List;

/**
 * A switch to another protocol (RFC 9110, section 7.8). A call whose body reader implements this
 * asks for the switch, and the reader takes over the connection.
 */
public interface Upgrade {
  /** Returns the request's additional header names, each followed by its value. */
  List<String> fields();

  /**
   * Receives the final response within the call's step, unless its status has failed the call. If
   * the status is 101, its body is a {@link Switched}.
   */
  void accept(WireResponse response, Iteration iteration) throws IOException;

  /** The empty body of a 101 response. Its connection is closed unless it is taken. */
  final class Switched extends WireResponse.Body {
    private final HttpConnection connection;
    private boolean taken;

    Switched(HttpConnection connection) {
      this.connection = connection;
    }

    /** Returns the connection in blocking mode. The caller releases it. */
    public Http2Connector.Transport take() {
      taken = true;
      return connection.detach();
    }

    @Override
    protected long left() {
      return 0;
    }

    @Override
    protected boolean isEnded() {
      return true;
    }

    @Override
    protected void release(boolean keepsConnection) {
      if (!taken) {
        connection.done(false);
      }
    }

    @Override
    public int read(byte[] into, int at, int length) {
      return -1;
    }
  }
}
