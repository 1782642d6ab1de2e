import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.orcastrike.api.*;
import io.orcastrike.http.*;

/** Users who log in to a Keycloak as in a browser, use their session and log out. */
public final class KeycloakTest implements LoadTest {
  private static final String BACK = "http://localhost/back"; // of the application: nobody is there

  private final Feeder<Row> users = Feeder.csv("users.csv");
  private Secret password;
  private Http http;

  @Override
  public Plan plan(Parameters parameters) {
    double rate = parameters.number("rate", 5);
    return Plan.named("keycloak")
        .load(
            "users",
            arrivalRate(perSecond(1)).rampTo(perSecond(rate), ofSeconds(10)).hold(ofSeconds(20)))
        .scenario("session", this::session)
        .feed(users)
        .threshold(p95().below(ofMillis(500)))
        .threshold(p95().scenario("session").step("log in").below(ofMillis(500)))
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    String server = drone.parameters().text("server", "http://localhost:8180");
    http =
        Http.to(server + "/realms/shop/protocol/openid-connect").connectionsPerUser(6).open(drone);
    password = drone.parameters().secret("password");
  }

  void session(Iteration it) throws Exception {
    HttpUser user = http.user(it);
    Page login =
        user.step("login page")
            .query("client_id", "shop")
            .query("redirect_uri", BACK)
            .query("response_type", "code")
            .query("scope", "openid")
            .get("/auth")
            .page();
    it.pause(ofSeconds(1));
    String code =
        user.step("log in")
            .redirects(0)
            .submit(
                login
                    .form("form")
                    .with("username", it.row(users).text("name"))
                    .with("password", password))
            .parameter("code");
    Response tokens =
        user.step("code")
            .form(
                "client_id",
                "shop",
                "grant_type",
                "authorization_code",
                "code",
                code,
                "redirect_uri",
                BACK)
            .post("/token");
    user.step("userinfo").bearer(tokens.json("/access_token", String.class)).get("/userinfo");
    it.pause(ofSeconds(1));
    Response renewed =
        user.step("refresh")
            .form(
                "client_id",
                "shop",
                "grant_type",
                "refresh_token",
                "refresh_token",
                refreshToken(tokens))
            .post("/token");
    user.step("log out")
        .form("client_id", "shop", "refresh_token", refreshToken(renewed))
        .post("/logout");
  }

  private static String refreshToken(Response tokens) {
    return tokens.json("/refresh_token", String.class);
  }
}
