import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.Rate.perSecond;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.http.Http;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/**
 * The load test that the launcher runs once, so that the JVM keeps what it read of the classes: of
 * Orca's own, of the compiler, and of the two HTTP clients that most tests use.
 */
public final class Training implements LoadTest {
  private HttpServer server;
  private URI target;
  private HttpClient jdk;
  private Http orca;

  @Override
  public Plan plan(Parameters parameters) {
    return Plan.named("training")
        .load("callers", arrivalRate(perSecond(20)).hold(ofSeconds(2)))
        .scenario("jdk", this::callByTheJdk)
        .scenario("orca", iteration -> orca.user(iteration).get("/"))
        .load("users", iterations(parameters.integer("iterations", 6)).users(3))
        .scenario("user", iteration -> orca.user(iteration).get(parameters.text("path", "/")))
        .build();
  }

  @Override
  public Map<String, String> setUp(Parameters parameters) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", Training::answer);
    server.start();
    return Map.of("port", "" + server.getAddress().getPort());
  }

  private static void answer(HttpExchange exchange) throws IOException {
    byte[] body = "[1,2,3]".getBytes(UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Override
  public void prepare(DroneContext drone) {
    target = URI.create("http://localhost:" + drone.values().get("port") + "/");
    jdk = drone.closeAtEnd(HttpClient.newHttpClient());
    orca = Http.to(target.toString()).sharedConnections(10).open(drone);
  }

  private void callByTheJdk(Iteration iteration) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(target).header("Accept", "*/*").build();
    HttpResponse<String> response =
        iteration.step("get", () -> jdk.send(request, HttpResponse.BodyHandlers.ofString()));
    iteration.require("all of it", response.body().endsWith("]"));
  }

  @Override
  public void tearDown(Parameters parameters, Map<String, String> values) {
    server.stop(0);
  }
}
