package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.load.RunPlan;

/**
 * How much load a plan asks for, which a drone can compare with its limits without the test.
 *
 * @param rate the highest number of arrivals per second
 */
public record Demand(boolean hasArrivals, double rate, int users, long durationNanos) {
  /** Exceeds no limit. */
  public static final Demand NONE = new Demand(false, 0, 0, 0);

  /** Returns the demand of a plan, with its overrides. */
  public static Demand of(RunPlan plan) {
    return new Demand(
        plan.hasArrivals(), plan.highestRate(), plan.maxUsers(), plan.duration().toNanos());
  }
}
