package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.http.internal.wire.Certificates;
import io.orcastrike.testkit.FakeIteration;
import java.net.URI;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class ProxyTest {
  private static final String LOGIN = "Basic bWU6cEBzcw=="; // me:p@ss
  private static SSLContext context;

  @BeforeAll
  static void certify(@TempDir Path folder) throws Exception {
    context = new Certificates(folder, "dns:localhost").context();
  }

  @Test
  void forwardsRequestsWithAbsoluteUrl() throws Exception {
    try (Target target = new Target();
        ForwardProxy proxy = new ForwardProxy(LOGIN);
        Http http = through("me:p%40ss@", proxy, target).open();
        FakeIteration it = new FakeIteration()) {
      assertThat(http.user(it).get("/").text()).isEqualTo("hello");

      assertThat(proxy.heads()).hasSize(1);
      assertThat(proxy.heads().get(0))
          .startsWith(Protocol.HTTP2 ? "CONNECT " : "GET " + target.url() + "/ HTTP/1.1\r\n");
      assertThat(it.steps()).startsWith("GET /");
    }
  }

  @Test
  void keepsTheLoginOfAProxyWithAnUnderscore() throws Exception {
    try (Target target = new Target();
        ForwardProxy proxy = new ForwardProxy("Basic bWU6cEBzKw=="); // me:p@s+
        Http http =
            Protocol.to(target.url())
                .connectionsPerUser(1)
                .proxy("http://me:p%40s+@my_proxy:" + proxy.port())
                .resolve("my_proxy", "127.0.0.1")
                .open();
        FakeIteration it = new FakeIteration()) {
      assertThat(http.user(it).get("/").text()).isEqualTo("hello");
    }
  }

  @Test
  void rejectsALoginWithAnUnencodedDelimiter() {
    assertThatThrownBy(
            Protocol.to("http://shop").sharedConnections(1).proxy("http://me:12#3@proxy:3128")
                ::open)
        .hasMessageContaining("percent-encode special characters");
  }

  @Test
  void opensATunnelForTls() throws Exception {
    try (Target target = Target.secure(context);
        ForwardProxy proxy = new ForwardProxy(LOGIN);
        Http http = through("me:p%40ss@", proxy, target).tls(context).open();
        FakeIteration it = new FakeIteration()) {
      assertThat(http.user(it).get("/").text()).isEqualTo("hello");
      assertThat(http.user(it).get("/").text()).isEqualTo("hello");

      String host = target.url().substring("https://".length());
      assertThat(proxy.heads()).hasSize(1);
      assertThat(proxy.heads().get(0)).startsWith("CONNECT " + host + " HTTP/1.1\r\n");
      assertThat(target.last().header("Proxy-Authorization")).isNull();
    }
  }

  @Test
  void reportsProxyAuthenticationRequired() throws Exception {
    try (Target target = Target.secure(context);
        ForwardProxy proxy = new ForwardProxy(LOGIN);
        Http http = through("", proxy, target).tls(context).open();
        FakeIteration it = new FakeIteration()) {
      assertThatThrownBy(() -> http.user(it).get("/"))
          .hasMessageContaining("status 407: proxy authentication required");
    }
  }

  @Test
  void omitsPasswordFromErrors() {
    HttpBuilder wrong =
        Protocol.to("http://shop").sharedConnections(1).proxy("https://me:se cret@proxy:3128");
    assertThatThrownBy(wrong::open)
        .hasMessageContaining("proxy must be a URL such as http://proxy:3128")
        .hasMessageNotContaining("cret");
  }

  @Test
  void bypassesTheProxyOnlyForListedHosts() throws Exception {
    try (Target target = new Target();
        ForwardProxy proxy = new ForwardProxy("");
        Http http =
            Protocol.to(target.url())
                .connectionsPerUser(1)
                .proxy("http://me:secret@localhost:" + proxy.port(), "localhost, .shop.test")
                .resolve("www.shop.test", "127.0.0.1")
                .open();
        FakeIteration it = new FakeIteration()) {
      http.user(it).get("http://www.shop.test:" + URI.create(target.url()).getPort());
      assertThat(proxy.heads()).isEmpty();
      assertThat(target.last().header("Proxy-Authorization")).isNull();

      http.user(it).get("/");
      assertThat(proxy.heads()).hasSize(1);
    }
  }

  private static HttpBuilder through(String login, ForwardProxy proxy, Target target) {
    return Protocol.to(target.url())
        .connectionsPerUser(1)
        .proxy("http://%slocalhost:%s".formatted(login, proxy.port()));
  }
}
