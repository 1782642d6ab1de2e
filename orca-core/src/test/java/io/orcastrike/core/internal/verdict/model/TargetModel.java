package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.Users;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.recorder.WorkloadRecorder;
import io.orcastrike.result.IterationOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * A discrete-event simulation of a load, its generator and its target, in virtual time. It knows
 * nothing of thresholds.
 */
final class TargetModel {
  private static final double NEVER = 1e9;

  private final Design design;
  private final Quirks quirks;
  private final Fault fault;
  private final Disturbance generator;
  private final long seed;
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final List<History.Trip> trips = new ArrayList<>();
  private final List<History.Drop> drops = new ArrayList<>();
  private final Map<String, Double> stopped = new HashMap<>();
  private final RandomGenerator noise;
  private long order;
  private double now;
  private double busyUntil;
  private boolean hasStraggled;

  /**
   * What a healthy target does that is not perfect.
   *
   * @param errors the share of calls that fail, and of checks
   * @param stragglerAt the iteration in which one call takes much longer; -1 for none
   * @param straggler how much longer, in seconds
   * @param timeout after how many times its normal length the client gives up on a call, if the
   *     generator was held up
   */
  record Quirks(double errors, long stragglerAt, double straggler, double timeout) {
    static Quirks draw(RandomGenerator random) {
      return new Quirks(
          Design.pick(random, 0.0, 0.0, 0.0005, 0.003),
          random.nextInt(4) == 0 ? (long) Design.logUniform(random, 1, 2_000) : -1,
          Design.pick(random, 2.0, 10.0, 60.0, NEVER),
          Design.pick(random, 10.0, NEVER));
    }
  }

  private record Event(double time, long order, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      return time == other.time
          ? Long.compare(order, other.order)
          : Double.compare(time, other.time);
    }
  }

  private TargetModel(Design design, Quirks quirks, Fault fault, Disturbance generator, long seed) {
    this.design = design;
    this.quirks = quirks;
    this.fault = fault;
    this.generator = generator;
    this.seed = seed;
    this.noise = new SplittableRandom(seed);
  }

  static History run(Design design, Quirks quirks, Fault fault, Disturbance generator, long seed) {
    TargetModel model = new TargetModel(design, quirks, fault, generator, seed);
    List<Schedule> schedules = design.plan(List.of(), seed).schedules();
    for (int i = 0; i < schedules.size(); i++) {
      model.new Driver(design.loads().get(i), schedules.get(i)).start();
    }
    while (!model.events.isEmpty()) {
      Event event = model.events.poll();
      model.now = event.time;
      event.action.run();
    }
    double end = model.trips.stream().mapToDouble(trip -> trip.end).max().orElse(0);
    return new History(
        model.trips,
        model.drops,
        model.stopped,
        Math.max(end, Collections.max(model.stopped.values())));
  }

  private void at(double time, Runnable action) {
    events.add(new Event(Math.max(now, time), order++, action));
  }

  private int droneOf(long owner) {
    return (int) (owner % design.drones());
  }

  /** Starts the iterations of a workload. */
  private final class Driver {
    private final Design.Load load;
    private final Schedule schedule;
    private final int maxUsers;
    private int inFlight;
    private long taken;

    Driver(Design.Load load, Schedule schedule) {
      this.load = load;
      this.schedule = schedule;
      this.maxUsers = schedule.users();
    }

    void start() {
      stopped.put(
          load.name(), load.profile() instanceof Iterations ? 0 : (double) design.seconds());
      switch (load.profile()) {
        case ArrivalRate rate -> {
          for (long i = 0; i < schedule.numbers(); i++) {
            long number = i;
            double due = schedule.arrivals().dueNanos(number) / 1e9;
            at(generator.start(droneOf(number), due, noise), () -> arrive(rate, number, due));
          }
        }
        case Users users -> {
          int active = 0;
          for (double time = 0; time < design.seconds(); time += 0.1) {
            for (; active < schedule.target(time); active++) {
              int user = active;
              at(generator.start(droneOf(user), time, noise), () -> turn(users, user, 0, now));
            }
          }
        }
        case Iterations iterations -> {
          for (int i = 0; i < iterations.users(); i++) {
            int user = i;
            at(0, () -> take(user));
          }
        }
      }
    }

    private void arrive(ArrivalRate rate, long number, double due) {
      if (now - due > 1) {
        drops.add(new History.Drop(load, number, due, now, WorkloadRecorder.Cause.GENERATOR));
      } else if (inFlight
          >= (rate.maxInFlight() == 0 ? 10_000 * design.drones() : rate.maxInFlight())) {
        drops.add(new History.Drop(load, number, due, now, WorkloadRecorder.Cause.LIMIT));
      } else {
        inFlight++;
        begin(number, number, due, now - due, () -> inFlight--);
      }
    }

    private void turn(Users users, int user, long turn, double due) {
      double pacing = users.pacing().toNanos() / 1e9;
      double free = now;
      long number = turn * maxUsers + user;
      if (now >= design.seconds()) {
        return;
      }
      if (pacing == 0) {
        begin(number, user, now, 0, () -> turn(users, user, turn + 1, now));
      } else if (now - due > 1) {
        drops.add(new History.Drop(load, user, due, now, WorkloadRecorder.Cause.LIMIT));
        at(now, () -> turn(users, user, turn + 1, due + pacing));
      } else {
        at(
            due > now ? generator.start(droneOf(user), due, noise) : now,
            () -> {
              if (now < design.seconds()) {
                begin(
                    number,
                    user,
                    due,
                    now - Math.max(due, free),
                    () -> turn(users, user, turn + 1, due + pacing));
              }
            });
      }
    }

    private void take(int user) {
      stopped.merge(load.name(), Math.min(now, design.seconds()), Math::max);
      if (taken < schedule.numbers() && now < design.seconds()) {
        begin(taken++, user, now, 0, () -> take(user));
      }
    }

    private void begin(long number, long owner, double due, double lag, Runnable then) {
      History.Trip trip =
          new History.Trip(
              load, load.visits().get(schedule.scenarioOf(number)), number, owner, due, now);
      trip.lag = lag;
      trips.add(trip);
      new Walk(this, trip, then).next();
    }

    /** Returns how many calls of a step per second the arrivals plan at present. */
    double callRate(Design.Visit visit) {
      double weights = load.visits().stream().mapToInt(Design.Visit::weight).sum();
      return schedule.target(Math.min(now, design.seconds() - 0.01))
          * visit.weight()
          / weights
          * (visit.rounds() + 1)
          / 2;
    }
  }

  /** Takes one iteration through its steps. */
  private final class Walk {
    private final Driver driver;
    private final History.Trip trip;
    private final Runnable then;
    private final RandomGenerator random;
    private final Deque<Design.Step> steps = new ArrayDeque<>();
    private final double cutOff;
    private int attempt;
    private boolean jobIsLost;

    Walk(Driver driver, History.Trip trip, Runnable then) {
      this.driver = driver;
      this.trip = trip;
      this.then = then;
      this.random = new SplittableRandom(driver.schedule.seedOf(trip.number) ^ seed);
      int drone = droneOf(trip.owner);
      this.cutOff =
          generator.thawed(drone, graceStart(design, generator, drone) + design.grace() + 0.005);
      for (int round = 1 + random.nextInt(trip.visit.rounds()); round > 0; round--) {
        trip.visit.steps().stream()
            .filter(step -> random.nextDouble() < step.share())
            .forEach(steps::add);
      }
    }

    void next() {
      if (steps.isEmpty()) {
        end(IterationOutcome.SUCCEEDED);
        return;
      }
      Design.Step step = steps.getFirst();
      boolean struck = fault.strikes(step, now);
      double seconds = step.seconds() * random.nextDouble(0.5, 1.5);
      boolean succeeds =
          random.nextDouble()
              >= (step.kind() == Design.Kind.RETRIED && attempt == 0 ? 0.33 : quirks.errors);
      boolean isRight =
          random.nextDouble() >= quirks.errors
              && !(struck && fault.type() == Fault.Type.WRONG_ANSWERS);
      if (trip.number == quirks.stragglerAt
          && !hasStraggled
          && trip.load == design.loads().getFirst()) {
        hasStraggled = true;
        seconds += quirks.straggler;
      }
      if (struck) {
        seconds = faulty(seconds);
        succeeds &= fault.type() != Fault.Type.OUTAGE && fault.type() != Fault.Type.TIMEOUTS;
        jobIsLost |= fault.type() == Fault.Type.LOST_JOBS && attempt == 0;
      }
      double end = generator.wakeUp(droneOf(trip.owner), now + seconds, noise);
      succeeds &= end - now - seconds < Math.max(0.5, quirks.timeout * step.seconds());
      trip.calls.add(
          new History.Call(
              step, now, Math.min(end, cutOff), succeeds, isRight, struck, end < cutOff));
      boolean succeeded = succeeds;
      resumeAt(end, () -> answered(step, succeeded));
    }

    private double faulty(double seconds) {
      return switch (fault.type()) {
        case OUTAGE -> seconds / 4;
        case TIMEOUTS -> fault.amount();
        case HANG -> NEVER;
        case STALL -> fault.endAfter(now) - now + seconds;
        case SLOW -> fault.amount() + seconds;
        case LOST_JOBS, WRONG_ANSWERS -> seconds;
        case OVERLOAD -> {
          busyUntil = Math.max(busyUntil, now) + 1 / (fault.amount() * driver.callRate(trip.visit));
          yield busyUntil - now + seconds;
        }
      };
    }

    private void answered(Design.Step step, boolean succeeded) {
      attempt++;
      if (!succeeded && step.kind() == Design.Kind.RETRIED && attempt < 2) {
        next();
      } else if (!succeeded && step.kind() != Design.Kind.CAUGHT) {
        end(IterationOutcome.FAILED);
      } else {
        if (step.kind() != Design.Kind.POLLED || (attempt >= 1 + random.nextInt(3) && !jobIsLost)) {
          steps.removeFirst();
          attempt = 0;
        }
        double end =
            step.pause() == 0
                ? now
                : generator.sleep(
                    droneOf(trip.owner), now + step.pause() * random.nextDouble(0.5, 1), noise);
        trip.paused += Math.min(end, cutOff) - now;
        resumeAt(end, this::next);
      }
    }

    private void resumeAt(double time, Runnable action) {
      at(Math.min(time, cutOff), time < cutOff ? action : () -> end(IterationOutcome.INTERRUPTED));
    }

    private void end(IterationOutcome outcome) {
      trip.outcome = outcome;
      trip.end = now;
      then.run();
    }
  }

  /** Returns when a drone notices that the load has ended. */
  static double graceStart(Design design, Disturbance generator, int drone) {
    return generator.thawed(drone, design.seconds() + 0.005);
  }
}
