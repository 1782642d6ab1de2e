package io.orcastrike.core.internal.verdict.model;

import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ofSeconds;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Users who call a target that answers every call, drawn from a seed. A healthy target has a long
 * tail, and may be slower the more users it has. Times are in seconds.
 *
 * @param hold the longest period with equally many users after the warm-up
 */
record UsersRun(long seed, Design design, Span hold, Target target, Slowing slowing) {
  /** More calls than this cost time, and show nothing new. */
  private static final int MAX_CALLS = 4_000;

  private static final int MAX_DRAWS = 5_000;

  record Span(double from, double to) {
    boolean contains(double time) {
      return time >= from && time < to;
    }

    double seconds() {
      return to - from;
    }
  }

  /**
   * A healthy target, whose times are log-normal.
   *
   * @param spread the standard deviation of their logarithm
   * @param stragglers the share of calls that take {@code straggler} longer
   * @param capacity with more users than this, times grow in proportion
   */
  record Target(double median, double spread, double stragglers, double straggler, int capacity) {
    double seconds(double users, RandomGenerator random) {
      return typical(users) * Math.exp(spread * random.nextGaussian())
          + (random.nextDouble() < stragglers ? straggler : 0);
    }

    double typical(double users) {
      return median * Math.max(1, users / capacity);
    }

    double mean(double users) {
      return typical(users) * Math.exp(spread * spread / 2) + stragglers * straggler;
    }
  }

  /** A period in which a share of the calls take longer by some seconds. */
  record Slowing(Span during, double share, double seconds) {
    static final Slowing NONE = new Slowing(new Span(0, 0), 0, 0);
  }

  /** Returns a run whose target does not change. */
  static UsersRun healthy(long seed) {
    return draw(seed, false);
  }

  /** Returns a run whose target is far slower for a third or more of its longest hold. */
  static UsersRun slowed(long seed) {
    return draw(seed, true);
  }

  private static UsersRun draw(long seed, boolean isSlowed) {
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < MAX_DRAWS; i++) {
      Optional<UsersRun> run =
          Optional.of(draw(seed, random))
              .filter(UsersRun::isAffordable)
              .flatMap(healthy -> isSlowed ? healthy.slowed(random) : Optional.of(healthy));
      if (run.isPresent()) {
        return run.get();
      }
    }
    throw new AssertionError("seed %s: no draw is within the limits".formatted(seed));
  }

  private static UsersRun draw(long seed, RandomGenerator random) {
    int quarter = (int) Design.logUniform(random, 5, random.nextInt(10) == 0 ? 200 : 30);
    int peak = (int) Design.logUniform(random, 1, 100);
    int few = Math.max(1, peak / 10);
    Duration part = ofSeconds(quarter);
    Duration half = part.multipliedBy(2);
    record Shape(Users profile, int holdFrom, int holdTo) {}
    Shape shape =
        Design.pick(
            random,
            new Shape(users(peak).hold(half).hold(half), 0, 4),
            new Shape(users(peak).hold(half.multipliedBy(2)), 0, 4),
            new Shape(users(0).rampTo(peak, half.multipliedBy(2)), 0, 0),
            new Shape(users(1).rampTo(peak, part).hold(half).rampTo(0, part), 1, 3),
            new Shape(step(step(users(few), few, half), peak, half), 2, 4),
            new Shape(step(step(users(peak), peak, half), few, half), 0, 2),
            new Shape(step(step(users(few).hold(part), peak, half), few, part), 1, 3));
    Target target =
        new Target(
            Design.logUniform(random, 0.01, 2),
            Design.pick(random, 0.1, 0.5, 1.0, 1.5),
            Design.pick(random, 0.0, 0.0, 0.002, 0.02, 0.2),
            Design.logUniform(random, 1, 10),
            Design.pick(random, few, peak));
    int warmUp = Design.pick(random, 0, 0, quarter / 2);
    Users profile = shape.profile.warmUp(ofSeconds(warmUp));
    double pause = Design.pick(random, 0.0, 0.0, 0.1, 1.0, 5.0);
    Design.Step step = new Design.Step("call", Design.Kind.PLAIN, target.median, 1, pause);
    Design.Visit visit = new Design.Visit("visit", 1, 1, List.of(step));
    Design design =
        new Design(
            List.of(new Design.Load("load", profile, List.of(visit))), 4 * quarter, warmUp, 30, 1);
    Span hold = new Span(Math.max(warmUp, shape.holdFrom * quarter), shape.holdTo * quarter);
    return new UsersRun(seed, design, hold, target, Slowing.NONE);
  }

  private static Users step(Users before, int users, Duration time) {
    return before.rampTo(users, Duration.ZERO).hold(time);
  }

  private boolean isAffordable() {
    return design.seconds() * peak() / (target.mean(peak()) + step().pause()) <= MAX_CALLS;
  }

  /** Slows the target, if the run can show that clearly; see {@link Limits}. */
  private Optional<UsersRun> slowed(RandomGenerator random) {
    if (hold.seconds() <= 0) {
      return Optional.empty();
    }
    double length = hold.seconds() * random.nextDouble(0.35, 0.75);
    double latest = hold.to - length;
    double from = Design.pick(random, hold.from, latest, random.nextDouble(hold.from, latest));
    double mean = target.mean(peak());
    double seconds = Math.max(1.5, 10 * mean) * Design.logUniform(random, 1, 5);
    // Slow calls must take nearly all of the users' time, so users who pause get only slow ones.
    double share = step().pause() == 0 && seconds > 50 * mean ? Design.pick(random, 0.5, 1.0) : 1;
    double cycle = mean + step().pause();
    boolean isClear =
        // Each user makes three slow calls in a row; one or two are a stall.
        length >= 3 * (seconds + cycle)
            && peak() * length / (seconds + cycle) >= 6
            // Without enough normal calls, the step looks slow by nature.
            && peak() * (hold.seconds() - length - seconds - 2) / cycle >= 40
            // If stragglers take much of the users' time, calls of their length are nothing new.
            && (target.stragglers * target.straggler < cycle / 4 || seconds > 3 * target.straggler)
            // A single user holds for the whole run, whatever its shape.
            && (peak() > 1 || length >= 0.35 * design.seconds());
    Slowing drawn = new Slowing(new Span(from, from + length), share, seconds);
    return isClear
        ? Optional.of(new UsersRun(seed, design, hold, target, drawn))
        : Optional.empty();
  }

  /** Returns Orca's report. Some runs have a threshold on time. */
  RunReport report() {
    RandomGenerator random = new SplittableRandom(~seed);
    Duration bound = Duration.ofMillis((long) (4_000 * target.mean(peak())));
    List<Threshold> thresholds =
        random.nextBoolean() ? List.of() : List.of(Metric.p50().below(bound));
    History history = history(random);
    return Replay.of(
        design.plan(thresholds, seed),
        design,
        history,
        Disturbance.NONE,
        Design.pick(random, 1, 1, 2),
        Mistake.NONE);
  }

  private History history(RandomGenerator random) {
    Schedule schedule = design.plan(List.of(), seed).schedules().getFirst();
    List<History.Trip> trips = new ArrayList<>();
    for (int user = 0; user < peak(); user++) {
      double now = 0;
      while (now < design.seconds()) {
        double users = schedule.target(now);
        if (user < users) {
          trips.add(trip(trips.size(), user, now, users, random));
          now = trips.getLast().end;
        } else {
          now += 0.1;
        }
      }
    }
    double end = trips.stream().mapToDouble(trip -> trip.end).reduce(design.seconds(), Math::max);
    return new History(trips, List.of(), Map.of("load", (double) design.seconds()), end);
  }

  private History.Trip trip(
      long number, int user, double start, double users, RandomGenerator random) {
    boolean struck = slowing.during.contains(start) && random.nextDouble() < slowing.share;
    double seconds = target.seconds(users, random) + (struck ? slowing.seconds : 0);
    double end = Math.min(start + seconds, design.seconds() + design.grace());
    History.Trip trip =
        new History.Trip(load(), load().visits().getFirst(), number, user, start, start);
    trip.calls.add(
        new History.Call(step(), start, end, IterationOutcome.SUCCEEDED, true, struck, true));
    trip.paused = step().pause() * random.nextDouble(0.5, 1.5);
    trip.end = end + trip.paused;
    trip.outcome = IterationOutcome.SUCCEEDED;
    return trip;
  }

  private Design.Load load() {
    return design.loads().getFirst();
  }

  private Design.Step step() {
    return load().visits().getFirst().steps().getFirst();
  }

  private int peak() {
    return ((Users) load().profile()).maxUsers();
  }
}
