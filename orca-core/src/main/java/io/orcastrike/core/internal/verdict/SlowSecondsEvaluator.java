package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Judges a limit on time by the seconds in which most users waited beyond it, as well as by count.
 * Arrivals keep coming while a service is slow, but users do not, so a count of their requests
 * misses what a count of arrivals would show.
 *
 * <p>Used by one thread at a time.
 */
final class SlowSecondsEvaluator implements ThresholdEvaluator {
  private final Threshold threshold;
  private final Selector of;
  private final ThresholdEvaluator byCount;
  private final Map<String, Integer> firstSuccesses;
  private final Map<Part, RequestsUnderWay> parts = new LinkedHashMap<>();

  /** What was found when the run had to end. More seconds must not take it back. */
  private List<Finding> aborting = List.of();

  /** The covered requests of a workload, or those of them that have one name. */
  private record Part(String workload, Optional<String> name) {}

  /** A part that broke the limit as measured. */
  private record Finding(Part part, SlowTime waits, State state) {}

  /**
   * Extends the evaluator of a threshold.
   *
   * @param firstSuccesses for each request name, the second in which it first succeeded
   */
  SlowSecondsEvaluator(
      Threshold threshold, ThresholdEvaluator byCount, Map<String, Integer> firstSuccesses) {
    this.threshold = threshold;
    this.of = Inspection.selector(threshold.metric());
    this.byCount = byCount;
    this.firstSuccesses = firstSuccesses;
  }

  /** One slow request breaks a maximum, so its count misses nothing. */
  static boolean judge(Threshold threshold) {
    return threshold.metric().kind() == Threshold.Kind.LATENCY
        && !Inspection.isByCount(threshold)
        && SlowTime.allowance(threshold) > 0;
  }

  @Override
  public void add(LoadPeriods periods, GeneratorLag lag) {
    byCount.add(periods, lag);
    Second second = lag.second();
    for (SeriesCount series : second.counts().counts()) {
      SeriesKey key = series.key();
      if (!periods.plan().schedule(key.workload()).hasArrivals() && isCovered(key, second)) {
        add(series, periods, lag);
      }
    }
    if (threshold.aborts() && aborting.isEmpty()) {
      aborting = findings(periods).stream().filter(it -> it.state == State.FAILED).toList();
    }
  }

  /** If a group has a request of its own name, a threshold on that name is on the group. */
  private boolean isCovered(SeriesKey key, Second second) {
    return key.kind() == SeriesKey.Kind.REQUEST
        && of.covers(key.scenario())
        && !of.step().equals(Optional.of(key.parent()))
        && Selection.covers(threshold, key.step(), second.counts());
  }

  /** As in a count, only a request that ends in the threshold's period can be too slow. */
  private void add(SeriesCount series, LoadPeriods periods, GeneratorLag lag) {
    Second second = lag.second();
    SeriesKey key = series.key();
    long limit = Math.round(threshold.bound() * 1e3) + 1;
    boolean hasSlow =
        series.maxMicros() >= limit
            && !key.warmUp()
            && Selection.includes(threshold, second.number());
    int warmFrom = hasSlow ? firstSuccesses.getOrDefault(key.step(), second.end()) : second.end();
    int from = Math.max(second.start(series.maxMicros()), second.end() - RequestsUnderWay.SECONDS);
    Distribution times =
        hasSlow || from < second.number() ? second.counts().timesOf(key) : Distribution.EMPTY;
    Distribution best = hasSlow ? lag.shortened(of, times) : times;

    List<RequestsUnderWay> all = new ArrayList<>(List.of(part(key, Optional.empty())));
    if (of.scope() == Selector.Scope.EACH_REQUEST) {
      all.add(part(key, Optional.of(key.step())));
    }
    long slowCalls = series.maxMicros() < limit ? 0 : second.counts().timesOf(key).countFrom(limit);
    all.forEach(it -> it.addCalls(key.step(), series.count(), slowCalls, second.number(), periods));
    for (int at = from; at <= second.number(); at++) {
      long lasted = (second.number() - at) * 1_000_000L - 500_000;
      long underWay = lasted < 0 ? series.count() : times.countFrom(lasted);
      long slow = at < warmFrom ? 0 : times.countFrom(Math.max(lasted, limit));
      long slowAtBest = slow == 0 ? 0 : best.countFrom(Math.max(lasted, limit));
      for (RequestsUnderWay each : all) {
        each.add(at, key.step(), underWay, slow, slowAtBest);
      }
    }
  }

  private RequestsUnderWay part(SeriesKey key, Optional<String> name) {
    return parts.computeIfAbsent(
        new Part(key.workload(), name), part -> new RequestsUnderWay(threshold, part.workload));
  }

  /** Returns the parts that broke the limit. A name that did so by itself says more than all. */
  private List<Finding> findings(LoadPeriods periods) {
    List<Finding> found = new ArrayList<>(aborting);
    parts.forEach(
        (part, requests) -> {
          double load = periods.seconds(List.of(periods.plan().schedule(part.workload)), threshold);
          SlowTime waits = requests.waits(periods, false);
          if (waits.breakLimit(load)) {
            boolean failsAtBest = requests.waits(periods, true).breakLimit(load);
            found.add(new Finding(part, waits, ThresholdEvaluator.state(true, failsAtBest)));
          }
        });
    found.sort(Comparator.comparing(Finding::state).thenComparing(it -> it.part.name.isEmpty()));
    return found;
  }

  @Override
  public Optional<Threshold> abortDemanded() {
    return aborting.isEmpty() ? byCount.abortDemanded() : Optional.of(threshold);
  }

  @Override
  public ThresholdResult result(Measurements run, long missing, FailurePeriods periods) {
    ThresholdResult counted = byCount.result(run, missing, periods);
    List<Finding> found = counted.state() == State.FAILED ? List.of() : findings(run.periods());
    if (found.isEmpty()) {
      return counted;
    }
    if (counted.requests().isEmpty()) {
      return with(counted, found.getFirst(), periods);
    }
    Map<String, Finding> byName = new HashMap<>();
    found.stream()
        .filter(it -> it.part.name.isPresent() || it.equals(found.getFirst()))
        .forEach(it -> byName.putIfAbsent(it.waits.longest().names().getFirst(), it));
    return EachRequestEvaluator.worst(
        threshold,
        counted.requests().stream()
            .map(
                each ->
                    each.step().map(byName::get).map(it -> with(each, it, periods)).orElse(each)),
        periods);
  }

  /** The figure stays that of the requests. */
  private ThresholdResult with(ThresholdResult counted, Finding found, FailurePeriods periods) {
    if (found.state == counted.state()) {
      return counted;
    }
    SlowTime.Wait longest = found.waits.longest();
    Fault waited =
        new Fault.UsersWaited(
            found.part.workload,
            longest.names().stream().filter(name -> !name.isEmpty()).toList(),
            Inspection.limit(threshold),
            Duration.ofSeconds(longest.from()),
            Duration.ofSeconds(longest.until()));
    Stretch stretch = new Stretch(longest.from(), longest.until());
    return ThresholdResultData.toBuilder(counted)
        .state(found.state)
        .bestCase(OptionalDouble.empty())
        .remark(Optional.empty())
        .faults(List.of(waited))
        .period(periods.of(stretch, true, found.waits.starts()))
        .build();
  }

  @Override
  public boolean heldAtEnd(Measurements run) {
    int last = LastSeconds.start(run.periods());
    return byCount.heldAtEnd(run)
        && findings(run.periods()).stream().allMatch(it -> it.waits.end() <= last);
  }
}
