package io.orcastrike.http;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hostile target cannot make the client use unlimited memory. */
@Timeout(60)
class HostileTargetTest {
  private final Target target = new Target();
  private final FakeIteration it = new FakeIteration();
  private final Http http = client();

  HostileTargetTest() throws IOException {}

  private Http client() {
    HttpBuilder builder = Protocol.to(target.url()).connectionsPerUser(1);
    IntStream.range(0, 150).forEach(i -> builder.resolve("host" + i + ".example", "127.0.0.1"));
    return builder.open();
  }

  @AfterEach
  void close() {
    it.close();
    http.close();
    target.close();
  }

  @Test
  void keepsConnectionsOnlyToTargetAndRecentRedirectHosts() throws Exception {
    target.on(
        "/to/",
        exchange -> {
          String host = exchange.getRequestURI().getPath().substring("/to/".length()) + ".example";
          Target.answer(exchange, 302, "", "Location", target.url().replace("127.0.0.1", host));
        });
    int first = redirectedFromPort(0);
    int last = 0;
    for (int host = 1; host < 150; host++) {
      last = redirectedFromPort(host);
    }

    assertThat(redirectedFromPort(149)).isEqualTo(last);
    assertThat(redirectedFromPort(0)).isNotEqualTo(first);
    assertThat(target.asked().stream().filter(asked -> asked.path().startsWith("/to/")))
        .extracting(Target.Asked::from)
        .containsOnly(target.asked().getFirst().from());
  }

  /** Returns the client's port in the request that followed a redirect. */
  private int redirectedFromPort(int host) throws Exception {
    http.user(it).get("/to/host" + host);
    return target.last().from();
  }

  @ParameterizedTest
  @CsvSource({"2001, 1", "200, 10000"})
  void failsPageWithTooManyResourcesOrTooLongUrls(int images, int baseLength) {
    String page =
        "<base href=/%s/>".formatted("a".repeat(baseLength))
            + IntStream.range(0, images).mapToObj(i -> "<img src=" + i + ">").collect(joining());
    target.on("/page", exchange -> Target.answer(exchange, 200, page));

    assertThatThrownBy(() -> http.user(it).request().withResources().get("/page"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("more than 2,000 resources");
    assertThat(target.asked()).hasSize(1);
  }

  @Test
  void doesNotCacheLongPaths() {
    String path = "/a".repeat(2_000);

    assertThat(http.client().route("GET", "/a")).isSameAs(http.client().route("GET", "/a"));
    assertThat(http.client().route("GET", path)).isNotSameAs(http.client().route("GET", path));
  }
}
