import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.http.AccessToken;
import io.orcastrike.http.Grant;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpUser;
import io.orcastrike.http.Response;
import java.util.concurrent.atomic.AtomicBoolean;

/** The visits to the shop, for Orca. */
public final class Visits implements LoadTest {
  private static final boolean LOGS_OUT = "logs-users-out".equals(System.getenv("SHOP_BEHAVIOUR"));
  private static final boolean EXPIRES = "expires-tokens".equals(System.getenv("SHOP_BEHAVIOUR"));
  private static final boolean ORDERS = "crashes-quickly".equals(System.getenv("SHOP_BEHAVIOUR"));
  private static final long SECONDS = Long.parseLong(System.getenv("SHOP_SECONDS"));

  private Http http;

  @Override
  public Plan plan(Parameters parameters) {
    return Plan.named("shop")
        .load("visitors", users(4).hold(ofSeconds(SECONDS)))
        .scenario("visit", this::visit)
        .threshold(p95().below(ofSeconds(1)))
        .threshold(errorRate().below(0.01))
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    String url = System.getenv("SHOP_URL");
    http = Http.to(url).connectionsPerUser(1).callTimeout(ofSeconds(5)).open(drone);
  }

  private void visit(Iteration it) throws Exception {
    HttpUser user = http.user(it);
    if (!it.userState("has visited", AtomicBoolean::new).getAndSet(true)) {
      user.step("icon").get("/favicon.ico");
    }
    AccessToken token = http.token(it, "login", (me, refresh) -> logIn(me));
    user.step("home").bearer(token).get("/home");
    user.step("pay").bearer(token).get("/pay");
    if (ORDERS) {
      it.pause(ofSeconds(1));
      user.step("order").bearer(token).post("/order");
    }
    if (LOGS_OUT) {
      user.step("logout").bearer(token).get("/logout");
      token.forget();
    }
    it.pause(ofMillis(50));
  }

  /** Where tokens are known to expire early, the test says so, and a 401 is no error. */
  private static Grant logIn(HttpUser user) throws Exception {
    Response response = user.step("login").post("/login");
    return EXPIRES
        ? Grant.of(response.json("/access_token", String.class), ofSeconds(1))
        : Grant.of(response);
  }
}
