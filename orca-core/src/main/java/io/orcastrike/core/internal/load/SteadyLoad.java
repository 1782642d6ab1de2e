package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Stage;
import io.orcastrike.api.Users;
import io.orcastrike.api.Workload;
import java.time.Duration;

/**
 * A constant load that replaces a plan's load profiles. The total arrival rate ramps up linearly as
 * warm-up and is then held. It is split among workloads in proportion to their peak rates. User
 * counts stay at the plan's maximum and fixed iteration counts are unchanged, because both are
 * background load for the search.
 *
 * <p>Immutable.
 *
 * @param perSecond the total arrival rate
 * @param settle the ramp-up time, which is not evaluated
 * @param journey how long the full rate is held before it is evaluated; zero for a load that is
 *     judged and ended like any other
 * @param hold how long the rate is measured
 */
public record SteadyLoad(double perSecond, Duration settle, Duration journey, Duration hold) {
  /** Checks the values. */
  public SteadyLoad {
    if (!(perSecond > 0) || Double.isInfinite(perSecond)) {
      throw new IllegalArgumentException("steady rate must be positive, was " + perSecond);
    }
    if (settle.isNegative() || hold.isNegative() || hold.isZero()) {
      throw new IllegalArgumentException(
          "settle must be >= 0 and hold must be > 0, were %s and %s".formatted(settle, hold));
    }
    if (settle.toNanosPart() % 1_000_000 != 0 || hold.toNanosPart() % 1_000_000 != 0) {
      throw new IllegalArgumentException(
          "settle and hold must be whole milliseconds, were %s and %s".formatted(settle, hold));
    }
    if (journey.isNegative() || journey.toNanosPart() % 1_000_000 != 0) {
      throw new IllegalArgumentException("journey must be whole milliseconds >= 0, was " + journey);
    }
  }

  /** Creates a load that is measured as soon as it has reached its rate. */
  public SteadyLoad(double perSecond, Duration settle, Duration hold) {
    this(perSecond, settle, Duration.ZERO, hold);
  }

  /** Returns how long the load lasts. */
  public Duration duration() {
    return settle.plus(journey).plus(hold);
  }

  /**
   * Returns the sum of the workloads' peak rates.
   *
   * @throws IllegalArgumentException if the plan cannot have a steady load: no workload has an
   *     arrival rate, or one starts later than the run
   */
  public static double highest(Plan plan) {
    for (Workload workload : plan.workloads()) {
      if (workload.startsLater()) {
        throw new IllegalArgumentException(
            ("cannot hold a steady rate: workload \"%s\" has startAfter(...); leave it out with a"
                    + " parameter, and create test data in setUp")
                .formatted(workload.name()));
      }
    }
    double sum = plan.workloads().stream().mapToDouble(SteadyLoad::highest).sum();
    if (sum == 0) {
      throw new IllegalArgumentException(
          "cannot hold a steady rate: plan \"%s\" has no workload with an arrival rate"
              .formatted(plan.name()));
    }
    return sum;
  }

  /**
   * Returns a workload's share of the plan's arrivals, 0 to 1.
   *
   * @throws IllegalArgumentException as {@link #highest(Plan)} does
   */
  public static double share(Workload workload, Plan plan) {
    return highest(workload) / highest(plan);
  }

  private static double highest(Workload workload) {
    return workload.profile() instanceof ArrivalRate rate
        ? rate.stages().stream()
            .mapToDouble(Stage::target)
            .reduce(rate.start().perSecond(), Math::max)
        : 0;
  }

  /**
   * Returns a workload's profile under this steady load.
   *
   * @throws IllegalArgumentException as {@link #highest(Plan)} does
   */
  public LoadProfile of(Workload workload, Plan plan) {
    double share = share(workload, plan); // checks the plan, whatever the profile
    LoadProfile steady =
        switch (workload.profile()) {
          case ArrivalRate rate -> arrivals(rate, perSecond * share);
          case Users users ->
              LoadProfile.users(users.maxUsers()).pacing(users.pacing()).hold(duration());
          case Iterations iterations -> iterations.maxDuration(duration());
        };
    return workload
        .profile()
        .bounds()
        .grace()
        .map(steady::grace)
        .orElse(steady)
        .warmUp(settle.plus(journey));
  }

  private ArrivalRate arrivals(ArrivalRate planned, double rate) {
    Rate kept = Rate.perSecond(rate);
    ArrivalRate steady =
        settle.isZero()
            ? LoadProfile.arrivalRate(kept)
            : LoadProfile.arrivalRate(Rate.perSecond(0)).rampTo(kept, settle);
    steady = steady.hold(journey.plus(hold)).maxInFlight(planned.maxInFlight(), planned.whenFull());
    return switch (planned.spacing()) {
      case EVEN -> steady;
      case POISSON -> steady.poisson();
    };
  }
}
