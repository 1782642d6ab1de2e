package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.verdict.HungRequests.LastingFailure;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Finds times in which a workload's requests were waiting and none finished. Waiting users send no
 * new requests, so a stall adds only a few slow calls and percentiles hardly show it. Only the time
 * of the load counts: after it, the last requests wait alone even if all others would succeed.
 *
 * <p>Used by one thread at a time.
 */
final class StallDetector {
  static final int MIN_SECONDS = 5;

  /** Shorter stalls than a warning needs still add up in {@link Metric#stalledTime}. */
  private static final int MIN_SECONDS_OF_SHARE = 2;

  /** A stall is this many times longer than p5 of its request; otherwise the call is just slow. */
  private static final int UNUSUAL = 10;

  /** A long poll is quick now and then, so a stall also exceeds the median by this factor. */
  private static final double LONGER_THAN_MOST = 1.5;

  /** One timeout at the end of a run does not show that the service is gone. */
  private static final int MIN_FAILURES_OF_HANG = 2;

  private static final Comparator<SeriesKey> BY_NAME =
      Comparator.comparing(SeriesKey::workload)
          .thenComparing(SeriesKey::scenario)
          .thenComparing(SeriesKey::step);

  private final Map<String, Integer> lastFinished = new HashMap<>();
  private final Map<String, Outage> outages = new TreeMap<>();
  private final Map<SeriesKey, Stall> longest = new TreeMap<>(BY_NAME);

  /** The measured seconds that each workload has spent in stalls. */
  private final Map<String, Double> stalledSeconds = new HashMap<>();

  /** What has happened to a workload since its last success. */
  private static final class Outage {
    final int from;
    final Map<SeriesKey, Stall> longest = new TreeMap<>(BY_NAME);
    long failures;

    Outage(int from) {
      this.from = from;
    }
  }

  /**
   * A time in which nothing finished, and a request that ran throughout it.
   *
   * @param seconds the whole seconds of the run that were silent
   * @param length with the silent parts of the seconds around them, rounded
   */
  private record Stall(SeriesKey request, int from, int seconds, long length) {
    /** Of equally long stalls, it takes the first. */
    static final BinaryOperator<Stall> LONGER =
        BinaryOperator.maxBy(
            Comparator.comparingInt(Stall::seconds).thenComparingLong(Stall::length));

    boolean isUnusual(MetricsAggregator whole) {
      Distribution usual =
          whole.times(
              request.step(),
              key ->
                  key.outcome() == IterationOutcome.SUCCEEDED
                      && key.isRequest()
                      && key.scenario().equals(request.scenario()));
      return seconds * 1e6 > UNUSUAL * usual.percentile(5).orElse(0)
          && length * 1e6 > LONGER_THAN_MOST * usual.percentile(50).orElse(0);
    }

    Fault.Place place(Measurements run) {
      return run.place(request.scenario(), request.step());
    }

    Fault.Stall toFault(Measurements run) {
      return new Fault.Stall(
          request.workload(), place(run), Duration.ofSeconds(from), Duration.ofSeconds(length));
    }
  }

  /** Adds a second, and returns the requests whose unusual stall ended in it, even if excused. */
  List<SeriesCount> add(LoadPeriods periods, GeneratorLag lag) {
    List<SeriesCount> stalled = new ArrayList<>();
    Map<String, Double> ended = new HashMap<>();
    Second second = lag.second();
    List<SeriesCount> finished =
        second.counts().counts().stream()
            .filter(series -> series.key().kind() == SeriesKey.Kind.REQUEST)
            .toList();
    for (SeriesCount series : finished) {
      SeriesKey key = series.key();
      Outage outage = outages.computeIfAbsent(key.workload(), _ -> new Outage(0));
      outage.failures += key.outcome() == IterationOutcome.FAILED ? series.count() : 0;
      Schedule workload = periods.plan().schedule(key.workload());
      int from =
          Math.max(lastFinished.getOrDefault(key.workload(), 0), second.start(series.maxMicros()));
      int until = (int) Math.min(second.number(), Math.rint(periods.end(workload)));
      if (until <= from || lag.explainsSilenceSince(from)) {
        continue;
      }
      // The request's own time tells the length, unless the end of the load cut the stall short.
      int most = until - from + (until == second.number() ? 1 : 0);
      long length = Math.clamp(Math.round(series.maxMicros() / 1e6), until - from, most);
      Stall stall = new Stall(key, from, until - from, length);
      boolean isUnusual = length >= MIN_SECONDS_OF_SHARE && stall.isUnusual(second.whole());
      if (isUnusual) {
        double measured = periods.seconds(List.of(workload), from, until) / stall.seconds;
        ended.merge(key.workload(), measured * length, Math::max);
      }
      if (until - Math.max(from, LoadPeriods.start(workload)) >= MIN_SECONDS) {
        if (until - from - periods.plan().excused().seconds(from, until) >= MIN_SECONDS) {
          longest.merge(key, stall, Stall.LONGER);
          outage.longest.merge(key, stall, Stall.LONGER);
        }
        if (isUnusual) {
          stalled.add(series);
        }
      }
    }
    ended.forEach((workload, seconds) -> stalledSeconds.merge(workload, seconds, Double::sum));
    for (SeriesCount series : finished) {
      lastFinished.put(series.key().workload(), second.end());
      if (series.key().outcome() == IterationOutcome.SUCCEEDED) {
        outages.put(series.key().workload(), new Outage(second.end()));
      }
    }
    return stalled;
  }

  /**
   * Returns the workloads whose users stalled and never succeeded again. Their few timeouts can
   * meet any threshold on errors.
   */
  Stream<LastingFailure> hangs(Measurements run) {
    List<Fault.Hang> hangs = new ArrayList<>();
    outages.forEach(
        (name, outage) -> {
          if (run.plan().schedule(name).profile() instanceof Users
              && outage.failures >= MIN_FAILURES_OF_HANG) {
            outage.longest.values().stream()
                .filter(stall -> stall.isUnusual(run.whole()))
                .reduce(Stall.LONGER)
                .map(stall -> stall.place(run))
                .map(place -> new Fault.Hang(name, place, Duration.ofSeconds(outage.from), true))
                .ifPresent(hangs::add);
          }
        });
    return hangs.stream().map(it -> new LastingFailure(it, it.since().toSeconds(), true, false));
  }

  /** Evaluates a threshold on {@link Metric#stalledTime}. */
  ThresholdResult result(Threshold threshold, Measurements run) {
    String workload = threshold.metric().subject().orElseThrow();
    double load = run.periods().seconds(workload);
    if (load == 0 || !lastFinished.containsKey(workload)) {
      return ThresholdEvaluator.noData(threshold, Origin.PLAN, new Remark.NotMeasured());
    }
    double share = Math.min(1, stalledSeconds.getOrDefault(workload, 0.0) / load);
    boolean passes = threshold.comparison().passes(share, threshold.bound());
    return ThresholdResultData.builder(threshold, Origin.PLAN, passes ? State.PASSED : State.FAILED)
        .observed(share)
        .build();
  }

  boolean hasStalled(Measurements run) {
    return ofService(run).findAny().isPresent();
  }

  private Stream<Stall> ofService(Measurements run) {
    PoolWaits waits = new PoolWaits(run);
    return longest.values().stream()
        .filter(each -> each.isUnusual(run.whole()) && !waits.isQueued(each.request));
  }

  /**
   * Returns the longest stall of each workload that was unusual for its request, unless it is part
   * of a hang that a threshold reports.
   */
  List<Fault.Stall> faults(Measurements run, List<ThresholdResult> thresholds) {
    Map<String, Stall> byWorkload = new TreeMap<>();
    ofService(run).forEach(each -> byWorkload.merge(each.request.workload(), each, Stall.LONGER));
    for (ThresholdResult threshold : thresholds) {
      if (!threshold.faults().isEmpty()
          && threshold.faults().getFirst() instanceof Fault.Hang hang) {
        byWorkload.computeIfPresent(
            hang.workload(), (_, stall) -> stall.from < hang.since().toSeconds() ? stall : null);
      }
    }
    return byWorkload.values().stream().map(each -> each.toFault(run)).toList();
  }
}
