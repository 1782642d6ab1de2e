package io.orcastrike.benchmarks.costs;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpUser;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Visits the store's three pages, twenty times a second. */
public final class StoreTest implements LoadTest {
  private @Nullable Http http;

  @Override
  public Plan plan(Parameters parameters) {
    Duration warmUp = parameters.duration("warmUp", ofSeconds(20));
    Duration measured = parameters.duration("duration", ofSeconds(40));
    return Plan.named("store")
        .load("customers", arrivalRate(perSecond(20)).hold(warmUp.plus(measured)).warmUp(warmUp))
        .scenario("visit", this::visit)
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    String server = drone.parameters().text("server", "http://127.0.0.1:8080");
    http = Http.to(server).sharedConnections(200).open(drone);
  }

  private void visit(Iteration it) throws IOException, InterruptedException {
    HttpUser user = requireNonNull(http).user(it);
    int customer = it.random().nextInt(100);
    user.step("browse").get("/categories/{category}", it.random().nextInt(10));
    user.step("purchases").get("/customers/{customer}/purchases", customer);
    user.step("quote")
        .get("/customers/{customer}/quotes/{product}", customer, it.random().nextInt(400));
  }
}
