package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsExchange;
import io.orcastrike.http.internal.wire.Certificates;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.nio.file.Path;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class TlsTest {
  private static SSLContext context;
  private static Target target;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    context = new Certificates(folder, "dns:localhost,dns:shop.test").context();
    target = Target.secure(context);
    target.on(
        "/login",
        exchange -> Target.answer(exchange, 200, "", "Set-Cookie", "sid=1; Path=/; Secure"));
  }

  @AfterAll
  static void stop() {
    target.close();
  }

  @Test
  void recordsHandshakeAsPhaseOfFirstCall() throws Exception {
    try (Http http = Protocol.to(target.url()).sharedConnections(1).tls(context).open();
        FakeIteration it = new FakeIteration()) {
      assertThat(http.user(it).get("/").text()).isEqualTo("hello");
      http.user(it).get("/");

      assertThat(it.steps())
          .startsWith(
              "GET /", "GET / > DNS", "GET / > connect", "GET / > TLS", "GET / > first byte")
          .containsOnlyOnce("GET / > TLS");
    }
  }

  @Test
  void sendsSecureCookies() throws Exception {
    try (Http http = Protocol.to(target.url()).connectionsPerUser(1).tls(context).open();
        FakeIteration it = new FakeIteration()) {
      http.user(it).get("/login");
      http.user(it).get("/cart");

      assertThat(target.last().header("Cookie")).isEqualTo("sid=1");
    }
  }

  @Test
  void keepsTheNameOfAResolvedHost() throws Exception {
    String shop = target.url().replace("localhost", "shop.test");
    target.on(
        "/sni",
        exchange -> {
          ExtendedSSLSession session =
              (ExtendedSSLSession) ((HttpsExchange) exchange).getSSLSession();
          Target.answer(exchange, 200, session.getRequestedServerNames().getFirst().getEncoded());
        });
    HttpBuilder client =
        Protocol.to(shop).resolve("shop.test", "127.0.0.1").resolve("other.test", "127.0.0.1");
    try (Http http = client.sharedConnections(1).tls(context).open();
        FakeIteration it = new FakeIteration()) {
      assertThat(http.user(it).get("/sni").text()).isEqualTo("shop.test");
      assertThat("https://" + target.last().header("Host")).isEqualTo(shop);

      assertThatThrownBy(() -> http.user(it).get(shop.replace("shop", "other")))
          .isInstanceOf(SSLException.class)
          .hasMessageContaining("matching other.test")
          .hasMessageEndingWith("(tried 127.0.0.1)");
    }
  }

  @Test
  void rejectsUntrustedCertificate() throws Exception {
    try (Http http = Protocol.to(target.url()).sharedConnections(1).open();
        FakeIteration it = new FakeIteration()) {
      assertThatThrownBy(() -> http.user(it).get("/")).isInstanceOf(IOException.class);
      assertThat(it.failedSteps()).containsExactly("GET /");
    }
  }

  @Test
  void rejectsHostnameMismatchUnlessTrustingAll() throws Exception {
    String other = target.url().replace("localhost", "127.0.0.1");
    try (Http http = Protocol.to(other).sharedConnections(1).tls(context).open();
        Http trusting = Protocol.to(other).sharedConnections(1).trustAll().open();
        FakeIteration it = new FakeIteration()) {
      assertThatThrownBy(() -> http.user(it).get("/")).isInstanceOf(IOException.class);

      assertThat(trusting.user(it).get("/").text()).isEqualTo("hello");
    }
  }
}
