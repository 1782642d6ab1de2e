package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.Stats;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/**
 * Finds the longest time in which a workload's requests were waiting and none finished. Waiting
 * users send no new requests, so a stall adds only a few slow calls and percentiles hardly show it.
 *
 * <p>Used by one thread at a time.
 */
final class StallDetector {
  private static final int MIN_SECONDS = 5;

  /** A stall is this many times longer than p5 of its step; otherwise the call is just slow. */
  private static final int UNUSUAL = 10;

  private final Map<String, Integer> lastFinished = new HashMap<>();
  private final Map<String, Stall> longest = new LinkedHashMap<>();

  /**
   * A time in which nothing finished.
   *
   * @param step a request that ran throughout it
   * @param micros the time of that request
   * @param waiting how many requests were waiting in it, and have ended
   */
  record Stall(SeriesKey step, int from, int to, long micros, long waiting) {
    /** Orders stalls by their time within the measured load, and then by their whole time. */
    private static Comparator<Stall> order(Schedule workload) {
      double start = LoadPeriods.start(workload);
      double end = workload.end() / 1e9;
      return Comparator.comparingDouble(
              (Stall it) -> Math.max(0, Math.min(it.to, end) - Math.max(it.from, start)))
          .thenComparingInt(Stall::seconds)
          .thenComparingLong(Stall::micros);
    }

    int seconds() {
      return to - from;
    }

    /** Counts the requests that ended in a second, and had begun before this stall ended. */
    private Stall plusWaiting(Second second) {
      Predicate<SeriesKey> its = key -> key.isRequest() && key.workload().equals(step.workload());
      long more = second.counts().times(its).countFrom((second.number() - to + 1) * 1_000_000L);
      return new Stall(step, from, to, micros, waiting + more);
    }

    /** Returns the stall's share of its workload's measured time; 0 if it took under 5 s of it. */
    double share(Measurements run) {
      Schedule workload = run.plan().schedule(step.workload());
      double during =
          Math.min(to, run.periods().end(workload)) - Math.max(from, LoadPeriods.start(workload));
      return during < MIN_SECONDS ? 0 : during / run.periods().seconds(workload);
    }

    /** Tells whether the stall was much longer than its request takes at other times. */
    boolean isUnusual(Measurements run) {
      Stats calls = run.measured().scenario(step.scenario());
      Stats own = step.isNamed() ? calls.step(step.step()) : calls;
      return !step.warmUp()
          && seconds() * 1e6 > UNUSUAL * own.timesMicros().percentile(5).orElse(0);
    }

    String text() {
      return "workload \"%s\" stalled: nothing finished from %s to %s, while %s waited for a response"
          .formatted(
              step.workload(),
              Formats.clock(from),
              Formats.clock(to),
              Selection.name(step.scenario(), step.step()));
    }
  }

  void add(RunPlan plan, GeneratorLag lag) {
    Second second = lag.second();
    List<SeriesCount> finished =
        second.counts().counts().stream()
            .filter(series -> series.key().kind() == SeriesKey.Kind.REQUEST)
            .toList();
    for (SeriesCount series : finished) {
      String workload = series.key().workload();
      long micros = series.maxMicros();
      int from = Math.max(lastFinished.getOrDefault(workload, 0), second.start(micros));
      if (second.number() - from >= MIN_SECONDS && lag.stalledDuring(micros) < micros / 2) {
        longest.merge(
            workload,
            new Stall(series.key(), from, second.number(), micros, 0),
            BinaryOperator.maxBy(Stall.order(plan.schedule(workload))));
      }
    }
    longest.replaceAll((workload, stall) -> stall.plusWaiting(second));
    finished.forEach(series -> lastFinished.put(series.key().workload(), second.end()));
  }

  /** Returns the longest stall of each workload that had one. */
  List<Stall> longest() {
    return List.copyOf(longest.values());
  }
}
