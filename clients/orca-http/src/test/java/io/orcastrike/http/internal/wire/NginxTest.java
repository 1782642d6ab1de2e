package io.orcastrike.http.internal.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.FreePort;
import io.orcastrike.http.Http;
import io.orcastrike.http.Response;
import io.orcastrike.http.internal.socket.AddressSettings;
import io.orcastrike.http.internal.socket.TlsSettings;
import io.orcastrike.http.internal.tls.TlsOptions;
import io.orcastrike.testkit.FakeIteration;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against nginx, which must be installed: run with {@code -Pmachine}. */
@Tag("machine")
class NginxTest {
  private static final String LONG = "0123456789".repeat(20_000);

  @TempDir private static Path folder;
  private static Process nginx;
  private static WireClient wire;
  private static Origin plain;
  private static Origin secure;

  @BeforeAll
  static void start() throws Exception {
    Certificates certificates = new Certificates(folder, "dns:localhost");
    certificates.writePem(folder.resolve("both.pem"));
    Files.writeString(folder.resolve("long.txt"), LONG);
    Files.writeString(folder.resolve("small.txt"), "small");
    plain = new Origin(false, "127.0.0.1", FreePort.find());
    secure = new Origin(true, "localhost", FreePort.find());
    Path configuration = folder.resolve("nginx.conf");
    Files.writeString(configuration, configuration());
    nginx =
        new ProcessBuilder("nginx", "-p", folder.toString(), "-c", configuration.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("nginx.log").toFile())
            .start();
    awaitListening();
    wire =
        new WireClient(
            new WireSettings(
                Timeouts.standard(),
                TlsSettings.of(TlsOptions.STANDARD.withContext(certificates.context())),
                AddressSettings.STANDARD,
                true,
                null,
                65_536,
                null));
  }

  @AfterAll
  static void stop() throws Exception {
    wire.close();
    nginx.destroy();
    assertThat(nginx.waitFor(10, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void fetchesFilesOverPersistentConnection() throws Exception {
    for (Origin origin : new Origin[] {plain, secure}) {
      try (Connections connections = wire.connections(1)) {
        for (int i = 0; i < 3; i++) {
          PhaseTimings timings = new PhaseTimings();
          assertThat(body(connections, origin, "/long.txt", "", timings)).isEqualTo(LONG);
          assertThat(timings.connect() > 0).isEqualTo(i == 0);
          assertThat(timings.tls() > 0).isEqualTo(i == 0 && origin.secure());
        }
        assertThat(body(connections, origin, "/none", "", new PhaseTimings())).contains("404");
        assertThat(wire.openConnections()).isEqualTo(1);
      }
    }
  }

  @Test
  void readsChunkedGzip() throws Exception {
    try (Connections connections = wire.connections(1);
        WireResponse reply =
            connections.exchange(
                plain, request("/long.txt", "Accept-Encoding: gzip\r\n"), new PhaseTimings())) {
      assertThat(reply.head().first("content-encoding")).isEqualTo("gzip");
      assertThat(reply.head().first("TRANSFER-ENCODING")).isEqualTo("chunked");
      byte[] packed = reply.readAll(1_000_000);
      assertThat(packed.length).isLessThan(LONG.length());
      assertThat(new GZIPInputStream(new ByteArrayInputStream(packed)).readAllBytes())
          .asString(ISO_8859_1)
          .isEqualTo(LONG);
    }
  }

  @Test
  void fetchesARangeOfACompressibleFile() throws Exception {
    try (Http http = Http.to("http://127.0.0.1:" + plain.port()).sharedConnections(1).open();
        FakeIteration it = new FakeIteration()) {
      Response part = http.user(it).request().header("Range", "bytes=1000-1999").get("/long.txt");

      assertThat(part.status()).isEqualTo(206);
      assertThat(part.text()).isEqualTo(LONG.substring(1_000, 2_000));
    }
  }

  @Test
  void reconnectsAfterKeepAliveRequestLimit() throws Exception {
    try (Connections connections = wire.connections(1)) {
      int opened = 0;
      for (int i = 0; i < 25; i++) { // keepalive_requests 10
        PhaseTimings timings = new PhaseTimings();
        assertThat(body(connections, plain, "/small.txt", "", timings)).isEqualTo("small");
        opened += timings.connect() > 0 ? 1 : 0;
      }
      assertThat(opened).isEqualTo(3);
    }
  }

  @Test
  void honorsConnectionClose() throws Exception {
    try (Connections connections = wire.connections(1)) {
      assertThat(
              body(connections, plain, "/small.txt", "Connection: close\r\n", new PhaseTimings()))
          .isEqualTo("small");
      assertThat(wire.openConnections()).isZero();
    }
  }

  @Test
  void handlesRejectionOfOversizedBody() throws Exception {
    try (Connections connections = wire.connections(1)) {
      WireRequest tooLarge =
          Sent.chunked(
              "PUT",
              out -> {
                for (int i = 0; i < 1_000; i++) {
                  out.write(LONG.getBytes(ISO_8859_1));
                }
              });
      try (WireResponse reply = connections.exchange(plain, tooLarge, new PhaseTimings())) {
        assertThat(reply.status()).isEqualTo(413);
      }
    }
  }

  @Test
  void handlesExpectContinue() throws Exception {
    try (Connections connections = wire.connections(1)) {
      List<String> fields =
          List.of("Host", "test", "Expect", "100-continue", "Content-Length", "5");
      WireRequest request =
          new WireRequest("POST", "/taken", fields, Sent.of("POST", "hello").body());
      try (WireResponse reply = connections.exchange(plain, request, new PhaseTimings())) {
        assertThat(reply.status()).isEqualTo(200);
        assertThat(new String(reply.readAll(100), ISO_8859_1)).isEqualTo("taken");
      }
    }
  }

  private static String body(
      Connections connections, Origin origin, String path, String fields, PhaseTimings timings)
      throws Exception {
    try (WireResponse reply = connections.exchange(origin, request(path, fields), timings)) {
      return new String(reply.readAll(1_000_000), ISO_8859_1);
    }
  }

  private static WireRequest request(String path, String fields) {
    return new WireRequest(
        "GET", path, List.of(("Host: test\r\n" + fields).split(": |\r\n")), null);
  }

  private static void awaitListening() throws Exception {
    while (true) {
      try (Socket _ = new Socket("127.0.0.1", secure.port())) {
        return;
      } catch (IOException _) {
        assertThat(nginx.isAlive())
            .as(Files.readString(folder.resolve("nginx.log"), UTF_8))
            .isTrue();
        Thread.onSpinWait();
      }
    }
  }

  private static String configuration() {
    return """
    daemon off;
    master_process off;
    pid nginx.pid;
    error_log stderr;
    events {}
    http {
      access_log off;
      client_body_temp_path body;
      proxy_temp_path proxy;
      fastcgi_temp_path fastcgi;
      uwsgi_temp_path uwsgi;
      scgi_temp_path scgi;
      keepalive_requests 10;
      client_max_body_size 1m;
      gzip on;
      gzip_types text/plain;
      types { text/plain txt; }
      root .;
      server {
        listen 127.0.0.1:%s;
        location /taken { proxy_pass http://127.0.0.1:%1$s/answer; }
        location = / { proxy_pass http://127.0.0.1:%1$s/answer; }
        location /answer { return 200 taken; }
      }
      server {
        listen 127.0.0.1:%s ssl;
        ssl_certificate both.pem;
        ssl_certificate_key both.pem;
      }
    }
    """
        .formatted(plain.port(), secure.port());
  }
}
