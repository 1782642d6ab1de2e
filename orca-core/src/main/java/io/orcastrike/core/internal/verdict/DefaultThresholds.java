package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.Workload;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.verdict.HungRequests.LastingFailure;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.wording.MetricWords;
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
 * Evaluates the {@linkplain Default default thresholds} on the load.
 *
 * <p>Used by one thread at a time.
 */
final class DefaultThresholds {

  private static final Set<Kind> ON_TIME = Set.of(Kind.LATENCY, Kind.SLOWDOWN);

  private final Plan plan;
  private final Slowdowns slowdowns;
  private final List<Rule> rules = new ArrayList<>();

  /** The requests and checks that already have rules. */
  private final Set<Object> watched = new HashSet<>();

  /** A rule that is never lifted in part reads the totals, so it can wait for the first failure. */
  private final int minFailures;

  /** A default, and the thresholds whose failures its figure leaves out. */
  private record Rule(Threshold threshold, ThresholdEvaluator evaluator, Coverage lifts) {}

  /** A threshold that did not pass. */
  record Breach(Threshold threshold, ThresholdResult result) {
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

  DefaultThresholds(Plan plan, Slowdowns slowdowns) {
    this.plan = plan;
    this.slowdowns = slowdowns;
    this.minFailures =
        Stream.of(Kind.ERROR_RATE, Kind.CHECK_RATE)
                .anyMatch(it -> Coverage.of(plan, it).hasPeriods())
            ? 0
            : 1;
    Inspection.workloads(plan).stream()
        .flatMap(workload -> Selection.scenarios(workload).stream())
        .distinct()
        .forEach(this::addScenario);
    Inspection.workloads(plan).forEach(this::addWorkload);
  }

  private void addScenario(String name) {
    Metric lost = Metric.lostConnections().scenario(name);
    if (Default.LOST_CONNECTIONS.lifts(plan, lost).isEmpty()) {
      add(
          Default.LOST_CONNECTIONS.on(lost),
          new ShareReader.LostConnections(Inspection.selector(lost)));
    }
    Metric.ErrorRate errors = Metric.errorRate().scenario(name);
    add(Default.FAILURES.onScenario(plan, errors));
    add(Default.FAILURES.onScenario(plan, errors.iterations()));

    Threshold slowdown = Default.SLOWDOWN.on(Metric.slowdown().scenario(name));
    Coverage lifts = Default.SLOWDOWN.lifts(plan, slowdown.metric());
    if (lifts.where(each -> each.metric().kind() == Kind.SLOWDOWN).isEmpty()) {
      rules.add(
          new Rule(slowdown, slowdowns.evaluator(slowdown, Origin.DEFAULT, lifts), Coverage.NONE));
    }
    add(Default.NO_SUCCESS.onScenario(plan, errors.iterations()));
  }

  private void addWorkload(Workload workload) {
    String name = workload.name();
    Default cutOff = Default.USERS_CUT_OFF;
    if (workload.profile() instanceof ArrivalRate rate) {
      boolean hasGrace = rate.bounds().grace().isPresent();
      cutOff = hasGrace ? Default.ARRIVALS_CUT_OFF_BY_GRACE : Default.ARRIVALS_CUT_OFF;
      if (rate.maxInFlight() > 0) {
        Metric dropped = Metric.dropped(name);
        Coverage lifts = Default.DROPPED.lifts(plan, dropped);
        add(Default.DROPPED.on(dropped), new ShareReader.Dropped(name::equals, lifts));
      }
    } else {
      Metric lost = Metric.failedTime(name);
      Coverage lifts =
          Default.LOST_TIME
              .lifts(plan, lost)
              .where(it -> Inspection.selector(it.metric()).covers(workload));
      if (lifts.where(each -> each.metric().equals(lost)).isEmpty()) {
        add(Default.LOST_TIME.on(lost), new ShareReader.FailedTime(name, lifts));
      }
    }
    for (String scenario : Selection.scenarios(workload)) {
      Metric metric = Metric.interrupted().scenario(scenario);
      if (cutOff.lifts(plan, metric).isEmpty()) {
        add(
            cutOff.on(metric),
            new ShareReader.Interrupted(Inspection.selector(metric), name::equals));
      }
    }
  }

  private void add(Threshold threshold, MetricReader reader) {
    add(new Criterion(threshold, Inspection.selector(threshold.metric()), reader));
  }

  private void add(Criterion criterion) {
    ThresholdEvaluator tracker = new ThresholdTracker(criterion, Origin.DEFAULT);
    rules.add(new Rule(criterion.threshold(), tracker, criterion.reader().lifts()));
  }

  /** Adds a second. Call once for each, in order. */
  void add(LoadPeriods periods, GeneratorLag lag) {
    Second second = lag.second();
    for (Stats scenario : second.measured().children()) {
      for (Stats request :
          scenario.failed() < minFailures ? List.<Stats>of() : scenario.requests()) {
        Step step = Step.request(scenario.name(), request.name());
        if (request.failed() >= minFailures && watched.add(step)) {
          add(Default.FAILURES_OF_NAME.onRequest(plan, step, second.whole()));
          add(Default.NO_SUCCESS.onRequest(plan, step, second.whole()));
        }
      }
    }
    for (CheckResult check : second.counts().checks()) {
      if (check.failed() >= minFailures
          && watched.add(check.name())
          && !LeakDefault.judges(check.name(), second)) {
        add(Default.onCheck(plan, check.name()));
      }
    }
    rules.forEach(rule -> rule.evaluator.add(periods, lag));
  }

  /**
   * Returns the defaults that did not pass. If the same faults break several thresholds, only the
   * most severe default is returned, or none if one of the plan's has failed on them.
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
    List<LastingFailure> judged = lasting.stream().filter(each -> !isLifted(each, run)).toList();
    List<Breach> found = ofLasting(judged.stream().filter(LastingFailure::timedOut), run, periods);
    List<ThresholdResult> first = results(planned, found);
    rules.stream()
        .flatMap(rule -> breach(rule, run, rule.evaluator.result(run, missing, periods)).stream())
        .filter(breach -> first.stream().noneMatch(other -> repeats(breach.result, other)))
        .sorted(Comparator.comparing(each -> each.result.state()))
        .forEachOrdered(
            breach -> {
              if (found.stream().noneMatch(each -> each.covers(breach))) {
                found.add(breach);
              }
            });
    List<ThresholdResult> all = results(planned, found);
    found.addAll(
        ofLasting(
            judged.stream().filter(it -> !it.timedOut() && !isReported(it.hang(), all)),
            run,
            periods));
    return found;
  }

  private static List<ThresholdResult> results(
      List<ThresholdResult> planned, List<Breach> defaults) {
    return Stream.concat(planned.stream(), defaults.stream().map(Breach::result)).toList();
  }

  /** Returns a result that did not pass, with words and faults that leave out what is lifted. */
  private static Optional<Breach> breach(Rule rule, Measurements run, ThresholdResult result) {
    if (result.state() == State.PASSED || result.state() == State.NO_DATA) {
      return Optional.empty();
    }
    Predicate<Fault> isLifted =
        fault ->
            fault instanceof Fault.StepFailed(Fault.Place at, _, _, _, _)
                && rule.lifts
                    .always()
                    .covers(
                        Step.of(run.measured().scenario(at.scenario()), at.step()), run.whole());
    List<String> steps =
        result.faults().stream().filter(isLifted).map(ThresholdFaults::stepOf).distinct().toList();
    ThresholdResult rest =
        ThresholdResultData.toBuilder(result)
            .words(result.description() + MetricWords.withoutLifted(steps, rule.lifts.hasPeriods()))
            .faults(result.faults().stream().filter(isLifted.negate()).toList())
            .build();
    return Optional.of(new Breach(rule.threshold, rest));
  }

  /** Tells whether a default broke on trouble that already fails the run by another threshold. */
  private static boolean repeats(ThresholdResult result, ThresholdResult other) {
    if (other.state() != State.FAILED) {
      return false;
    }
    if (result.kind() == Kind.SLOWDOWN) {
      return ON_TIME.contains(other.kind())
          && (other.scenario().isEmpty() || other.scenario().equals(result.scenario()))
          && result.faults().stream()
              .map(ThresholdFaults::stepOf)
              .allMatch(step -> other.step().orElse(step).equals(step));
    }
    return other.faults().stream().findFirst().orElse(null) instanceof Fault.Hang hang
        ? result.kind() == Kind.FAILED_TIME && result.subject().equals(Optional.of(hang.workload()))
        : !result.faults().isEmpty() && other.faults().containsAll(result.faults());
  }

  /** Tells whether a threshold failed on the errors of a request, or on a hang of its workload. */
  private static boolean isReported(Fault.Hang failure, List<ThresholdResult> results) {
    return results.stream()
        .filter(each -> each.state() == State.FAILED)
        .flatMap(each -> each.faults().stream())
        .anyMatch(
            fault ->
                switch (fault) {
                  case Fault.StepFailed it -> isWithin(it.place(), failure.place());
                  case Fault.IterationsFailed it -> isWithin(it.place(), failure.place());
                  case Fault.Hang it -> it.workload().equals(failure.workload());
                  default -> false;
                });
  }

  private static boolean isWithin(Fault.Place part, Fault.Place whole) {
    return whole.step().isEmpty() ? part.scenario().equals(whole.scenario()) : part.equals(whole);
  }

  /** Less than a stall's length may be left at either end, since that would not be lasting. */
  private boolean isLifted(LastingFailure failure, Measurements run) {
    Fault.Hang hang = failure.hang();
    double end = run.periods().end(run.plan().schedule(hang.workload()));
    return !Default.NO_SUCCESS
        .lifts(plan, Selection.errors(hang.place().scenario(), hang.place().step()))
        .at(failure.firstStart() + StallDetector.MIN_SECONDS - 1)
        .at(Math.round(end) - StallDetector.MIN_SECONDS + 1)
        .isEmpty();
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
    Metric errors = Selection.errors(hang.place().scenario(), hang.place().step());
    Threshold threshold = Default.NO_SUCCESS.on(errors).from(hang.since());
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
    return new Breach(threshold, result);
  }

  /**
   * Tells whether the defaults held in the {@link LastSeconds}. A slowdown cannot be judged on
   * them, so the plan's thresholds on time stand in for it.
   */
  boolean heldAtEnd(Measurements run) {
    boolean limitsTime = ON_TIME.stream().anyMatch(kind -> !Coverage.of(plan, kind).isEmpty());
    return rules.stream()
        .filter(rule -> !(limitsTime && rule.threshold.metric().kind() == Kind.SLOWDOWN))
        .allMatch(rule -> rule.evaluator.heldAtEnd(run));
  }
}
