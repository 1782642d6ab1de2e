package io.orcastrike.http;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.http.HttpCheck.redirectedTo;
import static io.orcastrike.testkit.OrcaAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run fails if its users never get past the login, and only then. */
@Timeout(30)
class RefusedLoginTest {
  private static final String LOGIN = "/7f3a9c01/v2.0/login";

  private final Target target;
  private final Http http;

  private interface Visit {
    void by(HttpUser user) throws Exception;
  }

  RefusedLoginTest() throws IOException {
    target = new Target();
    http = Http.to(target.url()).connectionsPerUser(1).open();
    target.on(LOGIN, exchange -> logIn(exchange, false));
    target.on("/session", exchange -> logIn(exchange, false));
    target.on("/check", exchange -> logIn(exchange, true));
    target.on("/welcome", exchange -> page(exchange, "hello"));
    target.on("/logout", exchange -> redirect(exchange, LOGIN));
    target.on(
        "/account",
        exchange -> {
          if (exchange.getRequestHeaders().containsKey("Cookie")) {
            page(exchange, "mine");
          } else {
            redirect(exchange, LOGIN);
          }
        });
  }

  @AfterEach
  void close() {
    http.close();
    target.close();
  }

  /** The form is shown again in place, at another address, or after a redirect. */
  @ParameterizedTest
  @ValueSource(strings = {LOGIN, "/session", "/check"})
  void failsIfTheFormIsShownAgainAndThePagesEndThere(String action) throws Exception {
    RunReport report =
        run(
            user -> {
              Page login = user.get(LOGIN + "?action=" + action).page();
              user.submit(login.form("form").with("user[password]", "wrong"));
              user.get("/account");
            });

    assertThat(report).hasVerdict(Verdict.FAILED);
    assertThat(report.thresholds().getFirst().faults())
        .containsExactly(
            new Fault.LoginRefused(
                new Fault.Place("visit", "GET /account", false), "/{id}/{id}/login", 4));
  }

  @Test
  void failsIfThePageAlsoLedToTheFormBeforeTheLogin() throws Exception {
    Visit visit =
        user -> {
          user.get("/account");
          user.request().json(Map.of("pwd", "wrong")).post(LOGIN);
          user.get("/account");
        };

    assertThat(run(visit)).hasVerdict(Verdict.FAILED);
  }

  @Test
  void failsAlthoughAPublicPageIsServed() throws Exception {
    Visit visit =
        user -> {
          send(user, "wrong");
          user.get("/welcome");
          user.get("/account");
        };

    assertThat(run(visit)).hasVerdict(Verdict.FAILED);
  }

  @Test
  void passesASiteWhoseEveryPageHasAHiddenLoginForm() throws Exception {
    target.on(LOGIN, exchange -> page(exchange, "<dialog><input type=password></dialog>"));
    target.on("/welcome", exchange -> page(exchange, "<dialog><input type=password></dialog>"));
    Visit visit =
        user -> {
          send(user, "right");
          user.get("/welcome");
          user.get("/logout");
        };

    assertThat(run(visit)).passed();
  }

  @Test
  void passesALoginWhoseSecondFactorIsAskedForOnTheSamePage() throws Exception {
    Visit visit =
        user -> {
          send(user, "first factor");
          user.step("second factor").form("answer", "right").post(LOGIN);
          user.get("/logout");
        };

    assertThat(run(visit)).passed();
  }

  @Test
  void failsIfTheTestOnlyExpectsTheLoginToRedirectSomewhere() throws Exception {
    Visit visit =
        user -> {
          user.get(LOGIN);
          user.request().form("password", "wrong").acceptStatus(302).post("/check");
          user.get("/account");
        };

    assertThat(run(visit)).hasVerdict(Verdict.FAILED);
  }

  @Test
  void passesIfTheTestExpectsThePagesToEndAtTheForm() throws Exception {
    Visit visit =
        user -> {
          send(user, "wrong");
          user.request().require(redirectedTo(LOGIN)).get("/account");
        };

    assertThat(run(visit)).passed();
  }

  @Test
  void passesIfTheTestExpectsTheLoginToEndAtTheForm() throws Exception {
    Visit visit =
        user -> {
          user.submit(user.get(LOGIN).page().form("form").with("user[password]", "right"));
          user.forgetCookies();
          user.get(LOGIN);
          user.request().form("password", "wrong").require(redirectedTo(LOGIN)).post("/check");
          user.get("/account");
        };

    assertThat(run(visit)).passed();
  }

  @Test
  void passesUsersWhoMistypeTheirPasswordOnce() throws Exception {
    Visit visit =
        user -> {
          user.forgetCookies();
          send(user, "wrong");
          user.get("/account");
          send(user, "right");
          user.get("/account");
        };

    assertThat(run(visit)).passed();
  }

  @Test
  void passesUsersWhoseOnlyPageIsALogoutThatEndsAtTheForm() throws Exception {
    Visit visit =
        user -> {
          send(user, "right");
          user.get("/logout");
        };

    assertThat(run(visit)).passed();
  }

  private static void send(HttpUser user, String password) throws Exception {
    user.request().form("password", password).post(LOGIN);
  }

  private void logIn(HttpExchange exchange, boolean redirectsBack) throws IOException {
    if (target.last().body().contains("right")) {
      exchange.getResponseHeaders().set("Set-Cookie", "sid=1; Path=/");
      redirect(exchange, "/welcome");
    } else if (redirectsBack) {
      redirect(exchange, LOGIN + "?error");
    } else {
      String query = String.valueOf(exchange.getRequestURI().getQuery());
      page(
          exchange,
          "<form method=post action='%s'><input type='password' name='user[password]'></form>"
              .formatted(
                  query.startsWith("action=") ? query.substring("action=".length()) : LOGIN));
    }
  }

  private static void page(HttpExchange exchange, String html) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/html");
    Target.answer(exchange, 200, html);
  }

  private static void redirect(HttpExchange exchange, String to) throws IOException {
    exchange.getResponseHeaders().set("Location", to);
    Target.answer(exchange, 302, "");
  }

  private RunReport run(Visit visit) throws Exception {
    Plan plan =
        Plan.named("shop")
            .load("buyers", iterations(4).users(1))
            .scenario("visit", it -> visit.by(http.user(it)))
            .build();
    return Orca.test(() -> _ -> plan)
        .jvmWarmUp(JvmWarmUp.NONE)
        .maxLag(Duration.ofHours(1))
        .clock(new FreezeProofClock())
        .start()
        .await();
  }
}
