package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Finds the longest time in which a workload's calls were waiting and none finished. A closed
 * workload starts nothing during such a stall, so its percentiles hardly show it.
 *
 * <p>Used by one thread at a time.
 */
final class StallDetector {
  private static final int MIN_SECONDS = 5;

  /** A stall is this many times longer than p5 of its step; otherwise the call is just slow. */
  private static final int UNUSUAL = 10;

  private final Map<String, Integer> lastFinished = new HashMap<>();
  private final Map<String, Stall> longest = new LinkedHashMap<>();

  /** A time in which nothing finished, and a request that ran throughout it, with its time. */
  private record Stall(SeriesKey step, int from, int to, long micros) {
    static final Comparator<Stall> LONGEST =
        Comparator.comparingInt(Stall::seconds).thenComparingLong(Stall::micros);

    int seconds() {
      return to - from;
    }
  }

  void add(GeneratorLag lag) {
    Second second = lag.second();
    List<SeriesCount> finished = second.counts().counts();
    for (SeriesCount series : finished) {
      SeriesKey key = series.key();
      Stall stall =
          new Stall(
              key,
              Math.max(
                  lastFinished.getOrDefault(key.workload(), 0), second.start(series.maxMicros())),
              second.number(),
              series.maxMicros());
      if (stall.seconds() >= MIN_SECONDS
          && key.kind() == SeriesKey.Kind.REQUEST
          && !key.warmUp()
          && lag.stalledDuring(series.maxMicros()) < series.maxMicros() / 2) {
        longest.merge(key.workload(), stall, BinaryOperator.maxBy(Stall.LONGEST));
      }
    }
    finished.stream()
        .filter(series -> series.key().isRequestOrGroup())
        .forEach(series -> lastFinished.put(series.key().workload(), second.end()));
  }

  /** Returns how many seconds of a workload's load its longest stall took. */
  double seconds(Measurements run, Schedule workload) {
    return unusual(run)
        .filter(
            stall ->
                stall.step.workload().equals(workload.workload().name())
                    && stall.step.outcome() == IterationOutcome.SUCCEEDED)
        .mapToDouble(stall -> Math.min(stall.seconds(), workload.end() / 1e9 - stall.from))
        .sum();
  }

  /** Returns the second at which a workload's longest stall began. */
  OptionalLong start(String workload) {
    return Stream.ofNullable(longest.get(workload)).mapToLong(Stall::from).findAny();
  }

  private Stream<Stall> unusual(Measurements run) {
    return longest.values().stream()
        .filter(stall -> stall.seconds() * 1e6 > UNUSUAL * (double) fast(run, stall.step));
  }

  List<String> warnings(Measurements run) {
    return unusual(run)
        .map(
            stall ->
                "workload \"%s\" stalled: nothing finished from %s to %s, while %s waited for a response"
                    .formatted(
                        stall.step.workload(),
                        Formats.clock(stall.from),
                        Formats.clock(stall.to),
                        Selection.name(stall.step.scenario(), stall.step.step())))
        .toList();
  }

  private static long fast(Measurements run, SeriesKey step) {
    return run.whole()
        .judged(step.with(IterationOutcome.SUCCEEDED, false)::equals)
        .percentile(5)
        .orElse(0);
  }
}
