package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The table of the default thresholds: the limit of each, and which of the plan's thresholds lift
 * it. Those lift it only for the requests and the time that they {@linkplain Coverage cover}.
 * docs/reference/verdict.md has the same table.
 */
enum Default {
  /** The failed requests of a scenario, and likewise its failed iterations. */
  FAILURES(0.05, (own, _) -> allowsErrors(own)),

  /** The failed requests of one name. */
  FAILURES_OF_NAME(0.1, (own, _) -> allowsErrors(own) && !isSafetyStop(own)),

  LOST_TIME(0.2, (own, of) -> isOn(own, of) || (allowsErrors(own) && !isSafetyStop(own))),

  /** A request or a scenario that never succeeds, or stops succeeding. */
  NO_SUCCESS(1, Default::allowsAllErrorsByName),

  CHECKS(0.95, Default::isOn),
  LOST_CONNECTIONS(0.05, Default::isOn),

  /** A limit on time must also be above the slowed calls' average: see {@link Slowdowns}. */
  SLOWDOWN(2, (own, of) -> isOn(own, of) || own.metric().kind() == Kind.LATENCY),

  DROPPED(0.01, Default::isOn),
  ARRIVALS_CUT_OFF(0.05, Default::isOn),
  ARRIVALS_CUT_OFF_BY_GRACE(0.5, Default::isOn),
  USERS_CUT_OFF(0.75, Default::isOn),
  WRITES(0, (own, of) -> own.metric().equals(of)),
  LEAKS(1, (own, of) -> isOn(own, of) && own.bound() < 1 && !Selection.hasPeriod(own));

  final double limit;

  @SuppressWarnings("ImmutableEnumChecker") // they have no state
  private final BiPredicate<Threshold, Metric> isLiftedBy;

  Default(double limit, BiPredicate<Threshold, Metric> isLiftedBy) {
    this.limit = limit;
    this.isLiftedBy = isLiftedBy;
  }

  /** Returns this default as a threshold on a metric. */
  Threshold on(Metric metric) {
    return metric.compare(
        switch (this) {
          case CHECKS, LEAKS -> Threshold.Comparison.AT_LEAST;
          case NO_SUCCESS -> Threshold.Comparison.BELOW;
          default -> Threshold.Comparison.AT_MOST;
        },
        limit);
  }

  /** Returns the plan's thresholds that lift this default on a metric, or on a part of it. */
  Coverage lifts(Plan plan, Metric metric) {
    Optional<String> scenario = Inspection.selector(metric).scenario();
    return new Coverage(plan.thresholds())
        .where(own -> scenario.stream().allMatch(Inspection.selector(own.metric())::covers))
        .where(own -> isLiftedBy.test(own, metric));
  }

  /** Returns this default on the failed requests or iterations of a scenario. */
  Criterion onScenario(Plan plan, Metric errors) {
    return onErrors(errors, Inspection.selector(errors), lifts(plan, errors));
  }

  /** Returns this default on the failed requests of one name. */
  Criterion onRequest(Plan plan, Step request, MetricsAggregator soFar) {
    Metric errors = Selection.errors(request.scenario(), request.name());
    return onErrors(
        errors,
        Selection.request(Optional.of(request.scenario()), request.name()),
        lifts(plan, errors).of(request, soFar));
  }

  private Criterion onErrors(Metric errors, Selector of, Coverage lifts) {
    return new Criterion(on(errors), of, new ShareReader.Errors(of, this == NO_SUCCESS, lifts));
  }

  /**
   * Tells whether the plan lets all calls of a request, or else of a scenario, fail at any time.
   */
  static boolean mayAlwaysFail(Plan plan, String scenario, String request) {
    return !NO_SUCCESS.lifts(plan, Selection.errors(scenario, request)).always().isEmpty();
  }

  /** Returns the default on a check. */
  static Criterion onCheck(Plan plan, String name) {
    Metric rate = Metric.checkRate(name);
    MetricReader reader = new ShareReader.Checks(name, true, CHECKS.lifts(plan, rate));
    return new Criterion(CHECKS.on(rate), Selector.ALL, reader);
  }

  private static boolean isOn(Threshold own, Metric metric) {
    Optional<String> subject = own.metric().subject();
    return own.metric().kind() == metric.kind()
        && (subject.isEmpty() || subject.equals(metric.subject()));
  }

  private static boolean allowsErrors(Threshold own) {
    return own.metric().kind() == Kind.ERROR_RATE && own.bound() > FAILURES.limit;
  }

  /** A limit on all requests that aborts the run says when to give up, not what is acceptable. */
  private static boolean isSafetyStop(Threshold own) {
    Selector of = Inspection.selector(own.metric());
    return own.aborts() && of.step().isEmpty() && of.scope() != Selector.Scope.EACH_REQUEST;
  }

  private static boolean allowsAllErrorsByName(Threshold own, Metric errors) {
    Selector of = Inspection.selector(own.metric());
    return allowsErrors(own)
        && own.comparison().passes(1, own.bound())
        && of.step().equals(errors.subject())
        && of.scope() != Selector.Scope.EACH_REQUEST
        && (of.step().isPresent() || of.scenario().isPresent());
  }
}
