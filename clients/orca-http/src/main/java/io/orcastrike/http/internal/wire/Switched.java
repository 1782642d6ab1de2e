package io.orcastrike.http.internal.wire;

import io.orcastrike.http.internal.socket.Expirable;

/** The empty body of a 101 response. Its connection is closed unless it is taken. */
public final class Switched extends WireResponse.Body {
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
  protected Expirable operation() {
    return connection;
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
  protected int receive(byte[] into, int at, int length) {
    return -1;
  }
}
