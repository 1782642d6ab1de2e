package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Stage;
import io.orcastrike.api.Users;
import io.orcastrike.api.Workload;
import java.time.Duration;
import java.util.List;

/**
 * A constant load that replaces a plan's load profiles. It ramps up linearly as warm-up and is then
 * held. It is the total arrival rate or, in a plan without one, the total number of users, and is
 * split among those workloads in proportion to their peaks. The others are background load: users
 * stay at the plan's maximum, and fixed iteration counts are unchanged.
 *
 * <p>Immutable.
 *
 * @param amount arrivals per second, or users
 * @param settle the ramp-up time, which is not evaluated
 * @param journey how much longer the load takes to build up before it is evaluated; zero for a load
 *     that is judged and ended like any other
 * @param hold how long the load is measured
 */
public record SteadyLoad(double amount, Duration settle, Duration journey, Duration hold) {
  /** Checks the values. */
  public SteadyLoad {
    if (!(amount > 0) || Double.isInfinite(amount)) {
      throw new IllegalArgumentException("steady load must be positive, was " + amount);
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

  /** Creates a load that is measured as soon as it has ramped up. */
  public SteadyLoad(double amount, Duration settle, Duration hold) {
    this(amount, settle, Duration.ZERO, hold);
  }

  /** Returns how long the load lasts. */
  public Duration duration() {
    return settle.plus(journey).plus(hold);
  }

  /** Tells whether a plan has {@linkplain #varied workloads} that can hold a steady load. */
  public static boolean suits(Plan plan) {
    List<Workload> all = Inspection.workloads(plan);
    return all.stream().noneMatch(Workload::startsLater)
        && !all.stream().allMatch(each -> each.profile() instanceof Iterations);
  }

  /**
   * Returns the workloads that share the load: those with an arrival rate, or else those of users.
   *
   * @throws IllegalArgumentException if there are none, or a workload starts later than the run
   */
  public static List<Workload> varied(Plan plan) {
    for (Workload workload : Inspection.workloads(plan)) {
      if (workload.startsLater()) {
        throw new IllegalArgumentException(
            ("cannot hold a steady load: workload \"%s\" has startAfter(...); leave it out with a"
                    + " parameter, and create test data in setUp")
                .formatted(workload.name()));
      }
    }
    for (Class<?> model : List.of(ArrivalRate.class, Users.class)) {
      List<Workload> found =
          Inspection.workloads(plan).stream()
              .filter(each -> model.isInstance(each.profile()))
              .toList();
      if (!found.isEmpty()) {
        return found;
      }
    }
    throw new IllegalArgumentException(
        "cannot hold a steady load: plan \"%s\" has only fixed iterations, which end when they are done"
            .formatted(plan.name()));
  }

  /** Returns the sum of the peaks of the {@linkplain #varied varied} workloads. */
  public static double highest(Plan plan) {
    return varied(plan).stream().mapToDouble(SteadyLoad::highest).sum();
  }

  /** Returns a {@linkplain #varied varied} workload's share of the load, 0 to 1. */
  public static double share(Workload workload, Plan plan) {
    return highest(workload) / highest(plan);
  }

  private static double highest(Workload workload) {
    return switch (workload.profile()) {
      case ArrivalRate rate ->
          rate.stages().stream()
              .mapToDouble(Stage::target)
              .reduce(rate.start().perSecond(), Math::max);
      case Users users -> users.maxUsers();
      case Iterations _ -> 0;
    };
  }

  /**
   * Returns a workload's profile under this steady load.
   *
   * @throws IllegalArgumentException as {@link #varied} does
   */
  public LoadProfile of(Workload workload, Plan plan) {
    int place = varied(plan).indexOf(workload);
    LoadProfile steady =
        switch (workload.profile()) {
          case ArrivalRate rate -> arrivals(rate, amount * share(workload, plan));
          case Users users -> users(users, place < 0 ? users.maxUsers() : split(plan)[place]);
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

  /** Splits the users among the varied workloads, so that each gets at least one. */
  private int[] split(Plan plan) {
    List<Workload> varied = varied(plan);
    int[] users = new int[varied.size()];
    double due = 0;
    int given = 0;
    for (int i = 0; i < users.length; i++) {
      due += amount * share(varied.get(i), plan);
      int later = users.length - i - 1;
      users[i] = Math.max(1, (int) Math.min(Math.rint(due), amount - later) - given);
      given += users[i];
    }
    return users;
  }

  /**
   * Users repeat themselves, so they stay evenly spread only if the ramp lasts a whole number of
   * their cycles. Paced users take one more cycle to start.
   */
  private Users users(Users planned, int count) {
    Duration cycle = planned.pacing().isZero() ? journey : planned.pacing();
    Duration time = settle.plus(journey).minus(planned.pacing());
    Duration ramp = cycle.isZero() ? time : cycle.multipliedBy(Math.max(0, time.dividedBy(cycle)));
    Users start =
        ramp.isZero() ? LoadProfile.users(count) : LoadProfile.users(0).rampTo(count, ramp);
    Users curve = start.hold(duration().minus(ramp)).pacing(planned.pacing());
    Users steady = planned.pause().map(it -> curve.pauseBetween(it.min(), it.max())).orElse(curve);
    return planned.hasSessionPerIteration() ? steady.newSessionPerIteration() : steady;
  }

  private ArrivalRate arrivals(ArrivalRate planned, double rate) {
    Rate kept = new Rate(rate, planned.start().unit());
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
