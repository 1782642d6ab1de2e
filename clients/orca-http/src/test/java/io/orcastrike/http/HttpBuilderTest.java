package io.orcastrike.http;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class HttpBuilderTest {
  private static final String GOOD = "http://127.0.0.1:1";

  @Test
  void requiresConnectionPool() {
    assertThatThrownBy(() -> Http.to(GOOD).open())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "no connection pool configured: call sharedConnections(limit) for one pool per drone,"
                + " or connectionsPerUser(limit) (browsers use 6)");
    assertThatThrownBy(
            () -> Http.to(GOOD).sharedConnections(1).connectionsPerUser(6).open(new FakeDrone()))
        .hasMessage("sharedConnections(...) and connectionsPerUser(...) are mutually exclusive");
  }

  @Test
  void rejectsInvalidTarget() {
    for (String url :
        new String[] {
          "",
          "localhost",
          "localhost:8080",
          "ftp://localhost",
          "http:",
          "http://",
          "http:///x",
          "http://h:0",
          "http://h:99999",
          "http://a_b c",
          "http://h?",
          "http://h#"
        }) {
      assertThatThrownBy(() -> Http.to(url).sharedConnections(1).open())
          .as(url)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageStartingWith(
              "target must be a URL with a scheme, a host and an optional port and path, such as"
                  + " http://127.0.0.1:8080, was \"%s\": ",
              url.replaceFirst("[?#]$", ""));
    }
    assertThatThrownBy(() -> Http.to("http://ann:s3cret@h?key=s3cret").sharedConnections(1).open())
        .hasMessageEndingWith(
            "was \"http://***@h\": URL must not contain credentials; use header(\"Authorization\","
                + " ...)");
  }

  @Test
  void reportsAllErrorsTogether() throws Exception {
    assertThatThrownBy(
            () ->
                Http.to("shop")
                    .sharedConnections(0)
                    .header("a b", "c")
                    .header("Content-Length", "5")
                    .connectTimeout(Duration.ZERO)
                    .redirects(-1)
                    .maxBody(-1)
                    .trustAll()
                    .tls(SSLContext.getDefault())
                    .open())
        .message()
        .contains(
            "connection limit must be 1 to 1,000,000, was 0; ",
            "header name must be",
            "header Content-Length is set for each request",
            "target must be a URL",
            "timeout connect must be",
            "redirects must be 0 to 100, was -1; ",
            "maxBody must be",
            "tls(...) and trustAll() are mutually exclusive");
  }

  @Test
  void sendsDefaultHeadersWithEachRequest() throws Exception {
    try (Target target = new Target();
        FakeIteration it = new FakeIteration();
        Http http =
            Http.to(target.url())
                .sharedConnections(1)
                .header("X-Of", "all")
                .header("User-Agent", "mine")
                .withoutGzip()
                .open()) {
      http.user(it).get("/");

      assertThat(target.last().headers()).containsOnlyKeys("Host", "X-Of", "User-Agent");
      assertThat(target.last().header("User-Agent")).isEqualTo("mine");
    }
  }

  @Test
  void appliesTimeouts() throws Exception {
    try (Target target = new Target();
        FakeIteration it = new FakeIteration();
        Http http =
            Http.to(target.url()).sharedConnections(1).firstByteTimeout(ofMillis(50)).open()) {
      var go = new java.util.concurrent.CountDownLatch(1);
      target.on(
          "/never",
          _ -> {
            try {
              go.await();
            } catch (InterruptedException _) {
              Thread.currentThread().interrupt();
            }
          });

      assertThatThrownBy(() -> http.user(it).get("/never"))
          .isInstanceOf(java.io.IOException.class)
          .hasMessageContaining("first byte");
      go.countDown();
    }
  }
}
