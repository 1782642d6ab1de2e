package io.orcastrike.samples.diagnosis;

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
import io.orcastrike.http.Http;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Switches on one of the box office's faults, and buys tickets. */
public final class BoxOfficeTest implements LoadTest {
  private @Nullable Http http;

  @Override
  public Plan plan(Parameters parameters) {
    Duration duration = parameters.duration("duration", ofSeconds(15));
    double rate = parameters.number("rate", 0);
    LoadProfile load =
        rate > 0 ? arrivalRate(perSecond(rate)).hold(duration) : users(40).hold(duration);
    return Plan.named("box-office")
        .load("customers", load)
        .scenario("buy", this::buy)
        .threshold(p95().below(ofMillis(500)))
        .build();
  }

  @Override
  public Map<String, String> setUp(Parameters parameters) throws IOException, InterruptedException {
    String fault = parameters.text("fault", "none");
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server(parameters) + "/fault/" + fault))
            .PUT(HttpRequest.BodyPublishers.noBody())
            .timeout(ofSeconds(30))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      if (client.send(request, BodyHandlers.discarding()).statusCode() != 200) {
        throw new IOException(
            "cannot switch to fault " + fault + ": use none, pool, lock, heap, cpu or downstream");
      }
    }
    return Map.of();
  }

  @Override
  public void prepare(DroneContext drone) {
    http = Http.to(server(drone.parameters())).sharedConnections(1000).open(drone);
  }

  void buy(Iteration it) throws Exception {
    it.pause(ofMillis(it.random().nextInt(1500)));
    requireNonNull(http).user(it).step("buy").post("/tickets/{id}", it.random().nextInt(1, 1001));
  }

  private static String server(Parameters parameters) {
    return parameters.text("server", "http://127.0.0.1:8080");
  }
}
