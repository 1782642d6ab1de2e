package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The load of a simulated test, and how its target responds when healthy. Times are in seconds.
 *
 * @param timeout of each request; 0 if there is none
 * @param errors the share of the requests that fail although the target is healthy
 */
record Design(List<Load> loads, int drones, double timeout, double errors) {
  /** A workload. */
  record Load(String name, int start, LoadProfile profile, List<Journey> journeys) {
    double warmUpEnd() {
      return start + profile.bounds().warmUp().toSeconds();
    }

    double end() {
      return start + profile.duration().toSeconds();
    }

    double seconds() {
      return end() - warmUpEnd();
    }

    /** Returns how much of the time between two instants is measured load. */
    double overlap(double from, double to) {
      return Math.max(0, Math.min(to, end()) - Math.max(from, warmUpEnd()));
    }

    boolean hasUsers() {
      return profile instanceof Users;
    }
  }

  /**
   * A scenario.
   *
   * @param catches whether it continues after a failed step
   */
  record Journey(String name, List<Step> steps, Loop loop, boolean catches) {}

  enum Loop {
    ONCE,
    WHILE_ACTIVE,
    FOREVER
  }

  /**
   * A step, and the pause after it.
   *
   * @param name of its requests
   * @param spread the standard deviation of the logarithm of their times
   * @param chance that an iteration makes it
   */
  record Step(String name, Kind kind, double median, double spread, double think, double chance) {
    /** Returns the name of the group around its requests; empty if there is none. */
    String group() {
      return kind == Kind.GROUP || kind == Kind.POLL ? name + " group" : "";
    }
  }

  enum Kind {
    REQUEST,
    /** A wrong answer fails a check of the step's name. */
    CHECKED,
    /** A wrong answer fails the iteration. */
    REQUIRED,
    /** Two requests in a group. */
    GROUP,
    /** A request that is repeated until a job is done. */
    POLL
  }

  static Design draw(RandomGenerator random) {
    int seconds = random.nextInt(20) == 0 ? 300 : pick(random, 30, 40, 60, 60, 90);
    List<Load> loads = new ArrayList<>();
    for (int i = pick(random, 1, 1, 2, 3); i > 0; i--) {
      int start = loads.isEmpty() ? 0 : pick(random, 0, seconds / 3);
      loads.add(load(random, "w" + loads.size(), start, pick(random, seconds, seconds - start)));
    }
    return new Design(
        loads, pick(random, 1, 3), pick(random, 0, 10, 30, 60), pick(random, 0.0, 0.0, 0.002));
  }

  private static Load load(RandomGenerator random, String name, int start, int seconds) {
    boolean hasUsers = random.nextBoolean();
    double think = pick(random, 0.0, 0.5, 2.0, seconds / 15.0);
    List<Journey> journeys =
        IntStream.range(0, pick(random, 1, 1, 2))
            .mapToObj(i -> journey(random, name + "s" + i, think, hasUsers))
            .toList();
    double length = journeys.stream().mapToDouble(Design::length).average().orElseThrow();
    double rate = logUniform(random, 200, 4_000) / seconds / journeys.getFirst().steps.size();
    Duration up = Duration.ofSeconds(pick(random, 0, seconds / 10, seconds / 3));
    Duration down = Duration.ofSeconds(pick(random, 0, 0, seconds / 4));
    Duration hold = Duration.ofSeconds(seconds).minus(up).minus(down);
    Duration warmUp = Duration.ofSeconds(pick(random, 0, seconds / 6));
    Duration grace = Duration.ofSeconds(pick(random, 0, 0, 0, 5, 60));
    if (hasUsers) {
      double pacing = pick(random, 0.0, 0.0, 1 + 2 * length);
      int count = (int) Math.clamp(rate * Math.max(length, pacing), 3, 200);
      Users users = up.isZero() ? LoadProfile.users(count) : LoadProfile.users(1).rampTo(count, up);
      users = down.isZero() ? users.hold(hold) : users.hold(hold).rampTo(0, down);
      users = pacing == 0 ? users : users.pacing(Duration.ofMillis((long) (pacing * 1e3)));
      users = grace.isZero() ? users : users.grace(grace);
      return new Load(name, start, users.warmUp(warmUp), journeys);
    }
    Rate peak = Rate.perSecond(rate);
    ArrivalRate arrivals =
        up.isZero()
            ? LoadProfile.arrivalRate(peak)
            : LoadProfile.arrivalRate(peak.times(0.1)).rampTo(peak, up);
    arrivals = arrivals.hold(hold);
    arrivals = down.isZero() ? arrivals : arrivals.rampTo(peak.times(0.1), down);
    arrivals = random.nextBoolean() ? arrivals : arrivals.poisson();
    arrivals = grace.isZero() ? arrivals : arrivals.grace(grace);
    if (random.nextInt(3) == 0) {
      arrivals = arrivals.maxInFlight((int) (15 + 2 * rate * length), ArrivalRate.WhenFull.DROP);
    }
    return new Load(name, start, arrivals.warmUp(warmUp), journeys);
  }

  private static Journey journey(
      RandomGenerator random, String name, double think, boolean hasUsers) {
    List<Step> steps = new ArrayList<>();
    for (int i = pick(random, 1, 1, 2, 2, 3, 3, 5, 10); i > 0; i--) {
      steps.add(
          new Step(
              name + "r" + steps.size(),
              random.nextBoolean() ? Kind.REQUEST : pick(random, Kind.values()),
              random.nextInt(8) == 0 ? logUniform(random, 0.5, 3) : logUniform(random, 0.03, 0.3),
              pick(random, 0.1, 0.3, 0.3, 0.8),
              think,
              steps.isEmpty() ? 1 : pick(random, 1.0, 1.0, 1.0, 0.1)));
    }
    Loop loop = random.nextInt(12) == 0 ? Loop.FOREVER : Loop.WHILE_ACTIVE;
    return new Journey(
        name, steps, hasUsers && random.nextInt(3) == 0 ? loop : Loop.ONCE, random.nextInt(4) == 0);
  }

  /** Returns about how long one pass through a journey takes. */
  private static double length(Journey journey) {
    return journey.steps.stream()
        .mapToDouble(
            step ->
                step.chance
                    * (step.think
                        + step.median * (step.kind == Kind.GROUP ? 2.5 : 1.25)
                        + (step.kind == Kind.POLL ? Simulation.JOB : 0)))
        .sum();
  }

  RunPlan plan(List<Threshold> thresholds) {
    Plan.Builder plan = Plan.named("model");
    for (Load load : loads) {
      plan.load(load.name, load.profile);
      if (load.start > 0) {
        plan.startAfter(Duration.ofSeconds(load.start));
      }
      load.journeys.forEach(journey -> plan.scenario(journey.name, _ -> {}));
    }
    thresholds.forEach(plan::threshold);
    return RunPlan.of(
        plan.build(), new PlanOverrides(0, 1, Optional.empty()), Design.class.getClassLoader());
  }

  Stream<Step> steps() {
    return loads.stream().flatMap(load -> load.journeys.stream()).flatMap(it -> it.steps.stream());
  }

  /** Returns when the last load ends. */
  double end() {
    return loads.stream().mapToDouble(Load::end).max().orElseThrow();
  }

  static double logUniform(RandomGenerator random, double from, double to) {
    return Math.exp(random.nextDouble(Math.log(from), Math.log(to)));
  }

  @SafeVarargs
  static <T> T pick(RandomGenerator random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  static <T> T oneOf(RandomGenerator random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
