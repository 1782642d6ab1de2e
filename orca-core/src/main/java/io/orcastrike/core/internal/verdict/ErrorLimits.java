package io.orcastrike.core.internal.verdict;

import static java.util.stream.Collectors.toSet;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The plan's {@code errorRate} thresholds on one scenario: when they judge it, and which of its
 * errors they speak of. The requests without a name count as one request, whose name is empty.
 *
 * <p>Immutable.
 */
final class ErrorLimits {
  /**
   * The share of a scenario's requests, iterations or connections, or of a check, that may fail.
   */
  static final double MAX_ERRORS = 0.05;

  /** The share of their time that users may lose to failures by default. */
  static final double MAX_FAILED_TIME = 0.2;

  /**
   * A request that failed more often than this needs a warning, unless a threshold allows as much.
   */
  private static final double MAX_QUIET_SHARE = 0.5;

  private final Stats scenario;
  private final List<Limit> limits;

  /** A threshold, and the names of the requests and groups that it covers. */
  private record Limit(Threshold threshold, Predicate<String> names) {
    Selector of() {
      return Inspection.selector(threshold.metric());
    }

    boolean namesStep() {
      return of().step().isPresent();
    }

    boolean isTolerant() {
      return ErrorLimits.isTolerant(threshold);
    }

    /**
     * A threshold that is no looser than the default, and judges the whole run, replaces nothing.
     */
    boolean isStrict() {
      return threshold.bound() <= MAX_ERRORS && !Selection.hasPeriod(threshold);
    }

    /** The step may fail at other times, and the threshold itself judges it within its time. */
    boolean isOnStepForATime() {
      return namesStep() && Selection.hasPeriod(threshold);
    }

    boolean allowsErrors() {
      return isTolerant() || isOnStepForATime();
    }

    double acceptedShare() {
      if (isOnStepForATime()) {
        return 1;
      }
      return isTolerant() ? Math.max(MAX_QUIET_SHARE, threshold.bound()) : MAX_ERRORS;
    }
  }

  /**
   * What is left of a scenario without some of its requests.
   *
   * @param without the names of the requests that are left out, and had failures
   * @param failedSeconds the time that the remaining failures took
   */
  record Rest(List<String> without, long failed, long count, double failedSeconds) {}

  /** Takes the figures of a scenario, in the whole run or in one workload. */
  ErrorLimits(Measurements run, Stats scenario) {
    this.scenario = scenario;
    this.limits =
        run.limits(Threshold.Kind.ERROR_RATE, scenario.name())
            .map(each -> new Limit(each, Selection.names(each.metric(), scenario)))
            .toList();
  }

  /** Tells whether a threshold allows errors. One that aborts the run is only a safety stop. */
  static boolean isTolerant(Threshold threshold) {
    return threshold.bound() > MAX_ERRORS && !threshold.aborts();
  }

  /** Tells whether the plan allows all errors of a request, or else of a scenario, by its name. */
  static boolean mayAlwaysFail(Plan plan, String scenario, String request) {
    Metric.ErrorRate errors = Metric.errorRate().scenario(scenario);
    return (request.isEmpty()
            ? Stream.of(errors, errors.iterations())
            : Stream.of(errors.step(request), Metric.errorRate().step(request)))
        .anyMatch(metric -> plan.thresholds().contains(metric.atMost(1)));
  }

  /** Returns the times in which the errors of the scenario as a whole are judged. */
  Set<JudgedTime> times() {
    return JudgedTime.of(limits.stream().filter(each -> !each.namesStep()).map(Limit::threshold));
  }

  /**
   * Tells whether a threshold counts the failures of a step. One on iterations misses those that
   * the test catches, and one on all requests hardly notices a poll that times out after many of
   * them.
   */
  boolean cover(String name) {
    Stats step = scenario.step(name);
    return step.kind() == Stats.Kind.PHASE
        || covering(name)
            .anyMatch(
                each ->
                    switch (each.of().scope()) {
                      case REQUESTS, EACH_REQUEST -> !isGroup(step);
                      case ITERATIONS -> scenario.iterations().failed() >= scenario.failed();
                      case STEP -> true;
                    });
  }

  /** Returns the times in which the errors of a request are judged. */
  Set<JudgedTime> times(String request) {
    return JudgedTime.of(covering(request).map(Limit::threshold));
  }

  /** Tells whether a threshold allows a request to fail, or judges its own share of errors. */
  boolean replaceDefaultOf(String request) {
    return covering(request)
        .filter(each -> !each.isStrict())
        .anyMatch(
            each ->
                each.allowsErrors()
                    || each.of().scope() == Selector.Scope.EACH_REQUEST
                    || each.of().step().filter(request::equals).isPresent());
  }

  /**
   * Returns the times in which the thresholds that name a step judge it, unless those are the whole
   * run.
   */
  Stream<JudgedTime> timesOfSteps() {
    return limits.stream().filter(Limit::isOnStepForATime).map(it -> JudgedTime.of(it.threshold));
  }

  /** Leaves out the requests that may fail in a time. */
  Rest withoutAllowed(JudgedTime time) {
    return without(
        it ->
            it.isTolerant()
                || (it.isOnStepForATime() && !JudgedTime.of(it.threshold).equals(time)));
  }

  /**
   * Leaves out the requests that may fail, or whose scenario has a threshold that is not strict.
   */
  Rest withoutLimited() {
    return without(each -> each.allowsErrors() || !(each.namesStep() || each.isStrict()));
  }

  /** Tells whether a threshold speaks of failed iterations, or allows the errors that end them. */
  boolean speakOfIterations() {
    return limits.stream()
        .anyMatch(it -> it.allowsErrors() || it.of().scope() == Selector.Scope.ITERATIONS);
  }

  /** Returns the names of the requests that {@link #isSurprise} selects. */
  Set<String> surprises() {
    return requests().filter(this::isSurprise).map(Stats::name).collect(toSet());
  }

  /**
   * Tells whether a request has a threshold, and failed more often than any of its thresholds
   * allows.
   */
  boolean isSurprise(Stats request) {
    return request.failed() >= Measurements.MIN_CASES
        && covering(request.name()).mapToDouble(Limit::acceptedShare).max().stream()
            .anyMatch(share -> request.failed() > share * calls(request));
  }

  /** A failure between two requests has no successes to be compared with but the iterations. */
  private long calls(Stats request) {
    return Math.max(request.count(), request.name().isEmpty() ? scenario.iterations().count() : 0);
  }

  private Rest without(Predicate<Limit> selected) {
    Predicate<String> isLeftOut = name -> covering(name).anyMatch(selected);
    List<Stats> rest = requests().filter(each -> !isLeftOut.test(each.name())).toList();
    List<Stats> failing =
        Stream.concat(requests(), groups())
            .filter(each -> ownFailures(each) > 0 && isLeftOut.test(each.name()))
            .toList();
    // A group that fails by itself, as a poll does when it times out, is an unnamed failure.
    long ofGroups =
        Math.min(
            failing.stream().filter(ErrorLimits::isGroup).mapToLong(ErrorLimits::ownFailures).sum(),
            rest.stream().filter(each -> each.name().isEmpty()).mapToLong(Stats::failed).sum());
    return new Rest(
        failing.stream().map(Stats::name).distinct().toList(),
        rest.stream().mapToLong(Stats::failed).sum() - ofGroups,
        rest.stream().mapToLong(Stats::count).sum() - ofGroups,
        rest.stream().mapToDouble(each -> each.failureTimesMicros().sum() / 1e6).sum());
  }

  private static long ownFailures(Stats step) {
    return step.failed()
        - step.children().stream()
            .filter(each -> each.kind() != Stats.Kind.PHASE)
            .mapToLong(Stats::failed)
            .sum();
  }

  private static boolean isGroup(Stats step) {
    return step.kind() == Stats.Kind.GROUP;
  }

  private Stream<Stats> groups() {
    return StatsData.nodes(scenario).filter(ErrorLimits::isGroup);
  }

  private Stream<Stats> requests() {
    return Stream.concat(
        scenario.requests().stream(),
        scenario.children().stream().filter(each -> each.kind() == Stats.Kind.UNNAMED));
  }

  private Stream<Limit> covering(String name) {
    return limits.stream().filter(each -> each.names.test(name));
  }
}
