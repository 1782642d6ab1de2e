package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iterations;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.result.IterationOutcome;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The limits of the families. Some runs cannot be decided from their measurements, and are
 * discarded. If a seed turns out to be such a run, tighten a limit here and say why; do not add a
 * rule to Orca for it.
 */
final class Limits {
  private static final int MIN_ITERATIONS = 50;
  private static final int MIN_STRUCK = 10;

  private Limits() {}

  /** Checks what is known before the simulation. */
  static boolean mayHold(ModelRun.Family family, Faults.Drawn drawn, int holdingFor) {
    Design design = drawn.design();
    Fault fault = drawn.fault();
    if (family != ModelRun.Family.BROKEN) {
      return true;
    }
    double seconds = fault.seconds(design.warmUp(), design.seconds());
    return design.visits().allMatch(visit -> visit.longest() / 4 <= design.measured() / 10.0)
        && seconds >= design.measured() / 3.0
        && seconds >= 3 * holdingFor
        // Calls are ordered by the second, which is too coarse for a shorter stall.
        && (fault.type() != Fault.Type.STALL || seconds >= 10)
        && (fault.type() != Fault.Type.OVERLOAD || isLongEnough(design, fault, seconds));
  }

  /**
   * Visits that repeat a step wait between their calls, so its queue grows more slowly. On a ramp
   * the modelled server also gains capacity, and the times level off as if slow by nature.
   */
  private static boolean isLongEnough(Design design, Fault fault, double seconds) {
    for (Design.Load load : design.loads()) {
      boolean isRepeated =
          load.visits().stream()
              .anyMatch(
                  visit ->
                      visit.rounds() > 1
                          && visit.steps().stream()
                              .anyMatch(step -> fault.steps().contains(step.name())));
      if (isRepeated && load.profile() instanceof ArrivalRate rate) {
        return seconds >= 30 && rate.stages().getLast().target() == rate.start().perSecond();
      }
    }
    return seconds >= 10;
  }

  /** Tells whether a target without a fault is clearly healthy. */
  static boolean isHealthy(Design design, History history) {
    return history.measured().count() >= MIN_ITERATIONS
        && stepsWork(history)
        && design.loads().stream().allMatch(load -> isHealthy(design, load, history))
        && design.visits().allMatch(visit -> isHealthy(visit, history, 0.025));
  }

  private static boolean isHealthy(Design design, Design.Load load, History history) {
    List<History.Trip> trips = history.trips().stream().filter(trip -> trip.load == load).toList();
    double all = trips.stream().mapToDouble(trip -> measuredSeconds(design, trip)).sum();
    double lost =
        trips.stream()
            .filter(trip -> wentWrong(trip) || straggled(trip))
            .mapToDouble(trip -> measuredSeconds(design, trip))
            .sum();
    long dropped = history.drops().stream().filter(drop -> drop.load() == load).count();
    long measured = trips.stream().filter(trip -> !trip.isWarmUp()).count();
    return history.seconds(load) > 0
        && measured > 0
        && (load.hasArrivals() || lost <= all / 10)
        && dropped <= measured * (load.hasArrivals() ? 0.025 : 0.1)
        && (!(load.profile() instanceof Iterations iterations)
            || trips.size() == iterations.total());
  }

  private static boolean isHealthy(Design.Visit visit, History history, double maxErrors) {
    List<History.Trip> trips = history.measured().filter(trip -> trip.visit == visit).toList();
    List<History.Trip> finished =
        trips.stream().filter(trip -> trip.outcome == IterationOutcome.SUCCEEDED).toList();

    // In a rare scenario, one caught error is as great a share as one that fails its iteration.
    List<History.Call> calls =
        trips.stream()
            .flatMap(History.Trip::measuredCalls)
            .filter(call -> call.step().kind() != Design.Kind.RETRIED)
            .toList();
    return trips.isEmpty()
        || (calls.stream().filter(History.Call::failed).count() <= maxErrors * calls.size()
            && finished.size() * 2 > trips.size()
            && trips.stream().filter(Limits::wentWrong).count() <= maxErrors * finished.size());
  }

  /** A rare step whose few calls mostly failed by chance looks like one that is broken. */
  static boolean stepsWork(History history) {
    return history
        .calls()
        .filter(call -> call.outcome() != IterationOutcome.INTERRUPTED)
        .collect(Collectors.groupingBy(History.Call::step))
        .entrySet()
        .stream()
        .allMatch(
            each -> {
              long wrong =
                  each.getValue().stream().filter(call -> call.failed() || !call.isRight()).count();
              return each.getKey().kind() == Design.Kind.RETRIED
                  ? 2 * wrong <= each.getValue().size()
                  : wrong < 3 || 3 * wrong <= each.getValue().size();
            });
  }

  static boolean hold(ModelRun run) {
    if (run.family() == ModelRun.Family.BROKEN) {
      return isBroken(run);
    }
    return run.fault() == Fault.NONE || isBlip(run);
  }

  /** A blip spans at most half of holdingFor and a tenth of the run, with all that it delays. */
  private static boolean isBlip(ModelRun run) {
    Design design = run.design();
    History history = run.history();
    double last =
        history.trips().stream()
            .filter(History.Trip::wasStruck)
            .mapToDouble(trip -> trip.end)
            .max()
            .orElse(0);
    double shortest = design.loads().stream().mapToDouble(history::seconds).min().orElseThrow();
    long holdingFor = run.thresholds().getFirst().holdingFor().toSeconds();
    return stepsWork(history)
        && last - run.fault().from() <= Math.min(holdingFor / 2.0, shortest / 10)
        && history.drops().size() == run.healthy().drops().size()
        && design.loads().stream().allMatch(load -> isHealthy(design, load, history))
        && design
            .visits()
            .allMatch(
                visit ->
                    isHealthy(
                        visit, history, run.fault().type() == Fault.Type.OUTAGE ? 0.25 : 0.025));
  }

  private static boolean isBroken(ModelRun run) {
    Design design = run.design();
    Fault fault = run.fault();
    History history = run.history();
    // A straggler counts too: lost jobs that are not much older than it look like stragglers.
    double longest =
        run.healthy().trips().stream()
            .mapToDouble(trip -> trip.end - trip.start)
            .max()
            .orElseThrow();
    List<History.Call> struck = history.calls().filter(History.Call::struck).toList();
    // Fixed iterations can be over before the fault has begun.
    boolean coversAThird =
        design.loads().stream()
            .allMatch(
                load ->
                    fault.seconds(design.warmUp(), history.stopped().get(load.name()))
                        >= history.seconds(load) / 3);
    if (longest > design.measured() / 10.0
        || !coversAThird
        || struck.size() < (fault.type() == Fault.Type.HANG ? 1 : MIN_STRUCK)) {
      return false;
    }
    boolean isThroughout = fault.from() == 0 && fault.period() == 0;
    return switch (fault.type()) {
      // A step that is caught, or whose retries outlast the fault, must fail throughout.
      case OUTAGE, ERRORS, TIMEOUTS ->
          isThroughout
              || (failsAThird(run)
                  && history
                              .measured()
                              .filter(History.Trip::wasStruck)
                              .filter(trip -> trip.outcome == IterationOutcome.SUCCEEDED)
                              .count()
                          * 4
                      <= history.measured().filter(History.Trip::wasStruck).count());
      case HANG, WRONG_ANSWERS -> true;
      case LOST_JOBS -> history.measured().filter(History.Trip::wasStruck).count() >= MIN_STRUCK;
      case SLOW -> history.drops().size() >= MIN_STRUCK;
      case OVERLOAD, SATURATION -> isTooSlow(run);
      case STALL ->
          design.loads().stream().anyMatch(Design.Load::hasArrivals)
              ? isTooSlow(run)
              : isClearStall(run, longest);
    };
  }

  /**
   * With users, a stall leaves only a few slow calls. It shows if it is a single one, far longer
   * than a visit and than the second to which its ends are known, and begins after the warm-up.
   */
  private static boolean isClearStall(ModelRun run, double longest) {
    double seconds = run.fault().to() - run.fault().from();
    return run.fault().period() == 0
        && run.fault().from() > run.design().warmUp() + longest
        && seconds - longest - 2 >= Math.max(6, run.design().measured() / 3.0)
        && seconds >= 20 * longest
        && run.design().loads().stream()
            .anyMatch(load -> load.profile() instanceof Users users && users.pacing().isZero());
  }

  /**
   * Calls that succeed slowly are a fault only by some measure. A threshold on time is the author's
   * measure, and must be clearly broken. Without one, a queue must build up in a step that has
   * enough calls to show it, and a stall must be a single one.
   */
  private static boolean isTooSlow(ModelRun run) {
    List<Threshold> onTime =
        run.thresholds().stream().filter(each -> each.metric() instanceof Metric.Latency).toList();
    if (!onTime.isEmpty()) {
      return onTime.stream().anyMatch(threshold -> isClearlyBroken(threshold, run));
    }
    Map<Design.Step, List<History.Call>> byStep =
        run.history().trips().stream()
            .filter(trip -> trip.load.hasArrivals())
            .flatMap(History.Trip::measuredCalls)
            .collect(Collectors.groupingBy(History.Call::step));
    return run.fault().period() == 0
        && byStep.values().stream().anyMatch(calls -> showsAQueue(run.fault(), calls));
  }

  /** Without normal calls to compare with, a stalled step looks like one that is slow by nature. */
  private static boolean showsAQueue(Fault fault, List<History.Call> calls) {
    long struck = calls.stream().filter(History.Call::struck).count();
    long before = calls.stream().filter(call -> call.end() < fault.from()).count();
    return struck >= 4 * MIN_STRUCK
        && (fault.type() == Fault.Type.OVERLOAD
            || before >= Math.max(2 * MIN_STRUCK, calls.size() / 8));
  }

  /** A fault of one step must strike a third of its scenario's iterations, not only of the time. */
  private static boolean failsAThird(ModelRun run) {
    String step = run.fault().culprit();
    List<History.Trip> trips =
        run.history()
            .measured()
            .filter(trip -> trip.visit.steps().stream().anyMatch(each -> each.name().equals(step)))
            .toList();
    return 3 * trips.stream().filter(trip -> trip.outcome == IterationOutcome.FAILED).count()
        >= trips.size();
  }

  static boolean isClearlyBroken(Threshold threshold, ModelRun run) {
    Metric.Latency latency = (Metric.Latency) threshold.metric();
    List<Thresholds.Value> values =
        Thresholds.times(run.history(), latency.of()).stream()
            .filter(Thresholds.Value::succeeded)
            .toList();
    List<Thresholds.Value> slow =
        values.stream().filter(value -> value.seconds() * 1_000 > 1.5 * threshold.bound()).toList();
    long seconds =
        slow.stream().mapToLong(value -> (long) (value.end() - value.seconds())).distinct().count();
    double needed =
        switch (latency.statistic()) {
          case Statistic.Percentile(double percent) -> Math.max(0.15, 1.6 * (1 - percent / 100));
          case Statistic.Mean mean -> 0.8;
          case Statistic.Max max -> 0.15;
        };
    return slow.size() >= Math.max(MIN_STRUCK, needed * values.size())
        && seconds >= 3 * threshold.holdingFor().toSeconds();
  }

  /** A straggler that holds up the only user looks like a hang. */
  static boolean straggled(History.Trip trip) {
    return trip.calls.stream()
        .anyMatch(call -> !call.struck() && call.seconds() > 2 * call.step().seconds() + 1);
  }

  static boolean wentWrong(History.Trip trip) {
    return trip.outcome == IterationOutcome.FAILED || Thresholds.isHung(trip.calls.getLast());
  }

  private static double measuredSeconds(Design design, History.Trip trip) {
    double warmUp = trip.load.profile().bounds().warmUp().toSeconds();
    return Math.max(0, Math.min(trip.end, design.seconds()) - Math.max(trip.start, warmUp));
  }
}
