package com.example.shop;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.orcastrike.api.DroneContext;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import io.orcastrike.http.Http;
import io.orcastrike.http.HttpCheck;

public class Browsing implements LoadTest {
  private Http http;

  @Override
  public Plan plan(Parameters parameters) {
    return Plan.named("browsing")
        .load("visitors", arrivalRate(perSecond(100)).hold(ofSeconds(20)).warmUp(ofSeconds(10)))
        .scenario("browse", this::browse)
        .threshold(p95().eachRequest().below(ofMillis(500)).over(ofSeconds(10)))
        .threshold(errorRate().below(0.01))
        .build();
  }

  @Override
  public void prepare(DroneContext drone) {
    String port = drone.parameters().text("port");
    http = Http.to("http://localhost:" + port).connectionsPerUser(1).open(drone);
  }

  void browse(Iteration it) throws Exception {
    http.user(it).step("item").require(HttpCheck.json("/state", "available")).get("/items/7");
  }
}
