package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Finds times in which a workload's requests were waiting and none finished. Waiting users send no
 * new requests, so a stall adds only a few slow calls and percentiles hardly show it.
 *
 * <p>Used by one thread at a time.
 */
final class StallDetector {
  private static final int MIN_SECONDS = 5;

  /** A stall is this many times longer than p5 of its step; otherwise the call is just slow. */
  private static final int UNUSUAL = 10;

  private final Map<String, Integer> lastFinished = new HashMap<>();
  private final Map<SeriesKey, Stall> longest =
      new TreeMap<>(
          Comparator.comparing(SeriesKey::workload)
              .thenComparing(SeriesKey::scenario)
              .thenComparing(SeriesKey::step));

  /** A time in which nothing finished, and a request that ran throughout it. */
  private record Stall(SeriesKey request, int from, int seconds) {
    static final BinaryOperator<Stall> LONGER =
        BinaryOperator.maxBy(Comparator.comparingInt(Stall::seconds));

    boolean isUnusual(Measurements run) {
      Distribution times =
          run.whole()
              .times(
                  key ->
                      key.outcome() == IterationOutcome.SUCCEEDED
                          && key.isRequest()
                          && key.scenario().equals(request.scenario())
                          && key.step().equals(request.step()));
      return seconds * 1e6 > UNUSUAL * times.percentile(5).orElse(0);
    }

    Fault toFault(Measurements run) {
      return new Fault.Stall(
          request.workload(),
          run.place(request.scenario(), request.step()),
          Duration.ofSeconds(from),
          Duration.ofSeconds(seconds));
    }
  }

  void add(RunPlan plan, GeneratorLag lag) {
    Second second = lag.second();
    List<SeriesCount> finished =
        second.counts().counts().stream()
            .filter(series -> series.key().kind() == SeriesKey.Kind.REQUEST)
            .toList();
    for (SeriesCount series : finished) {
      SeriesKey key = series.key();
      long micros = series.maxMicros();
      int from = Math.max(lastFinished.getOrDefault(key.workload(), 0), second.start(micros));
      double measuredFrom = Math.max(from, LoadPeriods.start(plan.schedule(key.workload())));
      if (second.number() - measuredFrom >= MIN_SECONDS && lag.stalledDuring(micros) < micros / 2) {
        longest.merge(key, new Stall(key, from, second.number() - from), Stall.LONGER);
      }
    }
    finished.forEach(series -> lastFinished.put(series.key().workload(), second.end()));
  }

  /** Returns the longest stall of each workload that was unusual for its request. */
  List<Fault> faults(Measurements run) {
    Map<String, Stall> byWorkload = new TreeMap<>();
    longest.values().stream()
        .filter(each -> each.isUnusual(run))
        .forEach(each -> byWorkload.merge(each.request.workload(), each, Stall.LONGER));
    return byWorkload.values().stream().map(each -> each.toFault(run)).toList();
  }
}
