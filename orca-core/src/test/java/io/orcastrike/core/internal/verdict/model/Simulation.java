package io.orcastrike.core.internal.verdict.model;

import static io.orcastrike.core.internal.verdict.model.Replay.nanos;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.core.internal.load.Grace;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.load.UserCurve;
import io.orcastrike.core.internal.verdict.model.Design.Kind;
import io.orcastrike.core.internal.verdict.model.Design.Load;
import io.orcastrike.core.internal.verdict.model.Design.Loop;
import io.orcastrike.core.internal.verdict.model.Design.Step;
import io.orcastrike.core.internal.verdict.model.History.Call;
import io.orcastrike.core.internal.verdict.model.History.Harm;
import io.orcastrike.core.internal.verdict.model.History.Result;
import io.orcastrike.core.internal.verdict.model.History.Trip;
import io.orcastrike.core.internal.verdict.model.History.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A discrete-event simulation of users and arrivals against a target. Times are in seconds. Of
 * Orca, it uses only the curves of the load and {@link Grace}: they decide what happens, not how it
 * is judged.
 */
final class Simulation {
  /** How long the job takes that a poll waits for. */
  static final double JOB = 2;

  private static final double POLL_INTERVAL = 1;
  private static final double TICK = 0.01;

  /** No healthy response takes longer, so none times out. */
  private static final double LONGEST = 8;

  private final Design design;
  private final Fault fault;
  private final Disturbance generator;
  private final long seed;
  private final RandomGenerator noise;
  private final History history =
      new History(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingDouble(Event::time).thenComparingLong(Event::order));

  /** By drone and name, the longest call that succeeded. */
  private final Map<String, Double> longest = new HashMap<>();

  private long scheduled;
  private double now;
  private double queueEmptyAt;

  private record Event(double time, long order, Runnable action) {}

  private Simulation(Design design, Fault fault, Disturbance generator, long seed) {
    this.design = design;
    this.fault = fault;
    this.generator = generator;
    this.seed = seed;
    this.noise = new SplittableRandom(seed);
  }

  static History run(Design design, Fault fault, Disturbance generator, long seed) {
    return new Simulation(design, fault, generator, seed).run();
  }

  private History run() {
    RunPlan plan = design.plan(List.of());
    for (Load load : design.loads()) {
      Driver driver = new Driver(load, plan.schedule(load.name()));
      if (load.profile() instanceof ArrivalRate rate) {
        driver.scheduleArrivals(rate);
      } else {
        driver.scheduleUsers();
      }
    }
    while (!events.isEmpty()) {
      Event event = events.poll();
      now = event.time;
      event.action.run();
    }
    return history;
  }

  private void at(double time, Runnable action) {
    if (Double.isFinite(time)) {
      events.add(new Event(Math.max(now, time), scheduled++, action));
    }
  }

  /** Starts the iterations of a workload. */
  private final class Driver {
    private final Load load;
    private final Schedule schedule;
    private final int[] inFlight = new int[design.drones()];

    Driver(Load load, Schedule schedule) {
      this.load = load;
      this.schedule = schedule;
    }

    /** Gives each user its own numbers, so that it meets the same target in every simulation. */
    private SplittableRandom randomOf(int user) {
      return new SplittableRandom(31 * seed + ((long) load.name().hashCode() << 32) + user).split();
    }

    void scheduleArrivals(ArrivalRate rate) {
      RandomGenerator gaps = randomOf(-1);
      double missing = 0.5;
      int arrivals = 0;
      for (double time = load.start() + TICK / 2; time < load.end(); time += TICK) {
        missing -= TICK * schedule.targetAt(time);
        while (missing <= 0) {
          int number = arrivals++;
          double due = time;
          double start = generator.start(number % design.drones(), due, noise);
          at(start, () -> arrive(number, due, rate.maxInFlight()));
          missing += rate.spacing() == ArrivalRate.Spacing.POISSON ? gaps.nextExponential() : 1;
        }
      }
    }

    private void arrive(int number, double due, int maxInFlight) {
      int drone = number % design.drones();
      boolean isLate = now - due > 1;
      if (isLate || (maxInFlight > 0 && inFlight[drone] >= maxInFlight / design.drones())) {
        history.drops().add(new History.Drop(load, drone, due, now, !isLate));
      } else {
        inFlight[drone]++;
        new Walk(this, number, due, load.end(), randomOf(number), _ -> inFlight[drone]--).begin();
      }
    }

    void scheduleUsers() {
      UserCurve curve = schedule.userCurve();
      double[] joins = new double[curve.maxUsers()];
      double[] leaves = new double[curve.maxUsers()];
      int active = 0;
      for (int tick = 0; tick == 0 || active > 0; tick++) {
        double time = tick * TICK;
        int target = curve.active(nanos(time));
        for (; active < target; active++) {
          joins[active] = time;
        }
        for (; active > target; active--) {
          leaves[active - 1] = Math.min(load.end(), load.start() + time);
        }
      }
      for (int i = 0; i < joins.length; i++) {
        int user = i;
        double first = load.start() + joins[i] + curve.firstWait(i, nanos(joins[i])) / 1e9;
        at(
            generator.sleep(user % design.drones(), first, noise),
            () -> takeTurn(user, leaves[user], randomOf(user)));
      }
    }

    private void takeTurn(int user, double leaves, SplittableRandom random) {
      if (now < leaves) {
        new Walk(this, user, now, leaves, random.split(), walk -> awaitTurn(walk, random)).begin();
      }
    }

    private void awaitTurn(Walk last, SplittableRandom random) {
      double think = last.trip.journey().steps().getFirst().think();
      boolean waits = schedule.pacing() == 0 && last.hasFailed && last.threw;
      double turn =
          waits ? now + Math.max(think, 0.5) : last.trip.start() + schedule.pacing() / 1e9;
      double until = Math.min(turn, last.leaves);
      at(
          until > now ? last.pauseUntil(until, waits) : now,
          () -> takeTurn(last.trip.user(), last.leaves, random));
    }
  }

  /** A request or group that has begun. */
  private record Open(double begin, Harm harm) {}

  /** An iteration that is running. */
  private final class Walk {
    private final Trip trip;
    private final Grace grace;
    private final double leaves;
    private final RandomGenerator random;
    private final Consumer<Walk> whenEnded;
    private final double pollTimeout;
    private int index;
    private @Nullable Open request;
    private @Nullable Open group;
    private int requestsInGroup;
    private double lap = now;
    private double paused;
    private double pausedUntil;
    private boolean hasBegun;
    private boolean hasEnded;
    private boolean hasFailedRequest;
    private boolean hasFailed;
    private boolean threw;

    /**
     * Creates an iteration.
     *
     * @param leaves when the load ends for its user
     */
    Walk(
        Driver driver,
        int user,
        double due,
        double leaves,
        RandomGenerator random,
        Consumer<Walk> whenEnded) {
      Design.Journey journey = Design.oneOf(random, driver.load.journeys());
      Grace usual = driver.schedule.grace();
      this.trip = new Trip(driver.load, journey, user, user % design.drones(), due, now);
      this.grace = leaves < driver.load.end() ? usual.inRampDown() : usual;
      this.leaves = leaves;
      this.random = random;
      this.whenEnded = whenEnded;
      this.pollTimeout = design.timeout() == 0 ? 120 : 3 * design.timeout();
    }

    void begin() {
      at(leaves + grace.undisturbed() / 1e9, this::checkGrace);
      beginStep();
    }

    private Step step() {
      return trip.journey().steps().get(index);
    }

    private void then(double time, Runnable action) {
      at(
          time,
          () -> {
            if (!hasEnded) {
              action.run();
            }
          });
    }

    private void beginStep() {
      if (random.nextDouble() >= step().chance()) {
        nextStep();
        return;
      }
      double begin = hasBegun ? now : trip.due();
      hasBegun = true;
      if (!step().group().isEmpty()) {
        group = new Open(begin, is(Fault.Type.LOST_JOBS) ? Harm.WRONG : Harm.NONE);
        requestsInGroup = 0;
      }
      send(begin);
    }

    private boolean is(Fault.Type type) {
      return fault.type() == type && fault.strikes(step(), now);
    }

    /** This is the target. */
    private void send(double begin) {
      double usual =
          Math.min(LONGEST, step().median() * Math.exp(step().spread() * random.nextGaussian()));
      double delay = 0;
      if (is(Fault.Type.HANG)) {
        delay = Double.POSITIVE_INFINITY;
      } else if (is(Fault.Type.STALL)) {
        delay = fault.to() - now;
      } else if (is(Fault.Type.SLOW)) {
        delay = fault.amount();
      } else if (is(Fault.Type.QUEUE)) {
        delay = Math.max(0, Math.min(fault.to(), queueEmptyAt) - now);
        queueEmptyAt = now + delay + 1 / fault.amount();
      }
      boolean isRefused = is(Fault.Type.REFUSALS);
      boolean isError =
          random.nextDouble() < (is(Fault.Type.ERRORS) ? fault.amount() : design.errors());
      Harm harm = delay == 0 ? Harm.NONE : Harm.DELAYED;
      harm = delay >= Math.max(2, 3 * step().median()) ? Harm.SLOW : harm;
      request = new Open(begin, is(Fault.Type.WRONG_ANSWERS) ? Harm.WRONG : harm);

      double deadline = design.timeout() == 0 ? Double.POSITIVE_INFINITY : now + design.timeout();
      double answered = Math.min(deadline, now + (isRefused ? 0.002 : usual + delay));
      Result answer = isError ? Result.ERROR : Result.SUCCEEDED;
      then(
          generator.wakeUp(trip.drone(), answered, noise),
          () -> receive(now >= deadline ? Result.TIMEOUT : isRefused ? Result.REFUSED : answer));
    }

    private void receive(Result result) {
      boolean isWrong = request.harm == Harm.WRONG;
      endRequest(result);
      if (result.failed() || group == null) {
        endGroup(result);
        boolean isRequired = !result.failed() && isWrong && step().kind() == Kind.REQUIRED;
        endStep(isRequired ? Result.ERROR : result, isRequired);
      } else if (step().kind() == Kind.GROUP
          ? ++requestsInGroup == 2
          : group.harm != Harm.WRONG && now - group.begin >= JOB) {
        endGroup(result);
        endStep(result, false);
      } else if (step().kind() == Kind.GROUP) {
        send(now);
      } else if (now - group.begin < pollTimeout) {
        then(generator.sleep(trip.drone(), now + POLL_INTERVAL, noise), () -> send(now));
      } else {
        add(Type.UNTIMED, group, Result.TIMEOUT);
        endGroup(Result.TIMEOUT);
        endStep(Result.TIMEOUT, false);
      }
    }

    private void endStep(Result result, boolean isFatal) {
      hasFailed |= result.failed();
      if (isFatal || (result.failed() && !trip.journey().catches())) {
        threw = true;
        end(result);
      } else if (step().think() > 0) {
        pausedUntil = pauseUntil(now + step().think() * random.nextDouble(0.5, 1.5), false);
        paused += pausedUntil - now;
        then(pausedUntil, this::nextStep);
      } else { // a loop that catches refusals would spin
        then(now + (result.failed() ? 0.05 : 0), this::nextStep);
      }
    }

    /** Returns when the pause really ends. */
    private double pauseUntil(double time, boolean isAfterFailure) {
      double woke = generator.sleep(trip.drone(), time, noise);
      history.pauses().add(new History.Pause(trip, now, time, woke - time, isAfterFailure));
      return woke;
    }

    private void nextStep() {
      index = (index + 1) % trip.journey().steps().size();
      Loop loop = trip.journey().loop();
      if (index == 0 && loop == Loop.WHILE_ACTIVE) {
        lap = now;
      }
      if (index > 0 || loop == Loop.FOREVER || (loop == Loop.WHILE_ACTIVE && now < leaves)) {
        beginStep();
      } else {
        end(Result.SUCCEEDED);
      }
    }

    private void checkGrace() {
      if (hasEnded) {
        return;
      }
      Grace.Decision decision =
          request == null
              ? grace.decide(nanos(now - leaves))
              : decide(request, design.timeout(), step().name());
      boolean isPollOverdue =
          decision != Grace.Decision.STUCK
              && group != null
              && step().kind() == Kind.POLL
              && Grace.isOverdue(nanos(now - group.begin), longestSuccess(step().group()));
      if (isPollOverdue) {
        decision = decide(group, pollTimeout, step().group());
      }
      if (decision == Grace.Decision.WAIT) {
        at(generator.thawed(trip.drone(), now + 0.5), this::checkGrace);
        return;
      }
      Result result = decision == Grace.Decision.STUCK ? Result.STUCK : Result.CUT_OFF;
      if (isPollOverdue && result.failed()) {
        add(Type.UNTIMED, group, result);
      }
      endRequest(isPollOverdue ? Result.CUT_OFF : result);
      endGroup(result);
      end(result);
    }

    private Grace.Decision decide(Open call, double timeout, String name) {
      return grace.decide(
          nanos(now - leaves), nanos(now - call.begin), nanos(timeout), longestSuccess(name));
    }

    private long longestSuccess(String name) {
      return nanos(longest.getOrDefault(trip.drone() + name, 0.0));
    }

    private void endRequest(Result result) {
      if (request != null) {
        add(Type.REQUEST, request, result);
        if (group != null && group.harm == Harm.NONE && request.harm != Harm.NONE) {
          group = new Open(group.begin, Harm.DELAYED);
        }
        request = null;
      }
    }

    private void endGroup(Result result) {
      if (group != null) {
        add(Type.GROUP, group, result);
        group = null;
      }
    }

    private void end(Result result) {
      hasEnded = true;
      double took = now - trip.due() - paused + Math.max(0, pausedUntil - now);
      Call call =
          new Call(trip, Type.ITERATION, step(), trip.due(), now, took, lap, result, Harm.NONE);
      history.calls().add(call);
      if (result.failed() && !hasFailedRequest) {
        add(Type.UNTIMED, new Open(now, Harm.NONE), result);
      }
      whenEnded.accept(this);
    }

    private void add(Type type, Open open, Result result) {
      Call call =
          new Call(trip, type, step(), open.begin, now, now - open.begin, lap, result, open.harm);
      history.calls().add(call);
      hasFailedRequest |= call.isRequest() && call.failed();
      if (call.succeeded()) {
        longest.merge(trip.drone() + call.name(), call.took(), Math::max);
      }
    }
  }
}
