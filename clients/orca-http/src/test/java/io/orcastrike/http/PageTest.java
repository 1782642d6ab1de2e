package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.Parameters;
import io.orcastrike.api.Secret;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PageTest {
  private static final String LOGIN =
      """
      <html><head><title>Sign in</title></head><body>
      <h1>Welcome <b>back</b></h1>
      <form id="login" method="post" action="authenticate?session=%s">
        <input type="hidden" name="csrf" value="a&amp;b">
        <input name="username"><input type="password" name="password">
        <input type="checkbox" name="remember" value="on">
        <input type="submit" name="go" value="Log in"><button name="cancel" value="1">no</button>
      </form>
      <form action="/search"><input name="q" value="shoes"></form>
      <a class="next" href="../items/7">next</a><a href="/items/8">8</a>
      </body></html>
      """;

  private static final Secret SECRET =
      Parameters.of(Map.of(), _ -> Optional.of("x y")).secret("password");

  private final Target target;
  private final Http http;
  private final FakeIteration it = new FakeIteration();
  private final HttpUser user;

  PageTest() throws IOException {
    target = new Target();
    http = Protocol.to(target.url()).sharedConnections(5).withoutPhases().open();
    user = http.user(it);
    target.on(
        "/auth/login",
        exchange ->
            Target.answer(exchange, 200, LOGIN.formatted("1f/2"), "Content-Type", "text/html"));
  }

  @AfterEach
  void close() throws Exception {
    http.close();
    it.close();
    target.close();
  }

  @Test
  void loadsAndCachesPageResources() throws Exception {
    target.on(
        "/home",
        exchange ->
            Target.answer(
                exchange,
                200,
                """
                <link rel="Stylesheet" href="/app.css"><link rel="next" href="/2">
                <script src="/app.js?v=1"></script><img src="/logo.png"><img src="/logo.png">
                <img src="data:image/png;base64,AAAA"><img src="http://other.example/ad.png">
                <img src="http://other.example:99999/broken.png">
                """));
    for (String kept : List.of("/app.css", "/app.js")) {
      target.on(kept, exchange -> Target.answer(exchange, 200, "x", "Cache-Control", "max-age=60"));
    }
    target.on("/logo.png", exchange -> Target.answer(exchange, 200, "x"));
    try (Http browser = Protocol.to(target.url()).connectionsPerUser(6).open()) {
      browser.user(it).step("home").withResources().get("/home");
      assertThat(paths())
          .containsExactlyInAnyOrder("/home", "/app.css", "/app.js?v=1", "/logo.png");
      browser.user(it).step("home").withResources().get("/home");
      assertThat(paths()).hasSize(6).endsWith("/home", "/logo.png");
      assertThat(it.steps()).contains("home > resources").doesNotContain("GET /logo.png");
      assertThat(it.failedChecks()).isEmpty();

      target.on("/old", exchange -> Target.answer(exchange, 200, "<img src=gone.png>"));
      target.on("/gone.png", exchange -> Target.answer(exchange, 404, "no"));
      browser.user(it).step("old").withResources().get("/old");
      assertThat(it.failedChecks()).containsExactly("resources loaded");
    }
  }

  @Test
  void namesTheFirstResourcesThatFailWithoutTheirSessions() throws Exception {
    String images = "<img src=/gone/%s.png;jsessionid=s?key=k>".repeat(7);
    target.on(
        "/home", exchange -> Target.answer(exchange, 200, images.formatted(1, 2, 3, 4, 5, 6, 7)));
    target.on("/gone", exchange -> Target.answer(exchange, 404, "no"));

    user.step("home").withResources().get("/home");

    assertThat(it.failedSteps()).containsExactly("home > resources");
    assertThat(it.events())
        .filteredOn(IterationEvent.Step.class::isInstance)
        .flatMap(step -> ((IterationEvent.Step) step).failure().stream().toList())
        .singleElement()
        .asString()
        .contains("cannot load /gone/1.png (http 404), /gone/2.png", "5.png (http 404) and 2 more");
  }

  @Test
  void leavesOutResourcesWhoseWholePathIsExcluded() throws Exception {
    String page = "<img src=a.ico?v=1><img src=/ads/b.png><img src=/img/ads/c.png>";
    target.on("/home", exchange -> Target.answer(exchange, 200, page));
    HttpBuilder builder = Protocol.to(target.url()).connectionsPerUser(6);

    try (Http browser = builder.excludeResources(".*\\.ico", "/ads/.*").open()) {
      browser.user(it).request().withResources().get("/home");
    }

    assertThat(paths()).containsExactly("/home", "/img/ads/c.png");
  }

  @Test
  void loadsNoIcons() throws Exception {
    String page = "<link rel=icon href=/a.ico><link rel='shortcut icon' href=/b.ico>";
    target.on("/home", exchange -> Target.answer(exchange, 200, page));

    user.step("home").withResources().get("/home");

    assertThat(paths()).containsExactly("/home");
  }

  private List<String> paths() {
    return target.asked().stream().map(Target.Asked::path).toList();
  }

  private Page page() throws Exception {
    return user.get("/auth/login").page();
  }

  @Test
  void submitsFormLikeBrowser() throws Exception {
    user.submit(page().form("#login").with("username", "ann").with("password", SECRET));

    assertThat(target.last().method()).isEqualTo("POST");
    assertThat(target.last().path()).isEqualTo("/auth/authenticate?session=1f/2");
    assertThat(target.last().body()).isEqualTo("csrf=a%26b&username=ann&password=x+y&go=Log+in");
    assertThat(target.last().header("Origin")).isEqualTo(target.url());
  }

  @Test
  void ignoresSessionCodeInStepName() throws Exception {
    user.submit(page().form("#login"));
    user.step("log in").submit(page().form("#login").with("cancel", 1).add("js", 1));

    assertThat(it.steps())
        .containsExactly("GET /auth/login", "POST /auth/authenticate", "GET /auth/login", "log in");
    assertThat(target.last().body()).endsWith("password=&cancel=1&js=1");
  }

  @Test
  void sendsPathSessionIdWithoutAddingStep() throws Exception {
    String forms = "<form method=post action='/a;jsessionid=1'></form><form id=b action='/b;s=2'>";
    Page page = FormTest.page(forms.getBytes(UTF_8), target.url() + "/");
    user.submit(page.form("form"));
    user.submit(page.form("#b"));

    assertThat(paths()).containsExactly("/a;jsessionid=1", "/b;s=2?");
    assertThat(it.steps()).containsExactly("POST /a", "GET /b");
  }

  @Test
  void sendsSecretValueInUrlAndJson() throws Exception {
    user.request().query("key", SECRET).json("[%s, %s, %s]", SECRET, "\"", 7).post("/{s}", SECRET);

    assertThat(target.last().path()).isEqualTo("/x%20y?key=x%20y");
    assertThat(target.last().body()).isEqualTo("[\"x y\", \"\\\"\", 7]");
  }

  @Test
  void retainsCookiesAndFragmentOfRedirect() throws Exception {
    target.on(
        "/in",
        exchange ->
            Target.answer(exchange, 302, "", "Location", "/app#code=c", "Set-Cookie", "XSRF=x"));

    assertThat(user.get("/in").parameter("code")).isEqualTo("c");
    assertThat(user.cookie("XSRF")).isEqualTo("x");
    assertThatThrownBy(() -> user.cookie("csrf")).hasMessageEndingWith("\"csrf\" (cookies: XSRF)");
  }

  @Test
  void usesPageAsFormOriginRegardlessOfBase() throws Exception {
    String html = "<base href='%s'><form method=post action=/a>".formatted(target.url());
    user.submit(FormTest.page(html.getBytes(UTF_8), "http://shop.example/cart").form("form"));

    assertThat(target.last().header("Origin")).isEqualTo("http://shop.example");
  }

  @Test
  void hidesSecurePageFromPlainServer() throws Exception {
    String html = "<form method=post action='%s'>".formatted(target.url());
    user.submit(FormTest.page(html.getBytes(UTF_8), "https://shop.example/cart").form("form"));

    assertThat(target.last().header("Origin")).isEqualTo("null");
    assertThat(target.last().header("Referer")).isNull();
  }

  @Test
  void keepsRefererButNotOriginAfterRedirectToGet() throws Exception {
    target.on("/auth/authenticate", exchange -> Target.answer(exchange, 303, "", "Location", "/"));
    user.submit(page().form("#login"));

    assertThat(target.last().header("Referer")).isEqualTo(target.url() + "/auth/login");
    assertThat(target.last().header("Origin")).isNull();
  }

  @Test
  void submitsFormWithoutMethodAsQuery() throws Exception {
    user.submit(page().form("form[action=/search]").with("q", "red shoes"));

    assertThat(target.last().path()).isEqualTo("/search?q=red+shoes");
  }

  @Test
  void replacesQueryOfActionEvenWithoutReferer() throws Exception {
    String html = "<form rel=noreferrer action=/to?old><input name=a value=1>";
    user.submit(FormTest.page(html.getBytes(UTF_8), target.url()).form("form"));

    assertThat(target.last().path()).isEqualTo("/to?a=1");
    assertThat(target.last().header("Referer")).isNull();
  }

  @Test
  void findsTextAndLinksBySelector() throws Exception {
    Page page = page();
    assertThat(page.text("h1")).isEqualTo("Welcome back");
    assertThat(page.attribute("a.next", "href")).isEqualTo(target.url() + "/items/7");
    assertThat(page.attributes("a", "href"))
        .containsExactly(target.url() + "/items/7", target.url() + "/items/8");
  }

  @Test
  void listsAlternativesWhenLookupFails() throws Exception {
    Page page = page();
    assertThatThrownBy(() -> page.form("#signin"))
        .isInstanceOf(NoSuchElementException.class)
        .hasMessageContaining("\"#signin\" on page \"Sign in\", which has the forms #login");
    assertThatThrownBy(() -> page.form("h1")).hasMessageContaining("matches <h1>, not a form");
    assertThatThrownBy(() -> page.form("#login").with("user", "ann"))
        .hasMessageContaining("no field \"user\" (fields: csrf, username, password");
    assertThatThrownBy(() -> page.attribute("h1", "id")).hasMessageContaining("attribute id");
  }

  @Test
  void extractsValuesFromResponse() throws Exception {
    target.on(
        "/end",
        exchange ->
            Target.answer(exchange, 302, "token: 'a1'", "Location", "/back?code=x%2Fy&state=1"));

    Response response = user.request().redirects(0).get("/end");

    assertThat(response.parameter("code")).isEqualTo("x/y");
    assertThat(response.match("token: '(\\w+)'")).isEqualTo("a1");
    assertThatThrownBy(() -> response.parameter("token"))
        .hasMessageContaining("no parameter \"token\" in URL \"/back\"");
    assertThatThrownBy(() -> response.match("none"))
        .hasMessageContaining("no match for \"none\" in the response from GET /end");
    assertThat(user.get("/auth/login?a=b").parameter("a")).isEqualTo("b");
  }

  @Test
  void namesLinkBelowTheBaseUrlByItsPath() throws Exception {
    try (Http api = Protocol.to(target.url() + "/api").sharedConnections(1).open();
        FakeIteration visit = new FakeIteration()) {
      api.user(visit).get(target.url() + "/api/items");
      api.user(visit).get(target.url() + "/apiary");

      assertThat(visit.events())
          .filteredOn(event -> event instanceof IterationEvent.Step step && !step.phase())
          .extracting(event -> ((IterationEvent.Step) event).name())
          .containsExactly("GET /items", "GET " + target.url() + "/apiary");
    }
  }

  @Test
  void sendsSecretCredentialsUnmasked() throws Exception {
    Secret secret = Parameters.of(Map.of(), _ -> Optional.of("secret")).secret("key");

    user.request().basicAuth("ann", secret).get("/x");
    assertThat(target.last().header("Authorization")).isEqualTo("Basic YW5uOnNlY3JldA==");
    user.request().bearer(secret).get("/x");
    assertThat(target.last().header("Authorization")).isEqualTo("Bearer secret");
  }

  @Test
  void sendsTheClientsCredentialsUnlessTheCallHasItsOwn() throws Exception {
    Secret secret = Parameters.of(Map.of(), _ -> Optional.of("secret")).secret("key");
    try (Http api =
        Protocol.to(target.url()).sharedConnections(1).basicAuth("ann", secret).open()) {
      api.unmeasured().get("/x");
      assertThat(target.last().header("Authorization")).isEqualTo("Basic YW5uOnNlY3JldA==");
      api.unmeasured().request().bearer("abc").get("/x");
      assertThat(target.last().header("Authorization")).isEqualTo("Bearer abc");
    }
  }

  @Test
  void sendsCredentialsAsHeader() throws Exception {
    user.request().basicAuth("ann", "secret").get("/x");
    assertThat(target.last().header("Authorization")).isEqualTo("Basic YW5uOnNlY3JldA==");
    user.request().bearer("abc").get("/x");
    assertThat(target.last().header("Authorization")).isEqualTo("Bearer abc");
  }
}
