package $PACKAGE;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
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

/** Requests a page 20 times per second. */
public final class $TYPE implements LoadTest {
  private HttpServer ownTarget;
  private Http http;

  @Override
  public Plan plan(Parameters parameters) {
    double rate = parameters.number("rate", 20);
    return Plan.named("$NAME")
        .load(
            "visitors",
            arrivalRate(perSecond(0)).rampTo(perSecond(rate), ofSeconds(2)).hold(ofSeconds(8)))
        .scenario("visit", this::visit)
        .threshold(p95().eachRequest().below(ofMillis(500)).over(ofSeconds(5)))
        .threshold(errorRate().below(0.01))
        .threshold(errorRate().iterations().below(0.01))
        .build();
  }

  /** Uses the target given by --param target=http://..., or starts one in this process. */
  @Override
  public Map<String, String> setUp(Parameters parameters) throws IOException {
    String given = parameters.text("target", "");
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
    http = Http.to(context.values().get("target")).sharedConnections(100).open(context);
  }

  void visit(Iteration it) throws Exception {
    http.user(it)
        .step("page")
        .require(HttpCheck.status(200))
        .check(HttpCheck.bodyContains("hello"))
        .get("/");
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
