package io.orcastrike.core.internal.verdict;

import static io.orcastrike.core.internal.verdict.Measurements.MIN_CASES;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.result.Stats;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the seconds in which a service had not recovered: those with slow or failed requests, in a
 * window that breaks a threshold on times or errors, and those in which a stall ended.
 *
 * <p>Used by one thread at a time.
 */
final class TroubleFinder {
  /** The seconds of a window. Those without a request do not count, since users may all pause. */
  static final int WINDOW = 5;

  /** By how many standard deviations bad cases must exceed those that the service always has. */
  private static final double BEYOND_CHANCE = 3;

  private final Plan plan;
  private final int firstStart;
  private final boolean isBestCase;
  private final List<Threshold> limits;
  private final Map<List<Object>, Watch> watches = new HashMap<>();
  private final StallDetector stalls = new StallDetector();

  /**
   * Slow or failed requests that ended in a second.
   *
   * @param affected what must succeed again
   * @param began the second in which the longest of them began
   */
  record Trouble(Set<Selector> affected, int began, boolean isOfErrors) {}

  /**
   * Creates a finder for the run as it was measured, or for its best case.
   *
   * @param firstStart the second of the first disruption, until which the service is undisturbed
   */
  TroubleFinder(Plan plan, int firstStart, boolean isBestCase) {
    this.plan = plan;
    this.firstStart = firstStart;
    this.isBestCase = isBestCase;
    this.limits =
        plan.thresholds().stream()
            .filter(it -> Set.of(Kind.LATENCY, Kind.ERROR_RATE).contains(it.metric().kind()))
            .toList();
  }

  /** Returns the trouble of a second. Call once for each, in order. */
  List<Trouble> add(LoadPeriods periods, GeneratorLag lag) {
    Second second = lag.second();
    List<Trouble> found = new ArrayList<>();
    for (Watch watch : watches(second)) {
      if (watch.add(sample(watch.criterion.reader(), watch.criterion.of(), periods, lag), second)) {
        found.add(trouble(watch.criterion, second));
      }
    }
    for (SeriesCount stalled : stalls.add(periods, lag.all())) {
      found.add(new Trouble(Set.of(Selector.ALL), second.start(stalled.maxMicros()), false));
    }
    return found;
  }

  /** Tells whether some requests failed in a second, and none succeeded. */
  boolean onlyFailed(Selector of, LoadPeriods periods, GeneratorLag lag) {
    return lag.second().select(of).succeeded() == 0
        && sample(new ShareReader.Errors(of, false), of, periods, lag).badCases > 0;
  }

  private Sample sample(MetricReader reader, Selector of, LoadPeriods periods, GeneratorLag lag) {
    Sample measured = reader.sample(periods.plan(), lag.second());
    return new Sample()
        .addCounts(isBestCase ? lag.bestCase(reader, of, List.of(), measured) : measured);
  }

  /** Returns the plan's thresholds, and the defaults on errors that it does not loosen. */
  private List<Watch> watches(Second second) {
    Set<Watch> all = new HashSet<>();
    for (Threshold limit : limits) {
      Selector of = Inspection.selector(limit.metric());
      if (of.scope() == Selector.Scope.EACH_REQUEST) {
        second.select(new Selector(of.scenario(), Optional.empty())).requests().stream()
            .map(Stats::name)
            .filter(name -> !Inspection.exempted(limit.metric()).contains(name))
            .forEach(name -> all.add(watch(limit, request(of.scenario(), name))));
      } else if (!mayIncludePauses(of, second)) {
        all.add(watch(limit, of));
      }
    }
    for (Stats scenario : second.measured().children()) {
      List<Predicate<String>> allowed =
          limits.stream()
              .filter(it -> it.metric().kind() == Kind.ERROR_RATE && ErrorLimits.isTolerant(it))
              .map(Threshold::metric)
              .filter(metric -> Inspection.selector(metric).covers(scenario.name()))
              .map(metric -> Selection.names(metric, scenario))
              .toList();
      Optional<String> name = Optional.of(scenario.name());
      if (allowed.isEmpty()) {
        Threshold limit = Metric.errorRate().atMost(ErrorLimits.MAX_ERRORS);
        all.add(watch(limit, new Selector(name, Optional.empty())));
      }
      for (Stats each : scenario.requests()) {
        if (allowed.stream().noneMatch(names -> names.test(each.name()))) {
          Threshold limit = Metric.errorRate().atMost(DefaultThresholds.MAX_ERRORS_OF_NAME);
          all.add(watch(limit, request(name, each.name())));
        }
      }
    }
    return List.copyOf(all);
  }

  /** A journey with pauses ends long after the request that slowed it down. */
  private static boolean mayIncludePauses(Selector of, Second second) {
    return (of.scope() == Selector.Scope.ITERATIONS || second.select(of).kind() == Stats.Kind.GROUP)
        && second.whole().counts().stream()
            .anyMatch(each -> of.covers(each.key().scenario()) && each.pausedMicros() > 0);
  }

  private Watch watch(Threshold limit, Selector of) {
    return watches.computeIfAbsent(
        List.of(limit, of),
        first -> new Watch(new Criterion(limit, of, ThresholdTracker.readerOf(limit, of))));
  }

  private static Selector request(Optional<String> scenario, String name) {
    return new Selector(scenario, Selector.Scope.EACH_REQUEST, Optional.of(name));
  }

  private Trouble trouble(Criterion broken, Second second) {
    boolean isOfErrors = broken.threshold().metric().kind() == Kind.ERROR_RATE;
    Set<Selector> affected = new HashSet<>(Set.of(broken.of()));
    if (isOfErrors && broken.of().step().isEmpty()) {
      for (Stats scenario : second.measured().children()) {
        scenario.requests().stream()
            .filter(each -> each.failed() > 0 && broken.of().covers(scenario.name()))
            .filter(each -> !ErrorLimits.mayAlwaysFail(plan, scenario.name(), each.name()))
            .forEach(each -> affected.add(request(Optional.of(scenario.name()), each.name())));
      }
    }
    Stats calls = second.select(broken.of());
    Stats bad = isOfErrors ? calls : calls.includingFailures();
    long longest = (isOfErrors ? bad.failureTimesMicros() : bad.timesMicros()).max().orElse(0);
    return new Trouble(affected, second.start(longest), isOfErrors);
  }

  /** A threshold with its latest window. */
  private final class Watch {
    final Criterion criterion;
    private final Deque<Sample> window = new ArrayDeque<>();
    private final Sample undisturbed = new Sample();

    Watch(Criterion criterion) {
      this.criterion = criterion;
    }

    /** Adds the counts of a second, and tells whether it had trouble. */
    boolean add(Sample sample, Second second) {
      if (sample.total == 0 || !criterion.covers(second.number())) {
        return false;
      }
      // A service that always has a few bad cases is not still down because of a lone one.
      boolean isLone =
          undisturbed.badCases > 0
              && sample.badCases < 2
              && (window.isEmpty() || window.getLast().badCases == 0);
      if (window.size() == WINDOW) {
        window.removeFirst();
      }
      window.addLast(sample);
      if (second.number() < firstStart) {
        undisturbed.addCounts(sample);
        return false;
      }
      Sample sum = window.stream().reduce(new Sample(), Sample::addCounts);
      return !isLone
          && isUnusual(sample)
          && isUnusual(sum)
          && criterion.failsOnCounts(sum, MIN_CASES);
    }

    /** A service that is just within a limit breaks it in some windows, by chance. */
    private boolean isUnusual(Sample sample) {
      // More than half would be a failure of its own, and must not hide this one.
      double share = Math.min(0.5, undisturbed.badCases / Math.max(1, undisturbed.total));
      double usual = share * sample.total;
      return sample.badCases > usual + BEYOND_CHANCE * Math.sqrt(usual * (1 - share))
          || sample.badCases >= sample.total;
    }
  }
}
