package $PACKAGE;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import com.sun.net.httpserver.HttpServer;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpCheck;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.Executors;

/** Simulates 50 users. To test your service, change ADDRESS and the method visit. */
public final class $TYPE implements LoadTest {
  /** Your service, such as "https://shop.example". If empty, a built-in server is tested. */
  private static final String ADDRESS = "";

  private HttpServer ownTarget;
  private Http http;

  @Override
  public Plan plan(Parameters parameters) {
    int users = parameters.integer("users", 50);
    boolean isExample = parameters.text("target", ADDRESS).isEmpty();
    return Plan.named("$NAME" + (isExample ? " on its built-in example server" : ""))
        .load(
            "visitors",
            users(0).rampTo(users, ofSeconds(2)).hold(ofSeconds(10)).warmUp(ofSeconds(2)))
        .scenario("visit", this::visit)
        .threshold(p95().eachRequest().below(ofMillis(500)).over(ofSeconds(10)))
        .threshold(errorRate().below(0.01))
        .threshold(errorRate().iterations().below(0.01))
        .build();
  }

  /** Uses --param target=..., or else ADDRESS, or else starts the built-in server. */
  @Override
  public Map<String, String> setUp(Parameters parameters) throws IOException {
    String given = parameters.text("target", ADDRESS);
    return Map.of("target", given.isEmpty() ? startTarget() : given);
  }

  @Override
  public void tearDown(Parameters parameters, Map<String, String> values) {
    if (ownTarget != null) {
      ownTarget.stop(0);
    }
  }

  @Override
  public void prepare(DroneContext context) {
    http = Http.to(context.values().get("target")).connectionsPerUser(1).open(context);
  }

  /** The scenario: what one user does during one visit. */
  void visit(Iteration it) throws Exception {
    http.user(it).step("page").require(HttpCheck.status(200)).get("/");
    it.pause(ofSeconds(1), ofSeconds(3));
  }

  private String startTarget() throws IOException {
    ownTarget = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    ownTarget.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    ownTarget.createContext(
        "/",
        exchange -> {
          byte[] body = "hello".getBytes();
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    ownTarget.start();
    return "http://localhost:" + ownTarget.getAddress().getPort();
  }
}
