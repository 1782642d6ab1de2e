package io.orcastrike.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpExchange;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.api.internal.Tokens;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests tokens in any header or in the query: how they are renewed, and that they do not leak. */
@Timeout(30)
class TokenPlacesTest {
  private static final String SECRET = "hush";

  private final Target target;
  private final Http http;
  private final FakeIteration it = new FakeIteration();
  private final HttpUser user;
  private final AtomicInteger granted = new AtomicInteger();
  private final AccessToken token;

  TokenPlacesTest() throws IOException {
    target = new Target().on("/quote", TokenPlacesTest::quote);
    target.on("/api", each -> Target.answer(each, granted.get() == 1 ? 401 : 200, ""));
    http = Protocol.to(target.url()).sharedConnections(2).open();
    user = http.user(it);
    token =
        http.token(
            "own",
            (_, _) -> Grant.of(SECRET + "/+=" + granted.incrementAndGet(), Duration.ofHours(1)));
  }

  /** Repeats all values without their names: as they are, in JSON and percent-encoded. */
  private static void quote(HttpExchange exchange) throws IOException {
    String all = exchange.getRequestHeaders().values() + " " + exchange.getRequestURI().getQuery();
    String values = all.replaceAll("\\w+=(?=hush)|Bearer |Token ", "");
    String escaped = values.replace("/", "\\/").replace("=", "\\u003d");
    Target.answer(
        exchange, 403, "no access: " + values + escaped + URLEncoder.encode(values, UTF_8));
  }

  @AfterEach
  void close() {
    http.close();
    it.close();
    target.close();
  }

  private HttpCall call(String place) throws Exception {
    return switch (place) {
      case "header" -> user.request().header("X-Pass", token);
      case "prefix" -> user.request().header("X-Pass", "Token ", token);
      case "query" -> user.request().query("pass", token);
      case "text in a header" -> user.request().header("X-Pass", "Token " + token.value(it));
      case "text in the query" -> user.request().query("pass", token.value(it));
      case "text of the user" -> user.header("X-Pass", token.value(it)).request();
      case "bearer" -> user.request().bearer("hush/+=9");
      case "bearer of the user" -> user.header("Authorization", "Bearer hush/+=9").request();
      case "named header" -> user.request().header("X-Api-Key", "hush/+=9");
      case "named parameter" -> user.request().query("access_token", "hush/+=9");
      default -> throw new IllegalArgumentException(place);
    };
  }

  @ParameterizedTest
  @CsvSource({
    "header, hush/+=N, /api?a=1",
    "prefix, Token hush/+=N, /api?a=1",
    "query, , /api?a=1&pass=hush%2F%2B%3DN",
    "text in a header, Token hush/+=N, /api?a=1",
    "text in the query, , /api?a=1&pass=hush%2F%2B%3DN",
    "text of the user, hush/+=N, /api?a=1"
  })
  void renewsATokenInItsPlaceAfter401(String place, String header, String path) throws Exception {
    call(place).get("/api?a=1");

    assertThat(target.asked())
        .map(asked -> asked.header("X-Pass") + " " + asked.path())
        .containsExactly(
            (header + " " + path).replace('N', '1'), (header + " " + path).replace('N', '2'));
    assertThat(it.stepsWithoutPhases()).containsExactly("GET /api?a=1");
    assertThat(it.failedSteps()).containsExactly("GET /api?a=1");
  }

  @Test
  void reportsARejectedTokenWithoutShowingIt() throws Exception {
    target.on(
        "/api", each -> Target.answer(each, granted.get() == 1 ? 401 : 200, "unknown: hush/+=1"));
    call("query").get("/api");

    IterationEvent.Step step =
        (IterationEvent.Step)
            it.events().stream()
                .filter(IterationEvent.Step.class::isInstance)
                .findFirst()
                .orElseThrow();
    assertThat(step.note()).startsWith("401 ").doesNotContain(SECRET);
    assertThat(step.failure().orElseThrow())
        .hasMessage(
            "http 401 from GET /api within the token's lifetime (60 s unless stated); after a"
                + " logout, call token.forget()")
        .isInstanceOfSatisfying(
            ResponseDetails.class, e -> assertThat(e.responseText()).endsWith("unknown: ***"));
  }

  @Test
  void replacesATokenOnceIfItsSuccessorContainsIt() throws Exception {
    AccessToken growing =
        http.token(
            "growing",
            (_, _) ->
                Grant.of("token-" + "1".repeat(granted.incrementAndGet()), Duration.ofHours(1)));

    user.request().query("pass", growing).get("/api");

    assertThat(target.asked())
        .map(asked -> asked.path())
        .containsExactly("/api?pass=token-1", "/api?pass=token-11");
  }

  @Test
  void doesNotRunTheLoginOfAnEarlierIteration() throws Exception {
    user.header("X-Pass", token.value(it));

    Iteration next = // of the same user
        (Iteration)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Iteration.class},
                (proxy, method, arguments) ->
                    method.getName().equals("equals")
                        ? proxy == arguments[0]
                        : method.invoke(it, arguments));

    assertThatThrownBy(() -> http.user(next).get("/api")).isInstanceOf(HttpStatusException.class);
    assertThat(granted).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "header",
        "prefix",
        "query",
        "text in a header",
        "text in the query",
        "text of the user",
        "bearer",
        "bearer of the user",
        "named header",
        "named parameter"
      })
  void masksATokenThatTheServerRepeats(String place) {
    assertThatThrownBy(() -> call(place).get("/quote"))
        .isInstanceOfSatisfying(
            HttpStatusException.class,
            e -> {
              assertThat(e.response().text()).contains(SECRET);
              assertThat(e.responseText()).contains("no access", "***").doesNotContain(SECRET);
            });
  }

  @Test
  void leavesAShortTokenAlone() {
    assertThatThrownBy(() -> user.request().bearer("acces").get("/quote"))
        .isInstanceOfSatisfying(
            HttpStatusException.class, e -> assertThat(e.responseText()).contains("no access"));
  }

  @Test
  void keepsATokenInTheQueryOutOfTheName() throws Exception {
    user.get("/a?pass=" + token.value(it));
    user.get("/b?access_token=hush&next=1");
    user.get("/c?page_token={page}", 2);

    assertThat(it.stepsWithoutPhases())
        .containsExactly(
            "GET /a?pass=***", "GET /b?access_token=***&next=1", "GET /c?page_token={page}");
  }

  @Test
  void masksARandomValueInANameButSendsIt() throws Exception {
    String query = "?sig=Qm7xT2vLp9RkZw4HcYd8NbFs&sort=createdAtDescending";
    target.on("/page", each -> Target.answer(each, 200, "<form action=/b></form>"));

    user.submit(user.get("/page" + query).page().form("form"));

    assertThat(it.stepsWithoutPhases()).startsWith("GET /page?sig=***&sort=createdAtDescending");
    assertThat(target.asked().get(1).header("Referer")).isEqualTo(target.url() + "/page" + query);
  }

  @Test
  void masksARandomValueThatAResponseRepeats() {
    Throwable error = catchThrowable(() -> user.get("/quote?v=Qm7xT2vLp9RkZw4HcYd8NbFs&page=two"));

    assertThat(((ResponseDetails) error).responseText())
        .contains("page=two")
        .doesNotContain("Qm7x");
  }

  @Test
  void keepsATokenInTheQueryOutOfTheReferer() throws Exception {
    target.on("/page", each -> Target.answer(each, 200, "<img src=/a><form action=/b></form>"));

    Page page = call("query").withResources().get("/page?x=1").page();
    user.submit(page.form("form"));

    assertThat(target.asked().subList(1, 3))
        .map(asked -> asked.header("Referer"))
        .containsOnly(target.url() + "/page?x=1");
  }

  @Test
  void keepsASettingWithTheNameOfASecretInTheReferer() throws Exception {
    target.on("/page", each -> Target.answer(each, 200, "<form action=/b></form>"));

    user.submit(user.get("/page?auth=sso&resetPassword=true&pin=4711").page().form("form"));

    assertThat(target.asked().get(1).header("Referer"))
        .isEqualTo(target.url() + "/page?auth=sso&resetPassword=true");
  }

  @Test
  void quotesASwitchWithTheNameOfASecret() {
    target.on("/me", each -> Target.answer(each, 200, "{\"hasPassword\": false, \"pin\": 4711}"));

    assertThatThrownBy(
            () -> user.step("me").require(HttpCheck.json("/hasPassword", true)).get("/me"))
        .hasMessageContaining("was false");
    assertThatThrownBy(() -> user.step("me").require(HttpCheck.json("/pin", 1)).get("/me"))
        .hasMessageContaining("was ***");
  }

  @Test
  void submitsAFormWithoutAnActionToTheWholeAddressOfItsPage() throws Exception {
    target.on("/page", each -> Target.answer(each, 200, "<form method=post></form>"));
    Form form = call("query").get("/page?id_token=a").page().form("form");
    target.on("/page", TokenPlacesTest::quote);

    assertThatThrownBy(() -> user.submit(form))
        .isInstanceOfSatisfying(
            HttpStatusException.class, e -> assertThat(e.responseText()).doesNotContain(SECRET));

    assertThat(target.last().path()).isEqualTo("/page?id_token=a&pass=hush%2F%2B%3D1");
    assertThat(target.last().header("Referer")).isEqualTo(target.url() + "/page");
  }

  @Test
  void recognisesItsTokenInALinkOfTheServer() throws Exception {
    target.on(
        "/list", each -> Target.answer(each, 200, "/api?" + each.getRequestURI().getRawQuery()));

    user.get(call("query").get("/list").text());

    assertThat(target.last().path()).isEqualTo("/api?pass=hush%2F%2B%3D2");
    assertThat(it.stepsWithoutPhases()).containsExactly("GET /list", "GET /api?pass=***");
  }

  @Test
  void doesNotRenewATokenInALinkToAnotherOrigin() throws Exception {
    try (Target other = new Target().on("/", each -> Target.answer(each, 401, ""))) {
      assertThatThrownBy(() -> call("text in the query").get(other.url() + "/a"))
          .isInstanceOf(HttpStatusException.class);

      assertThat(other.asked()).hasSize(1);
    }
  }

  @Test
  void repeatsAWriteWhoseRedirectKeptItsMethod() throws Exception {
    target.on("/moved", each -> Target.answer(each, 307, "", "Location", "/api"));

    call("header").json("{}").post("/moved");

    assertThat(target.asked())
        .map(Target.Asked::path)
        .containsExactly("/moved", "/api", "/moved", "/api");
  }

  @Test
  void keepsATokenInThePathOutOfErrors() {
    assertThatThrownBy(() -> user.get("/quote/" + token.value(it)))
        .hasMessage("http 403 from GET /quote/***");
  }

  @Test
  void doesNotBacktrackOverTheStartOfAToken() {
    String start = "ab+".repeat(100);
    target.on("/start", each -> Target.answer(each, 403, start));

    assertThatThrownBy(() -> user.request().bearer(start + "end").get("/start"))
        .isInstanceOfSatisfying(
            HttpStatusException.class, e -> assertThat(e.responseText()).endsWith(start));
  }

  @Test
  void keepsATokenInTheQueryFromAnotherOrigin() throws Exception {
    try (Target other = new Target()) {
      target.on("/away", each -> Target.answer(each, 302, "", "Location", other.url() + "/a"));
      target.on(
          "/along",
          each -> Target.answer(each, 302, "", "Location", other.url() + each.getRequestURI()));

      call("query").get("/away");
      assertThatThrownBy(() -> call("query").get("/along"))
          .hasMessageContaining("the token in the query would go to another origin")
          .hasMessageNotContaining(SECRET);

      assertThat(other.asked()).map(Target.Asked::path).containsExactly("/a");
    }
  }

  @Test
  void masksTheTokensOfAnyResponseButNotItsMessage() {
    target.on(
        "/login",
        each -> Target.answer(each, 200, "{\"token\": \"hush\", \"state\": \"too old\"}"));
    List<ThrowingCallable> mistakes =
        List.of(
            () -> user.post("/login").json("/access_token", String.class),
            () -> user.post("/login").json("/token", Long.class),
            () -> user.request().require(HttpCheck.json("/token", 1)).post("/login"),
            () -> user.request().require(HttpCheck.json("", 1)).post("/login"));

    for (ThrowingCallable mistake : mistakes) {
      Throwable thrown = catchThrowable(mistake);
      String quoted = thrown + ((ResponseDetails) thrown).responseText();
      assertThat(Tokens.mask(quoted, same -> same, List.of()))
          .contains("too old")
          .doesNotContain(SECRET);
    }
  }

  @Test
  void masksARefreshTokenThatTheServerRepeats() {
    target.on("/renew", each -> Target.answer(each, 400, "unknown: hush-hush"));
    List<String> shown = new ArrayList<>();
    AccessToken renewing =
        http.token(
            "renewing",
            (me, refresh) -> {
              if (refresh.isPresent()) {
                shown.add(me.request().acceptStatus(400).post("/renew").responseText());
              }
              granted.set(1);
              return Grant.of("t", Duration.ofHours(1)).refreshToken("hush-hush");
            });

    assertThatThrownBy(() -> user.request().bearer(renewing).get("/api"))
        .isInstanceOf(HttpStatusException.class);

    assertThat(shown).singleElement().asString().endsWith("unknown: ***");
  }

  @Test
  void refusesToSendTheTokenObjectAsText() {
    assertThatThrownBy(() -> user.request().form("token", token).post("/api"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("token.value(it)");
  }
}
