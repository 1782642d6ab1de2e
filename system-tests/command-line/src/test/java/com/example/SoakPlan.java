package com.example;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.targetMax;
import static io.orcastrike.api.Metric.targetMean;
import static io.orcastrike.api.Rate.perSecond;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Parameters;
import io.orcastrike.api.Plan;
import java.time.Duration;

/**
 * The plan of a simulated run. Its scenario never runs; {@code SimulatedSwarm} stands in for it. It
 * is loaded from a jar, so it cannot be in one of Orca's packages.
 */
public final class SoakPlan implements LoadTest {
  public static final int DRONES = 3;

  /** Iterations per second, of each drone. */
  public static final int RATE = 20;

  /** Every so many iterations write to the ledger. */
  public static final int WRITE_EVERY = 10;

  @Override
  public Plan plan(Parameters parameters) {
    Duration length = parameters.duration("length", Duration.ofDays(1));
    long writes = length.toSeconds() * RATE / WRITE_EVERY;
    return Plan.named("soak")
        .load("shoppers", arrivalRate(perSecond(DRONES * RATE)).hold(length))
        .scenario("shop", _ -> {})
        .threshold(p95().scenario("shop").below(Duration.ofSeconds(1)).over(Duration.ofHours(1)))
        .threshold(errorRate().below(0.01))
        .threshold(targetMean("cpu").below(0.8))
        .threshold(targetMax("gauge_0").below(101))
        .verify(
            Ledger.named("orders"),
            Duration.ofMinutes(5),
            (run, found) -> {
              for (int drone = 0; drone < DRONES; drone++) {
                for (long counter = 0; counter < writes; counter++) {
                  found.accept(run.prefix() + "a" + drone + "-" + counter);
                }
              }
            })
        .build();
  }
}
