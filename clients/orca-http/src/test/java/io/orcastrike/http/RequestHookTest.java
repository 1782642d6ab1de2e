package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.UsageException;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class RequestHookTest {
  private final Target target = new Target();
  private final List<String> seen = new ArrayList<>();
  private final Http http =
      Protocol.to(target.url())
          .sharedConnections(1)
          .header("X-Number", "none")
          .beforeRequest(this::sign)
          .open();
  private final FakeIteration it = new FakeIteration();
  private final HttpUser user = http.user(it);
  private int failsAt;

  RequestHookTest() throws IOException {}

  @AfterEach
  void close() {
    http.close();
    it.close();
    target.close();
  }

  private void sign(OutgoingRequest request) throws IOException {
    String body = request.body().map(bytes -> new String(bytes, UTF_8)).orElse("streamed");
    seen.add(
        "%s %s %s %s"
            .formatted(
                request.method(), request.pathAndQuery(), request.headers().get("cookie"), body));
    if (seen.size() == failsAt) {
      throw new IOException("no key");
    }
    request.header("x-number", "" + seen.size());
  }

  @Test
  void seesEachRequestUntilARedirectLeavesTheTarget() throws Exception {
    try (Target other = new Target()) {
      target.on(
          "/a",
          exchange -> Target.answer(exchange, 303, "", "Location", "/b", "Set-Cookie", "s=1"));
      target.on("/b", exchange -> Target.answer(exchange, 302, "", "Location", other.url()));

      user.request().query("q", "a b").json("[1]").post("/a");
      user.get(other.url());

      assertThat(seen).containsExactly("POST /a?q=a%20b null [1]", "GET /b [s=1] ");
      assertThat(target.asked()).map(asked -> asked.header("X-Number")).containsExactly("1", "2");
      assertThat(other.asked()).map(asked -> asked.header("X-Number")).containsExactly(null, null);
    }
  }

  @Test
  void leavesAStreamedBodyToTheServer() throws Exception {
    user.request().body(out -> out.write('x'), "text/plain").post("/");

    assertThat(seen).containsExactly("POST / null streamed");
    assertThat(target.last().body()).isEqualTo("x");
  }

  @Test
  void runsAgainForARetry() throws Exception {
    dropSecondRequest();

    user.get("/");

    assertThat(target.asked())
        .map(asked -> asked.header("X-Number"))
        .containsExactly("1", "2", "3");
  }

  @Test
  void failsTheCallAndFreesTheConnectionIfItThrows() throws Exception {
    dropSecondRequest();
    failsAt = 3;

    assertThatThrownBy(() -> user.get("/"))
        .hasMessage("beforeRequest failed: java.io.IOException: no key");

    assertThat(user.get("/").status()).isEqualTo(200);
  }

  @Test
  void takesABugInTheHookForAMistakeInTheTest() {
    try (Http buggy =
        Protocol.to(target.url())
            .sharedConnections(1)
            .beforeRequest(request -> request.header("Host", "x"))
            .open()) {
      assertThatThrownBy(() -> buggy.user(it).get("/")).isInstanceOf(UsageException.class);
    }
    assertThat(target.asked()).isEmpty();
  }

  private void dropSecondRequest() throws Exception {
    target.on(
        "/",
        exchange -> {
          if (target.asked().size() != 2) {
            Target.answer(exchange, 200, "done");
          }
        });
    user.get("/");
  }

  @Test
  void masksACopiedTokenInTheLogOfAnUnansweredRequest() {
    target.on("/drop", exchange -> exchange.close());
    RequestHook copy =
        request ->
            request.header(
                "X-Copy", request.headers().get("authorization").getFirst().replace("Bearer ", ""));
    try (Http own = Protocol.to(target.url()).sharedConnections(1).beforeRequest(copy).open()) {
      AccessToken token = own.token("own", (_, _) -> Grant.of("abcdefgh", Duration.ofHours(1)));

      assertThatThrownBy(() -> own.user(it).request().bearer(token).post("/drop"))
          .isInstanceOf(IOException.class);
    }
    assertThat(it.events())
        .filteredOn(IterationEvent.Exchange.class::isInstance)
        .map(event -> ((IterationEvent.Exchange) event).text().get())
        .singleElement()
        .asString()
        .contains("X-Copy: ***")
        .doesNotContain("abcdefgh");
  }
}
