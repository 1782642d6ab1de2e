package io.orcastrike.core.internal.verdict.model;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The load of a modelled test: its workloads, and what their scenarios do. Times are in seconds.
 *
 * @param seconds how long the load lasts at most
 * @param grace for about how long iterations go on after it
 */
record Design(List<Load> loads, int seconds, int warmUp, int grace, int drones) {
  /** A workload. */
  record Load(String name, LoadProfile profile, List<Visit> visits) {
    boolean hasArrivals() {
      return profile instanceof ArrivalRate;
    }
  }

  /**
   * A scenario: it goes through its steps between one and {@code rounds} times.
   *
   * @param leaving the share of the visitors who leave after each step
   * @param isEndless whether it begins again for ever
   */
  record Visit(
      String name, int weight, int rounds, List<Step> steps, double leaving, boolean isEndless) {
    Visit(String name, int weight, int rounds, List<Step> steps) {
      this(name, weight, rounds, steps, 0, false);
    }

    /** Returns how long it takes at most, with a healthy target. */
    double longest() {
      return rounds
          * steps.stream()
              .mapToDouble(
                  step -> (step.seconds * 3 + step.pause) * (step.kind == Kind.POLLED ? 3 : 1))
              .sum();
    }
  }

  /** A step, which a share of the rounds calls, and the pause after it. */
  record Step(String name, Kind kind, double seconds, double share, double pause) {
    String check() {
      return name + "-check";
    }

    /** Returns the name of the group around its calls, if it is polled. */
    String poll() {
      return name + "-poll";
    }
  }

  /** What a scenario does with a step's answer. */
  enum Kind {
    /** An error fails the iteration. */
    PLAIN,
    /** The answer is checked as well. */
    CHECKED,
    /** An error is caught, and the iteration goes on. */
    CAUGHT,
    /** The call is repeated after an error. A third of the first attempts fail. */
    RETRIED,
    /** The call is repeated after its pause until the target has finished a job. */
    POLLED
  }

  static Design draw(RandomGenerator random) {
    int roll = random.nextInt(100);
    int seconds =
        (int) logUniform(random, roll < 90 ? 10 : 60, roll < 90 ? 60 : roll < 99 ? 400 : 3_601);
    int warmUp = random.nextInt(3) == 0 ? 1 + random.nextInt(seconds / 3) : 0;
    int grace = pick(random, 2, 5, 10, 30, 30);
    List<Load> loads = new ArrayList<>();
    int count = seconds > 400 ? 1 : pick(random, 1, 1, 1, 2, 3);
    for (int i = 0; i < count; i++) {
      List<Visit> visits = visits(random, "w" + i, seconds, grace);
      LoadProfile profile = profile(random, visits, seconds, i == 0 ? 1_000 : 20);
      int itsWarmUp = i > 0 && random.nextInt(4) == 0 ? 0 : warmUp;
      loads.add(
          new Load(
              "w" + i + "-load",
              profile.grace(ofSeconds(grace)).warmUp(ofSeconds(itsWarmUp)),
              visits));
    }
    // Each drone makes a snapshot of every second, which is what a case costs.
    int drones = Math.min(pick(random, 1, 1, 2, 2, 3, 8), Math.max(1, 240 / seconds));
    return new Design(loads, seconds, warmUp, grace, drones);
  }

  private static List<Visit> visits(RandomGenerator random, String prefix, int seconds, int grace) {
    List<Visit> visits = new ArrayList<>();
    for (int i = 0, count = pick(random, 1, 1, 2, 3); i < count; i++) {
      double pause = pick(random, 0.0, 0.0, 0.1, 1.0, seconds / 15.0);
      List<Step> steps = new ArrayList<>();
      for (int j = 0, length = pick(random, 1, 2, 2, 4); j < length; j++) {
        Kind kind =
            pick(
                random,
                Kind.PLAIN,
                Kind.PLAIN,
                Kind.PLAIN,
                Kind.CHECKED,
                Kind.CAUGHT,
                Kind.RETRIED,
                Kind.POLLED);
        double time =
            random.nextInt(8) == 0
                ? random.nextDouble(0.3, grace / 4.0)
                : logUniform(random, 0.005, 0.2);
        double share = j > 0 && random.nextInt(4) == 0 ? 0.03 : 1;
        steps.add(
            new Step(
                "%s-s%s-%s-step".formatted(prefix, i, (char) ('a' + j)),
                kind,
                time,
                share,
                kind == Kind.POLLED ? Math.max(0.3, pause) : pause));
      }
      visits.add(
          new Visit(
              "%s-s%s-visit".formatted(prefix, i),
              i == 0 ? 50 : pick(random, 1, 20, 50),
              pick(random, 1, 1, 1, 5),
              steps));
    }
    return visits;
  }

  private static LoadProfile profile(
      RandomGenerator random, List<Visit> visits, int seconds, double maxRate) {
    double affordable = (random.nextInt(10) == 0 ? 12_000.0 : Math.max(1_500, seconds)) / seconds;
    double rate = logUniform(random, 0.5, Math.min(maxRate, affordable));
    double longest = visits.stream().mapToDouble(Visit::longest).max().orElseThrow();
    int users = (int) Math.clamp(rate * visits.getFirst().longest() / 8, 1, 500);
    Duration time = ofSeconds(seconds);
    return switch (random.nextInt(8)) {
      case 0, 1 -> arrivalRate(perSecond(rate)).hold(time);
      case 2 -> arrivalRate(perSecond(rate)).hold(time).poisson();
      case 3 -> arrivalRate(perSecond(rate / 5)).rampTo(perSecond(rate), time);
      case 4 -> users(users).hold(time);
      case 5 -> users(1).rampTo(users, time.dividedBy(4)).hold(time.minus(time.dividedBy(4)));
      case 6 ->
          users((int) Math.clamp(rate * longest, 1, 500))
              .pacing(ofMillis((long) (1_000 * longest) + 100))
              .hold(time);
      default ->
          iterations((long) Math.max(users, users * seconds / longest))
              .users(users)
              .maxDuration(time);
    };
  }

  /** Returns the same design with a limit on a workload's iterations in flight. */
  Design limited(Load load, int inFlight) {
    LoadProfile profile =
        ((ArrivalRate) load.profile).maxInFlight(inFlight, ArrivalRate.WhenFull.DROP);
    List<Load> all =
        loads.stream()
            .map(each -> each == load ? new Load(load.name, profile, load.visits) : each)
            .toList();
    return new Design(all, seconds, warmUp, grace, drones);
  }

  RunPlan plan(List<Threshold> thresholds, long seed) {
    Plan.Builder plan = Plan.named("model");
    for (Load load : loads) {
      plan.load(load.name, load.profile);
      load.visits.forEach(visit -> plan.scenario(visit.name, visit.weight, it -> {}));
    }
    thresholds.forEach(plan::threshold);
    return RunPlan.of(
        plan.build(), new PlanOverrides(seed, 1, Optional.empty()), Design.class.getClassLoader());
  }

  Stream<Visit> visits() {
    return loads.stream().flatMap(load -> load.visits.stream());
  }

  /** Returns the timeout of polls, which is too long to help during the load. */
  double pollTimeout() {
    return Math.max(seconds + 30, visits().mapToDouble(Visit::longest).max().orElseThrow());
  }

  /** Returns how long the load lasts after the warm-up. */
  int measured() {
    return seconds - warmUp;
  }

  static double logUniform(RandomGenerator random, double from, double to) {
    return from * Math.pow(to / from, random.nextDouble());
  }

  @SafeVarargs
  static <T> T pick(RandomGenerator random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  static <T> T pickOf(RandomGenerator random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
