// CompanyTest adds the imports and the methods of docs/guides/logins.md.
import java.nio.file.*;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;

// IMPORTS

public class Company implements LoadTest {
  private static final String ISSUER = "https://login.test";

  private Http http;
  private AccessToken service;
  private Secret password;
  private String preparedSession;

  public Plan plan(Parameters parameters) {
    return Plan.named("company")
        .load("staff", LoadProfile.iterations(75).users(3))
        .scenario("order", this::order)
        .load("visitors", LoadProfile.iterations(2).users(1))
        .scenario("visit", it -> visit(http, it, "ann", password))
        .load("prepared", LoadProfile.iterations(1))
        .scenario("resume", this::resume)
        .build();
  }

  public void prepare(DroneContext drone) throws Exception {
    Parameters parameters = drone.parameters();
    HttpBuilder client =
        Http.to("https://shop.test")
            .connectionsPerUser(1)
            .trust(Path.of("server.pem"))
            .clientCertificate(Path.of("users.p12"), "changeit", "user0") // for prepare
            .clientCertificates(Path.of("users.p12"), "changeit", it -> "user" + it.user());
    if (parameters.text("protocol").equals("HTTP/2.0")) {
      client.http2();
    }
    http = signing(client, parameters.secret("key")).open(drone);
    var key = new PKCS8EncodedKeySpec(Files.readAllBytes(Path.of("service.der")));
    service = serviceToken(http, ISSUER, KeyFactory.getInstance("RSA").generatePrivate(key));
    password = parameters.secret("password");
    preparedSession = logIn(http.unmeasured(), "ben", password);
  }

  private void resume(Iteration it) throws Exception {
    http.user(it).setCookie("JSESSIONID", preparedSession);
    http.user(it).get("/account");
  }

  private void order(Iteration it) throws Exception {
    HttpUser user = http.user(it);
    AccessToken own =
        userToken(http, it, ISSUER, "https://shop.test/callback", "user" + it.user(), password);
    user.step("stock").bearer(service).get("/stock");
    user.step("order").bearer(own).query("note", "a b").json("[%s]", it.number()).post("/orders");
    user.forgetConnections(); // so that each iteration needs the names and a certificate
    it.pause(Duration.ofMillis(500));
  }

  // RECIPES
}
