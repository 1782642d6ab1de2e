package io.orcastrike.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpPrincipal;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** A server that speaks only the protocol under test: the JDK's, or Jetty for HTTP/2. */
record TestServer(int port, Runnable stop) implements AutoCloseable {
  private static final int BACKLOG = 100;

  /** Starts one; without a context, it speaks cleartext. */
  static TestServer start(InetSocketAddress address, SSLContext tls, HttpHandler handler)
      throws IOException {
    return Protocol.HTTP2 ? http2(address, tls, handler) : http1(address, tls, handler);
  }

  static TestServer http1(InetSocketAddress address, SSLContext tls, HttpHandler handler)
      throws IOException {
    HttpServer server =
        tls == null ? HttpServer.create(address, BACKLOG) : HttpsServer.create(address, BACKLOG);
    if (server instanceof HttpsServer secure) {
      secure.setHttpsConfigurator(new HttpsConfigurator(tls));
    }
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    server.setExecutor(threads);
    server.createContext("/", handler);
    server.start();
    return new TestServer(
        server.getAddress().getPort(),
        () -> {
          server.stop(0);
          threads.close();
        });
  }

  private static TestServer http2(InetSocketAddress address, SSLContext tls, HttpHandler handler)
      throws IOException {
    Server server = new Server();
    ServerConnector connector = connector(server, tls);
    connector.setHost(address.getAddress().getHostAddress());
    connector.setPort(address.getPort());
    server.addConnector(connector);
    server.setHandler(
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback)
              throws IOException {
            handler.handle(new JettyExchange(request, response));
            callback.succeeded();
            return true;
          }
        });
    connector.open();
    LifeCycle.start(server);
    return new TestServer(connector.getLocalPort(), () -> LifeCycle.stop(server));
  }

  private static ServerConnector connector(Server server, SSLContext tls) {
    HttpConfiguration http = new HttpConfiguration();
    http.setUriCompliance(UriCompliance.UNSAFE);
    http.setRequestHeaderSize(1 << 18);
    http.setResponseHeaderSize(1 << 16);
    http.addCustomizer(new SecureRequestCustomizer(false));
    if (tls == null) {
      return new ServerConnector(server, new HTTP2CServerConnectionFactory(http));
    }
    SslContextFactory.Server factory = new SslContextFactory.Server();
    factory.setSslContext(tls);
    return new ServerConnector(
        server, factory, new ALPNServerConnectionFactory(), new HTTP2ServerConnectionFactory(http));
  }

  @Override
  public void close() {
    stop.run();
  }

  /** Lets the same handlers serve Jetty's requests. */
  private static final class JettyExchange extends HttpsExchange {
    private final Request request;
    private final Response response;
    private final Headers received = new Headers();
    private final Headers sent = new Headers();
    private final OutputStream body;

    JettyExchange(Request request, Response response) {
      this.request = request;
      this.response = response;
      this.body = Content.Sink.asOutputStream(response);
      request.getHeaders().forEach(field -> received.add(field.getName(), field.getValue()));
      received.set("Host", request.getHttpURI().getAuthority());
    }

    @Override
    public void sendResponseHeaders(int status, long length) {
      response.setStatus(status);
      sent.forEach((name, values) -> values.forEach(one -> response.getHeaders().add(name, one)));
      if (length > 0) {
        response.getHeaders().put("Content-Length", length);
      }
    }

    @Override
    public SSLSession getSSLSession() {
      return request
          .getConnectionMetaData()
          .getConnection()
          .getEndPoint()
          .getSslSessionData()
          .sslSession();
    }

    @Override
    public void close() {
      try {
        body.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public Headers getRequestHeaders() {
      return received;
    }

    @Override
    public Headers getResponseHeaders() {
      return sent;
    }

    @Override
    public URI getRequestURI() {
      return URI.create(request.getHttpURI().getPathQuery());
    }

    @Override
    public String getRequestMethod() {
      return request.getMethod();
    }

    @Override
    public InputStream getRequestBody() {
      return Content.Source.asInputStream(request);
    }

    @Override
    public OutputStream getResponseBody() {
      return body;
    }

    @Override
    public InetSocketAddress getRemoteAddress() {
      return (InetSocketAddress) request.getConnectionMetaData().getRemoteSocketAddress();
    }

    @Override
    public InetSocketAddress getLocalAddress() {
      throw new UnsupportedOperationException();
    }

    @Override
    public HttpContext getHttpContext() {
      throw new UnsupportedOperationException();
    }

    @Override
    public int getResponseCode() {
      throw new UnsupportedOperationException();
    }

    @Override
    public String getProtocol() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object getAttribute(String name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void setAttribute(String name, Object value) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void setStreams(InputStream in, OutputStream out) {
      throw new UnsupportedOperationException();
    }

    @Override
    public HttpPrincipal getPrincipal() {
      throw new UnsupportedOperationException();
    }
  }
}
