package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.FailurePeriod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The stretches of {@linkplain SlowSecondsEvaluator slow seconds} under a limit on time. Each
 * counts less the limit, since an arrival near its end would have got its response in time.
 *
 * <p>Used by one thread at a time.
 */
final class SlowTime {
  /** The share of slow calls that is allowed under a threshold that is not on a percentile. */
  static final double USUAL_ALLOWANCE = 0.05;

  /** Requests are placed only to within a second, so less may be a rounding error. */
  private static final double MIN_SECONDS = 2;

  private static final int MAX_KEPT = 1_000;
  private static final Comparator<Wait> BY_LENGTH =
      Comparator.comparingInt(it -> it.until - it.from);

  private final Threshold threshold;
  private final List<Wait> kept = new ArrayList<>();

  /** What the shortest stretches count, of which there were too many to keep. */
  private double others;

  /**
   * A stretch.
   *
   * @param slow by name, the slow requests of the second that had most
   */
  record Wait(int from, int until, Map<String, Long> slow) {
    /** Returns the names, the most frequent first. */
    List<String> names() {
      return slow.keySet().stream()
          .sorted(Comparator.comparingLong(name -> -slow.getOrDefault(name, 0L)))
          .toList();
    }
  }

  SlowTime(Threshold threshold) {
    this.threshold = threshold;
  }

  /** Returns the share of the calls, or of the time, that may be slower than a limit. */
  static double allowance(Threshold threshold) {
    return switch (threshold.metric().statistic().orElseThrow()) {
      case Statistic.Percentile(double percent) -> 1 - percent / 100;
      case Statistic.Max _ -> 0;
      case Statistic.Mean _ -> USUAL_ALLOWANCE;
    };
  }

  SlowTime copy() {
    SlowTime copy = new SlowTime(threshold);
    copy.kept.addAll(kept);
    copy.others = others;
    return copy;
  }

  /** Adds a slow second. Call it in ascending order. */
  void add(int second, Map<String, Long> slow) {
    if (!kept.isEmpty() && kept.getLast().until == second) {
      Wait last = kept.removeLast();
      kept.add(new Wait(last.from, second + 1, sum(slow) > sum(last.slow) ? slow : last.slow));
      return;
    }
    if (kept.size() == MAX_KEPT) {
      others += seconds(kept.remove(kept.indexOf(Collections.min(kept, BY_LENGTH))));
    }
    kept.add(new Wait(second, second + 1, slow));
  }

  private static long sum(Map<String, Long> slow) {
    return slow.values().stream().mapToLong(Long::longValue).sum();
  }

  private double seconds(Wait wait) {
    return Math.max(0, wait.until - wait.from - threshold.bound() / 1e3);
  }

  /** Tells whether they are too long for a load of so many seconds, or for one of its windows. */
  boolean breakLimit(double load) {
    if (isTooLong(others + kept.stream().mapToDouble(this::seconds).sum(), load)) {
      return true;
    }
    // Like its requests, a stretch belongs to the windows in which it ends.
    long window = threshold.over().map(Duration::toSeconds).orElse(0L);
    double sum = 0;
    for (int first = 0, last = 0; window > 0 && last < kept.size(); last++) {
      sum += seconds(kept.get(last));
      for (; kept.get(last).until - kept.get(first).until >= window; first++) {
        sum -= seconds(kept.get(first));
      }
      if (isTooLong(sum, (double) window)) {
        return true;
      }
    }
    return false;
  }

  private boolean isTooLong(double seconds, double of) {
    return seconds > Math.max(MIN_SECONDS, allowance(threshold) * of) + 1e-6;
  }

  Wait longest() {
    return Collections.max(kept, BY_LENGTH);
  }

  /** Returns when the stretches began that count, if there were several. */
  List<Duration> starts() {
    List<Duration> starts =
        counting().limit(FailurePeriod.MAX_BURSTS).map(it -> Duration.ofSeconds(it.from)).toList();
    return starts.size() > 1 ? starts : List.of();
  }

  /** Returns when the last stretch ended that counts. */
  int end() {
    return counting().mapToInt(Wait::until).max().orElse(0);
  }

  private Stream<Wait> counting() {
    return kept.stream().filter(each -> seconds(each) > 0);
  }
}
