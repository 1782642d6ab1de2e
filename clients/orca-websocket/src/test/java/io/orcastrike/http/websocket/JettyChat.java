package io.orcastrike.http.websocket;

import io.orcastrike.http.internal.warmup.SelfSigned;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.server.WebSocketUpgradeHandler;

/** An echo server with a few commands. An HTTP call sets a cookie and notifies all sockets. */
public final class JettyChat {
  final AtomicLong received = new AtomicLong();
  final AtomicLong sent = new AtomicLong();
  final List<String> beats = new CopyOnWriteArrayList<>();
  final Semaphore pongs = new Semaphore(0);
  final Semaphore closes = new Semaphore(0);
  private final Set<Session> sessions = ConcurrentHashMap.newKeySet();
  private final Server server = new Server();
  private final ServerConnector plain = new ServerConnector(server, 1, 1);
  private final ServerConnector secure;

  JettyChat() throws Exception {
    SslContextFactory.Server tls = new SslContextFactory.Server();
    tls.setSslContext(SelfSigned.context());
    HttpConfiguration anyHost = new HttpConfiguration();
    anyHost.addCustomizer(new SecureRequestCustomizer(false));
    secure = new ServerConnector(server, tls, new HttpConnectionFactory(anyHost));
    for (ServerConnector each : List.of(plain, secure)) {
      each.setHost("127.0.0.1");
      server.addConnector(each);
    }
    WebSocketUpgradeHandler upgrades =
        WebSocketUpgradeHandler.from(
            server,
            container -> {
              container.setMaxBinaryMessageSize(32 << 20);
              container.setMaxTextMessageSize(32 << 20);
              container.addMapping(
                  "/chat",
                  (request, response, done) -> {
                    if ("Bearer token-1".equals(request.getHeaders().get("Authorization"))) {
                      Response.writeError(request, response, done, 401);
                      return null;
                    }
                    if (request.hasSubProtocol("chat")) {
                      response.setAcceptedSubProtocol("chat");
                    }
                    return new Endpoint(request.getHeaders().toString());
                  });
            });
    upgrades.setHandler(
        new Handler.Abstract() {
          @Override
          public boolean handle(
              Request request, Response response, org.eclipse.jetty.util.Callback done) {
            if (request.getMethod().equals("POST")) {
              sessions.forEach(each -> send(each, "order new"));
            }
            response.setStatus(request.getHttpURI().getPath().equals("/private") ? 403 : 200);
            if (request.getHttpURI().getPath().equals("/moved")) {
              response.setStatus(307);
              response.getHeaders().add("Location", request.getHttpURI().getQuery());
            }
            response.getHeaders().add("Set-Cookie", "session=ann");
            done.succeeded();
            return true;
          }
        });
    server.setHandler(upgrades);
    server.start();
  }

  String url() {
    return url("http");
  }

  String url(String scheme) {
    return scheme + "://127.0.0.1:" + (scheme.endsWith("ps") ? secure : plain).getLocalPort();
  }

  void stop() throws Exception {
    server.stop();
  }

  private void send(Session session, String text) {
    sent.incrementAndGet();
    session.sendText(text, Callback.NOOP);
  }

  /** Public, since Jetty calls it by reflection. */
  public final class Endpoint extends Session.Listener.AbstractAutoDemanding {
    private final String headers;

    Endpoint(String headers) {
      this.headers = headers;
    }

    @Override
    public void onWebSocketOpen(Session session) {
      super.onWebSocketOpen(session);
      sessions.add(session);
      send(session, "welcome");
    }

    @Override
    public void onWebSocketText(String text) {
      received.incrementAndGet();
      Session session = getSession();
      switch (text.split(" ", 2)[0]) {
        case "headers" -> send(session, headers);
        case "three" -> List.of("a1", "b", "a2").forEach(each -> send(session, each));
        case "ping" -> session.sendPing(ByteBuffer.allocate(3), Callback.NOOP);
        case "beat" -> beats.add(text);
        case "drop" -> session.disconnect();
        case "all" -> sessions.forEach(each -> send(each, text));
        case "fail" -> {
          send(session, "last words");
          session.close(4001, "kicked", Callback.NOOP);
        }
        default -> send(session, text);
      }
    }

    @Override
    public void onWebSocketBinary(ByteBuffer bytes, Callback done) {
      getSession().sendBinary(bytes, done);
    }

    @Override
    public void onWebSocketPong(ByteBuffer payload) {
      pongs.release();
    }

    @Override
    public void onWebSocketClose(int code, String reason, Callback done) {
      sessions.remove(getSession());
      closes.release(code == 1000 ? 1 : 0);
      done.succeed();
    }
  }
}
