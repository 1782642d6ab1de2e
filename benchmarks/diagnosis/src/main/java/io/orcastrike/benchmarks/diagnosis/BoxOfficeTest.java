package io.orcastrike.benchmarks.diagnosis;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.benchmarks.diagnosis.faults.Faults;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpUser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Warms up the box office, lets its fault begin, and browses events and buys tickets. */
public final class BoxOfficeTest implements LoadTest {
  private static final int THINK_SECONDS = 10;

  private @Nullable Http http;

  @Override
  public Plan plan(Parameters parameters) {
    Duration duration = parameters.duration("duration", ofSeconds(30));
    boolean thinking = parameters.flag("users", false);
    LoadProfile load =
        thinking
            ? users(Faults.RATE * THINK_SECONDS).hold(duration)
            : arrivalRate(perSecond(Faults.RATE)).hold(duration).poisson();
    Plan.Builder plan =
        Plan.named("box-office")
            .load("customers", load.grace(ofSeconds(1)))
            .scenario(
                "browse",
                it -> customer(it, thinking).step("browse").get("/events/{id}", event(it)))
            .scenario(
                "buy",
                it -> customer(it, thinking).step("buy").post("/events/{id}/tickets", event(it)));
    if (!parameters.flag("exports", false)) {
      return plan.threshold(p95().includingFailures().below(ofMillis(300))).build();
    }
    return plan.load("managers", arrivalRate(perSecond(5)).hold(duration).grace(ofSeconds(2)))
        .scenario("export", it -> user(it).step("export").get("/sales.csv"))
        .threshold(p95().scenario("browse").includingFailures().below(ofMillis(300)))
        .threshold(p95().scenario("buy").includingFailures().below(ofMillis(300)))
        .threshold(p95().scenario("export").includingFailures().below(ofSeconds(5)))
        .build();
  }

  @Override
  public Map<String, String> setUp(Parameters parameters) throws IOException, InterruptedException {
    String server = server(parameters);
    try (HttpClient client = HttpClient.newHttpClient()) {
      send(client, "GET", server + "/actuator/prometheus");
      for (int id = 1; id <= 5; id++) {
        send(client, "GET", server + "/events/" + id);
        send(client, "POST", server + "/events/" + id + "/tickets");
      }
      Duration onset = parameters.duration("onset", Duration.ZERO);
      send(client, "PUT", server + "/fault?afterMillis=" + onset.toMillis());
    }
    return Map.of();
  }

  private static void send(HttpClient client, String method, String url)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(ofSeconds(30))
            .build();
    int status = client.send(request, BodyHandlers.discarding()).statusCode();
    if (status != 200) {
      throw new IOException(method + " " + url + " returned " + status);
    }
  }

  @Override
  public void prepare(DroneContext drone) {
    Duration timeout = drone.parameters().duration("timeout", Duration.ofHours(1));
    http =
        Http.to(server(drone.parameters()))
            .sharedConnections(1000)
            .firstByteTimeout(timeout)
            .open(drone);
  }

  /** Think times are exponential, so that the users send at the full rate from the start. */
  private HttpUser customer(Iteration it, boolean thinking) throws InterruptedException {
    if (thinking) {
      it.pause(ofMillis(Math.round(1000 * THINK_SECONDS * it.random().nextExponential())));
    }
    return user(it);
  }

  private HttpUser user(Iteration it) {
    return requireNonNull(http).user(it);
  }

  private static int event(Iteration it) {
    return it.random().nextInt(1, 1001);
  }

  private static String server(Parameters parameters) {
    return parameters.text("server", "http://127.0.0.1:8080");
  }
}
