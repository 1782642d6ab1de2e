package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.orcastrike.fixtures.FreePort;
import io.orcastrike.testkit.FakeIteration;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.apache.coyote.http2.Http2Protocol;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests against real servers; Node.js, HAProxy and nginx must be installed: run with {@code
 * -Pmachine}. Each serves a long compressed text at /long and a redirect at /moved, and echoes
 * request bodies.
 */
@Tag("machine")
@Timeout(60)
class RealServersTest {
  private static final String LONG = "0123456789".repeat(20_000);

  /** How a server is started, which keeps its files in a folder. */
  private interface Start {
    RunningServer in(Path folder) throws Exception;
  }

  static Stream<Named<Start>> servers() {
    return Stream.of(
        named("Jetty", _ -> jetty()),
        named("Tomcat", RealServersTest::tomcat),
        named("Node.js", RealServersTest::node),
        named("HAProxy before Jetty", RealServersTest::haproxy),
        named("nginx before Jetty", RealServersTest::nginxProxy));
  }

  @ParameterizedTest
  @MethodSource("servers")
  void reusesOneConnection(Start start, @TempDir Path folder) throws Exception {
    try (RunningServer server = start.in(folder);
        Http http = Protocol.to(server.url()).sharedConnections(1).open();
        FakeIteration it = new FakeIteration()) {
      HttpUser user = http.user(it);
      for (int i = 0; i < 3; i++) {
        io.orcastrike.http.Response compressed = user.get("/long");
        assertThat(compressed.header("Content-Encoding")).hasValue("gzip");
        assertThat(compressed.text()).isEqualTo(LONG);
        assertThat(user.request().json("[1]").post("/").text()).isEqualTo("[1]");
        byte[] bytes = LONG.getBytes(UTF_8);
        assertThat(user.request().body(out -> out.write(bytes), "text/plain").post("/").text())
            .isEqualTo(LONG);
        assertThat(user.get("/moved").uri()).hasToString(server.url() + "/caf%C3%A9");
        assertThat(user.head("/long").body()).isEmpty();
      }

      assertThat(it.steps()).filteredOn(step -> step.endsWith(" > connect")).hasSize(1);
      assertThat(it.counters()).isEmpty();
    }
  }

  private static RunningServer jetty() throws Exception {
    Server server = new Server();
    ServerConnector connector =
        new ServerConnector(
            server,
            new HttpConnectionFactory(),
            new HTTP2CServerConnectionFactory(new HttpConfiguration()));
    connector.setHost("127.0.0.1");
    server.addConnector(connector);
    server.setHandler(
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback)
              throws Exception {
            switch (Request.getPathInContext(request)) {
              case "/long" -> {
                response.getHeaders().put(HttpHeader.CONTENT_ENCODING, "gzip");
                writeCompressed(Content.Sink.asOutputStream(response));
                callback.succeeded();
              }
              case "/moved" -> Response.sendRedirect(request, response, callback, "/caf%C3%A9");
              default -> Content.copy(request, response, callback);
            }
            return true;
          }
        });
    server.start();
    return new RunningServer("http://127.0.0.1:" + connector.getLocalPort(), server::stop);
  }

  private static void writeCompressed(OutputStream out) throws IOException {
    try (OutputStream gzip = new GZIPOutputStream(out)) {
      gzip.write(LONG.getBytes(UTF_8));
    }
  }

  private static RunningServer tomcat(Path folder) throws Exception {
    Tomcat server = new Tomcat();
    server.setBaseDir(folder.toString());
    server.setHostname("127.0.0.1");
    server.setPort(0);
    server.getConnector().setProperty("compression", "on");
    server.getConnector().addUpgradeProtocol(new Http2Protocol());
    Context context = server.addContext("", null);
    Tomcat.addServlet(
            context,
            "all",
            new HttpServlet() {
              @Override
              protected void service(HttpServletRequest request, HttpServletResponse response)
                  throws IOException {
                response.setContentType("text/plain");
                switch (request.getRequestURI()) {
                  case "/long" -> response.getOutputStream().write(LONG.getBytes(UTF_8));
                  case "/moved" -> response.sendRedirect("/caf%C3%A9");
                  default -> request.getInputStream().transferTo(response.getOutputStream());
                }
              }
            })
        .addMapping("/*");
    server.start();
    return new RunningServer(
        "http://127.0.0.1:" + server.getConnector().getLocalPort(),
        () -> {
          server.stop();
          server.destroy();
        });
  }

  private static RunningServer node(Path folder) throws Exception {
    int port = FreePort.find();
    Path script = folder.resolve("server.js");
    Files.writeString(
        script,
        """
        require('%s').createServer((request, response) => {
          if (request.url === '/long') {
            response.writeHead(200, {'Content-Encoding': 'gzip'});
            response.end(require('zlib').gzipSync('0123456789'.repeat(20000)));
          } else if (request.url === '/moved') {
            response.writeHead(302, {Location: Buffer.from('/café').toString('latin1')}).end();
          } else {
            request.pipe(response);
          }
        }).listen(%s, '127.0.0.1');
        """
            .formatted(Protocol.HTTP2 ? "http2" : "http", port));
    return RunningServer.start(port, folder, "node", script.toString());
  }

  private static RunningServer haproxy(Path folder) throws Exception {
    RunningServer behind = jetty();
    int port = FreePort.find();
    Path configuration = folder.resolve("haproxy.cfg");
    Files.writeString(
        configuration,
        """
        defaults
          mode http
          timeout connect 10s
          timeout client 30s
          timeout server 30s
        listen all
          bind 127.0.0.1:%s
          server behind %s
        """
            .formatted(port, behind.url().substring("http://".length())));
    RunningServer proxy =
        RunningServer.start(port, folder, "haproxy", "-f", configuration.toString());
    return new RunningServer(
        proxy.url(),
        () -> {
          proxy.close();
          behind.close();
        });
  }

  private static RunningServer nginxProxy(Path folder) throws Exception {
    RunningServer behind = jetty();
    RunningServer proxy =
        RunningServer.nginx(
            folder,
            "",
            "location / { proxy_pass %s; proxy_set_header Host $http_host; }"
                .formatted(behind.url()));
    return new RunningServer(
        proxy.url(),
        () -> {
          proxy.close();
          behind.close();
        });
  }
}
