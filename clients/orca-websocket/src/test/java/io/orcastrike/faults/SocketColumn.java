package io.orcastrike.faults;

import static org.eclipse.jetty.websocket.api.Callback.NOOP;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.http.websocket.WebSocket;
import io.orcastrike.http.websocket.WebSockets;
import java.time.Duration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;

/**
 * A message and its reply, on a new WebSocket whose handshake has the token. Public, since Jetty
 * calls the sockets by reflection.
 */
public final class SocketColumn extends JettyColumn {
  private final ServerWebSocketContainer upgrades = ServerWebSocketContainer.ensure(jetty);
  private WebSockets sockets;

  SocketColumn() {
    super(false);
  }

  @Override
  public void prepare(DroneContext drone, int port, Duration timeout) {
    super.prepare(drone, port, timeout);
    sockets = WebSockets.builder().open(drone);
  }

  @Override
  public void call(Iteration it, String request) throws Exception {
    try (WebSocket socket =
        sockets.open(http.user(it).step("open").header(TOKEN, token(it)), "/" + request)) {
      socket.step(request).timeout(timeout).request(request, _ -> true);
    }
  }

  @Override
  void serve(String name, Request request, Response response, Callback done) {
    upgrades.upgrade((_, _, _) -> new Peer(), request, response, done);
  }

  @Override
  public String toString() {
    return "WebSocket";
  }

  /** The server's side of a socket. */
  public final class Peer implements Session.Listener.AutoDemanding {
    private volatile Session session;

    @Override
    public void onWebSocketOpen(Session opened) {
      session = opened;
    }

    @Override
    public void onWebSocketText(String request) {
      try {
        switch (service.call(request)) {
          case ANSWER -> session.sendText("ok", NOOP);
          case FAIL -> session.close(1011, "failed", NOOP);
          case NEVER_ANSWER -> {}
          case CUT -> {
            session.sendPartialText("o", false, NOOP);
            session.disconnect();
          }
          case DIE -> die();
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void onWebSocketError(Throwable cause) {} // the close follows
  }
}
