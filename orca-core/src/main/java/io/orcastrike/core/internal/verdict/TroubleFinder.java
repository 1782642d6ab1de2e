package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.internal.LeakNames;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Stats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the seconds in which a service had not recovered: those with bad cases, in a window that
 * breaks a threshold which {@linkplain Inspection#definesRecovery defines the recovery}, and those
 * in which a stall ended.
 *
 * <p>Used by one thread at a time.
 */
final class TroubleFinder {
  static final Criterion ANY_REQUEST = successOf(Selector.ALL);

  private final Plan plan;
  private final int firstStart;
  private final boolean isBestCase;
  private final List<Threshold> limits;

  /**
   * Those on times and errors that apply during a disruption. They cannot judge a request that
   * begins in the excused period and ends after it, so such a request must delay the recovery.
   */
  private final List<Threshold> ofPeriods;

  private final Map<Object, TroubleWatch> watches = new HashMap<>();
  private final StallDetector stalls = new StallDetector();

  /**
   * Bad cases that ended in a second.
   *
   * @param affected what must succeed again
   * @param began the second in which the longest of them began
   */
  record Trouble(Criterion broken, Set<Criterion> affected, int began) {
    Metric metric() {
      return broken.threshold().metric();
    }
  }

  /** How some requests, checks or values fared in a second. */
  enum Outcome {
    /** At least one was good. */
    SUCCEEDED,
    /** There were only bad ones. */
    FAILED,
    NONE
  }

  /**
   * Creates a finder for the run as it was measured, or for its best case.
   *
   * @param firstStart the second of the first disruption, until which the service is undisturbed
   */
  TroubleFinder(RunPlan run, int firstStart, boolean isBestCase) {
    this.plan = run.plan();
    this.firstStart = firstStart;
    this.isBestCase = isBestCase;
    this.limits =
        plan.thresholds().stream()
            .filter(Inspection::definesRecovery)
            .filter(it -> it.metric().subject().filter(LeakNames.METRICS::contains).isEmpty())
            .toList();
    this.ofPeriods =
        run.thresholds().stream()
            .filter(it -> it.during().isPresent())
            .filter(it -> Set.of(Kind.LATENCY, Kind.ERROR_RATE).contains(it.metric().kind()))
            .toList();
  }

  /** Returns the trouble of a second. Call once for each, in order. */
  List<Trouble> add(LoadPeriods periods, GeneratorLag lag) {
    Second second = lag.second();
    Set<TroubleWatch> all = new LinkedHashSet<>();
    addPlanned(all, limits, second);
    addDefaults(all, second);
    addPlanned(all, ofPeriods, second);
    List<Trouble> found = new ArrayList<>();
    for (TroubleWatch watch : all) {
      if (watch.add(second.number(), sample(watch.criterion(), periods, lag))) {
        found.add(trouble(watch, second));
      }
    }
    for (SeriesCount stalled : stalls.add(periods, lag.all())) {
      Threshold none = Metric.stalledTime(stalled.key().workload()).atMost(0);
      found.add(
          new Trouble(
              new Criterion(none, Selector.ALL, ANY_REQUEST.reader()),
              Set.of(ANY_REQUEST),
              second.start(stalled.maxMicros())));
    }
    return found;
  }

  Outcome outcome(Criterion of, LoadPeriods periods, GeneratorLag lag) {
    Sample sample = sample(of, periods, lag);
    if (sample.total > sample.badCases) {
      return Outcome.SUCCEEDED;
    }
    return sample.badCases > 0 ? Outcome.FAILED : Outcome.NONE;
  }

  /** Returns what is failing now, and the second since which each has. */
  Map<Criterion, Integer> failing() {
    Map<Criterion, Integer> since = new HashMap<>();
    for (TroubleWatch each : watches.values()) {
      each.failingSince().ifPresent(second -> since.put(each.criterion(), second));
    }
    return since;
  }

  private Sample sample(Criterion of, LoadPeriods periods, GeneratorLag lag) {
    Sample measured = of.reader().sample(periods.plan(), lag.second());
    return new Sample()
        .addCounts(
            isBestCase
                ? lag.bestCase(of.reader(), of.of(), periods.plan().schedules(), measured)
                : measured);
  }

  private void addPlanned(Set<TroubleWatch> all, List<Threshold> planned, Second second) {
    for (Threshold limit : planned) {
      Selector of = Inspection.selector(limit.metric());
      if (of.scope() == Selector.Scope.EACH_REQUEST) {
        second.select(new Selector(of.scenario(), Optional.empty())).requests().stream()
            .map(Stats::name)
            .filter(name -> !Inspection.exempted(limit.metric()).contains(name))
            .forEach(name -> all.add(watch(limit, Selection.request(of.scenario(), name))));
      } else if (!mayIncludePauses(of, second)) {
        all.add(watch(limit, of));
      }
    }
  }

  /** Adds those on errors and checks. A leak is never excused, so it is no trouble. */
  private void addDefaults(Set<TroubleWatch> all, Second second) {
    for (Stats scenario : second.measured().children()) {
      Metric errors = Metric.errorRate().scenario(scenario.name());
      all.add(watch(errors, () -> Default.FAILURES.onScenario(plan, errors)));
      for (Stats each : scenario.requests()) {
        Step step = Step.request(scenario.name(), each.name());
        all.add(watch(step, () -> Default.FAILURES_OF_NAME.onRequest(plan, step, second.whole())));
      }
    }
    for (CheckResult check : second.counts().checks()) {
      if (!check.name().equals(LeakNames.CHECK)) {
        all.add(watch(check.name(), () -> Default.onCheck(plan, check.name())));
      }
    }
  }

  /** A journey with pauses ends long after the request that slowed it down. */
  private static boolean mayIncludePauses(Selector of, Second second) {
    return (of.scope() == Selector.Scope.ITERATIONS || second.select(of).kind() == Stats.Kind.GROUP)
        && second.whole().counts().stream()
            .anyMatch(each -> of.covers(each.key().scenario()) && each.pausedMicros() > 0);
  }

  private TroubleWatch watch(Threshold limit, Selector of) {
    return watch(
        List.of(limit, of), () -> new Criterion(limit, of, ThresholdTracker.readerOf(limit, of)));
  }

  private TroubleWatch watch(Object key, Supplier<Criterion> criterion) {
    return watches.computeIfAbsent(key, _ -> newWatch(criterion.get()));
  }

  /** A limit on an excused period is one on that much time, whatever was usual before it. */
  private TroubleWatch newWatch(Criterion criterion) {
    Optional<Metric> recovery = criterion.threshold().during().map(Metric::recovery);
    return plan.thresholds().stream()
        .filter(each -> recovery.equals(Optional.of(each.metric())))
        .findFirst()
        .map(each -> Math.toIntExact(Inspection.limit(each).toSeconds()))
        .map(period -> new TroubleWatch(criterion, criterion.windowSeconds().orElse(period), 0))
        .orElseGet(() -> new TroubleWatch(criterion, TroubleWatch.WINDOW, firstStart));
  }

  private static Criterion successOf(Selector calls) {
    return new Criterion(Metric.errorRate().atMost(0), calls, new ShareReader.Errors(calls, true));
  }

  private Trouble trouble(TroubleWatch watch, Second second) {
    Criterion broken = watch.criterion();
    Stats calls = second.select(broken.of());
    Set<Criterion> affected = new HashSet<>(Set.of(successOf(broken.of())));
    return switch (broken.threshold().metric().kind()) {
      case ERROR_RATE -> {
        if (broken.of().step().isEmpty()) {
          addFailedRequests(affected, broken.of(), second);
        }
        yield new Trouble(
            broken, affected, second.start(calls.failureTimesMicros().max().orElse(0)));
      }
      case LATENCY ->
          new Trouble(
              broken,
              affected,
              second.start(calls.includingFailures().timesMicros().max().orElse(0)));
      // If there are no good cases to wait for, any success shows that the service is back.
      default ->
          new Trouble(broken, watch.hadGoodCase() ? Set.of(broken) : affected, second.number());
    };
  }

  private void addFailedRequests(Set<Criterion> affected, Selector of, Second second) {
    for (Stats scenario : second.measured().children()) {
      scenario.requests().stream()
          .filter(each -> each.failed() > 0 && of.covers(scenario.name()))
          .filter(each -> !Default.mayAlwaysFail(plan, scenario.name(), each.name()))
          .map(each -> successOf(Selection.request(Optional.of(scenario.name()), each.name())))
          .forEach(affected::add);
    }
  }
}
