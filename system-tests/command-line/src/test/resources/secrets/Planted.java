import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.*;
import io.orcastrike.api.client.*;
import io.orcastrike.http.*;
import io.orcastrike.http.websocket.*;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * Puts a secret of its own into every place it can. The parameter "fail" names a method to fail.
 */
public class Planted implements LoadTest {
  private final Ledger orders = Ledger.named("orders");
  private final Ledger mails = Ledger.named("mails");
  private Parameters parameters;
  private DroneContext drone;
  private Http http;
  private Http proxied;
  private WebSockets sockets;

  @Override
  public Plan plan(Parameters given) {
    parameters = given;
    failIf("plan");
    return Plan.named("planted")
        .target(fails("target") ? secret("target") : parameters.text("url"))
        .load("load", LoadProfile.iterations(2))
        .scenario(fails("name") ? secret("scenario") : "all", this::iterate)
        .threshold(Metric.counter("counter ***").above(0))
        .threshold(Metric.counter(fails("threshold") ? secret("counter") : "of drone ***").above(0))
        .verify(orders, Duration.ZERO, (run, found) -> found.accept(secret("id")))
        .verify(
            mails,
            Duration.ZERO,
            (run, found) -> {
              throw exception("reader");
            })
        .finalCheck(
            "stock",
            run -> {
              throw new AssertionError(secret("assertion"));
            })
        .finalCheck("journal", run -> keepJournal())
        .build();
  }

  @Override
  public Map<String, String> setUp(Parameters given) {
    failIf("setUp");
    return Map.of("token", fails("value") ? secret("value") : "");
  }

  @Override
  public void prepare(DroneContext context) throws InterruptedException {
    drone = context;
    // Shows that the log is as verbose as it can be.
    org.slf4j.LoggerFactory.getLogger("io.orcastrike.planted").debug("preparing");
    String url = parameters.text("url");
    failIf("prepare");
    http = Http.to(url).header("X-Key", secret("header")).sharedConnections(2).open(drone);
    // The HTTP client's warm-up sends that header too, but only once in a process.
    Scenario warmUp = it -> ClientIteration.of(it).exchange(() -> secret("header"));
    ClientContext.of(drone).warmUp(runner -> runner.run(warmUp, Duration.ZERO));
    proxied =
        Http.to(url)
            .proxy(url.replace("//", "//ann:" + encoded("proxy").replace("+", "%20") + "@"))
            .sharedConnections(2)
            .open(drone);
    sockets = WebSockets.builder().open(drone);
    drone.closeAtEnd(
        () -> {
          throw exception("cleanup");
        });
    drone.result(secret("result"), secret("result"));
  }

  private void iterate(Iteration it) throws Exception {
    HttpUser user = http.user(it);
    it.step("step " + secret("step"), () -> it.check("check " + secret("check"), false));
    it.step("x".repeat(185) + secret("clipped"), () -> {});
    it.recordPhase("timed", secret("phase"), Duration.ofMillis(1));
    it.count("counter " + secret("counter"), 1);
    it.record("value " + secret("distribution"), 1);
    drone.count("of drone " + secret("background"), 1);
    it.write(orders, id -> user.get("/orders?api_key=" + encoded("query")));
    it.userState(
        "state",
        () ->
            (AutoCloseable)
                () -> {
                  throw exception("state");
                });

    ignoreFailure(() -> user.get("/keys/" + encoded("path").replace("%2F", "%2f")));
    ignoreFailure(() -> user.request().bearer(secret("bearer")).get("/denied"));
    ignoreFailure(() -> user.request().basicAuth("ann", secret("basic")).get("/denied"));
    ignoreFailure(() -> user.request().form("password", secret("form")).post("/denied"));
    ignoreFailure(() -> proxied.user(it).get("/denied"));
    ignoreFailure(
        () ->
            user.request()
                .body(encoded("resource").getBytes(UTF_8), "text/plain")
                .withResources()
                .post("/page"));
    ignoreFailure(
        () ->
            user.request()
                .json("{\"key\":\"%s\"}".formatted("x".repeat(45) + secret("json")))
                .require(HttpCheck.json("/key", secret("expected")))
                .post("/orders"));
    AccessToken token =
        http.oauth(parameters.text("url") + "/token", "ann", secret("oauth")).token();
    ignoreFailure(() -> user.step("log in").bearer(token).get("/denied"));
    for (String path : new String[] {"/login/plain", "/login/quote"}) {
      Login login = (me, refreshToken) -> Grant.of(me.request().require(HttpCheck.json("/sid", 1)).post(path));
      ignoreFailure(() -> http.token(path, login).value(it));
    }
    sendTokens(it, user);
    ignoreFailure(
        () ->
            Stomp.connect(
                sockets.open(user, "/stomp?key=" + encoded("socket")),
                "passcode",
                secret("stomp")));
    if (it.number() == 1) {
      it.leave(secret("reason"));
    }
    throw exception("iteration");
  }

  /** These are no secrets of the test: the server issues them, and quotes them when it rejects them. */
  private void sendTokens(Iteration it, HttpUser user) {
    ignoreFailure(() -> user.step("a").header("X-Pass", token(it, "inheader")).get("/denied"));
    ignoreFailure(() -> user.step("b").query("pass", token(it, "inquery")).get("/denied"));
    ignoreFailure(() -> user.get("/denied?pass=" + token(it, "astext").value(it)));
    ignoreFailure(() -> user.step("c").bearer(ownLogin(user, "ownbearer")).get("/denied"));
    ignoreFailure(() -> user.step("d").header("X-Auth-Token", ownLogin(user, "ownheader")).get("/denied"));
    ignoreFailure(() -> it.step("e", () -> user.post("/issue/pointer").json("/id", String.class)));
    ignoreFailure(() -> user.step("f").require(HttpCheck.json("/token", 1)).post("/issue/required"));
    ignoreFailure(
        () ->
            it.step(
                "g",
                () -> {
                  throw new IllegalStateException(user.post("/issue/thrown").text());
                }));
  }

  private AccessToken token(Iteration it, String place) {
    return http.token(
        it, place, (me, refreshToken) -> Grant.of(ownLogin(me, place), Duration.ofHours(1)));
  }

  private static String ownLogin(HttpUser user, String place) throws Exception {
    return user.post("/issue/{place}", place).json("/token", String.class);
  }

  @Override
  public void cleanup() {
    throw exception("cleanup");
  }

  @Override
  public void tearDown(Parameters given, Map<String, String> values) {
    throw exception("teardown");
  }

  /** A complete run deletes its journal. */
  private void keepJournal() throws Exception {
    Path out = Path.of(parameters.text("out"));
    Files.copy(out.resolve("private/journal"), out.resolve("kept-journal"));
  }

  private String secret(String place) {
    return parameters.secret(place).reveal();
  }

  private String encoded(String place) {
    return URLEncoder.encode(secret(place), UTF_8);
  }

  private RuntimeException exception(String place) {
    var thrown = new IllegalStateException("with " + secret(place), new Error(secret("cause")));
    thrown.addSuppressed(new Error(secret("suppressed")));
    return thrown;
  }

  private boolean fails(String method) {
    return parameters.text("fail", "").equals(method);
  }

  private void failIf(String method) {
    if (fails(method)) {
      throw exception("method");
    }
    if (fails(method + "Login")) {
      try (Http own = Http.to(parameters.text("url")).sharedConnections(1).open()) {
        throw new IllegalStateException(own.unmeasured().post("/issue/outside").text());
      } catch (IOException | InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  private static void ignoreFailure(Iteration.Action action) {
    try {
      action.run();
    } catch (Exception e) {
      // its step has recorded it
    }
  }
}
