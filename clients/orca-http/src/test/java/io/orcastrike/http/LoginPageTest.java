package io.orcastrike.http;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.http.HttpCheck.redirectedTo;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Secret;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A request that is redirected to a login page fails, unless its user is logging in or out. */
@Timeout(30)
class LoginPageTest {
  private static final String FORM =
      "<form method=post action=/session><input type='password' name=kennwort></form>";
  private static final String FRAME = "<div id=app></div><script src=/app.js></script>";
  private static final String CONTENT = "<p>Tea, cake and more.</p>".repeat(100);

  private final Target target = new Target();
  private final Http http = Protocol.to(target.url()).connectionsPerUser(1).open();

  private interface Visit {
    void by(HttpUser user) throws Exception;
  }

  private interface Journey {
    void run(Iteration it, HttpUser user, Secret secret) throws Exception;
  }

  LoginPageTest() throws IOException {
    page("/gate", FORM);
    page("/home", CONTENT);
    redirect("/orders", "/gate");
    redirect("/session", "/home");
  }

  @AfterEach
  void close() {
    http.close();
    target.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "PUT", "PATCH", "DELETE"})
  void failsAWriteAtOnceAndNamesThePageAndTheLine(String method) {
    try (FakeIteration it = new FakeIteration()) {
      assertThatThrownBy(() -> http.user(it).step("order").form("item", 7).send(method, "/orders"))
          .hasMessage(
              method
                  + " /orders was redirected to the login page /gate; if that is intended, add"
                  + " require(HttpCheck.redirectedTo(\"/gate\"))");
      assertThat(it.failedSteps()).containsExactly("order");
    }
  }

  @Test
  void failsTheIterationOfAReadThatNoLoginFollows() {
    assertFails(user -> user.get("/orders"));
    assertFails(user -> send(user, "GET /orders", "POST /cart"));
    assertFails(user -> send(user, "LOGIN /session", "GET /orders"));
  }

  @Test
  void failsARefusedLoginUnlessAnotherFollows() {
    redirect("/refused", "/gate?error");
    page("/gate", FORM.replace("/session", "/refused"));

    assertFails(user -> send(user, "LOGIN /refused", "POST /cart"));
    assertPasses(user -> send(user, "LOGIN /refused", "GET /orders", "LOGIN /session"));
  }

  @Test
  void passesAPasswordThatIsNamedOnlyByThePage() {
    assertPasses(user -> user.submit(user.get("/orders").page().form("form").with("kennwort", 1)));
  }

  @Test
  void looksAtEachBodyWhileALoginIsAwaited() {
    assertPasses(
        user -> {
          user.request().json(Map.of("query", "{ items }")).post("/graphql");
          user.get("/orders");
          user.request().json(Map.of("state", "x".repeat(50_000), "pwd", "a")).post("/graphql");
        });
  }

  @Test
  void passesALoginThatAsksForTheNameFirst() {
    redirect("/u/login/name", "/gate");

    assertPasses(user -> send(user, "POST /u/login/name", "LOGIN /session"));
    assertFails(user -> send(user, "POST /u/login/name"));
  }

  @Test
  void learnsThePageAtWhichAProviderAsksForTheName() throws Exception {
    try (Target provider = new Target()) {
      provider.on("/name", each -> Target.answer(each, 200, FRAME, "Content-Type", "text/html"));
      provider.on("/next", each -> Target.answer(each, 303, "", "Location", "/word"));
      provider.on("/word", each -> Target.answer(each, 200, FORM, "Content-Type", "text/html"));
      redirect("/orders", provider.url() + "/name");
      String[] login = {
        "GET /orders", "POST " + provider.url() + "/next", "LOGIN " + provider.url() + "/done"
      };

      assertPasses(user -> send(user, login));
      assertPasses(user -> send(user, login));
      assertFails(user -> user.get("/orders"));
    }
  }

  @Test
  void failsAFormInTheMarginOfAnEmptyPage() {
    page("/gate", "<img src=a.png><aside>Welcome" + FORM + "</aside>");

    assertFails(user -> user.post("/orders"));
  }

  @Test
  void passesALoginThroughAnotherClient() {
    try (Http provider = Protocol.to(target.url()).connectionsPerUser(1).open();
        FakeIteration it = new FakeIteration()) {
      send(http.user(it), "GET /orders");
      send(provider.user(it), "LOGIN /session");

      assertThat(it.failedSteps()).isEmpty();
    }
  }

  @Test
  void passesWhatTheCallOrTheClientExpects() {
    assertPasses(user -> user.request().require(redirectedTo("/gate")).post("/orders"));
    assertPasses(user -> user.request().check(redirectedTo("/gate")).get("/orders"));
    assertPasses(user -> user.request().acceptStatus(303).post("/orders"));
    assertFails(user -> user.request().check(redirectedTo("/home")).post("/orders"));
    try (Http lenient =
            Protocol.to(target.url())
                .connectionsPerUser(1)
                .require(HttpCheck.status(200, 302))
                .open();
        FakeIteration it = new FakeIteration()) {
      send(lenient.user(it), "POST /orders", "GET /orders");

      assertThat(it.failedSteps()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "a, /orders/logout, true",
    "a, /orders/users/sign_out, true",
    "a, /orders?do=doLogoff, true",
    "Log out, /orders, true",
    "a, /orders/catalog-outlet, false",
    "blog outage, /orders, false",
    "sign off, /orders/7/sign-off, false"
  })
  void passesOnlyARequestThatSaysThatItLogsOut(String name, String path, boolean logsOut) {
    assertThat(failure(user -> user.step(name).post(path)).isEmpty()).isEqualTo(logsOut);
  }

  @Test
  void learnsAFormThatAScriptDrawsFromALoginInPrepare() {
    page("/gate", FRAME);
    assertPasses(user -> user.post("/orders"));

    send(http.unmeasured(), "GET /orders", "LOGIN /session");

    assertFails(user -> user.post("/orders"));
    assertFails(user -> user.request().redirects(0).post("/orders"));
    assertFails(user -> user.request().discardBody().get("/orders"));
  }

  @Test
  void learnsThePageToWhichAPasswordWasSent() {
    page("/gate", FRAME);

    assertFails(user -> send(user, "LOGIN /gate", "GET /orders"));
  }

  @ParameterizedTest
  @CsvSource({
    "/users/sign_in, true",
    "/Login.aspx;jsessionid=1, true",
    "/invalidSession, true",
    "/login-help, false",
    "/login/callback, false"
  })
  void knowsALoginPageByItsName(String path, boolean isLoginPage) {
    redirect("/orders", path);

    assertThat(failure(user -> user.get("/orders")).isPresent()).isEqualTo(isLoginPage);
  }

  @Test
  void passesAPageWithoutTheFieldToWhichALoginLeads() {
    page("/gate", FRAME);
    redirect("/session", "/gate");
    assertPasses(user -> send(user, "GET /orders", "LOGIN /session", "POST /orders"));

    page("/gate", FORM);
    assertFails(user -> user.post("/orders"));
  }

  @Test
  void passesOrdinaryPagesThatCameJustBeforeALogin() {
    redirect("/shop", "/shop/en").page("/shop/en", FRAME).redirect("/old", "/home");
    redirect("/session", "/else");

    assertPasses(user -> send(user, "GET /shop", "LOGIN /session", "GET /shop"));
    assertPasses(user -> send(user, "GET /old", "LOGIN /session", "GET /old"));
  }

  @Test
  void passesAListOfUsersToWhichANewPasswordWasSent() {
    page("/users", CONTENT).redirect("/users/7", "/users");

    assertPasses(user -> send(user, "LOGIN /users", "DELETE /users/7"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<header>%s</header>",
        "<aside>%s</aside>",
        "<dialog>%s</dialog>",
        "<template>%s</template>",
        "<!-- %s -->",
        "<style>input[type=password] { color: red }</style>"
      })
  void passesALoginBoxInTheMarginOfAPage(String layout) {
    page("/home", layout.formatted(FORM) + CONTENT).redirect("/cart", "/home");

    assertPasses(user -> user.post("/cart"));
  }

  @Test
  void passesALoginThatLeadsToAFormForChangingThePassword() {
    page("/home", FORM.replace("/session", "/profile")).redirect("/cart", "/home");
    redirect("/login", "/home");

    assertPasses(user -> send(user, "LOGIN /login"));
    assertFails(user -> send(user, "LOGIN /login", "GET /cart"));
  }

  @Test
  void failsAWriteWithAPasswordThatEndsAtALoginBesideARegistration() {
    assertFails(user -> send(user, "LOGIN /orders"));

    page("/gate", FORM + "<form><input type=password name=a><input type=password name=b></form>");
    assertFails(user -> send(user, "LOGIN /orders"));
  }

  @Test
  void passesAListInJsonToWhichANewPasswordWasSent() {
    target.on("/users", each -> Target.answer(each, 200, "[]", "Content-Type", "application/json"));
    redirect("/users/7", "/users");

    assertPasses(user -> send(user, "LOGIN /users", "DELETE /users/7"));
  }

  @Test
  void passesAWriteThatReturnsToItsOwnPageOfSettings() {
    String settings = "<form><input type=password name=new><input type=password name=again></form>";
    target.on(
        "/settings",
        each ->
            Target.answer(
                each,
                each.getRequestMethod().equals("GET") ? 200 : 303,
                settings,
                "Location",
                "/settings",
                "Content-Type",
                "text/html"));

    page("/me/password", settings)
        .redirect("/me", "/me/password")
        .redirect("/cart", "/me/password");

    assertPasses(user -> send(user, "POST /settings", "GET /me"));
    assertFails(user -> user.get("/cart"));
  }

  @Test
  void failsARunWhoseWritesStartToBounceAndCountsEachOne() throws Exception {
    RunReport report =
        run((it, user, _) -> user.step("order").post(it.number() < 3 ? "/cart" : "/orders"));

    assertThat(report).hasVerdict(Verdict.FAILED);
    assertThat(report.measured().step("order").failed()).isEqualTo(3);
    assertThat(report.loadAnswer().toString()).contains("/gate", "that the test logs in");
  }

  @Test
  void failsTheReadsOfAnExpiredSessionUnderTheirName() throws Exception {
    RunReport report =
        run(
            (it, user, _) -> {
              if (it.number() == 0) {
                send(user, "GET /orders", "LOGIN /session");
              }
              user.step("account").get(it.number() < 3 ? "/home" : "/orders");
              user.get("/home");
            });

    assertThat(report).hasVerdict(Verdict.FAILED);
    assertThat(report.measured().step("account").failed()).isEqualTo(3);
    assertThat(report.measured().failed()).isEqualTo(3);
    assertThat(report.measured().count()).isEqualTo(14);
  }

  @Test
  void countsEachReadOfUsersWhoLogInAgainAsASuccess() throws Exception {
    RunReport report = run((_, user, _) -> send(user, "GET /orders", "LOGIN /session"));

    assertThat(report).passed();
    assertThat(report.measured().step("GET /orders").succeeded()).isEqualTo(6);
  }

  @Test
  void failsReadsAtOnceAfterAHundredWithoutALogin() {
    assertFails(user -> send(user, Collections.nCopies(200, "GET /orders").toArray(String[]::new)));

    assertThat(target.asked()).hasSize(2 * 101);
  }

  @Test
  void failsALapWithoutALoginAlthoughALaterOneHasIt() throws Exception {
    assertThat(run(laps("GET /orders", "LOGIN /session"))).hasVerdict(Verdict.FAILED);
    assertThat(run(laps("GET /orders,LOGIN /session", "GET /home"))).passed();
  }

  @Test
  void takesASecretForAPassword() throws Exception {
    Journey journey =
        (_, user, secret) -> {
          user.get("/orders");
          user.request().form("geheim", secret).post("/session");
        };

    assertThat(run(journey)).passed();
  }

  @Test
  void limitsTheRedirectsOfEveryMethod() throws Exception {
    redirect("/cart", "/home");

    assertThat(run((_, user, _) -> user.step("a").post("/cart"), Metric.redirected("a").atMost(0)))
        .hasVerdict(Verdict.FAILED);
  }

  @Test
  void doesNotWarnOfAStartPageThatSendsUsersOnAfterTheirLogin() throws Exception {
    target.on(
        "/",
        each ->
            Target.answer(
                each,
                each.getRequestURI().getQuery() == null ? 200 : 302,
                "",
                "Location",
                "/home"));
    RunReport report =
        run(
            (_, user, _) -> {
              user.step("start").get("/");
              send(user, "LOGIN /session");
              user.step("start").get("/?again");
            });

    assertThat(report).passed();
    assertThat(report.loadAnswer().toString()).doesNotContain("ended at");
  }

  private static Journey laps(String... laps) {
    return (it, user, _) -> {
      for (String lap : laps) {
        it.isActive();
        send(user, lap.split(","));
      }
    };
  }

  /** Sends requests such as {@code GET /a}. A {@code LOGIN} is a POST with a password. */
  private static void send(HttpUser user, String... requests) {
    for (String each : requests) {
      String[] parts = each.split(" ", 2);
      try {
        if (parts[0].equals("LOGIN")) {
          user.request().form("password", "x1y2z3").post(parts[1]);
        } else {
          user.request().send(parts[0], parts[1]);
        }
      } catch (IOException | InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  private Optional<String> failure(Visit visit) {
    try (FakeIteration it = new FakeIteration()) {
      visit.by(http.user(it));
    } catch (Exception e) {
      return Optional.of(Objects.requireNonNullElse(e.getCause(), e).toString());
    }
    return Optional.empty();
  }

  private void assertFails(Visit visit) {
    assertThat(failure(visit).orElse("")).contains("was redirected to the login page");
  }

  private void assertPasses(Visit visit) {
    assertThat(failure(visit)).isEmpty();
  }

  private LoginPageTest page(String path, String html) {
    target.on(path, each -> Target.answer(each, 200, html, "Content-Type", "text/html"));
    return this;
  }

  private LoginPageTest redirect(String path, String to) {
    target.on(path, each -> Target.answer(each, 303, "", "Location", to));
    return this;
  }

  private RunReport run(Journey journey, Threshold... thresholds) throws Exception {
    LoadTest test =
        new LoadTest() {
          private Http client;
          private Secret secret;

          @Override
          public Plan plan(Parameters parameters) {
            Plan.Builder plan =
                Plan.named("shop")
                    .load("buyers", iterations(6).users(1))
                    .scenario("visit", it -> journey.run(it, client.user(it), secret));
            List.of(thresholds).forEach(plan::threshold);
            return plan.build();
          }

          @Override
          public void prepare(DroneContext drone) {
            client = Protocol.to(target.url()).connectionsPerUser(1).open(drone);
            secret = drone.parameters().secret("key");
          }
        };
    return Orca.test(() -> test)
        .secrets(_ -> Optional.of("hush hush/42"))
        .jvmWarmUp(JvmWarmUp.NONE)
        .maxLag(Duration.ofHours(1))
        .clock(new FreezeProofClock())
        .start()
        .await();
  }
}
