package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.redirected;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.Users;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** A page that is served at first, and redirected later: by mistake, or by design. */
class ExpiredSessionsTest extends Cases {
  private static final String DIRECT = "";
  private static final Users USERS = users(6).hold(ofSeconds(30));

  /** Users who move almost in step, but over 5 s apart. */
  private static final Users THINKERS = users(0).rampTo(6, ofSeconds(8)).hold(ofSeconds(100));

  @Case
  void failsIfSessionsExpireInTheWarmUp(int drones) throws Exception {
    load(users(5).hold(ofSeconds(8)).warmUp(ofSeconds(4)), it -> visit(it, 2, 100));

    assertThat(assertExpired(drones).loadAnswer().toString())
        .contains("ended at /login", "to the end", "log in again", "acceptStatus(302)")
        .doesNotContain("all through the run");
  }

  @Case
  void failsArrivalsWhoseSharedSessionExpires(int drones) throws Exception {
    load(open(5, 30), it -> visit(it, 20, 0));

    assertExpired(drones);
  }

  @Case
  void failsUsersWithASessionPerIteration(int drones) throws Exception {
    load(USERS.newSessionPerIteration(), it -> visit(it, 0.5, 100));

    assertExpired(drones);
  }

  @Case
  void failsUsersWhoThinkForLong(int drones) throws Exception {
    load(users(3).hold(ofSeconds(80)), it -> visit(it, 30, 20_000));

    assertExpired(drones);
  }

  @Case
  void failsUsersWhoLoopWithinOneIteration(int drones) throws Exception {
    load(
        USERS,
        it -> {
          while (it.isActive()) {
            visit(it, 10, 1_000);
          }
        });

    assertExpired(drones);
  }

  @Case
  void failsIfSessionsExpireOneByOne(int drones) throws Exception {
    load(USERS, it -> visit(it, 5 + 3 * it.user(), 500));

    assertExpired(drones);
  }

  @Case
  void namesEachOfManyPagesThatExpired(int drones) throws Exception {
    load(
        USERS,
        it -> {
          visit(it, 10, 100);
          get(it, "orders", now() < 10 ? DIRECT : "/login");
        });

    RunReport report = assertFails(drones, Kind.REDIRECTED);

    assertThat(failed(report)).hasSize(2);
    assertThat(report.loadAnswer().warnings()).isEmpty();
  }

  @Case
  void passesIfThePlanAllowsTheRedirects(int drones) throws Exception {
    load(USERS, it -> visit(it, 10, 100)).threshold(redirected("account").atMost(1));

    assertPasses(drones);
  }

  @Case
  void judgesThePlansOwnLimitOnRedirects(int drones) throws Exception {
    load(open(10, 10), it -> get(it, "account", it.number() % 4 == 0 ? "/login" : DIRECT))
        .threshold(redirected("account").atMost(0.2));

    assertThat(failed(assertFails(drones, Kind.REDIRECTED)).getFirst().observed()).hasValue(0.25);
  }

  @Case
  void passesARedirectThatTheTestExpects(int drones) throws Exception {
    load(
        USERS,
        it -> {
          get(it, "sale", now() < 10 ? DIRECT : "/sold-out", true);
          it.pause(ofSeconds(1));
        });

    assertPasses(drones);
  }

  @Case
  void passesAPageThatHasMoved(int drones) throws Exception {
    load(USERS, it -> visit(it, 0, 100));

    assertPasses(drones);
  }

  @Case
  void passesRedirectsToVariousPages(int drones) throws Exception {
    load(
        open(5, 30),
        it -> {
          get(it, "latest", now() < 10 ? DIRECT : "/orders/" + it.number());
          get(it, "search", now() < 10 ? DIRECT : it.number() % 2 == 0 ? "/tea" : "/cake");
        });

    assertHealthy(drones);
  }

  @Case
  void passesRedirectsForUnderFiveSeconds(int drones) throws Exception {
    load(USERS, it -> visit(it, 26, 100));

    assertHealthy(drones);
  }

  @Case
  void passesTwoRedirects(int drones) throws Exception {
    load(users(1).hold(ofSeconds(40)), it -> visit(it, 15, 10_000));

    assertHealthy(drones);
  }

  @Case
  void passesWhileOneUserIsStillServed(int drones) throws Exception {
    load(USERS, it -> visit(it, it.user() == 0 ? 99 : 10, 100));

    assertHealthy(drones);
  }

  @Case
  void passesAStartPageThatSendsUsersOnOnceTheyHaveLoggedIn(int drones) throws Exception {
    load(USERS, it -> start(it, false));

    assertHealthy(drones);
  }

  @Case
  void passesSuchAStartPageIfTheFirstLoginFails(int drones) throws Exception {
    load(users(6).hold(ofSeconds(60)), it -> start(it, it.number() == 0));

    assertHealthy(drones);
  }

  @Case
  void passesSuchAStartPageInALoop(int drones) throws Exception {
    load(
        USERS,
        it -> {
          while (it.isActive()) {
            start(it, false);
          }
        });

    assertHealthy(drones);
  }

  @Case
  void passesUsersWhoLogInAndOut(int drones) throws Exception {
    load(THINKERS, this::logInAndOut);

    assertHealthy(drones);
  }

  @Case
  void passesArrivalsWhoLogInAndOut(int drones) throws Exception {
    load(open(1, 30), this::logInAndOut);

    assertHealthy(drones);
  }

  @Case
  void passesFixedIterationsThatLogInAndOut(int drones) throws Exception {
    load(iterations(6).users(6).rampUp(ofSeconds(12)).newSessionPerIteration(), this::logInAndOut);

    assertHealthy(drones);
  }

  @Case
  void passesUsersWhoAreCutOffBeforeTheyLogInAgain(int drones) throws Exception {
    load(
        THINKERS.grace(Duration.ZERO),
        it -> {
          get(it, "account", "/login");
          it.pause(ofSeconds(15));
          get(it, "account", DIRECT);
          it.pause(ofSeconds(15));
        });

    assertHealthy(drones);
  }

  @Case
  void passesUsersWhoAreLoggedOutInEveryOtherIteration(int drones) throws Exception {
    load(
        THINKERS,
        it -> {
          int visits = it.userState("visits", AtomicInteger::new).getAndIncrement();
          get(it, "account", visits % 2 == 0 ? DIRECT : "/login");
          it.pause(ofSeconds(18));
        });

    assertHealthy(drones);
  }

  @Case
  void passesUsersWhoLogOutAfterTheLoad(int drones) throws Exception {
    load(
        THINKERS,
        it -> {
          while (it.isActive()) {
            visit(it, 999, 15_000);
          }
          get(it, "account", "/login");
        });

    assertHealthy(drones);
  }

  @Case
  void failsIfSessionsExpireAtALoginPageWhosePathHasIds(int drones) throws Exception {
    load(USERS, it -> get(it, "account", now() < 10 ? DIRECT : "/0b1f6c52/oauth2/v2.0/authorize"));

    assertThat(assertExpired(drones).loadAnswer().firstLine())
        .contains("/{id}/oauth2/{id}/authorize");
  }

  @Case
  void passesIfEachUserEndsAtAPageOfItsOwn(int drones) throws Exception {
    load(
        users(3).hold(ofSeconds(30)),
        it -> get(it, "me", now() < 10 ? DIRECT : "/u/1" + it.user()));

    assertHealthy(drones);
  }

  @Case
  void passesAStartPageThatSendsUsersOnAfterALateLogin(int drones) throws Exception {
    load(USERS, it -> getAfter(now() < 10 ? "" : "log in", false, it, now() < 10 ? DIRECT : "/in"));

    assertPasses(drones);
  }

  @Case
  void warnsIfSomeCallsEndAtALoginPageWhosePathHasIds(int drones) throws Exception {
    load(open(5, 30), it -> get(it, "account", it.number() % 2 == 0 ? DIRECT : "/0b1f6c52/login"));

    assertThat(assertVerdict(drones, Verdict.PASSED).warnings())
        .singleElement()
        .asString()
        .contains("75 of 150 successful calls of \"account\" ended at /{id}/login");
  }

  @Case
  void doesNotWarnIfSomeCallsEndAtVariousIds(int drones) throws Exception {
    load(
        open(5, 30),
        it -> get(it, "find", it.number() % 2 == 0 ? DIRECT : "/item/1" + it.number() % 7));

    assertThat(assertPasses(drones).redirects()).hasSize(1);
  }

  @Case
  void passesSuchAStartPageIfUsersRegisteredBefore(int drones) throws Exception {
    load(
        USERS,
        it -> getAfter(now() < 10 ? "register" : "log in", false, it, now() < 10 ? DIRECT : "/in"));

    assertHealthy(drones);
  }

  /** Each redirect then starts with a user's first call after the password. */
  @Case
  void failsArrivalsWhoseLoginsStopWorking(int drones) throws Exception {
    load(open(5, 30), it -> getAfter("log in", false, it, now() < 15 ? DIRECT : "/login"));

    assertExpired(drones);
  }

  @Case
  void failsIfSessionsLastOnlyForTheFirstIterationAfterALogin(int drones) throws Exception {
    load(USERS, it -> getAfter("log in", false, it, now() < 0.5 ? DIRECT : "/login"));

    assertExpired(drones);
  }

  @Case
  void failsAShortRunInWhichEveryLoginIsRefused(int drones) throws Exception {
    load(iterations(6).users(3), it -> getAfter("log in", true, it, "/login"));

    assertThat(assertExpired(drones).loadAnswer().toString())
        .contains("nobody got into case", "6 calls of \"account\" ended at /login", "password");
  }

  @Case
  void passesIfOnlyTheLastLoginsAreRefused(int drones) throws Exception {
    load(open(5, 30), it -> getAfter("log in", now() > 28, it, now() > 28 ? "/login" : DIRECT));

    assertHealthy(drones);
  }

  private void getAfter(String login, boolean wasRefused, Iteration it, String endsAt)
      throws Exception {
    ClientRequest request = ClientIteration.of(it).request("account");
    request.afterLogin(login, wasRefused);
    get(request, endsAt, false);
  }

  private Plan.Builder load(LoadProfile load, Scenario visit) {
    return plan.load("customers", load).scenario("visit", visit);
  }

  private RunReport assertExpired(int drones) throws Exception {
    RunReport report = assertFails(drones, Kind.REDIRECTED);
    assertThat(failed(report)).hasSize(1);
    return report;
  }

  /** Orca may warn that some calls were redirected. */
  private void assertHealthy(int drones) throws Exception {
    assertThat(assertVerdict(drones, Verdict.PASSED).redirects()).isNotEmpty();
  }

  /** Requests a page, whose session expires at some second of the run. */
  private void visit(Iteration it, double expiry, long thinkMillis) throws Exception {
    get(it, "account", now() < expiry ? DIRECT : "/login");
    it.pause(ofMillis(thinkMillis));
  }

  private void start(Iteration it, boolean loginFails) throws Exception {
    AtomicBoolean isLoggedIn = it.userState("session", AtomicBoolean::new);
    get(it, "start", isLoggedIn.get() ? "/account" : DIRECT);
    if (!isLoggedIn.get()) {
      it.require("logged in", !loginFails);
      isLoggedIn.set(true);
    }
    it.pause(ofSeconds(1));
  }

  private void logInAndOut(Iteration it) throws Exception {
    call(it, "log in", 10);
    get(it, "account", DIRECT);
    it.pause(ofSeconds(20));
    call(it, "log out", 10);
    get(it, "account", "/login");
    it.pause(ofSeconds(10));
  }

  private void get(Iteration it, String name, String endsAt) throws Exception {
    get(it, name, endsAt, false);
  }

  private void get(Iteration it, String name, String endsAt, boolean isExpected) throws Exception {
    get(ClientIteration.of(it).request(name), endsAt, isExpected);
  }

  private void get(ClientRequest request, String endsAt, boolean isExpected) throws Exception {
    request.run(
        () -> {
          run.sleep(endsAt.equals(DIRECT) ? 900 : 10);
          if (!endsAt.equals(DIRECT)) {
            request.redirected(endsAt, isExpected);
          }
          return null;
        });
  }
}
