package io.orcastrike.samples.shop;

import static io.orcastrike.api.ArrivalRate.WhenFull.QUEUE;
import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.checkRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Row;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpCheck;
import io.orcastrike.http.HttpUser;
import io.orcastrike.http.Response;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Shoppers who browse and buy while the back office exports its orders. */
public final class ShopTest implements LoadTest {
  /** As many as a browser has. */
  private static final int CONNECTIONS = 6;

  private static final HttpCheck HAS_ITEMS =
      HttpCheck.that("has items", page -> page.text().contains("item"));
  private static final HttpCheck HAS_A_PRICE =
      HttpCheck.that("has a price", page -> page.text().contains("price"));
  private static final HttpCheck HAS_A_SESSION =
      HttpCheck.that("has a session", page -> page.header("Set-Cookie").isPresent());
  private static final HttpCheck HAS_AN_ORDER_NUMBER =
      HttpCheck.that("has an order number", page -> page.text().startsWith("order "));
  private static final HttpCheck HAS_A_HEADER =
      HttpCheck.that("has a header", file -> file.text().startsWith("order,"));

  private final Feeder<Row> accounts = Feeder.csv("io/orcastrike/samples/shop/accounts.csv");

  /** Ours, where no target was given. */
  private @Nullable ShopTarget ownTarget;

  private @Nullable Http http;
  private Duration thinkTime = Duration.ZERO;

  @Override
  public Plan plan(Parameters parameters) {
    double rate = parameters.number("rate", 20);
    Duration duration = parameters.duration("duration", ofSeconds(20));
    Duration ramp = parameters.duration("ramp", duration.dividedBy(4));
    // A shopper thinks 1.2 times on average. This leaves each 0.4 s for the shop's answers.
    double staySeconds = 1.2 * thinkTime(parameters).toMillis() / 1_000 + 0.4;
    int maxInFlight = parameters.integer("maxInFlight", (int) Math.max(30, rate * staySeconds));
    Plan.Builder plan = Plan.named("shop");
    String target = parameters.text("target", "");
    if (!target.isEmpty()) { // otherwise each run starts its own shop on a free port
      plan.target(target);
    }
    plan.load(
            "shoppers",
            arrivalRate(perSecond(0))
                .rampTo(perSecond(rate), ramp)
                .hold(duration.minus(ramp))
                .maxInFlight(maxInFlight, QUEUE) // the wait counts in the first request's time
                .warmUp(duration.dividedBy(10)))
        .scenario("browse", 8, this::browse)
        .scenario("checkout", 2, this::checkout)
        .feed(accounts);
    if (parameters.flag("backOffice", true)) {
      plan.load("back office", users(2).hold(duration).pacing(ofMillis(250)))
          .scenario("export", this::export);
    }
    return plan.threshold(p95().below(ofMillis(500)))
        .threshold(checkRate("has items").above(0.99))
        .threshold(errorRate().below(0.05).over(ofSeconds(5)).abort())
        .build();
  }

  /**
   * Takes the given shop, or starts one in this process, which only drones of this host reach, or
   * of this cluster.
   */
  @Override
  public Map<String, String> setUp(Parameters parameters) throws IOException {
    String given = parameters.text("target", "");
    if (!given.isEmpty()) {
      return Map.of("target", given);
    }
    // The Helm chart sets the address at which drones reach this process.
    String host = Objects.requireNonNullElse(System.getenv("POD_IP"), "127.0.0.1");
    ShopTarget started = ShopTarget.start(new InetSocketAddress(host, 0), Behaviour.of(parameters));
    ownTarget = started;
    return Map.of("target", started.address());
  }

  /** Closes the shop that this object started; a shop cannot be closed from afar. */
  @Override
  public void tearDown(Parameters parameters, Map<String, String> values) {
    if (ownTarget != null) {
      ownTarget.close();
    }
  }

  @Override
  public void prepare(DroneContext context) {
    Parameters parameters = context.parameters();
    String target = Objects.requireNonNull(context.values().get("target"), "value of setUp");
    http =
        Http.to(target)
            .connectionsPerUser(CONNECTIONS)
            .firstByteTimeout(parameters.duration("timeout", ofSeconds(10)))
            .open(context);
    thinkTime = thinkTime(parameters);
  }

  private static Duration thinkTime(Parameters parameters) {
    return parameters.duration("thinkTime", ofSeconds(1));
  }

  void browse(Iteration it) throws Exception {
    HttpUser shopper = http().user(it);
    shopper.step("catalog").check(HAS_ITEMS).get("/catalog");
    think(it);
    int item = it.random().nextInt(Shop.ITEMS);
    shopper.step("item").check(HAS_A_PRICE).get("/items/{item}", item);
  }

  void checkout(Iteration it) throws Exception {
    HttpUser shopper = http().user(it);
    Row account = it.row(accounts);
    shopper
        .step("login")
        .form("user", account.text("user"), "password", account.text("password"))
        .require(HAS_A_SESSION) // a cookie, which the shopper keeps
        .post("/login");
    think(it);
    int item = it.random().nextInt(Shop.ITEMS);
    Response cart = shopper.step("cart").form("item", item).post("/cart");
    it.check("item is in the cart", cart.text().contains("item " + item));
    think(it);
    shopper.step("pay").form("payment", "cash").check(HAS_AN_ORDER_NUMBER).post("/checkout");
    it.count("orders", 1);
  }

  void export(Iteration it) throws Exception {
    Response orders = http().user(it).step("orders").check(HAS_A_HEADER).get("/export");
    it.record("export characters", orders.text().length());
  }

  /** Pauses for half to one and a half times the think time. */
  private void think(Iteration it) throws InterruptedException {
    Duration half = thinkTime.dividedBy(2);
    it.pause(half, thinkTime.plus(half));
  }

  private Http http() {
    return Objects.requireNonNull(http, "prepare(...) has not been called");
  }
}
