package io.orcastrike.http.internal.wire;

import java.io.IOException;

/**
 * Opens a new HTTP/1.1 connection for each upgrade, which no connection limit applies to.
 *
 * @param opening holds a connection only until it is handed over or closed
 */
record UpgradePool(ConnectionPool opening) implements Connections.Pool {
  @Override
  public WireResponse exchange(WireRequest request, PhaseTimings timings) throws IOException {
    HttpConnection connection = new ConnectionOpener(opening, timings, false).tunneled().run();
    WireResponse response = new WireExchange(connection, request, timings).run();
    response.last();
    return response;
  }

  @Override
  public void retire() {
    // it keeps no connection
  }

  @Override
  public void close() {
    opening.close();
  }
}
