package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.result.IterationEvent;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class RedirectsTest {
  private static final Duration SOON = Duration.ofMillis(15);

  private final Target target;
  private final Http http;
  private final FakeIteration it = new FakeIteration();
  private final HttpUser user;

  RedirectsTest() throws IOException {
    target = new Target();
    http =
        Protocol.to(target.url())
            .sharedConnections(5)
            .header("Authorization", "Bearer default")
            .open();
    user = http.user(it);
  }

  @AfterEach
  void close() throws Exception {
    http.close();
    it.close();
    target.close();
  }

  @Test
  void followsRedirectsWithinOneStep() throws Exception {
    redirect("/a", 302, "b/c");
    redirect("/b", 301, "/end?x=1");

    Response response = user.get("/a");

    assertThat(response.uri()).hasToString(target.url() + "/end?x=1");
    assertThat(it.steps())
        .containsExactly("GET /a", "GET /a > connect", "GET /a > first byte", "GET /a > body");
    assertThat(target.asked())
        .extracting(Target.Asked::path)
        .containsExactly("/a", "/b/c", "/end?x=1");
    assertThat(target.asked()).extracting(Target.Asked::from).containsOnly(target.last().from());
  }

  @Test
  void countsEveryRequest() throws Exception {
    redirect("/a", 302, "/b");
    FakeDrone drone = new FakeDrone();

    try (Http counted = Protocol.to(target.url()).sharedConnections(1).open(drone)) {
      counted.user(it).get("/a");
      counted.user(it).request().discardBody().get("/b");
    }

    assertThat(drone.counters()).containsEntry("http requests", (long) target.asked().size());
  }

  @Test
  void checksWhereRedirectsEnded() throws Exception {
    redirect("/save", 302, "/lists/7;jsessionid=AB?saved=1");
    Response followed = user.post("/save");
    Response stopped = user.request().redirects(0).post("/save");
    Response direct = user.post("/lists/7?saved=1");

    HttpCheck saved = HttpCheck.redirectedTo("/lists/{id}?saved");
    assertThat(List.of(followed, stopped, direct))
        .map(saved::passes)
        .containsExactly(true, true, false);
    assertThat(List.of(followed, direct))
        .map(HttpCheck.notRedirected()::passes)
        .containsExactly(false, true);
    assertThat(List.of("/lists", "/lists/8", "/lists/{id}/add", "/lists/{id}?error"))
        .noneMatch(path -> HttpCheck.redirectedTo(path).passes(followed));
    assertThat(List.of("/lists/7?saved=1", "/lists/7?saved=0"))
        .map(path -> HttpCheck.redirectedTo(path).passes(followed))
        .containsExactly(true, false);
    assertThat(saved.found(direct)).isEqualTo("expected /lists/{id}?saved, was status 200");
  }

  @Test
  void errorNamesThePathThatAnsweredWithoutItsSession() {
    redirect("/moved", 302, "/missing;jsessionid=AB?code=s3cret");
    redirect("/account", 302, "/login");
    target.on("/missing", exchange -> Target.answer(exchange, 404, ""));

    assertThatThrownBy(() -> user.get("/moved"))
        .hasMessage("http 404 from GET /moved, redirected to /missing");
    assertThatThrownBy(() -> user.request().require(HttpCheck.bodyContains("Ann")).get("/account"))
        .hasMessageEndingWith("(http 200 from GET /account, redirected to /login)");
  }

  @Test
  void failsFormThatComesBackWithAnError() {
    target.on("/save", exchange -> Target.answer(exchange, 200, "<p class=error>already in use"));

    assertThatThrownBy(() -> user.request().require(HttpCheck.pageLacks(".error")).post("/save"))
        .hasMessageContaining("page lacks, expected no element .error, found: already in use");
  }

  @Test
  void restrictedClientSendsNothingToOtherServers() throws Exception {
    try (Target other = new Target();
        Target login = new Target();
        Http restricted =
            Protocol.to(target.url()).restrictTo(login.url()).sharedConnections(1).open()) {
      redirect("/away", 302, other.url() + "/");
      redirect("/in", 302, login.url() + "/");
      target.on("/page", exchange -> Target.answer(exchange, 200, "<img src=/away>"));
      HttpUser visitor = restricted.user(it);

      assertThat(visitor.get("/in").status()).isEqualTo(200);
      assertThat(visitor.request().acceptStatus(302).get("/away").status()).isEqualTo(302);
      visitor.request().withResources().get("/page");
      assertThatThrownBy(() -> visitor.get("/away"))
          .hasMessageStartingWith("redirect to %s/", other.url())
          .hasMessageContaining("restrictTo");
      assertThatThrownBy(() -> visitor.get(other.url() + "/")).hasMessageContaining("restrictTo");
      assertThat(other.asked()).isEmpty();
    }
  }

  @Test
  void sumsPhaseTimesAcrossRedirects() throws Exception {
    for (String path : new String[] {"/a", "/b"}) {
      target.on(
          path,
          exchange -> {
            soon();
            Target.answer(exchange, path.equals("/a") ? 302 : 200, "", "Location", "/b");
          });
    }

    user.get("/a");

    assertThat(it.events())
        .filteredOn(event -> event instanceof IterationEvent.Step step && isFirstByte(step))
        .singleElement()
        .extracting(event -> ((IterationEvent.Step) event).duration())
        .satisfies(both -> assertThat(both).isGreaterThanOrEqualTo(SOON.multipliedBy(2)));
  }

  private static boolean isFirstByte(IterationEvent.Step step) {
    return step.name().equals("GET /a > first byte");
  }

  private static void soon() {
    try {
      new CountDownLatch(1).await(SOON.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void turnsPostIntoGetWithoutBody() throws Exception {
    redirect("/old", 302, "/home");
    target.on(
        "/login",
        exchange ->
            Target.answer(
                exchange,
                exchange.getRequestMethod().equals("POST") ? 303 : 200,
                "",
                "Location",
                "/login"));

    user.post("/login");
    assertThat(target.last().method()).isEqualTo("GET");
    assertThat(target.last().header("Content-Length")).isNull();
    user.request().header("X-Id", "7").form("a", 1).post("/old");

    assertThat(target.last().method()).isEqualTo("GET");
    assertThat(target.last().body()).isEmpty();
    assertThat(target.last().header("Content-Type")).isNull();
    assertThat(target.last().header("X-Id")).isEqualTo("7");
  }

  @Test
  void preservesMethodAndBodyOn307And308() throws Exception {
    redirect("/temporarily", 307, "/permanently");
    redirect("/permanently", 308, "/home");

    user.request().form("a", 1).put("/temporarily");

    assertThat(target.asked())
        .extracting(asked -> asked.method() + asked.path() + " " + asked.body())
        .containsExactly("PUT/temporarily a=1", "PUT/permanently a=1", "PUT/home a=1");
  }

  @Test
  void failsToResendStreamedBody() {
    redirect("/a", 307, "/b");

    assertThatThrownBy(() -> user.request().body(out -> out.write(1), "a/b").post("/a"))
        .isInstanceOf(IOException.class)
        .hasMessage(
            "redirect to %s/b not followed: a streamed body cannot be sent again; call that address"
                + " directly (POST /a)",
            target.url());
  }

  @Test
  void limitsNumberOfRedirects() {
    redirect("/loop", 302, "/loop?key=s3cret");

    assertThatThrownBy(() -> user.get("/loop?key=s3cret"))
        .isInstanceOf(IOException.class)
        .hasMessage(
            "redirect to %s/loop not followed: too many redirects; the limit is redirects(5) (GET"
                + " /loop)",
            target.url());
    assertThat(target.asked()).hasSize(6);
    assertThat(it.steps()).contains("GET /loop?key=s3cret > first byte");
  }

  @Test
  void doesNotFollowRedirectsWhenDisabled() throws Exception {
    redirect("/a", 302, "/b");

    Response response = user.request().redirects(0).get("/a");

    assertThat(response.status()).isEqualTo(302);
    assertThat(response.header("Location")).hasValue("/b");
    assertThatThrownBy(() -> user.request().redirects(-1))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void dropsCredentialsOnCrossOriginRedirect() throws Exception {
    try (Target other = new Target()) {
      redirect("/a", 302, other.url() + "/away");
      other.on("/away", exchange -> Target.answer(exchange, 302, "", "Location", "/b"));
      other.on(
          "/b", exchange -> Target.answer(exchange, 302, "", "Location", target.url() + "/back"));

      user.get("/a");
      user.request()
          .header("Authorization", "of the call")
          .header("Cookie", "c=1")
          .header("Host", "shop.example")
          .header("X-Api-Key", "7")
          .header("Accept-Language", "de")
          .header("Range", "bytes=0-9")
          .get("/a");

      assertThat(other.asked()).hasSize(4);
      assertThat(other.asked())
          .allSatisfy(asked -> assertThat(asked.header("Authorization")).isNull());
      assertThat(other.last().header("Cookie")).isNull();
      assertThat(other.last().header("Host")).isEqualTo(other.url().substring("http://".length()));
      assertThat(other.last().header("X-Api-Key")).isNull();
      assertThat(other.last().header("Accept-Language")).isEqualTo("de");
      assertThat(other.last().header("Range")).isEqualTo("bytes=0-9");
      assertThat(target.last().path()).isEqualTo("/back");
      assertThat(target.last().header("Authorization")).isNull();
    }
  }

  @Test
  void sendsBodyCrossOriginOnlyWhenAllowed() throws Exception {
    try (Target other = new Target()) {
      redirect("/store", 307, other.url() + "/node");

      assertThatThrownBy(() -> user.request().form("a", 1).put("/store"))
          .hasMessageStartingWith("redirect to %s/node not followed", other.url())
          .hasMessageContaining("redirectBody()");
      assertThat(user.request().form("a", 1).redirects(0).put("/store").status()).isEqualTo(307);
      Response kept = user.request().form("a", 1).check(HttpCheck.status(307)).put("/store");

      assertThat(kept.status()).isEqualTo(307);
      assertThat(other.asked()).isEmpty();
      assertThat(it.failedSteps()).containsExactly("PUT /store");
      assertThat(user.request().form("a", 1).redirectBody().put("/store").status()).isEqualTo(200);
      assertThat(other.last().body()).isEqualTo("a=1");
      assertThat(other.last().header("Content-Type"))
          .isEqualTo("application/x-www-form-urlencoded");
      assertThat(other.last().header("Authorization")).isNull();
    }
  }

  @Test
  void returnsAnExpectedRedirectToAnAppButNoLoop() throws Exception {
    redirect("/app", 302, "myapp://callback?code=7");
    redirect("/loop", 302, "/loop");

    assertThat(user.request().acceptStatus(302).get("/app").parameter("code")).isEqualTo("7");
    assertThatThrownBy(() -> user.request().acceptStatus(302).get("/loop"))
        .hasMessageContaining("too many redirects");
  }

  @Test
  void closesConnectionWhenBodyIsTooLongToSkip() throws Exception {
    target.on(
        "/a", exchange -> Target.answer(exchange, 302, "x".repeat(1_000_000), "Location", "/"));

    assertThat(user.get("/a").text()).isEqualTo("hello");
  }

  private void redirect(String from, int status, String to) {
    target.on(from, exchange -> Target.answer(exchange, status, "moved", "Location", to));
  }
}
