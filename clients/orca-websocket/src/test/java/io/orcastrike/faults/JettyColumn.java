package io.orcastrike.faults;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.http.AccessToken;
import io.orcastrike.http.Grant;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpBuilder;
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

/** A protocol that begins with an HTTP request, against a Jetty that speaks one version of HTTP. */
abstract class JettyColumn implements Column {
  static final String TOKEN = "X-Token";

  final boolean isHttp2;
  final Server jetty = new Server();
  Service service;
  Http http;
  Duration timeout;
  private final ServerConnector connector;
  private String login;

  JettyColumn(boolean isHttp2) {
    this.isHttp2 = isHttp2;
    this.connector =
        new ServerConnector(
            jetty,
            1,
            1,
            isHttp2 ? new HTTP2CServerConnectionFactory() : new HttpConnectionFactory());
  }

  /** Serves a request whose token is valid. */
  abstract void serve(String name, Request request, Response response, Callback done)
      throws Exception;

  @Override
  public int start(Service service) throws Exception {
    this.service = service;
    connector.setHost("127.0.0.1");
    jetty.addConnector(connector);
    jetty.setHandler(new Shop());
    jetty.start();
    int port = connector.getLocalPort();
    login = "http://127.0.0.1:" + port + "/login";
    return port;
  }

  @Override
  public void prepare(DroneContext drone, int port, Duration timeout) {
    this.timeout = timeout;
    http = client(port).firstByteTimeout(timeout).open(drone);
  }

  private HttpBuilder client(int port) {
    HttpBuilder client = Http.to("http://127.0.0.1:" + port).connectionsPerUser(1);
    return isHttp2 ? client.http2() : client;
  }

  @Override
  public String unauthorized() {
    return "401";
  }

  @Override
  public void forgetLogin(Iteration it) {
    token(it).forget();
  }

  /** The login also works if the service is down from the start, so that the protocol is tried. */
  AccessToken token(Iteration it) {
    return http.token(it, "login", (_, _) -> Grant.of(http.unmeasured().post(login)));
  }

  void die() {
    connector.close();
    connector.getConnectedEndPoints().forEach(EndPoint::close);
  }

  @Override
  public void stop() throws Exception {
    jetty.stop();
  }

  private final class Shop extends Handler.Abstract {
    @Override
    public boolean handle(Request request, Response response, Callback done) throws Exception {
      String name = request.getHttpURI().getPath().substring(1);
      if (name.equals("login")) {
        Content.Sink.write(response, true, grant(), done);
      } else if (service.admits(name, request.getHeaders().get(TOKEN))) {
        serve(name, request, response, done);
      } else {
        response.setStatus(401);
        done.succeeded();
      }
      return true;
    }

    private String grant() {
      return "{\"access_token\": \"%s\", \"expires_in\": %s}"
          .formatted(service.logIn(), service.statedLifetime().toSeconds());
    }
  }
}
