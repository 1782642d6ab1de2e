package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Stats;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the trouble of a service that the plan's thresholds do not see. */
record UnjudgedTrouble(Measurements run) {
  /** A request that failed more often needs a warning, unless a threshold allows as much. */
  private static final double MAX_QUIET_SHARE = 0.5;

  /** Returns the failures of a run that passed which no threshold of the plan accounts for. */
  List<Fault> failures() {
    Stream<Fault> checks =
        run.whole().checks().stream()
            .filter(check -> check.failed() > 0)
            .map(CheckResult::name)
            .distinct()
            .filter(name -> Default.CHECKS.lifts(plan(), Metric.checkRate(name)).isEmpty())
            .map(name -> ThresholdFaults.ofCheck(run.withoutFailedRequests(name)));
    Stream<Fault> errors = run.measured().children().stream().flatMap(this::errors);
    Stream<Fault> connections =
        run.whole().connections().stream()
            .filter(this::isOverlooked)
            .map(ThresholdFaults::ofConnections);
    return ThresholdFaults.sorted(Stream.of(errors, checks, connections).flatMap(all -> all));
  }

  private Stream<Fault> errors(Stats scenario) {
    return new ThresholdFaults(run)
        .ofScenario(scenario.name())
        .filter(fault -> !isCounted(scenario, ThresholdFaults.stepOf(fault)));
  }

  /**
   * Tells whether a threshold counts the failures of a step. One on iterations misses those that
   * the test catches, and one on all requests can hold although most calls of one name fail.
   */
  private boolean isCounted(Stats scenario, String step) {
    Stats calls = scenario.step(step);
    double share = calls.failed() < Measurements.MIN_CASES ? 0 : calls.errorRate().orElse(0);
    boolean areCaught = scenario.iterations().failed() < scenario.failed();
    Coverage limits =
        Coverage.of(plan(), Threshold.Kind.ERROR_RATE)
            .of(Step.of(scenario, step), run.whole())
            .where(it -> share <= Math.max(MAX_QUIET_SHARE, it.bound()))
            .where(
                it ->
                    !areCaught
                        || Inspection.selector(it.metric()).scope() != Selector.Scope.ITERATIONS);
    int from = run.plan().measuredFrom();
    return calls.kind() == Stats.Kind.PHASE
        || (!limits.isEmpty()
            && run.whole().errors().stream()
                .filter(
                    it ->
                        it.key().scenario().equals(scenario.name()) && it.key().step().equals(step))
                .flatMap(it -> Stream.of(it.firstAt(), it.lastAt()))
                .noneMatch(at -> limits.at(Math.max(from, at.toSeconds())).isEmpty()));
  }

  /** A limit on all connections can hold although one scenario loses more. */
  private boolean isOverlooked(ConnectionResult of) {
    double share = (double) of.lost() / of.opened();
    Metric lost = Metric.lostConnections().scenario(of.scenario());
    return of.lost() >= Measurements.MIN_CASES
        && share > Default.LOST_CONNECTIONS.limit
        && Default.LOST_CONNECTIONS.lifts(plan(), lost).where(it -> share <= it.bound()).isEmpty();
  }

  /** Returns the requests that ran only in the warm-up, and broke a limit on time there. */
  List<Fault> slowInWarmUp(Stats warmUp) {
    Map<String, Fault> found = new TreeMap<>();
    for (Threshold limit : Coverage.of(plan(), Threshold.Kind.LATENCY).thresholds()) {
      Selector of = Inspection.selector(limit.metric());
      StatisticReader reader = new StatisticReader(limit, of);
      for (Stats request : of.scenario().map(warmUp::scenario).orElse(warmUp).requests()) {
        String name = request.name();

        if (run.select(Selection.request(of.scenario(), name)).count() == 0
            && Selection.covers(limit, name, run.whole())
            && reader
                .read(reader.sample(request), 0)
                .filter(it -> !limit.comparison().passes(it.value(), limit.bound()))
                .isPresent()) {
          Duration longest = request.includingFailures().max().orElseThrow();
          found.putIfAbsent(name, new Fault.SlowInWarmUp(name, longest, Inspection.limit(limit)));
        }
      }
    }
    return List.copyOf(found.values());
  }

  private Plan plan() {
    return run.plan().plan();
  }
}
