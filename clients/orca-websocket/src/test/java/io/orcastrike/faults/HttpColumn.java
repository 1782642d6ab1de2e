package io.orcastrike.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Iteration;
import io.orcastrike.http.AccessToken;
import io.orcastrike.http.Grant;
import io.orcastrike.http.HttpCheck;
import java.io.IOException;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** HTTP/1.1 or HTTP/2. */
final class HttpColumn extends JettyColumn {
  private HttpColumn(boolean isHttp2) {
    super(isHttp2);
  }

  static Column http1() {
    return new HttpColumn(false);
  }

  static Column http2() {
    return new HttpColumn(true);
  }

  /** Sends a GET, since the client may retry that, which could hide a fault. */
  @Override
  public void call(Iteration it, String request) throws Exception {
    http.user(it)
        .step(request)
        .header(TOKEN, token(it))
        .require(HttpCheck.status(200))
        .get("/" + request);
  }

  @Override
  AccessToken token(Iteration it) {
    return http.token(it, "login", (user, refresh) -> Grant.of(user.step("login").post("/login")));
  }

  @Override
  void serve(String name, Request request, Response response, Callback done) throws Exception {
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
