package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.Workload;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The thresholds on the load that apply without being in the plan; docs/reference/verdict.md has
 * them as a table. Each default has a constant limit, and is independent of the other defaults. A
 * threshold in the plan can replace a default or turn it into a warning. Only the metric of that
 * threshold matters, never its limit.
 *
 * <p>Used by one thread at a time.
 */
final class DefaultThresholds {
  /** The share of a scenario's requests, iterations or connections that may fail. */
  static final double MAX_ERRORS = 0.05;

  /** The share of the requests of one name that may fail. */
  static final double MAX_ERRORS_OF_NAME = 0.3;

  private static final double MAX_FAILED_TIME = 0.2;
  private static final double MAX_FAILED_TIME_AT_ALL = 0.5;
  private static final double MAX_DROPPED = 0.01;
  private static final double MAX_ARRIVALS_CUT_OFF = 0.05;
  private static final double MAX_ARRIVALS_CUT_OFF_BY_GRACE = 0.5;
  private static final double MAX_USER_TIME_CUT_OFF = 0.75;
  private static final double MAX_SLOWDOWN = 2;

  private static final Set<Kind> ON_ERRORS =
      Set.of(Kind.ERROR_RATE, Kind.FAILED_TIME, Kind.LOST_CONNECTIONS);
  private static final Set<Kind> ON_TIME = Set.of(Kind.LATENCY, Kind.SLOWDOWN);

  private final Plan plan;
  private final ThresholdEvaluators evaluators;

  private final List<Rule> rules = new ArrayList<>();

  /** The requests and checks that already have rules. Rules are added at their first failure. */
  private final Set<Object> watched = new HashSet<>();

  /**
   * A default threshold.
   *
   * @param scenarios the scenarios that it covers
   * @param softenedBy the rule is only a warning if the plan has a threshold of one of these kinds
   *     on those scenarios
   */
  private record Rule(
      Threshold threshold,
      ThresholdEvaluator evaluator,
      List<String> scenarios,
      Set<Kind> softenedBy) {}

  /**
   * A threshold that did not pass.
   *
   * @param isWarning whether it is a default, and the plan has a limit of its own on that subject
   */
  record Breach(Threshold threshold, ThresholdResult result, boolean isWarning) {
    /** Tells whether this says all that another says. Error rates overlap within a scenario. */
    boolean covers(Breach other) {
      ThresholdResult theirs = other.result;
      boolean overlaps =
          result.kind() == Kind.ERROR_RATE
              && theirs.kind() == Kind.ERROR_RATE
              && result.scenario().equals(theirs.scenario());
      return (overlaps || threshold.metric().equals(other.threshold.metric()))
          && (theirs.state() != State.FAILED || result.faults().equals(theirs.faults()));
    }
  }

  DefaultThresholds(Plan plan, ThresholdEvaluators evaluators) {
    this.plan = plan;
    this.evaluators = evaluators;

    Inspection.workloads(plan).stream()
        .flatMap(workload -> Selection.scenarios(workload).stream())
        .distinct()
        .forEach(this::addScenario);
    Inspection.workloads(plan).forEach(this::addWorkload);
  }

  private void addScenario(String name) {
    List<String> its = List.of(name);
    Metric.ErrorRate errors = Metric.errorRate().scenario(name);
    add(Metric.lostConnections().scenario(name).atMost(MAX_ERRORS), its, ON_ERRORS);
    add(errors.atMost(MAX_ERRORS), its, ON_ERRORS);
    add(errors.iterations().atMost(MAX_ERRORS), its, ON_ERRORS);
    add(Metric.slowdown().scenario(name).atMost(MAX_SLOWDOWN), its, ON_TIME);
    if (!limits(errors::equals) && !limits(errors.iterations()::equals)) {
      Metric.ErrorRate whole = errors.iterations();
      add(whole.below(1), new ShareReader.Errors(Inspection.selector(whole), true), its, Set.of());
    }
  }

  private void addWorkload(Workload workload) {
    List<String> its = Selection.scenarios(workload);
    Metric.WithMaximum dropped = Metric.dropped(workload.name());
    Metric.WithMaximum failedTime = Metric.failedTime(workload.name());
    double maxCutOff = MAX_USER_TIME_CUT_OFF;
    if (workload.profile() instanceof ArrivalRate rate) {
      boolean hasGrace = rate.bounds().grace().isPresent();
      maxCutOff = hasGrace ? MAX_ARRIVALS_CUT_OFF_BY_GRACE : MAX_ARRIVALS_CUT_OFF;
      if (rate.maxInFlight() > 0 && !limits(dropped::equals) && !limits(Metric.dropped()::equals)) {
        add(dropped.atMost(MAX_DROPPED), its, Set.of());
      }
    } else {
      add(failedTime.atMost(MAX_FAILED_TIME), its, ON_ERRORS);
      if (!limits(failedTime::equals)) {
        add(failedTime.atMost(MAX_FAILED_TIME_AT_ALL), its, Set.of());
      }
    }
    for (String scenario : its) {
      Metric.OfScenarios cutOff = Metric.interrupted().scenario(scenario);
      if (!limits(cutOff::equals) && !limits(Metric.interrupted()::equals)) {
        MetricReader reader =
            new ShareReader.Interrupted(Inspection.selector(cutOff), workload.name()::equals);
        add(cutOff.atMost(maxCutOff), reader, its, Set.of());
      }
    }
  }

  private void addRequest(String scenario, String name) {
    Metric.ErrorRate errors = Metric.errorRate().scenario(scenario).step(name);
    Selector of =
        new Selector(Optional.of(scenario), Selector.Scope.EACH_REQUEST, Optional.of(name));
    List<String> its = List.of(scenario);
    add(errors.atMost(MAX_ERRORS_OF_NAME), new ShareReader.Errors(of, false), its, ON_ERRORS);
    if (!limitsByName(errors, name)) {
      add(errors.below(1), new ShareReader.Errors(of, true), its, Set.of());
    }
  }

  private void add(Threshold threshold, List<String> scenarios, Set<Kind> softenedBy) {
    rules.add(new Rule(threshold, evaluators.of(threshold, Origin.DEFAULT), scenarios, softenedBy));
  }

  private void add(
      Threshold threshold, MetricReader reader, List<String> scenarios, Set<Kind> softenedBy) {
    rules.add(
        new Rule(
            threshold,
            new ThresholdTracker(
                threshold, Origin.DEFAULT, Inspection.selector(threshold.metric()), reader),
            scenarios,
            softenedBy));
  }

  /** Tells whether the plan has a threshold on such a metric. */
  private boolean limits(Predicate<Metric> metric) {
    return plan.thresholds().stream().map(Threshold::metric).anyMatch(metric);
  }

  /** Tells whether the plan limits the errors of a request, in its scenario or in all. */
  private boolean limitsByName(Metric.ErrorRate inScenario, String request) {
    return limits(inScenario::equals) || limits(Metric.errorRate().step(request)::equals);
  }

  /** Adds a second. Call once for each, in order. */
  void add(LoadPeriods periods, GeneratorLag lag) {
    for (Stats scenario : lag.second().measured().children()) {
      for (Stats request : scenario.failed() == 0 ? List.<Stats>of() : scenario.requests()) {
        if (request.failed() > 0 && watched.add(List.of(scenario.name(), request.name()))) {
          addRequest(scenario.name(), request.name());
        }
      }
    }
    for (CheckResult check : lag.second().counts().checks()) {
      Metric.WithMinimum rate = Metric.checkRate(check.name());
      if (check.failed() > 0 && watched.add(rate) && !limits(rate::equals)) {
        add(rate.above(0), List.of(), Set.of());
      }
    }
    rules.forEach(rule -> rule.evaluator.add(periods, lag));
  }

  /**
   * Returns the defaults that did not pass. If the same faults break several defaults, only the
   * most severe is returned, or the first of equally severe ones.
   *
   * @param missing iterations that may have ended without being reported
   */
  List<Breach> breaches(Measurements run, long missing, FailurePeriods periods) {
    List<Breach> all = new ArrayList<>();
    for (Rule rule : rules) {
      ThresholdResult result = rule.evaluator.result(run, missing, periods);
      if (result.state() == State.PASSED || result.state() == State.NO_DATA) {
        continue;
      }
      boolean isWarning = isSoftened(rule.scenarios, rule.softenedBy, run);
      if (!isWarning || result.state() == State.FAILED) {
        all.add(new Breach(rule.threshold, result, isWarning));
      }
    }
    all.sort(Comparator.comparing(Breach::isWarning).thenComparing(each -> each.result.state()));
    List<Breach> distinct = new ArrayList<>();
    for (Breach breach : all) {
      if (distinct.stream().noneMatch(each -> each.covers(breach))) {
        distinct.add(breach);
      }
    }
    return distinct;
  }

  /**
   * Returns the default that a hang breaks: from then on, the waiting request must succeed once. It
   * is empty if the plan limits the errors of that request by name, or its users' failedTime.
   */
  Optional<ThresholdResult> breach(Fault.Hang hang, FailurePeriods periods) {
    String step = hang.place().step();
    Metric.ErrorRate ofScenario = Metric.errorRate().scenario(hang.place().scenario());
    Metric.ErrorRate errors = ofScenario.step(step);
    if (limitsByName(errors, step) || limits(Metric.failedTime(hang.workload())::equals)) {
      return Optional.empty();
    }
    Threshold threshold = (step.isEmpty() ? ofScenario : errors).below(1).from(hang.since());
    LoadPeriods load = periods.load();
    int end = (int) Math.ceil(load.end(load.plan().schedule(hang.workload())));
    return Optional.of(
        ThresholdResultData.builder(threshold, Origin.DEFAULT, State.FAILED)
            .observed(1)
            .period(periods.of(new Stretch((int) hang.since().toSeconds(), end), false))
            .faults(List.of(hang))
            .build());
  }

  /** Tells whether the defaults that can fail the run held in the {@link LastSeconds}. */
  boolean heldAtEnd(Measurements run) {
    return rules.stream()
        .allMatch(
            rule ->
                rule.evaluator.heldAtEnd(run) || isSoftened(rule.scenarios, rule.softenedBy, run));
  }

  /**
   * Returns the breaches that are only warnings. A scenario that broke the plan's limit on time
   * needs none for its slowdown.
   */
  List<Fault> warnings(List<Breach> breaches, List<ThresholdResult> thresholds) {
    List<ThresholdResult> tooSlow =
        thresholds.stream()
            .filter(each -> each.state() == State.FAILED && ON_TIME.contains(each.kind()))
            .toList();
    return breaches.stream()
        .filter(Breach::isWarning)
        .filter(
            breach ->
                breach.result.kind() != Kind.SLOWDOWN
                    || tooSlow.stream()
                        .map(ThresholdResult::scenario)
                        .noneMatch(name -> name.isEmpty() || name.equals(breach.result.scenario())))
        .map(DefaultThresholds::warning)
        .toList();
  }

  private static Fault warning(Breach breach) {
    Selector of = Inspection.selector(breach.threshold.metric());
    return new Fault.DefaultExceeded(breach.result, of.scope() == Selector.Scope.ITERATIONS);
  }

  /** Tells whether the plan has a threshold of some kinds on any request of some scenarios. */
  private boolean isSoftened(List<String> scenarios, Set<Kind> kinds, Measurements run) {
    return plan.thresholds().stream()
        .filter(each -> kinds.contains(each.metric().kind()))
        .anyMatch(
            each ->
                scenarios.stream()
                    .anyMatch(
                        name -> covers(each.metric(), name, run) && runsDuring(each, name, run)));
  }

  private static boolean runsDuring(Threshold threshold, String scenario, Measurements run) {
    List<Schedule> workloads =
        Selection.workloads(run.plan(), new Selector(Optional.of(scenario), Optional.empty()));
    return !Selection.hasPeriod(threshold) || run.periods().seconds(workloads, threshold) > 0;
  }

  private static boolean covers(Metric metric, String scenario, Measurements run) {
    if (metric.kind() == Kind.FAILED_TIME) {
      return Selection.scenarios(run.plan().schedule(metric.subject().orElseThrow()).workload())
          .contains(scenario);
    }
    Selector of = Inspection.selector(metric);
    return of.covers(scenario)
        && of.step()
            .map(step -> run.measured().scenario(scenario).step(step).count() > 0)
            .orElse(true);
  }
}
