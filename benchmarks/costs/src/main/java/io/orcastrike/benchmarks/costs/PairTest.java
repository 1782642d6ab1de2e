package io.orcastrike.benchmarks.costs;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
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

/** Visits five pages of the store, as arrivals and as users who pause, each 2.5 times a second. */
public final class PairTest implements LoadTest {
  private @Nullable Http http;

  @Override
  public Plan plan(Parameters parameters) {
    Duration warmUp = parameters.duration("warmUp", Duration.ofMinutes(1));
    Duration length = warmUp.plus(parameters.duration("duration", Duration.ofMinutes(2)));
    return Plan.named("store")
        .load("arrivals", arrivalRate(perSecond(2.5)).hold(length).warmUp(warmUp))
        .scenario("arrival", it -> visit(it, Duration.ZERO))
        .load("users", users(5).hold(length).warmUp(warmUp))
        .scenario("user", it -> visit(it, Duration.ofMillis(800)))
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    String server = drone.parameters().text("server", "http://127.0.0.1:8080");
    http = Http.to(server).sharedConnections(200).open(drone);
  }

  private void visit(Iteration it, Duration maxPause) throws IOException, InterruptedException {
    HttpUser user = requireNonNull(http).user(it);
    int customer = it.random().nextInt(100);
    user.step("browse").get("/categories/{category}", it.random().nextInt(10));
    pause(it, maxPause);
    user.step("purchases").get("/customers/{customer}/purchases", customer);
    pause(it, maxPause);
    user.step("quote")
        .get("/customers/{customer}/quotes/{product}", customer, it.random().nextInt(400));
    pause(it, maxPause);
    user.step("pay").get("/customers/{customer}/payment", customer);
    pause(it, maxPause);
    user.step("statement").get("/customers/{customer}/statement", customer);
    pause(it, maxPause);
  }

  private static void pause(Iteration it, Duration max) throws InterruptedException {
    if (max.isPositive()) {
      it.pause(Duration.ZERO, max);
    }
  }
}
