import static io.gatling.javaapi.core.CoreDsl.atOnceUsers;
import static io.gatling.javaapi.core.CoreDsl.doIf;
import static io.gatling.javaapi.core.CoreDsl.exec;
import static io.gatling.javaapi.core.CoreDsl.global;
import static io.gatling.javaapi.core.CoreDsl.jsonPath;
import static io.gatling.javaapi.core.CoreDsl.scenario;
import static io.gatling.javaapi.http.HttpDsl.http;
import static io.gatling.javaapi.http.HttpDsl.status;

import io.gatling.javaapi.core.ChainBuilder;
import io.gatling.javaapi.core.ScenarioBuilder;
import io.gatling.javaapi.core.Simulation;
import io.gatling.javaapi.http.HttpRequestActionBuilder;
import java.time.Duration;

/** The visits to the shop, for Gatling. */
public final class VisitsSimulation extends Simulation {
  private static final String BEHAVIOUR = System.getenv("SHOP_BEHAVIOUR");
  private static final long SECONDS = Long.parseLong(System.getenv("SHOP_SECONDS"));

  private final ChainBuilder logIn =
      exec(http("login").post("/login").check(jsonPath("$.access_token").saveAs("token")));

  public VisitsSimulation() {
    ChainBuilder visit =
        doIf(session -> !session.contains("token")).then(logIn).exec(call("home"), call("pay"));
    if (BEHAVIOUR.equals("crashes-quickly")) {
      visit =
          visit
              .pause(1)
              .exec(http("order").post("/order").header("Authorization", "Bearer #{token}"));
    }
    if (BEHAVIOUR.equals("logs-users-out")) {
      visit = visit.exec(get("logout")).exec(session -> session.remove("token"));
    }
    ScenarioBuilder visitors =
        scenario("visit")
            .exec(http("icon").get("/favicon.ico"))
            .during(SECONDS)
            .on(visit.pause(Duration.ofMillis(50)));
    setUp(visitors.injectOpen(atOnceUsers(4)))
        .protocols(http.baseUrl(System.getenv("SHOP_URL")).disableWarmUp())
        .assertions(
            global().responseTime().percentile(95).lt(1000),
            global().failedRequests().percent().lt(1.0));
  }

  /** Where tokens are known to expire, a 401 is no error: the user logs in and tries again. */
  private ChainBuilder call(String name) {
    if (!BEHAVIOUR.equals("expires-tokens")) {
      return exec(get(name));
    }
    return exec(get(name).check(status().in(200, 401).saveAs("status")))
        .doIfEquals("#{status}", 401)
        .then(logIn, get(name));
  }

  private static HttpRequestActionBuilder get(String name) {
    return http(name).get("/" + name).header("Authorization", "Bearer #{token}");
  }
}
