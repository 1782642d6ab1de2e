package com.example.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;

import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;

/** Forty iterations that need no server. */
public final class Visits implements LoadTest {
  @Override
  public Plan plan(Parameters parameters) {
    return Plan.named("visits")
        .load("visitors", arrivalRate(perSecond(20)).hold(ofSeconds(2)))
        .scenario("visit", it -> it.step("nothing", () -> {}))
        .build();
  }
}
