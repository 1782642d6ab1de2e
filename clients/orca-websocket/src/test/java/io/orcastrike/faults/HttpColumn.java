package io.orcastrike.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.AccessToken;
import io.orcastrike.http.Grant;
import io.orcastrike.http.HttpCall;
import io.orcastrike.http.HttpCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** HTTP/1.1 or HTTP/2. */
final class HttpColumn extends JettyColumn {
  private final Set<Connection> used = ConcurrentHashMap.newKeySet();

  private HttpColumn(boolean isHttp2) {
    super(isHttp2);
  }

  static Column http1() {
    return new HttpColumn(false);
  }

  static Column http2() {
    return new HttpColumn(true);
  }

  @Override
  public boolean has(Behaviour row) {
    return row == Behaviour.DROPS_WRITES || super.has(row);
  }

  /** Sends a GET if it can, since the client may retry that, which could hide a fault. */
  @Override
  public void call(Iteration it, String request) throws Exception {
    HttpCall call =
        http.user(it).step(request).header(TOKEN, token(it)).require(HttpCheck.status(200));
    if (service.dropsWrites() && request.equals("pay")) {
      it.pause(Duration.ofMillis(1_100)); // so that the connection is idle
      call.post("/pay");
    } else {
      call.get("/" + request);
    }
  }

  @Override
  AccessToken token(Iteration it) {
    return http.token(it, "login", (user, _) -> Grant.of(user.step("login").post("/login")));
  }

  @Override
  void serve(String name, Request request, Response response, Callback done) throws Exception {
    Connection connection = request.getConnectionMetaData().getConnection();
    if (!used.add(connection) && request.getMethod().equals("POST")) {
      service.workInVain();
      connection.getEndPoint().close();
      done.failed(new IOException("dropped"));
      return;
    }
    switch (service.call(name)) {
      case ANSWER -> Content.Sink.write(response, true, "ok", done);
      case FAIL -> Response.writeError(request, response, done, 500);
      case NEVER_ANSWER -> {}
      case CUT -> {
        Content.Sink.write(response, false, UTF_8.encode("o"));
        done.failed(new IOException("cut"));
      }
      case DIE -> die();
    }
  }

  @Override
  public String toString() {
    return isHttp2 ? "HTTP/2" : "HTTP/1.1";
  }
}
