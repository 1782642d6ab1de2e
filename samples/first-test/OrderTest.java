import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.*;
import static java.time.Duration.*;

import io.orcastrike.api.*;
import io.orcastrike.http.*;
import java.util.Map;

public final class OrderTest implements LoadTest {
  private Http http;

  public Plan plan(Parameters parameters) {
    return Plan.named("orders")
        .load("shoppers", users(100).hold(ofSeconds(30)))  // 100 people at once, for 30 seconds
        .scenario("order", this::order)                    // what each of them does, again and again
        .threshold(p95().eachRequest().below(ofMillis(500)))  // 95% of the requests must be this fast
        .threshold(errorRate().below(0.01))
        .build();
  }

  public void prepare(DroneContext context) {
    http = Http.to("http://localhost:8080").connectionsPerUser(1).open(context);
  }

  void order(Iteration it) throws Exception {
    HttpUser user = http.user(it);
    int id = user.step("order").json(Map.of("item", 7)).post("/orders").json("/id", int.class);
    user.get("/orders/{id}", id);
    it.pause(ofSeconds(1), ofSeconds(3));
  }
}
