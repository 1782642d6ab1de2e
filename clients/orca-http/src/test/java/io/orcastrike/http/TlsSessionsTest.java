package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.http.internal.wire.Certificates;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which handshakes the server sees. A resumed session keeps its creation time. */
@Timeout(60)
@Tag("slow")
class TlsSessionsTest {
  @TempDir private static Path folder;
  private static Certificates certificates;

  private SSLServerSocket server;
  private Thread serving;

  @BeforeAll
  static void certify() throws Exception {
    certificates = new Certificates(folder, "dns:localhost");
  }

  @BeforeEach
  void listen() throws Exception {
    SSLContext context = certificates.context();
    server =
        (SSLServerSocket)
            context
                .getServerSocketFactory()
                .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
    serving.join();
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void usersResumeOnlyTheirOwnSessions(String protocol) throws Exception {
    String url = start(protocol);
    SSLContext context = certificates.context();
    try (ForwardProxy proxy = new ForwardProxy("")) {
      for (HttpBuilder client :
          List.of(
              Http.to(url).tls(context),
              Http.to(url).tls(context).proxy("http://127.0.0.1:" + proxy.port()),
              Http.to(url.replace("localhost", "127.0.0.1")).trustAll())) {
        assertThat(handshakes(client.connectionsPerUser(1)))
            .containsExactly("full", "full", "resumed", "resumed");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void sharesSessionsOnRequestOrInASharedPool(String protocol) throws Exception {
    String url = start(protocol);
    for (HttpBuilder client :
        List.of(
            Http.to(url).connectionsPerUser(1).sharedTlsSessions(),
            Http.to(url).sharedConnections(1))) {
      assertThat(handshakes(client.trustAll()))
          .containsExactly("full", "resumed", "resumed", "resumed");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void oneTimeClientsResumeNothing(String protocol) throws Exception {
    HttpBuilder client = Http.to(start(protocol)).sharedConnections(1).withoutKeepAlive();

    assertThat(handshakes(client.trustAll())).containsOnly("full");
  }

  /** Lets two users take turns, twice, with a new connection each time. */
  private static List<String> handshakes(HttpBuilder client) throws Exception {
    List<String> seen = new ArrayList<>();
    try (Http http = client.open();
        FakeIteration ann = new FakeIteration();
        FakeIteration ben = new FakeIteration()) {
      for (FakeIteration it : List.of(ann, ben, ann, ben)) {
        seen.add(http.user(it).get("/").text());
      }
    }
    return seen;
  }

  private String start(String protocol) {
    server.setEnabledProtocols(new String[] {protocol});
    serving = Thread.ofPlatform().start(this::serve);
    return "https://localhost:" + server.getLocalPort();
  }

  private void serve() {
    long newest = 0;
    while (!server.isClosed()) {
      try (SSLSocket socket = (SSLSocket) server.accept()) {
        ForwardProxy.head(socket.getInputStream());
        long created = socket.getSession().getCreationTime();
        String handshake = created > newest ? "full" : "resumed";
        newest = Math.max(newest, created);
        while (System.currentTimeMillis() <= newest) {
          Thread.onSpinWait(); // the next new session must have a later time
        }
        socket
            .getOutputStream()
            .write(("HTTP/1.0 200 OK\r\n\r\n" + handshake).getBytes(ISO_8859_1));
      } catch (IOException _) {
        // closed
      }
    }
  }
}
