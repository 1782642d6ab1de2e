package io.orcastrike.core.internal.verdict;

import static io.orcastrike.core.internal.verdict.ErrorLimits.MAX_ERRORS;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.Workload;
import io.orcastrike.core.internal.verdict.HungRequests.LastingFailure;
import io.orcastrike.core.internal.verdict.Replacements.Effect;
import io.orcastrike.core.internal.verdict.Replacements.Ruling;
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
import java.util.stream.Stream;

/**
 * The thresholds on the load that apply without being in the plan; docs/reference/verdict.md has
 * them as a table. Each default has a constant limit. Only a threshold on the same figure replaces
 * one, for the requests that it covers: see {@link Replacements} and {@link TimeLimits}.
 *
 * <p>Used by one thread at a time.
 */
final class DefaultThresholds {

  /** The share of the requests of one name that may fail. */
  static final double MAX_ERRORS_OF_NAME = 0.3;

  private static final double MAX_STALLED_TIME = 0.1;
  private static final double MAX_DROPPED = 0.01;
  private static final double MAX_ARRIVALS_CUT_OFF = 0.05;
  private static final double MAX_ARRIVALS_CUT_OFF_BY_GRACE = 0.5;
  private static final double MAX_USER_TIME_CUT_OFF = 0.75;
  private static final double MAX_SLOWDOWN = 2;

  private static final Set<Kind> ON_TIME = Set.of(Kind.LATENCY, Kind.SLOWDOWN);

  private static final Set<Kind> LOST_TO_A_HANG = Set.of(Kind.FAILED_TIME, Kind.STALLED_TIME);

  private final Plan plan;
  private final ThresholdEvaluators evaluators;

  /** The whole run, and the times of the plan's errorRate thresholds. The run shows which apply. */
  private final List<JudgedTime> times;

  private final List<Rule> rules = new ArrayList<>();

  /** The requests and checks that already have rules. */
  private final Set<Object> watched = new HashSet<>();

  /** A default, and its effect; without one, {@link Replacements} decides that. */
  private record Rule(Threshold threshold, ThresholdEvaluator evaluator, Optional<Effect> effect) {
    Ruling ruling(Measurements run) {
      return effect.map(Ruling::new).orElseGet(new Replacements(run, threshold)::ruling);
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
    this.times =
        Stream.concat(
                Stream.of(JudgedTime.WHOLE_RUN),
                plan.thresholds().stream()
                    .filter(each -> each.metric().kind() == Kind.ERROR_RATE)
                    .map(JudgedTime::of))
            .distinct()
            .toList();

    Inspection.workloads(plan).stream()
        .flatMap(workload -> Selection.scenarios(workload).stream())
        .distinct()
        .forEach(this::addScenario);
    Inspection.workloads(plan).forEach(this::addWorkload);
  }

  private void addScenario(String name) {
    addReplaceable(Metric.lostConnections().scenario(name).atMost(MAX_ERRORS));
    Metric.ErrorRate errors = Metric.errorRate().scenario(name);
    inEachTime(errors.atMost(MAX_ERRORS)).forEach(this::addReplaceable);
    inEachTime(errors.iterations().atMost(MAX_ERRORS)).forEach(this::addReplaceable);
    Threshold slowdown = Metric.slowdown().scenario(name).atMost(MAX_SLOWDOWN);
    addSlowdown(slowdown, limits -> !limits.replaceDefault(), Effect.DECIDES);
    addSlowdown(slowdown, limits -> limits.replaceDefault() && !limits.accept(), Effect.WARNS);
    if (!ErrorLimits.mayAlwaysFail(plan, name, "")) {
      Metric.ErrorRate whole = errors.iterations();
      add(whole.below(1), new ShareReader.Errors(Inspection.selector(whole), true));
    }
  }

  private void addSlowdown(Threshold limit, Predicate<TimeLimits> steps, Effect effect) {
    ThresholdEvaluator evaluator = evaluators.slowdowns().evaluator(limit, Origin.DEFAULT, steps);
    rules.add(new Rule(limit, evaluator, Optional.of(effect)));
  }

  private void addWorkload(Workload workload) {
    Metric.WithMaximum dropped = Metric.dropped(workload.name());
    Metric.WithMaximum failedTime = Metric.failedTime(workload.name());
    double maxCutOff = MAX_USER_TIME_CUT_OFF;
    if (workload.profile() instanceof ArrivalRate rate) {
      boolean hasGrace = rate.bounds().grace().isPresent();
      maxCutOff = hasGrace ? MAX_ARRIVALS_CUT_OFF_BY_GRACE : MAX_ARRIVALS_CUT_OFF;
      if (rate.maxInFlight() > 0 && !limits(dropped::equals) && !limits(Metric.dropped()::equals)) {
        add(dropped.atMost(MAX_DROPPED), new ShareReader.Dropped(workload.name()::equals));
      }
    } else {
      if (!limits(failedTime::equals)) {
        inEachTime(failedTime.atMost(ErrorLimits.MAX_FAILED_TIME)).forEach(this::addReplaceable);
      }
      Metric.WithMaximum stalled = Metric.stalledTime(workload.name());
      if (!limits(stalled::equals) && limits(metric -> metric.kind() == Kind.LATENCY)) {
        Threshold limit = stalled.atMost(MAX_STALLED_TIME);
        rules.add(
            new Rule(limit, evaluators.of(limit, Origin.DEFAULT), Optional.of(Effect.DECIDES)));
      }
    }
    for (String scenario : Selection.scenarios(workload)) {
      Metric.OfScenarios cutOff = Metric.interrupted().scenario(scenario);
      if (!limits(cutOff::equals) && !limits(Metric.interrupted()::equals)) {
        MetricReader reader =
            new ShareReader.Interrupted(Inspection.selector(cutOff), workload.name()::equals);
        add(cutOff.atMost(maxCutOff), reader);
      }
    }
  }

  private void addRequest(String scenario, String name) {
    Metric.ErrorRate errors = Metric.errorRate().scenario(scenario).step(name);
    Selector of =
        new Selector(Optional.of(scenario), Selector.Scope.EACH_REQUEST, Optional.of(name));
    inEachTime(errors.atMost(MAX_ERRORS_OF_NAME))
        .forEach(each -> add(each, new ShareReader.Errors(of, false), Optional.empty()));
    if (!ErrorLimits.mayAlwaysFail(plan, scenario, name)) {
      add(errors.below(1), new ShareReader.Errors(of, true));
    }
  }

  private Stream<Threshold> inEachTime(Threshold threshold) {
    return times.stream().map(each -> each.applyTo(threshold));
  }

  private void addReplaceable(Threshold threshold) {
    rules.add(new Rule(threshold, evaluators.of(threshold, Origin.DEFAULT), Optional.empty()));
  }

  private void add(Threshold threshold, MetricReader reader) {
    add(threshold, reader, Optional.of(Effect.DECIDES));
  }

  private void add(Threshold threshold, MetricReader reader, Optional<Effect> effect) {
    Selector of = Inspection.selector(threshold.metric());
    rules.add(
        new Rule(threshold, new ThresholdTracker(threshold, Origin.DEFAULT, of, reader), effect));
  }

  /** Tells whether the plan has a threshold on such a metric. */
  private boolean limits(Predicate<Metric> metric) {
    return plan.thresholds().stream().map(Threshold::metric).anyMatch(metric);
  }

  /** Adds a second. Call once for each, in order. */
  void add(LoadPeriods periods, GeneratorLag lag) {
    // A rule for the whole run reads the run's totals, so it can wait for the first failure.
    int minFailures = times.size() == 1 ? 1 : 0;
    for (Stats scenario : lag.second().measured().children()) {
      for (Stats request :
          scenario.failed() < minFailures ? List.<Stats>of() : scenario.requests()) {
        if (request.failed() >= minFailures
            && watched.add(List.of(scenario.name(), request.name()))) {
          addRequest(scenario.name(), request.name());
        }
      }
    }
    for (CheckResult check : lag.second().counts().checks()) {
      Metric.WithMinimum rate = Metric.checkRate(check.name());
      if (check.failed() >= minFailures
          && watched.add(rate)
          && !limits(rate::equals)
          && !LeakDefault.judges(check.name(), lag.second())) {
        MetricReader reader = new ShareReader.Checks(check.name(), true);
        inEachTime(rate.atLeast(1 - MAX_ERRORS)).forEach(it -> add(it, reader, Optional.empty()));
      }
    }
    rules.forEach(rule -> rule.evaluator.add(periods, lag));
  }

  /**
   * Returns the defaults that did not pass. If the same faults break several defaults, only the
   * most severe is returned, or the first of equally severe ones.
   *
   * @param missing iterations that may have ended without being reported
   * @param planned the results of the plan's thresholds
   */
  List<Breach> breaches(
      Measurements run,
      long missing,
      FailurePeriods periods,
      List<LastingFailure> lasting,
      List<ThresholdResult> planned) {
    List<LastingFailure> judged = lasting.stream().filter(each -> isJudged(each, run)).toList();
    List<Breach> distinct =
        ofLasting(judged.stream().filter(LastingFailure::timedOut), run, periods);
    List<ThresholdResult> others = results(planned, distinct);
    List<Breach> all = new ArrayList<>();
    rules.forEach(
        rule ->
            breach(rule, run, rule.evaluator.result(run, missing, periods), others)
                .ifPresent(all::add));
    all.sort(Comparator.comparing(Breach::isWarning).thenComparing(each -> each.result.state()));
    for (Breach breach : all) {
      if (distinct.stream().noneMatch(each -> each.covers(breach))) {
        distinct.add(breach);
      }
    }
    List<ThresholdResult> decisive = results(planned, distinct);
    Stream<LastingFailure> unreported =
        judged.stream()
            .filter(each -> !each.timedOut())
            .filter(each -> decisive.stream().noneMatch(it -> blames(it, each.hang())));
    distinct.addAll(ofLasting(unreported, run, periods));
    return distinct;
  }

  private static List<ThresholdResult> results(
      List<ThresholdResult> planned, List<Breach> defaults) {
    return Stream.concat(
            planned.stream(), defaults.stream().filter(it -> !it.isWarning).map(Breach::result))
        .toList();
  }

  private static Optional<Breach> breach(
      Rule rule, Measurements run, ThresholdResult result, List<ThresholdResult> others) {
    if (result.state() == State.PASSED || result.state() == State.NO_DATA) {
      return Optional.empty();
    }
    Ruling ruling = rule.ruling(run);
    Effect effect = ruling.effect();
    if (effect == Effect.NONE || others.stream().anyMatch(each -> wasTooSlowAnyway(result, each))) {
      return Optional.empty();
    }
    ThresholdResult narrowed = ruling.narrowing().apply(result);
    boolean isWarning =
        effect == Effect.WARNS || others.stream().anyMatch(each -> repeats(narrowed, each));
    if (isWarning && result.state() != State.FAILED) {
      return Optional.empty();
    }
    return Optional.of(new Breach(rule.threshold, narrowed, isWarning));
  }

  /** Tells whether a slowdown or a stall has also broken a threshold of the plan on time. */
  private static boolean wasTooSlowAnyway(ThresholdResult result, ThresholdResult other) {
    return (result.kind() == Kind.SLOWDOWN || result.kind() == Kind.STALLED_TIME)
        && other.state() == State.FAILED
        && ON_TIME.contains(other.kind())
        && (other.scenario().isEmpty() || other.scenario().equals(result.scenario()));
  }

  /** Tells whether a default failed on errors that already fail the run by another threshold. */
  private static boolean repeats(ThresholdResult result, ThresholdResult other) {
    if (other.state() != State.FAILED || other.faults().isEmpty()) {
      return false;
    }
    return other.faults().getFirst() instanceof Fault.Hang hang
        ? LOST_TO_A_HANG.contains(result.kind())
            && result.subject().equals(Optional.of(hang.workload()))
        : !result.faults().isEmpty() && other.faults().containsAll(result.faults());
  }

  /** Tells whether a threshold failed on the errors of a request, or on a hang of its workload. */
  private static boolean blames(ThresholdResult result, Fault.Hang failure) {
    Predicate<Fault> isItsFault =
        fault ->
            (fault instanceof Fault.StepFailed errors && isWithin(errors.place(), failure.place()))
                || (fault instanceof Fault.IterationsFailed unnamed
                    && isWithin(unnamed.place(), failure.place()))
                || (fault instanceof Fault.Hang hang && hang.workload().equals(failure.workload()));
    return result.state() == State.FAILED
        && (result.faults().stream().anyMatch(isItsFault)
            || result.requests().stream().anyMatch(each -> blames(each, failure)));
  }

  private static boolean isWithin(Fault.Place part, Fault.Place whole) {
    return whole.step().isEmpty() ? part.scenario().equals(whole.scenario()) : part.equals(whole);
  }

  /** A lasting failure is excused if the plan had stopped judging the request's errors by then. */
  private boolean isJudged(LastingFailure failure, Measurements run) {
    Fault.Place place = failure.hang().place();
    ErrorLimits limits = new ErrorLimits(run, run.measured().scenario(place.scenario()));
    Set<JudgedTime> judged = place.step().isEmpty() ? limits.times() : limits.times(place.step());
    return !ErrorLimits.mayAlwaysFail(plan, place.scenario(), place.step())
        && judged.stream()
            .anyMatch(time -> time.reaches(failure.firstStart() + StallDetector.MIN_SECONDS));
  }

  /**
   * Returns the defaults that some lasting failures break: for each workload, only that of the
   * first that lag cannot explain, or else of the first.
   */
  private static List<Breach> ofLasting(
      Stream<LastingFailure> lasting, Measurements run, FailurePeriods periods) {
    Map<String, Breach> first = new TreeMap<>();
    lasting
        .sorted(Comparator.comparing(LastingFailure::mayBeLag))
        .forEachOrdered(
            it -> first.computeIfAbsent(it.hang().workload(), _ -> ofLasting(it, run, periods)));
    return new ArrayList<>(first.values());
  }

  /**
   * Returns the default that a lasting failure breaks: from then on, the request must succeed once.
   */
  private static Breach ofLasting(
      LastingFailure failure, Measurements run, FailurePeriods periods) {
    Fault.Hang hang = failure.hang();
    String step = hang.place().step();
    Metric.ErrorRate errors = Metric.errorRate().scenario(hang.place().scenario());
    Threshold threshold = (step.isEmpty() ? errors : errors.step(step)).below(1).from(hang.since());
    MetricReader reader = new ShareReader.Errors(Inspection.selector(threshold.metric()), false);
    LoadPeriods load = periods.load();
    int end = (int) Math.ceil(load.end(load.plan().schedule(hang.workload())));
    ThresholdResult result =
        ThresholdResultData.builder(
                threshold, Origin.DEFAULT, failure.mayBeLag() ? State.UNDECIDED : State.FAILED)
            .observed(1)
            .period(periods.of(new Stretch((int) hang.since().toSeconds(), end), false))
            .faults(
                failure.timedOut() ? List.of(hang) : new ThresholdFaults(run).of(threshold, reader))
            .build();
    return new Breach(threshold, result, false);
  }

  /**
   * Tells whether the defaults that can fail the run held in the {@link LastSeconds}. A slowdown
   * cannot be judged on them, so the plan's thresholds on time stand in for it.
   */
  boolean heldAtEnd(Measurements run) {
    boolean limitsTime = limits(metric -> ON_TIME.contains(metric.kind()));
    return rules.stream()
        .filter(rule -> !(limitsTime && rule.threshold.metric().kind() == Kind.SLOWDOWN))
        .allMatch(
            rule -> rule.evaluator.heldAtEnd(run) || rule.ruling(run).effect() != Effect.DECIDES);
  }
}
