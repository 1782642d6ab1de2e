package io.orcastrike.core.internal.verdict;

import static java.util.stream.Collectors.toMap;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.RedirectStreak;
import io.orcastrike.core.internal.metrics.RedirectStreak.Request;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The default threshold on a request that is only redirected to one page, since its sessions have
 * expired or its logins were refused. Its times are then those of a quick login form.
 */
record ExpiredSessions(Measurements run) {
  private static final long SECOND = 1_000_000;

  private static final Comparator<RedirectStreak> MOST_CALLS_FIRST =
      Comparator.comparingLong((RedirectStreak each) -> -each.calls())
          .thenComparing(each -> each.request().name())
          .thenComparing(each -> each.request().scenario())
          .thenComparing(each -> each.request().workload());

  /** Returns a failure for each such request, the one with the most calls first. */
  List<ThresholdResult> breaches(FailurePeriods periods) {
    return run.drones().stream()
        .flatMap(drone -> drone.last().streaks().stream())
        .collect(toMap(RedirectStreak::request, each -> each, RedirectStreak::and))
        .values()
        .stream()
        .filter(each -> !each.path().equals(Stats.OTHER))
        .filter(each -> isLockedOut(each) || (each.wasServed() && hasLasted(each)))
        .filter(each -> !RedirectEvaluator.isPlanned(run, each.request().name()))
        .filter(each -> run.drones().stream().noneMatch(it -> it.isServed(each.request())))
        .sorted(MOST_CALLS_FIRST)
        .flatMap(each -> fault(each).map(fault -> failure(each, fault, periods)))
        .toList();
  }

  private boolean isLockedOut(RedirectStreak streak) {
    return streak.isLockedOut()
        && streak.calls() >= run.minCases(Metric.count().scenario(streak.request().scenario()));
  }

  /**
   * Users who log in and out have shorter streaks all the time, and may all log out after the load.
   */
  private boolean hasLasted(RedirectStreak streak) {
    long end = Math.min(streak.toMicros(), Math.round(loadEnd(streak) * SECOND));
    long length = end - streak.fromMicros();
    return streak.calls() >= Measurements.MIN_CASES
        && length
            >= Math.max(StallDetector.MIN_SECONDS * SECOND, 2 * streak.longestEarlierMicros());
  }

  private double loadEnd(RedirectStreak streak) {
    return run.periods().end(run.plan().schedule(streak.request().workload()));
  }

  /** Returns the calls that ended at the streak's path; nothing if none of them was measured. */
  private Stream<Fault> fault(RedirectStreak streak) {
    Request request = streak.request();
    Fault.Place place = run.place(request.scenario(), request.name());
    return run.whole().redirects(run.measured()).stream()
        .filter(it -> it.scenario().equals(place.scenario()) && it.request().equals(place.step()))
        .flatMap(
            all ->
                all.destinations().stream()
                    .filter(to -> to.path().equals(streak.path()))
                    .map(
                        to ->
                            streak.isLockedOut()
                                ? new Fault.LoginRefused(place, to.path(), to.count())
                                : new Fault.RequestsRedirected(
                                    place, to.path(), to.count(), all.succeeded())));
  }

  private ThresholdResult failure(RedirectStreak streak, Fault fault, FailurePeriods periods) {
    String name = streak.request().name();
    int from = streak.isLockedOut() ? 0 : (int) Math.ceilDiv(streak.fromMicros(), SECOND);
    Threshold threshold =
        Default.REDIRECTS.on(Metric.redirected(name)).from(Duration.ofSeconds(from));
    return ThresholdResultData.builder(threshold, Origin.DEFAULT, State.FAILED)
        .step(name)
        .observed(1)
        .period(periods.of(new Stretch(from, (int) Math.ceil(loadEnd(streak))), false))
        .faults(List.of(fault))
        .build();
  }
}
