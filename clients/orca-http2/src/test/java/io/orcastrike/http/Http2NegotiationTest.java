package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.http.internal.wire.Certificates;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that do not speak HTTP/2 never go unnoticed. */
@Timeout(30)
@Tag("slow")
class Http2NegotiationTest {
  private static SSLContext context;

  private final FakeIteration it = new FakeIteration();
  private final FakeDrone drone = new FakeDrone();

  @BeforeAll
  static void certify(@TempDir Path folder) throws Exception {
    context = new Certificates(folder, "dns:localhost").context();
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void failsIfTheTargetSpeaksOnlyHttp1(String scheme) throws Exception {
    try (TestServer old = http1(scheme);
        Http http = client(scheme + "://localhost:" + old.port())) {
      assertThatThrownBy(() -> http.user(it).get("/"))
          .hasMessageMatching("localhost:\\d+ does not speak HTTP/2 .* or remove http2\\(\\)");
    }
  }

  @ParameterizedTest
  @CsvSource({"http, http", "http, https", "https, http", "https, https"})
  void reportsThatAnotherOriginFellBack(String own, String other) throws Exception {
    try (TestServer old = http1(other);
        Target target = own.equals("http") ? new Target() : Target.secure(context);
        Http http = client(target.url())) {
      String location = other + "://localhost:" + old.port();
      target.on("/moved", exchange -> Target.answer(exchange, 302, "", "Location", location));
      assertThat(drone.setup("protocol")).containsExactly("HTTP/2");

      for (int i = 0; i < 2; i++) {
        assertThat(http.user(it).get("/moved").text()).isEqualTo("HTTP/1.1");
      }
      assertThat(drone.setup("protocol")).contains("HTTP/1.1");
    }
  }

  @Test
  void showsTheAlertForAMissingClientCertificate() throws Exception {
    try (ExecutorService threads = Executors.newSingleThreadExecutor();
        SSLServerSocket server =
            (SSLServerSocket)
                context
                    .getServerSocketFactory()
                    .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Http http =
            Http.to("https://localhost:" + server.getLocalPort())
                .http2()
                .trustAll()
                .sharedConnections(1)
                .open()) {
      server.setNeedClientAuth(true);
      for (int i = 0; i < 20; i++) { // the alert races with the request
        threads.submit(() -> handshake(server));
        assertThatThrownBy(() -> http.user(it).get("/"))
            .hasMessageContaining("Received fatal alert");
      }
    }
  }

  private static Void handshake(SSLServerSocket server) throws IOException {
    try (SSLSocket socket = (SSLSocket) server.accept()) {
      socket.setTcpNoDelay(true);
      socket.setHandshakeApplicationProtocolSelector((_, _) -> "h2");
      socket.startHandshake();
      return null;
    }
  }

  private Http client(String url) {
    return Http.to(url).http2().sharedConnections(1).tls(context).open(drone);
  }

  private static TestServer http1(String scheme) throws IOException {
    return TestServer.http1(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        scheme.equals("https") ? context : null,
        exchange -> {
          try (exchange) {
            Target.answer(exchange, 200, exchange.getProtocol());
          }
        });
  }
}
