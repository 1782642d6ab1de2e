package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.orcastrike.api.RequirementException;
import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the information that a failed call provides. */
@Timeout(30)
class FailedCallTest {
  private static final String OK = Protocol.statusLine(200, "OK");

  private final Target target;
  private final Http http;
  private final FakeIteration it = new FakeIteration();
  private final HttpUser user;

  FailedCallTest() throws IOException {
    target = new Target();
    target.on("/no", exchange -> Target.answer(exchange, 503, "{\"why\":\"busy\"}", "X-Id", "7"));
    http = Protocol.to(target.url()).sharedConnections(5).maxBody(100_000).open();
    user = http.user(it);
  }

  @AfterEach
  void close() {
    http.close();
    it.close();
    target.close();
  }

  @Test
  void exposesResponse() {
    HttpStatusException thrown = failed(() -> user.get("/no"));

    assertThat(thrown.status()).isEqualTo(503);
    assertThat(thrown.response().json("/why")).contains("busy");
    assertThat(thrown.response().header("x-id")).contains("7");
    assertThat(thrown.responseText())
        .isEqualTo(Protocol.statusLine(503, "Service Unavailable") + "\n{\"why\":\"busy\"}");
  }

  @Test
  void showsTitleAndTextOfPage() {
    String page =
        "<!DOCTYPE html><title>Shop</title><style>%s</style><nav>Home</nav><h1>Sold\n out</h1><script>go()</script><p>Tea &amp; cups"
            .formatted("p {}".repeat(10_000));
    target.on(
        "/typed", exchange -> Target.answer(exchange, 500, page, "Content-Type", "text/html"));
    target.on("/untyped", exchange -> Target.answer(exchange, 500, page));
    target.on(
        "/xml",
        exchange -> Target.answer(exchange, 500, "<a code='7'>no</a>", "Content-Type", "text/xml"));

    for (String path : List.of("/typed", "/untyped")) {
      assertThat(failed(() -> user.get(path)).responseText())
          .endsWith(
              Protocol.statusLine(500, "Internal Server Error") + "\nShop\nSold out Tea & cups");
    }
    assertThat(failed(() -> user.get("/xml")).responseText()).endsWith("\n<a code='7'>no</a>");
  }

  @Test
  void pollShowsLastResponse() {
    Duration brief = Duration.ofMillis(1);

    assertThatThrownBy(() -> it.poll("job", brief, brief, () -> user.get("/"), _ -> false))
        .hasMessageEndingWith("last result: " + OK + "\nhello");
  }

  @Test
  void notesStatusAndFinalAddress() throws Exception {
    target.on("/old", exchange -> Target.answer(exchange, 302, "", "Location", "/new?a=1"));
    it.step("visit", () -> user.get("/old"));

    assertThat(it.events())
        .filteredOn(event -> event instanceof IterationEvent.Step step && !step.phase())
        .extracting(event -> ((IterationEvent.Step) event).note())
        .containsExactly("200 " + target.url() + "/new?a=1", "group of the step above");
  }

  @Test
  void retainsStreamedOrDiscardedBody() {
    for (HttpCall call :
        List.of(user.request().discardBody(), user.request().streaming(body -> body.read()))) {
      assertThat(failed(() -> call.get("/no")).response().text()).contains("busy");
    }
  }

  @Test
  void retainsStartOfOversizedOrTruncatedBody() {
    target.on("/long", exchange -> Target.answer(exchange, 500, "y".repeat(1_000_000)));
    target.on(
        "/broken", exchange -> Target.answer(exchange, 502, "plain", "Content-Encoding", "gzip"));

    assertThat(failed(() -> user.get("/long")).response().body()).hasSize(100_000);
    assertThat(failed(() -> user.get("/long")).responseText()).hasSizeLessThan(20_000);
    assertThat(failed(() -> user.get("/broken")).status()).isEqualTo(502);
  }

  @Test
  void reportsLengthOfBinaryBody() {
    byte[] picture = new byte[5_000];
    for (int i = 0; i < picture.length; i++) {
      picture[i] = (byte) (i * 37);
    }
    target.on("/png", exchange -> Target.answer(exchange, 500, picture));

    assertThat(failed(() -> user.get("/png")).responseText())
        .endsWith("\n(5,000 bytes of binary data)");
  }

  @Test
  void failedRequirementExposesResponse() {
    RequirementException thrown =
        catchThrowableOfType(
            RequirementException.class,
            () -> user.request().require(HttpCheck.bodyContains("item")).get("/"));

    assertThat(thrown).isInstanceOf(ResponseDetails.class);
    assertThat(((ResponseDetails) thrown).status()).isEqualTo(200);
    assertThat(((ResponseDetails) thrown).responseText()).isEqualTo(OK + "\nhello");
  }

  @Test
  void transcriptSaysWhyACookieWasDropped() throws Exception {
    target.on("/in", exchange -> Target.answer(exchange, 200, "", "Set-Cookie", "__Secure-id=1"));
    user.get("/in");

    assertThat(it.events())
        .filteredOn(IterationEvent.Exchange.class::isInstance)
        .map(event -> ((IterationEvent.Exchange) event).text().get())
        .singleElement()
        .asString()
        .endsWith("\nnote: cookie \"__Secure-id\" dropped: its prefix requires Secure\n");
  }

  @Test
  void transcriptOmitsCredentials() throws Exception {
    target.on("/old", exchange -> Target.answer(exchange, 302, "", "Location", "/"));
    user.request().header("Authorization", "Basic YW5uOng=").json(Map.of("a", 1)).post("/old");
    user.request().body(new byte[] {0, 1, 2, 3}, "x/y").put("/");
    target.close();
    failed(IOException.class, () -> user.delete("/gone"));

    List<String> told =
        it.events().stream()
            .filter(IterationEvent.Exchange.class::isInstance)
            .map(event -> ((IterationEvent.Exchange) event).text().get())
            .toList();
    assertThat(told).hasSize(4);
    assertThat(told.get(0))
        .startsWith("POST /old " + Protocol.NAME + "\n")
        .containsIgnoringCase("\nAuthorization: Basic ***\n")
        .contains("\n\n{\"a\":1}\n" + Protocol.NAME + " 302");
    assertThat(told.get(1)).startsWith("GET / " + Protocol.NAME + "\n").endsWith("\n\nhello\n");
    assertThat(told.get(2)).contains("\n\n(4 bytes of binary data)\n" + OK + "\n");
    assertThat(told.get(3))
        .startsWith("DELETE /gone " + Protocol.NAME + "\n")
        .contains("Exception");
    assertThat(new String(target.asked().get(0).content(), UTF_8)).isEqualTo("{\"a\":1}");
  }

  private static HttpStatusException failed(ThrowingCallable call) {
    return failed(HttpStatusException.class, call);
  }

  private static <T extends Throwable> T failed(Class<T> type, ThrowingCallable call) {
    T thrown = catchThrowableOfType(type, call);
    assertThat(thrown).isNotNull();
    return thrown;
  }
}
