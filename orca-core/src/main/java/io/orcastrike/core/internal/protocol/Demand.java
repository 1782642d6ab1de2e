package io.orcastrike.core.internal.protocol;

import io.orcastrike.api.Target;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.SetUpRows;
import java.util.List;
import java.util.function.Predicate;

/**
 * How much load a plan asks for and where it goes, which a drone can compare with its limits
 * without the test.
 *
 * @param rate the highest number of arrivals per second
 * @param lacksTargets whether the plan declares none
 * @param targets as {@code host:port}; an offer may omit some, or all
 */
public record Demand(
    boolean hasArrivals,
    double rate,
    int users,
    long durationNanos,
    boolean lacksTargets,
    List<String> targets) {
  /** Exceeds no limit. */
  public static final Demand NONE = new Demand(false, 0, 0, 0, false, List.of());

  /** So that an offer fits into a message. */
  private static final int MAX_OFFERED_TARGETS = 500;

  /** Validates the targets. */
  public Demand {
    if (targets.size() > MAX_OFFERED_TARGETS) {
      throw new IllegalArgumentException(
          "targets must be at most " + MAX_OFFERED_TARGETS + ", was " + targets.size());
    }
    targets = targets.stream().map(Target::of).map(Target::toString).toList();
  }

  /** Returns the demand of a plan, with its overrides. It omits the targets. */
  public static Demand of(RunPlan plan) {
    return new Demand(
        plan.hasArrivals(),
        plan.highestRate(),
        plan.maxUsers(),
        plan.duration().toNanos(),
        plan.plan().targets().isEmpty(),
        List.of());
  }

  /**
   * Returns what an offer states of a plan. It omits the amount of load if that may depend on rows
   * from {@code setUp}, and the targets that contain a secret.
   */
  public static Demand offered(RunPlan plan, Predicate<String> hasSecret) {
    Demand whole = of(plan);
    Demand load = SetUpRows.areNeeded(plan.plan()) ? NONE : whole;
    return new Demand(
        load.hasArrivals,
        load.rate,
        load.users,
        load.durationNanos,
        whole.lacksTargets,
        plan.plan().targets().stream()
            .map(Target::toString)
            .filter(hasSecret.negate())
            .limit(MAX_OFFERED_TARGETS)
            .toList());
  }
}
