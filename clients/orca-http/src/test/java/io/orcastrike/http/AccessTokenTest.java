package io.orcastrike.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.internal.Tokens;
import io.orcastrike.core.Orca;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.testkit.FakeDrone;
import io.orcastrike.testkit.FakeIteration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class AccessTokenTest {
  private final Target target;
  private final Http http;
  private final FakeIteration it = new FakeIteration();
  private final HttpUser user;
  private final OAuth login;
  private final AtomicInteger granted = new AtomicInteger();
  private final AtomicLong nanos = new AtomicLong();

  AccessTokenTest() throws IOException {
    target = new Target();
    http = Protocol.to(target.url()).sharedConnections(5).withoutPhases().open();
    http.client().tokens().clock(nanos::get);
    user = http.user(it);
    login = http.oauth(target.url() + "/token", "load test", "se:cret");
    target.on(
        "/token",
        exchange ->
            Target.answer(
                exchange,
                200,
                "{\"access_token\": \"t%s\", \"expires_in\": %s, \"refresh_token\": \"r\"}"
                    .formatted(granted.incrementAndGet(), 300)));
  }

  @AfterEach
  void close() throws Exception {
    http.close();
    it.close();
    target.close();
  }

  /** Returns the credentials of the last call. */
  private String sent() {
    return target.asked().stream()
        .filter(asked -> !asked.path().equals("/token"))
        .reduce((_, last) -> last)
        .orElseThrow()
        .header("Authorization");
  }

  @Test
  void fetchesTokenOnceAndSendsItWithEachCall() throws Exception {
    AccessToken token = login.token();
    user.request().bearer(token).get("/a");
    user.request().bearer(token).get("/b");

    assertThat(target.asked()).extracting(Target.Asked::path).containsExactly("/token", "/a", "/b");
    assertThat(target.asked().getFirst().body()).isEqualTo("grant_type=client_credentials");
    assertThat(target.asked().getFirst().header("Authorization"))
        .isEqualTo("Basic bG9hZCt0ZXN0OnNlJTNBY3JldA==");
    assertThat(sent()).isEqualTo("Bearer t1");
    assertThat(it.steps()).containsExactly("POST " + target.url() + "/token", "GET /a", "GET /b");
  }

  @Test
  @Tag("slow")
  void leavesOnlyASharedLoginOutOfALimitOnTheTimeOfEachRequest() throws Exception {
    Threshold times = Metric.p95().eachRequest().below(Duration.ofHours(1));
    Threshold errors = Metric.errorRate().eachRequest().below(0.5);
    Scenario visit =
        iteration -> {
          HttpUser caller = http.user(iteration);
          caller.step("read").bearer(http.token("all", loginStep("shared"))).get("/a");
          caller.step("read").bearer(http.token(iteration, "own", loginStep("own"))).get("/a");
          caller.step("both").bearer(http.token("other", loginStep("both"))).get("/a");
        };
    Plan plan =
        Plan.named("logins")
            .load("few", LoadProfile.iterations(3))
            .scenario("visit", visit)
            .threshold(times)
            .threshold(errors)
            .build();

    List<ThresholdResult> results = Orca.test(() -> _ -> plan).start().await().thresholds();

    assertThat(results.get(0).requests())
        .map(it -> it.step().orElseThrow())
        .containsExactlyInAnyOrder("read", "own", "both");
    assertThat(results.get(1).requests())
        .map(it -> it.step().orElseThrow())
        .containsExactlyInAnyOrder("read", "own", "both", "shared");
  }

  private static Login loginStep(String name) {
    return (caller, _) -> Grant.of(caller.step(name).post("/token"));
  }

  @Test
  void sharesTokenWithOtherClientsAndRenewsItForThem() throws Exception {
    AccessToken token = login.token();
    assertThat(token.value(it)).isEqualTo("t1");
    user.request().bearer(token).get("/a");
    assertThat(sent()).isEqualTo("Bearer t1");

    nanos.addAndGet(Duration.ofSeconds(300).toNanos());
    assertThat(token.value(it)).isEqualTo("t2");
  }

  @Test
  void renewsTokenWhileInUse() throws Exception {
    AccessToken token = login.token();
    user.request().bearer(token).get("/a");
    nanos.addAndGet(Duration.ofSeconds(200).toNanos());
    user.request().bearer(token).get("/a");
    assertThat(granted).as("after two thirds of its life").hasValue(1);

    nanos.addAndGet(Duration.ofSeconds(50).toNanos());
    user.request().bearer(token).get("/a");
    assertThat(sent()).isEqualTo("Bearer t2");
    assertThat(target.asked())
        .filteredOn(asked -> asked.path().equals("/token"))
        .extracting(Target.Asked::body)
        .containsExactly(
            "grant_type=client_credentials", "grant_type=refresh_token&refresh_token=r");
  }

  @Test
  void waitsForRenewalOfExpiredToken() throws Exception {
    AccessToken token = login.token();
    user.request().bearer(token).get("/a");
    nanos.addAndGet(Duration.ofSeconds(301).toNanos());
    user.request().bearer(token).get("/a");

    assertThat(sent()).isEqualTo("Bearer t2");
  }

  @Test
  void othersUseTheOldTokenDuringARenewalAndTakeOverIfItIsInterrupted() throws Exception {
    Semaphore renewing = new Semaphore(0);
    AccessToken token =
        http.token(
            "own",
            (_, _) -> {
              if (granted.incrementAndGet() == 2) {
                renewing.release();
                new Semaphore(0).acquire();
              }
              return Grant.of("t" + granted, Duration.ofSeconds(10));
            });
    token.value(it);
    nanos.addAndGet(Duration.ofSeconds(9).toNanos());
    Thread renewer = Thread.ofVirtual().start(new FutureTask<>(() -> token.value(it)));
    renewing.acquire();

    assertThat(token.value(it)).isEqualTo("t1");
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThatThrownBy(() -> user.request().timeout(Duration.ofMillis(1)).bearer(token).get("/a"))
        .hasMessage("login failed: waiting for the shared token timed out after 1 ms");
    assertThat(it.steps()).isEmpty();

    renewer.interrupt();
    assertThat(token.value(it)).isEqualTo("t3");
  }

  @Test
  void keepsTheOldTokenAndForgetsTheRefreshTokenAfterAFailedRenewal() throws Exception {
    target.on("/down", exchange -> Target.answer(exchange, 503, ""));
    List<String> offered = new ArrayList<>();
    AccessToken token =
        http.token(
            "own",
            (me, refreshToken) -> {
              offered.add(refreshToken.orElse("none"));
              return Grant.of(me.post(refreshToken.isPresent() ? "/down" : "/token"));
            });
    token.value(it);
    nanos.addAndGet(Duration.ofSeconds(250).toNanos());

    assertThat(List.of(token.value(it), token.value(it))).containsOnly("t1");
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());

    assertThat(token.value(it)).isEqualTo("t2");
    assertThat(offered).containsExactly("none", "r", "none");
    assertThat(it.failedSteps()).containsExactly("POST /down");
  }

  @Test
  void warnsOfARenewalThatFailsOutsideOfItsRequests() throws Exception {
    try (FakeDrone drone = new FakeDrone()) {
      Http own = Protocol.to(target.url()).sharedConnections(1).open(drone);
      own.client().tokens().clock(nanos::get);
      AccessToken token =
          own.token(
              "own", (me, _) -> Grant.of(me.post("/token").match("t1"), Duration.ofSeconds(10)));
      token.value(it);
      nanos.addAndGet(Duration.ofSeconds(9).toNanos());

      assertThat(token.value(it)).isEqualTo("t1");
      assertThat(drone.warnings())
          .singleElement()
          .asString()
          .startsWith("a token could not be renewed: no match");
    }
  }

  @Test
  void masksTokensEvenIfTheLoginUsesTheScenariosSession() {
    target.on(
        "/xml", exchange -> Target.answer(exchange, 400, "<SessionToken>hidden</SessionToken>"));
    AccessToken token =
        http.token(
            "own",
            (_, _) ->
                Grant.of(
                    user.request().acceptStatus(400).post("/xml").json("/t", String.class),
                    Duration.ofHours(1)));

    assertThat(shown(catchThrowable(() -> token.value(it)))).contains("<SessionToken>***<");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"sid\": \"hush\"} | no JSON value at \"/t\"",
        "{\"t\": \"hush\"} | cannot read JSON as Long at \"/t\"",
        "x\" {\"sid\": \"hush\"} | cannot read JSON",
        "hush | cannot read JSON"
      })
  void omitsTheBodyOfASuccessfulLogin(String body, String problem) {
    String shown = "(not shown for a login)";
    target.on("/sid", exchange -> Target.answer(exchange, 200, body));
    AccessToken token =
        http.token(
            "own",
            (me, _) -> Grant.of("t" + me.post("/sid").json("/t", Long.class), Duration.ofHours(1)));

    assertThatThrownBy(() -> token.value(it))
        .hasMessageEndingWith(problem + " (http 200 from POST /sid); body: " + shown)
        .hasMessageNotContaining("hush")
        .cause()
        .isInstanceOfSatisfying(
            InvalidJsonException.class, e -> assertThat(e.responseText()).endsWith(shown));
  }

  @Test
  void omitsWhatACheckFoundInALogin() {
    target.on(
        "/sid", exchange -> Target.answer(exchange, 200, "{\"a:\":\"hush\",\"sid\":\"hush\"}"));
    AccessToken token =
        http.token(
            "own",
            (me, _) -> Grant.of(me.request().require(HttpCheck.json("/sid", 1)).post("/sid")));

    assertThatThrownBy(() -> token.value(it))
        .hasMessageContaining("json /sid")
        .hasMessageNotContaining("hush");
  }

  @Test
  void omitsTheBodyOfASecondClientOnlyDuringALogin() throws Exception {
    try (Http second = Protocol.to(target.url()).sharedConnections(1).open()) {
      Callable<String> call = () -> second.user(it).post("/token").json("/t", String.class);
      AccessToken token = http.token("own", (_, _) -> Grant.of(call.call(), Duration.ofHours(1)));

      assertThatThrownBy(() -> token.value(it))
          .hasMessageEndingWith("body: (not shown for a login)");
      assertThat(shown(catchThrowable(call::call)))
          .contains("\"access_token\": \"***\", \"expires_in\": 300");
    }
  }

  @Test
  void warnsOfALongWaitForASharedToken() throws Exception {
    try (FakeDrone drone = new FakeDrone()) {
      Http own = Protocol.to(target.url()).sharedConnections(1).open(drone);
      own.client().tokens().clock(() -> nanos.addAndGet(Duration.ofSeconds(2).toNanos()));
      own.token("own", (_, _) -> Grant.of("t", Duration.ofHours(1))).value(it);

      assertThat(drone.warnings())
          .singleElement()
          .asString()
          .startsWith("calls waited more than 1 s for the login");
    }
  }

  @Test
  void throwsABugInARenewalAlthoughTheOldTokenIsValid() throws Exception {
    AccessToken token =
        http.token(
            "own",
            (me, refreshToken) -> refreshToken.isPresent() ? null : Grant.of(me.post("/token")));
    token.value(it);
    nanos.addAndGet(Duration.ofSeconds(250).toNanos());

    assertThatThrownBy(() -> token.value(it)).hasMessage("the login returned null");
  }

  @Test
  void logsInOverTheUsersOwnConnection() throws Exception {
    try (Http own = Protocol.to(target.url()).connectionsPerUser(1).open()) {
      own.user(it).request().bearer(own.oauth("/token", "a", "").token(it, "ann", "x")).get("/a");
    }

    assertThat(target.asked())
        .hasSize(2)
        .map(Target.Asked::from)
        .containsOnly(target.last().from());
  }

  @Test
  void masksATokenThatTheTargetQuotes() {
    target.on("/quote", exchange -> Target.answer(exchange, 403, "abcdefgh has no access"));
    AccessToken token = http.token("own", (_, _) -> Grant.of("abcdefgh", Duration.ofHours(1)));

    assertThatThrownBy(() -> user.request().bearer(token).get("/quote"))
        .isInstanceOfSatisfying(
            HttpStatusException.class,
            e -> assertThat(e.responseText()).endsWith("*** has no access"));
  }

  @Test
  void rejectsLoginThatUsesItsOwnToken() {
    Login inner = (me, _) -> Grant.of(me.post("/token"));
    AccessToken token =
        http.token(
            "own",
            (me, _) -> Grant.of(me.request().bearer(http.token("own", inner)).post("/token")));

    assertThatThrownBy(() -> token.value(it)).isInstanceOf(UsageException.class);
  }

  @Test
  void reusesUserTokenInNextIteration() throws Exception {
    user.request().bearer(login.token(it, "ann", "x")).get("/a");
    user.request().bearer(login.token(it, "ann", "x")).get("/b");

    assertThat(granted).hasValue(1);
    assertThat(target.asked().getFirst().body())
        .isEqualTo("grant_type=password&password=x&username=ann");
  }

  @Test
  void sendsTheValuesOfSecrets() throws Exception {
    Parameters secrets = Parameters.of(Map.of(), name -> Optional.of(name + "-value"));
    OAuth shop = http.oauth("/token", "shop", secrets.secret("client")).secretInBody();
    user.request().bearer(shop.token(it, "ann", secrets.secret("user"))).get("/a");

    assertThat(target.asked().getFirst().body())
        .isEqualTo(
            "client_id=shop&client_secret=client-value&grant_type=password&password=user-value"
                + "&username=ann");
    assertThat(sent()).isEqualTo("Bearer t1");
  }

  @Test
  void keepsTokenOfOwnLoginForEachUserAndRenewsItWithItsRefreshToken() throws Exception {
    Login own =
        (_, refreshToken) ->
            Grant.of(refreshToken.orElse("t") + granted.incrementAndGet(), Duration.ofSeconds(10))
                .refreshToken("renewed");
    user.request().bearer(http.token(it, "own", own)).get("/a");
    try (FakeIteration other = new FakeIteration()) {
      http.user(other).request().bearer(http.token(other, "own", own)).get("/a");
    }
    user.request().bearer(http.token(it, "own", own)).get("/a");
    nanos.addAndGet(Duration.ofSeconds(9).toNanos());
    user.request().bearer(http.token(it, "own", own)).get("/a");

    assertThat(target.asked())
        .extracting(asked -> asked.header("Authorization"))
        .containsExactly("Bearer t1", "Bearer t2", "Bearer t1", "Bearer renewed3");
  }

  @Test
  void keysTokensByEverythingThatIdentifiesThem() {
    String url = target.url() + "/token";

    assertThat(http.oauth(url, "a", "x").scope("s").token().source().state())
        .isSameAs(http.oauth(url, "a", "x").scope("s").token().source().state());
    assertThat(login.scope("s").token(it, "ann", "x").source().state())
        .isSameAs(login.scope("s").token(it, "ann", "x").source().state());
    assertThat(
            List.of(
                http.oauth(url, "a", "x").token(),
                http.oauth(url, "a", "y").token(),
                http.oauth(url, "b", "x").token(),
                http.oauth(url + "2", "a", "x").token(),
                login.token(),
                login.scope("s").token(),
                login.audience("s").token(),
                login.header("Tenant", "s").token(),
                login.secretInBody().token(),
                login.token(it, "ann", "x"),
                login.token(it, "ann", "y"),
                login.token(it, "ben", "x"),
                login.scope("s").token(it, "ann", "x")))
        .map(token -> token.source().state())
        .doesNotHaveDuplicates();
  }

  @Test
  void sendsSettingsToEndpoint() throws Exception {
    OAuth set = login.scope("read", "write").audience("shop").secretInBody().header("Tenant", "7");
    user.request().bearer(set.token()).get("/a");

    Target.Asked asked = target.asked().getFirst();
    assertThat(asked.body())
        .isEqualTo(
            "audience=shop&client_id=load+test&client_secret=se%3Acret&grant_type=client_credentials&scope=read+write");
    assertThat(asked.header("Authorization")).isNull();
    assertThat(asked.header("Tenant")).isEqualTo("7");
    assertThat(it.pauses()).isEmpty();
  }

  @Test
  void sendsClientHeadersOnlyToEndpointOnTarget() throws Exception {
    for (String url : List.of(target.url(), "http://127.0.0.1:1")) {
      try (Http gated =
          Protocol.to(url)
              .header("X-Gate", "1")
              .header("Accept", "text/html")
              .sharedConnections(1)
              .open()) {
        AccessToken token = gated.oauth(target.url() + "/token", "a", "x").token();
        token.value(it);
      }
    }

    assertThat(target.asked())
        .extracting(asked -> asked.header("X-Gate"))
        .containsExactly("1", null);
    assertThat(target.asked())
        .extracting(asked -> asked.header("Accept"))
        .containsOnly("application/json");
  }

  @ParameterizedTest
  @ValueSource(strings = {"300.0", "299.5", "\"300\"", "3e2", "99999999999999999999"})
  void readsLifeInAnyNumberFormat(String life) throws Exception {
    target.on(
        "/odd",
        exchange ->
            Target.answer(
                exchange, 200, "{\"access_token\": \"t\", \"expires_in\": %s}".formatted(life)));
    AccessToken token = http.oauth(target.url() + "/odd", "load", "").token();
    user.request().bearer(token).get("/a");
    nanos.addAndGet(Duration.ofSeconds(200).toNanos());
    user.request().bearer(token).get("/a");

    assertThat(target.asked()).extracting(Target.Asked::path).containsExactly("/odd", "/a", "/a");
  }

  @Test
  void renewsOnceForAllUsersAfter401() throws Exception {
    target.on(
        "/api",
        exchange -> {
          boolean isRevoked =
              "Bearer t1".equals(exchange.getRequestHeaders().getFirst("Authorization"));
          Target.answer(exchange, isRevoked ? 401 : 200, "");
        });
    Callable<Integer> call =
        () -> {
          try (FakeIteration own = new FakeIteration()) {
            return http.user(own).request().bearer(login.token()).json("{}").post("/api").status();
          }
        };
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(threads.invokeAll(Collections.nCopies(20, call)))
          .extracting(Future::resultNow)
          .containsOnly(200);
    }

    assertThat(granted).hasValue(2);
    assertThat(target.last().body()).isEqualTo("{}");
  }

  @Test
  void stopsRenewingWhileEveryTokenIsRejected() throws Exception {
    target.on("/never", exchange -> Target.answer(exchange, 401, ""));
    user.request().bearer(login.token()).acceptStatus(401).get("/never");
    assertThat(granted).as("when 401 is expected").hasValue(1);

    for (int i = 0; i < 10; i++) {
      assertThatThrownBy(() -> user.request().bearer(login.token()).get("/never"))
          .hasMessage("http 401 from GET /never");
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    }
    assertThat(granted).as("renewed after 0 and 5 s").hasValue(3);
  }

  @Test
  void doesNotRepeatRedirectedWriteAfter401() {
    target.on("/never", exchange -> Target.answer(exchange, 401, ""));
    target.on("/pay", exchange -> Target.answer(exchange, 303, "", "Location", "/never"));

    assertThatThrownBy(() -> user.request().bearer(login.token()).post("/pay"))
        .isInstanceOf(HttpStatusException.class);
    assertThat(target.asked())
        .extracting(Target.Asked::path)
        .containsExactly("/token", "/pay", "/never");
  }

  @Test
  void masksTokensInUnexpectedResponse() {
    target.on("/id", exchange -> Target.answer(exchange, 200, "{\"id_token\": \"eyJ\"}"));
    target.on("/form", exchange -> Target.answer(exchange, 200, "access_token=eyJ&scope=a"));

    for (String path : List.of("/id", "/form?key=eyJ")) {
      assertThatThrownBy(
              () ->
                  user.request().bearer(http.oauth(target.url() + path, "a", "").token()).get("/a"))
          .hasMessageContaining("http 200 from POST " + RequestAddress.withoutQuery(path))
          .hasMessageNotContaining("eyJ");
    }
    assertThat(it.steps())
        .containsExactly("POST " + target.url() + "/id", "POST " + target.url() + "/form");
  }

  @Test
  void reportsTokenEndpointFailure() {
    target.on(
        "/refused", exchange -> Target.answer(exchange, 401, "{\"error\": \"invalid_client\"}"));
    AccessToken token = http.oauth(target.url() + "/refused", "load", "").token();

    assertThatThrownBy(() -> user.request().bearer(token).get("/a"))
        .isInstanceOf(IOException.class)
        .hasMessage("login failed: http 401 from POST /refused")
        .cause()
        .isInstanceOfSatisfying(
            HttpStatusException.class,
            e -> assertThat(e.responseText()).contains("invalid_client"));
    assertThat(target.last().body()).contains("client_id=load");
    assertThatThrownBy(() -> user.request().bearer(token).get("/a"))
        .hasMessageContaining("http 401");
    assertThat(target.asked()).as("of two who need it at the same time").hasSize(1);
    assertThat(it.failedSteps()).containsExactly("POST " + target.url() + "/refused");
  }

  @Test
  void fallsBackToCredentialsWithoutAFailure() throws Exception {
    AccessToken token = login.token();
    user.request().bearer(token).get("/a");
    AtomicInteger calls = new AtomicInteger();
    target.on(
        "/token",
        exchange ->
            Target.answer(
                exchange, calls.incrementAndGet() == 1 ? 400 : 200, "{\"access_token\": \"new\"}"));
    nanos.addAndGet(Duration.ofSeconds(301).toNanos());
    user.request().bearer(token).get("/a");

    assertThat(calls).hasValue(2);
    assertThat(sent()).isEqualTo("Bearer new");
    assertThat(it.steps()).filteredOn(step -> step.endsWith("/token")).hasSize(3);
    assertThat(it.failedSteps()).isEmpty();
  }

  @Test
  void countsRejectionOfAValidTokenAsFailedAndReturnsTheSecondResponse() throws Exception {
    rejectFirstTokenAfter(Duration.ofSeconds(298));

    assertThat(user.request().bearer(login.token()).get("/api").status()).isEqualTo(200);
    assertThat(granted).hasValue(2);
    assertThat(it.steps()).containsOnlyOnce("GET /api");
    assertThat(it.failedSteps()).containsExactly("GET /api");
  }

  @ParameterizedTest
  @ValueSource(longs = {299_001, 301_000})
  void excusesTokenThatExpiresInFlight(long millis) throws Exception {
    rejectFirstTokenAfter(Duration.ofMillis(millis));

    assertRepeatedWithoutFailure(user.request().bearer(login.token()));
  }

  @Test
  void excusesTokenThatAgedDuringASlowLogin() throws Exception {
    rejectFirstTokenAfter(Duration.ofSeconds(6));
    Login slow =
        (_, _) -> {
          nanos.addAndGet(Duration.ofSeconds(5).toNanos());
          return Grant.of("t" + granted.incrementAndGet(), Duration.ofSeconds(10));
        };

    assertRepeatedWithoutFailure(user.request().bearer(http.token("slow", slow)));
  }

  @Test
  void assumesALifetimeOfAMinuteIfNoneIsStated() throws Exception {
    target.on("/token", exchange -> Target.answer(exchange, 200, grantWithoutLifetime()));
    rejectFirstTokenAfter(Duration.ofSeconds(58));

    assertThat(user.request().bearer(login.token()).get("/api").status()).isEqualTo(200);
    assertThat(it.failedSteps()).containsExactly("GET /api");
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 40, 400})
  void renewsInTimeATokenThatExpiresUnannouncedAfterMinutes(int pauseSeconds) throws Exception {
    AtomicLong expiresAt = new AtomicLong();
    target.on(
        "/token",
        exchange -> {
          expiresAt.set(nanos.get() + Duration.ofMinutes(2).toNanos());
          Target.answer(exchange, 200, grantWithoutLifetime());
        });
    target.on(
        "/api", exchange -> Target.answer(exchange, nanos.get() < expiresAt.get() ? 200 : 401, ""));

    for (int second = 0; second <= 400; second += pauseSeconds) {
      user.request().bearer(login.token()).get("/api");
      nanos.addAndGet(Duration.ofSeconds(pauseSeconds).toNanos());
    }

    assertThat(it.failedSteps()).isEmpty();
    assertThat(it.counters()).doesNotContainKey("http retries after 401");
  }

  private String grantWithoutLifetime() {
    return "{\"access_token\": \"t%s\"}".formatted(granted.incrementAndGet());
  }

  @Test
  void excusesCallIfOneOfItsTokensMayHaveExpired() throws Exception {
    rejectFirstTokenAfter(Duration.ofSeconds(60));
    target.on("/key", exchange -> Target.answer(exchange, 200, "{\"access_token\": \"k\"}"));
    AccessToken key = http.token("key", (me, _) -> Grant.of(me.post("/key")).refreshToken("r"));

    assertRepeatedWithoutFailure(user.request().bearer(login.token()).header("X-Key", key));
  }

  @Test
  void excusesTokenThatAnotherUserHasReplaced() throws Exception {
    AccessToken shared =
        http.token(
            "shared",
            (_, _) -> Grant.of("shared-t" + granted.incrementAndGet(), Duration.ofSeconds(300)));
    HttpCall withOldToken = user.request().bearer(shared.value(it));
    nanos.addAndGet(Duration.ofSeconds(250).toNanos());
    try (FakeIteration other = new FakeIteration(1)) {
      assertThat(shared.value(other)).isEqualTo("shared-t2");
    }
    rejectFirstTokenAfter(Duration.ZERO);

    assertRepeatedWithoutFailure(withOldToken);
  }

  @Test
  void countsEveryCallThatCarriedASharedTokenWhichTheTargetDropped() throws Exception {
    AccessToken shared =
        http.token(
            "shared",
            (_, _) -> Grant.of("shared-t" + granted.incrementAndGet(), Duration.ofSeconds(300)));
    HttpCall withOldToken = user.step("second").bearer(shared.value(it));
    rejectFirstTokenAfter(Duration.ZERO);
    try (FakeIteration other = new FakeIteration(1)) {
      http.user(other).step("first").bearer(shared).get("/api");
      assertThat(other.failedSteps()).containsExactly("first");
    }

    assertThat(withOldToken.get("/api").status()).isEqualTo(200);
    assertThat(it.failedSteps()).containsExactly("second");
  }

  @Test
  void excusesTokenThatAnUnfinishedRenewalMayHaveRevoked() throws Exception {
    AccessToken token =
        http.token(
            "own",
            (_, _) -> {
              if (granted.incrementAndGet() == 2) {
                throw new IOException("the new token never arrived");
              }
              return Grant.of("t" + granted, Duration.ofSeconds(300));
            });
    assertThat(token.value(it)).isEqualTo("t1");
    nanos.addAndGet(Duration.ofSeconds(250).toNanos());
    rejectFirstTokenAfter(Duration.ZERO);

    assertRepeatedWithoutFailure(user.request().bearer(token));
  }

  @Test
  void logsInWithoutTheRefreshTokenAfterForget() throws Exception {
    user.request().bearer(login.token()).post("/logout");
    rejectFirstTokenAfter(Duration.ZERO);
    login.token().forget();
    user.request().bearer(login.token()).get("/api");

    assertThat(target.asked())
        .extracting(Target.Asked::path)
        .containsExactly("/token", "/logout", "/token", "/api");
    assertThat(target.asked().get(2).body()).isEqualTo("grant_type=client_credentials");
    assertThat(it.failedSteps()).isEmpty();
  }

  @Test
  void opensEventStreamWithANewTokenAndCountsTheRejection() throws Exception {
    target.on(
        "/news",
        exchange ->
            Target.answer(
                exchange,
                granted.get() == 1 ? 401 : 200,
                "data: a\n\n",
                "Content-Type",
                "text/event-stream"));

    try (EventStream news = user.step("news").bearer(login.token()).events("GET", "/news")) {
      assertThat(news.step("first").await(_ -> true).data()).isEqualTo("a");
    }
    assertThat(it.failedSteps()).containsExactly("news");
  }

  @Test
  void repeatsUnmeasuredCallWhoseValidTokenIsRejected() throws Exception {
    rejectFirstTokenAfter(Duration.ZERO);

    assertThat(http.unmeasured().request().bearer(login.token()).get("/api").status())
        .isEqualTo(200);
  }

  private void rejectFirstTokenAfter(Duration delay) {
    target.on(
        "/api",
        exchange -> {
          boolean isFirst = exchange.getRequestHeaders().getFirst("Authorization").endsWith("t1");
          nanos.addAndGet(isFirst ? delay.toNanos() : 0);
          Target.answer(exchange, isFirst ? 401 : 200, "");
        });
  }

  private void assertRepeatedWithoutFailure(HttpCall call) throws Exception {
    assertThat(call.get("/api").status()).isEqualTo(200);
    assertThat(it.steps()).containsOnlyOnce("GET /api");
    assertThat(it.failedSteps()).isEmpty();
    assertThat(it.counters()).containsEntry("http retries after 401", 1L);
  }

  @Test
  void blamesTheEndpointIfItHangs() throws Exception {
    Duration timeout = Duration.ofMillis(200);
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Http impatient =
            Protocol.to(target.url()).callTimeout(timeout).sharedConnections(1).open()) {
      String url = "http://127.0.0.1:%s/token".formatted(silent.getLocalPort());
      AccessToken token = impatient.oauth(url + "?key=hidden", "load", "").token();

      assertThatThrownBy(() -> impatient.user(it).step("api").bearer(token).get("/a"))
          .hasMessageStartingWith("login failed: call timed out after 200 ms");
      assertThat(target.asked()).isEmpty();

      assertThat(it.failedSteps()).containsExactly("POST " + url);
    }
  }

  /** Returns a message as the engine shows it. */
  private static String shown(Throwable thrown) {
    return Tokens.mask(thrown.getMessage(), same -> same, List.of());
  }
}
