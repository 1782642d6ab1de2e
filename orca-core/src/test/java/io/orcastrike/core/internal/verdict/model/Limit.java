package io.orcastrike.core.internal.verdict.model;

import static io.orcastrike.core.internal.verdict.model.Design.oneOf;
import static io.orcastrike.core.internal.verdict.model.Design.pick;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.verdict.model.Design.Journey;
import io.orcastrike.core.internal.verdict.model.Design.Load;
import io.orcastrike.core.internal.verdict.model.History.Call;
import io.orcastrike.core.internal.verdict.model.History.Trip;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * One of the plan's own thresholds. Times are in seconds.
 *
 * @param load the workload of the scenario, and the subject of a threshold on a workload
 * @param scenario empty for all
 * @param step empty unless the scope is a step
 * @param from 0 if it has no period
 * @param until 0 if its period has no end
 * @param window 0 if it has none
 */
record Limit(
    Figure figure,
    Scope scope,
    Load load,
    String scenario,
    String step,
    int from,
    int until,
    int window,
    double bound) {
  enum Figure {
    P95,
    MEAN,
    ERROR_RATE,
    THROUGHPUT,
    COUNT,
    INTERRUPTED,
    DROPPED,
    FAILED_TIME;

    boolean isMinimum() {
      return this == THROUGHPUT || this == COUNT;
    }

    boolean isTime() {
      return this == P95 || this == MEAN;
    }
  }

  enum Scope {
    REQUESTS,
    STEP,
    EACH_REQUEST,
    ITERATIONS
  }

  /** The time between two instants of a run. */
  record Period(double from, double until) {

    boolean contains(Call call) {
      return call.end() >= from && call.end() < until;
    }

    /** Returns how much of the time between two instants is measured load in this period. */
    double overlap(Load load, double begin, double end) {
      return load.overlap(Math.max(from, begin), Math.min(until, end));
    }
  }

  /** Draws a threshold that the healthy target usually keeps, tightly or by far. */
  static Limit draw(RandomGenerator random, Design design, History healthy) {
    Load load = oneOf(random, design.loads());
    Journey journey = oneOf(random, load.journeys());
    if (random.nextInt(8) == 0) {
      Figure ofLoad = load.hasUsers() ? Figure.FAILED_TIME : Figure.DROPPED;
      Figure figure = pick(random, Figure.INTERRUPTED, ofLoad);
      return new Limit(
          figure, Scope.REQUESTS, load, journey.name(), "", 0, 0, 0, pick(random, 0.1, 0.9));
    }
    Figure figure =
        random.nextInt(3) == 0
            ? pick(random, Figure.MEAN, Figure.THROUGHPUT, Figure.COUNT)
            : pick(random, Figure.P95, Figure.ERROR_RATE);
    Scope scope = random.nextBoolean() ? Scope.REQUESTS : pick(random, Scope.values());
    scope = figure.isMinimum() && scope == Scope.EACH_REQUEST ? Scope.REQUESTS : scope;
    Design.Step step = oneOf(random, journey.steps());
    String name = step.group().isEmpty() ? step.name() : pick(random, step.name(), step.group());
    boolean hasPeriod = random.nextInt(4) == 0;
    int from = (int) (load.warmUpEnd() + random.nextDouble(0.1, 0.5) * load.seconds());
    boolean mayHaveWindows =
        figure.isMinimum() ? !hasPeriod || 0.4 * load.seconds() >= 10 : figure != Figure.MEAN;
    Limit unbounded =
        new Limit(
            figure,
            scope,
            load,
            scope == Scope.EACH_REQUEST || random.nextBoolean() ? "" : journey.name(),
            scope == Scope.STEP ? name : "",
            hasPeriod ? from : 0,
            hasPeriod ? pick(random, 0, from + (int) (0.4 * load.seconds())) : 0,
            mayHaveWindows && random.nextInt(6) == 0 ? 10 : 0,
            0);
    double usual = new Truth(design, healthy, List.of()).value(unbounded).orElse(1);
    return unbounded.with(
        switch (figure) {
          case ERROR_RATE -> pick(random, 0.01, 0.03, 0.1, 0.5, 1.0);
          case THROUGHPUT -> Math.max(0.01, usual * pick(random, 0.2, 0.5, 0.8, 0.9, 0.9, 1.1));
          case COUNT -> Math.ceil(usual * pick(random, 0.2, 0.5, 0.8, 0.9, 0.9, 1.1));
          default -> Math.ceil(1e3 * usual * pick(random, 0.9, 1.1, 2.0, 3.0, 10.0, 50.0)) / 1e3;
        });
  }

  /** Returns the three thresholds that the guides recommend, with a time that suits the target. */
  static List<Limit> recommended(Design design, History healthy) {
    Limit time =
        new Limit(Figure.P95, Scope.EACH_REQUEST, design.loads().getFirst(), "", "", 0, 0, 10, 0);
    double usual = new Truth(design, healthy, List.of()).value(time).orElse(1);
    return List.of(
        time.with(Math.ceil(4 * usual) / 2),
        fewErrors(design, Scope.REQUESTS),
        fewErrors(design, Scope.ITERATIONS));
  }

  /** Returns a limit of 1% on the errors of all scenarios. */
  private static Limit fewErrors(Design design, Scope scope) {
    return new Limit(Figure.ERROR_RATE, scope, design.loads().getFirst(), "", "", 0, 0, 0, 0.01);
  }

  boolean hasPeriod() {
    return from > 0 || until > 0;
  }

  Period period() {
    return new Period(from, until == 0 ? Double.POSITIVE_INFINITY : until);
  }

  boolean namesNoStep() {
    return step.isEmpty();
  }

  private Limit with(double other) {
    return new Limit(figure, scope, load, scenario, step, from, until, window, other);
  }

  /** Tells whether it applies to any request of a scenario. */
  boolean covers(Journey journey) {
    return (scenario.isEmpty() || scenario.equals(journey.name()))
        && (step.isEmpty()
            || journey.steps().stream()
                .anyMatch(each -> step.equals(each.name()) || step.equals(each.group())));
  }

  /**
   * Tells whether it applies to the requests of a step, in a scenario that has load in its period.
   */
  boolean covers(Trip trip, Design.Step other) {
    return (scenario.isEmpty() || scenario.equals(trip.journey().name()))
        && trip.load().overlap(from, period().until()) > 0
        && (namesNoStep() || step.equals(other.name()) || step.equals(other.group()));
  }

  /** Tells whether it can replace a default for a call. */
  boolean covers(Call call) {
    return covers(call.trip(), call.step())
        && switch (call.type()) {
          case REQUEST -> true;
          case GROUP -> step.equals(call.name()) || scope == Scope.ITERATIONS;
          case UNTIMED -> namesNoStep() ? scope != Scope.EACH_REQUEST : isPoll(call);
          case ITERATION -> namesNoStep() && scope != Scope.EACH_REQUEST;
        };
  }

  private boolean isPoll(Call call) {
    return call.step().kind() == Design.Kind.POLL && step.equals(call.step().group());
  }

  Threshold threshold() {
    Duration time = Duration.ofMillis(Math.round(bound * 1e3));
    Threshold threshold =
        switch (figure) {
          case P95 -> narrow(Metric.p95()).atMost(time);
          case MEAN -> narrow(Metric.mean()).atMost(time);
          case ERROR_RATE -> narrow(Metric.errorRate()).atMost(bound);
          case THROUGHPUT -> narrow(Metric.throughput()).atLeast(Rate.perSecond(bound));
          case COUNT -> narrow(Metric.count()).atLeast((long) bound);
          case INTERRUPTED -> Metric.interrupted().scenario(scenario).atMost(bound);
          case DROPPED -> Metric.dropped(load.name()).atMost(bound);
          case FAILED_TIME -> Metric.failedTime(load.name()).atMost(bound);
        };
    threshold = from == 0 ? threshold : threshold.from(Duration.ofSeconds(from));
    threshold = until == 0 ? threshold : threshold.until(Duration.ofSeconds(until));
    return window == 0 ? threshold : threshold.over(Duration.ofSeconds(window));
  }

  private <M extends Metric.OfRequests<M>> M narrow(M all) {
    M metric = scenario.isEmpty() ? all : all.scenario(scenario);
    return switch (scope) {
      case REQUESTS -> metric;
      case STEP -> metric.step(step);
      case EACH_REQUEST -> metric.eachRequest();
      case ITERATIONS -> metric.iterations();
    };
  }

  @Override
  public String toString() {
    return threshold().toString();
  }
}
