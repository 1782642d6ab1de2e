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
import io.orcastrike.core.internal.metrics.SeriesKey;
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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The thresholds on the load that apply without being in the plan; docs/reference/verdict.md has
 * them as a table. Each default has a constant limit. A threshold in the plan can replace a default
 * or turn it into a warning.
 *
 * <p>Used by one thread at a time.
 */
final class DefaultThresholds {
  /** The share of a scenario's requests, iterations or connections that may fail. */
  static final double MAX_ERRORS = 0.05;

  /** The share of the requests or checks of one name that may fail. */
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

  /** Whether a threshold of the plan can turn a default into a warning. */
  private enum Strength {
    SOFT,
    HARD
  }

  /** A default threshold, and the step to which it is confined. */
  private record Rule(
      Threshold threshold, ThresholdEvaluator evaluator, Strength strength, Optional<String> step) {
    Rule(Threshold threshold, ThresholdEvaluator evaluator, Strength strength) {
      this(threshold, evaluator, strength, Inspection.selector(threshold.metric()).step());
    }
  }

  /**
   * A threshold that did not pass.
   *
   * @param isWarning whether it is a default that does not decide the verdict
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
    Metric.ErrorRate errors = Metric.errorRate().scenario(name);
    add(Metric.lostConnections().scenario(name).atMost(MAX_ERRORS), Strength.SOFT);
    add(errors.atMost(MAX_ERRORS), Strength.SOFT);
    add(errors.iterations().atMost(MAX_ERRORS), Strength.SOFT);
    addSlowdown(name);
    if (!limits(errors::equals) && !limits(errors.iterations()::equals)) {
      Metric.ErrorRate whole = errors.iterations();
      add(whole.below(1), new ShareReader.Errors(Inspection.selector(whole), true), Strength.HARD);
    }
  }

  /** An exempted step needs its own rule, since the limit on the others softens the scenario's. */
  private void addSlowdown(String scenario) {
    Threshold limit = Metric.slowdown().scenario(scenario).atMost(MAX_SLOWDOWN);
    add(limit, Strength.SOFT);
    List<String> exempted =
        plan.thresholds().stream()
            .map(Threshold::metric)
            .filter(metric -> ON_TIME.contains(metric.kind()))
            .flatMap(metric -> Inspection.exempted(metric).stream())
            .distinct()
            .toList();
    for (String step : exempted) {
      ThresholdEvaluator evaluator =
          evaluators.slowdowns().evaluator(limit, Origin.DEFAULT, step::equals);
      rules.add(new Rule(limit, evaluator, Strength.SOFT, Optional.of(step)));
    }
  }

  private void addWorkload(Workload workload) {
    Metric.WithMaximum dropped = Metric.dropped(workload.name());
    Metric.WithMaximum failedTime = Metric.failedTime(workload.name());
    double maxCutOff = MAX_USER_TIME_CUT_OFF;
    if (workload.profile() instanceof ArrivalRate rate) {
      boolean hasGrace = rate.bounds().grace().isPresent();
      maxCutOff = hasGrace ? MAX_ARRIVALS_CUT_OFF_BY_GRACE : MAX_ARRIVALS_CUT_OFF;
      if (rate.maxInFlight() > 0 && !limits(dropped::equals) && !limits(Metric.dropped()::equals)) {
        add(dropped.atMost(MAX_DROPPED), Strength.HARD);
      }
    } else {
      add(failedTime.atMost(MAX_FAILED_TIME), Strength.SOFT);
      if (!limits(failedTime::equals)) {
        add(failedTime.atMost(MAX_FAILED_TIME_AT_ALL), Strength.HARD);
      }
    }
    for (String scenario : Selection.scenarios(workload)) {
      Metric.OfScenarios cutOff = Metric.interrupted().scenario(scenario);
      if (!limits(cutOff::equals) && !limits(Metric.interrupted()::equals)) {
        MetricReader reader =
            new ShareReader.Interrupted(Inspection.selector(cutOff), workload.name()::equals);
        add(cutOff.atMost(maxCutOff), reader, Strength.HARD);
      }
    }
  }

  private void addRequest(String scenario, String name) {
    Metric.ErrorRate errors = Metric.errorRate().scenario(scenario).step(name);
    Selector of =
        new Selector(Optional.of(scenario), Selector.Scope.EACH_REQUEST, Optional.of(name));
    add(errors.atMost(MAX_ERRORS_OF_NAME), new ShareReader.Errors(of, false), Strength.SOFT);
    if (!limitsByName(scenario, name)) {
      add(errors.below(1), new ShareReader.Errors(of, true), Strength.HARD);
    }
  }

  private void add(Threshold threshold, Strength strength) {
    rules.add(new Rule(threshold, evaluators.of(threshold, Origin.DEFAULT), strength));
  }

  private void add(Threshold threshold, MetricReader reader, Strength strength) {
    Selector of = Inspection.selector(threshold.metric());
    rules.add(
        new Rule(threshold, new ThresholdTracker(threshold, Origin.DEFAULT, of, reader), strength));
  }

  /** Tells whether the plan has a threshold on such a metric. */
  private boolean limits(Predicate<Metric> metric) {
    return plan.thresholds().stream().map(Threshold::metric).anyMatch(metric);
  }

  /** Tells whether the plan limits the errors of a request, in its scenario or in all. */
  private boolean limitsByName(String scenario, String request) {
    return limits(Metric.errorRate().scenario(scenario).step(request)::equals)
        || limits(Metric.errorRate().step(request)::equals);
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
        add(rate.atLeast(1 - MAX_ERRORS_OF_NAME), Strength.SOFT);
        add(rate.above(0), Strength.HARD);
      }
    }
    rules.forEach(rule -> rule.evaluator.add(periods, lag));
  }

  /**
   * Returns the defaults that did not pass. If the same faults break several defaults, only the
   * most severe is returned, or the first of equally severe ones.
   *
   * @param missing iterations that may have ended without being reported
   * @param others the results of the plan's thresholds, and of hangs
   */
  List<Breach> breaches(
      Measurements run, long missing, FailurePeriods periods, List<ThresholdResult> others) {
    List<Breach> all = new ArrayList<>();
    for (Rule rule : rules) {
      ThresholdResult result = rule.evaluator.result(run, missing, periods);
      if (result.state() == State.PASSED || result.state() == State.NO_DATA) {
        continue;
      }
      boolean isWarning =
          isSoftened(rule, run)
              || (rule.strength == Strength.SOFT
                  && others.stream().anyMatch(each -> repeats(result, each)));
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

  /** Tells whether a default failed on errors that already fail the run by another threshold. */
  private static boolean repeats(ThresholdResult result, ThresholdResult other) {
    if (other.state() != State.FAILED || other.faults().isEmpty() || result.faults().isEmpty()) {
      return false;
    }
    return other.faults().getFirst() instanceof Fault.Hang hang
        ? result.kind() == Kind.FAILED_TIME && result.subject().equals(Optional.of(hang.workload()))
        : other.faults().containsAll(result.faults());
  }

  /** Returns the defaults that some hangs break: for each workload, only that of the first. */
  List<ThresholdResult> ofHangs(List<Fault.Hang> hangs, FailurePeriods periods) {
    Map<String, ThresholdResult> first = new TreeMap<>();
    hangs.stream()
        .filter(hang -> !isLeftToPlan(hang))
        .forEach(hang -> first.computeIfAbsent(hang.workload(), any -> ofHang(hang, periods)));
    return List.copyOf(first.values());
  }

  /**
   * Tells whether the plan limits the errors of a hung request by name, or its users' failedTime.
   */
  boolean isLeftToPlan(Fault.Hang hang) {
    return limitsByName(hang.place().scenario(), hang.place().step())
        || limits(Metric.failedTime(hang.workload())::equals);
  }

  /**
   * Returns the default that a hang breaks: from then on, the waiting request must succeed once.
   */
  private static ThresholdResult ofHang(Fault.Hang hang, FailurePeriods periods) {
    String step = hang.place().step();
    Metric.ErrorRate errors = Metric.errorRate().scenario(hang.place().scenario());
    Threshold threshold = (step.isEmpty() ? errors : errors.step(step)).below(1).from(hang.since());
    LoadPeriods load = periods.load();
    int end = (int) Math.ceil(load.end(load.plan().schedule(hang.workload())));
    return ThresholdResultData.builder(threshold, Origin.DEFAULT, State.FAILED)
        .observed(1)
        .period(periods.of(new Stretch((int) hang.since().toSeconds(), end), false))
        .faults(List.of(hang))
        .build();
  }

  /** Tells whether the defaults that can fail the run held in the {@link LastSeconds}. */
  boolean heldAtEnd(Measurements run) {
    return rules.stream().allMatch(rule -> rule.evaluator.heldAtEnd(run) || isSoftened(rule, run));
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
        .<Fault>map(breach -> new Fault.DefaultExceeded(breach.result))
        .toList();
  }

  /** Tells whether a threshold of the plan turns a default into a warning. */
  private boolean isSoftened(Rule rule, Measurements run) {
    Metric metric = rule.threshold.metric();
    if (rule.strength == Strength.HARD) {
      return false;
    }
    Predicate<String> isCovered =
        name ->
            plan.thresholds().stream()
                .anyMatch(
                    own ->
                        softens(own, metric)
                            && covers(own.metric(), name, run)
                            && !exempts(own.metric(), rule, name, run)
                            && runsDuring(own, name, run));
    List<String> scenarios = scenarios(metric, run);
    return metric.kind() == Kind.CHECK_RATE
        ? !scenarios.isEmpty() && scenarios.stream().allMatch(isCovered)
        : scenarios.stream().anyMatch(isCovered);
  }

  /**
   * Tells whether a metric leaves out the step that a default is about. A default on the errors of
   * a whole scenario is about each step that fails more often than a scenario may.
   */
  private static boolean exempts(Metric own, Rule rule, String scenario, Measurements run) {
    List<String> names = Inspection.exempted(own);
    if (rule.step.isPresent()) {
      String step = rule.step.get();
      boolean namesAnother =
          Inspection.selector(own)
              .step()
              .filter(it -> !it.equals(step) && !it.startsWith(SeriesKey.nameOfPhase(step, "")))
              .isPresent();
      return names.contains(step) || (namesAnother && ON_TIME.contains(own.kind()));
    }
    return own.kind() == Kind.ERROR_RATE
        && names.stream()
            .map(name -> run.measured().scenario(scenario).step(name))
            .anyMatch(
                step ->
                    step.failed() >= Measurements.MIN_CASES
                        && step.failed() > MAX_ERRORS * step.count());
  }

  /** Tells whether a threshold softens a default, provided that they share a scenario. */
  private static boolean softens(Threshold own, Metric ofDefault) {
    Metric metric = own.metric();
    return switch (ofDefault.kind()) {
      case SLOWDOWN -> ON_TIME.contains(metric.kind());
      case ERROR_RATE ->
          expectsErrors(own)
              || (metric.kind() == Kind.ERROR_RATE
                  && Inspection.selector(ofDefault)
                      .step()
                      .map(name -> judgesSeparately(Inspection.selector(metric), name))
                      .orElse(true));
      case LOST_CONNECTIONS -> expectsErrors(own) || metric.kind() == Kind.LOST_CONNECTIONS;
      default -> expectsErrors(own) || metric.equals(ofDefault);
    };
  }

  /**
   * Tells whether a threshold allows more than 5% of errors, or any number of them in a part of the
   * run. One that aborts the run is only a safety stop.
   */
  private static boolean expectsErrors(Threshold own) {
    return ON_ERRORS.contains(own.metric().kind())
        && !own.aborts()
        && (own.bound() > MAX_ERRORS || Selection.hasPeriod(own));
  }

  private static boolean judgesSeparately(Selector of, String request) {
    return of.scope() == Selector.Scope.EACH_REQUEST || of.step().equals(Optional.of(request));
  }

  /**
   * Returns the scenarios of a default. For a check, those are the ones in which it often failed.
   */
  private static List<String> scenarios(Metric metric, Measurements run) {
    String subject = metric.subject().orElse("");
    return switch (metric.kind()) {
      case FAILED_TIME -> Selection.scenarios(run.plan().schedule(subject).workload());
      case CHECK_RATE ->
          run.whole().checks().stream()
              .filter(check -> check.name().equals(subject))
              .filter(DefaultThresholds::exceedsLimit)
              .map(CheckResult::scenario)
              .toList();
      default -> Inspection.selector(metric).scenario().stream().toList();
    };
  }

  /** Tells whether a larger share of some checks failed than the default allows. */
  static boolean exceedsLimit(CheckResult check) {
    return check.failed() > MAX_ERRORS_OF_NAME * (check.failed() + check.passed());
  }

  private static boolean runsDuring(Threshold threshold, String scenario, Measurements run) {
    List<Schedule> workloads =
        Selection.workloads(run.plan(), new Selector(Optional.of(scenario), Optional.empty()));
    return !Selection.hasPeriod(threshold) || run.periods().seconds(workloads, threshold) > 0;
  }

  private static boolean covers(Metric metric, String scenario, Measurements run) {
    if (metric.kind() == Kind.FAILED_TIME) {
      return scenarios(metric, run).contains(scenario);
    }
    Selector of = Inspection.selector(metric);
    return of.covers(scenario)
        && of.step()
            .map(step -> run.measured().scenario(scenario).step(step).count() > 0)
            .orElse(true);
  }
}
