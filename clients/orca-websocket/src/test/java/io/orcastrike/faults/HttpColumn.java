package io.orcastrike.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.http.AccessToken;
import io.orcastrike.http.Grant;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpBuilder;
import io.orcastrike.http.HttpCheck;
import java.io.IOException;
import java.time.Duration;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;

/** HTTP/1.1 or HTTP/2, against a Jetty that speaks only that version. */
final class HttpColumn implements Column {
  private final boolean isHttp2;
  private final Server jetty = new Server();
  private final ServerConnector connector;
  private Http http;

  private HttpColumn(boolean isHttp2) {
    this.isHttp2 = isHttp2;
    this.connector =
        new ServerConnector(
            jetty,
            1,
            1,
            isHttp2 ? new HTTP2CServerConnectionFactory() : new HttpConnectionFactory());
  }

  static Column http1() {
    return new HttpColumn(false);
  }

  static Column http2() {
    return new HttpColumn(true);
  }

  @Override
  public int start(Service service) throws Exception {
    connector.setHost("127.0.0.1");
    jetty.addConnector(connector);
    jetty.setHandler(new Shop(service));
    jetty.start();
    try (Http first =
        client(connector.getLocalPort()).open()) { // a cold server would be a slow one
      Grant.of(first.unmeasured().post("/login"));
    }
    return connector.getLocalPort();
  }

  @Override
  public void prepare(DroneContext drone, int port, Duration timeout) {
    http = client(port).firstByteTimeout(timeout).open(drone);
  }

  private HttpBuilder client(int port) {
    HttpBuilder client = Http.to("http://127.0.0.1:" + port).connectionsPerUser(1);
    return isHttp2 ? client.http2() : client;
  }

  /** Sends a GET, since the client may retry that, which could hide a fault. */
  @Override
  public void call(Iteration it, String request) throws Exception {
    http.user(it)
        .step(request)
        .header("X-Token", token(it))
        .require(HttpCheck.status(200))
        .get("/" + request);
  }

  @Override
  public void forgetLogin(Iteration it) {
    token(it).forget();
  }

  private AccessToken token(Iteration it) {
    return http.token(it, "login", (user, refresh) -> Grant.of(user.step("login").post("/login")));
  }

  @Override
  public void stop() throws Exception {
    jetty.stop();
  }

  @Override
  public String toString() {
    return isHttp2 ? "HTTP/2" : "HTTP/1.1";
  }

  private final class Shop extends Handler.Abstract {
    private final Service service;

    Shop(Service service) {
      this.service = service;
    }

    @Override
    public boolean handle(Request request, Response response, Callback done) throws Exception {
      String name = request.getHttpURI().getPath().substring(1);
      if (name.equals("login")) {
        Content.Sink.write(response, true, grant(), done);
        return true;
      }
      switch (service.call(name, request.getHeaders().get("X-Token"))) {
        case ANSWER -> Content.Sink.write(response, true, "ok", done);
        case FAIL -> Response.writeError(request, response, done, 500);
        case REJECT_TOKEN -> {
          response.setStatus(401);
          done.succeeded();
        }
        case NEVER_ANSWER -> {}
        case CUT -> {
          Content.Sink.write(response, false, UTF_8.encode("o"));
          done.failed(new IOException("cut"));
        }
        case DIE -> {
          connector.close();
          connector.getConnectedEndPoints().forEach(EndPoint::close);
        }
      }
      return true;
    }

    private String grant() {
      String expiry =
          service.statedLifetime().map(time -> ", \"expires_in\": " + time.toSeconds()).orElse("");
      return "{\"access_token\": \"%s\"%s}".formatted(service.logIn(), expiry);
    }
  }
}
