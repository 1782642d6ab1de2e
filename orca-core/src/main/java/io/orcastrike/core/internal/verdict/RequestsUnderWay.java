package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * How many of a workload's requests were under way in each second, and how many of them were slower
 * than a limit. A request is reported when it ends, so the latest seconds can still change.
 *
 * <p>Used by one thread at a time.
 */
final class RequestsUnderWay {
  /** A longer request counts only in its last so many seconds. */
  static final int SECONDS = 300;

  /** Chance makes most of a few requests slower than a mean that they meet, but hardly 3 in 4. */
  private static final int SLOW_PER_FAST_FOR_MEAN = 3;

  private final String workload;
  private final int slowPerFast;
  private final double rareShare;

  /** Nothing else judges a wait that ends in an excused period, so all of it counts there. */
  private final boolean isDuring;

  private final NavigableMap<Integer, Counts> latest = new TreeMap<>();
  private final SlowTime earlier;
  private final SlowTime earlierAtBest;
  private final Map<String, Long> calls = new HashMap<>();
  private final Map<String, Long> slowCalls = new HashMap<>();
  private long allCalls;

  private static final class Counts {
    long all;
    long slow;
    long slowAtBest;
    Map<String, Long> slowByName = Map.of();
  }

  RequestsUnderWay(Threshold threshold, String workload) {
    Metric metric = threshold.metric();
    boolean isOfEach = Inspection.selector(metric).scope() == Selector.Scope.EACH_REQUEST;
    this.workload = workload;
    this.isDuring = threshold.during().isPresent();
    this.slowPerFast =
        metric.statistic().orElseThrow() == Statistic.Mean.MEAN ? SLOW_PER_FAST_FOR_MEAN : 1;
    this.rareShare =
        isOfEach ? 0 : SlowTime.allowance(threshold); // there, a rare name is limited too
    this.earlier = new SlowTime(threshold);
    this.earlierAtBest = new SlowTime(threshold);
  }

  /** Counts the calls of a name that ended in a second, which is the latest. */
  void addCalls(String name, long count, long slow, int second, LoadPeriods periods) {
    calls.merge(name, count, Long::sum);
    slowCalls.merge(name, slow, Long::sum);
    allCalls += count;
    while (!latest.isEmpty() && latest.firstKey() <= second - SECONDS) {
      Map.Entry<Integer, Counts> oldest = latest.pollFirstEntry();
      addIfSlow(earlier, oldest.getKey(), oldest.getValue(), periods, false);
      addIfSlow(earlierAtBest, oldest.getKey(), oldest.getValue(), periods, true);
    }
  }

  /** Adds requests of one name that were under way in one of the latest seconds. */
  void add(int second, String name, long all, long slow, long slowAtBest) {
    Counts counts = latest.computeIfAbsent(second, _ -> new Counts());
    if (slow > 0) {
      counts.slowByName = counts.slow == 0 ? new TreeMap<>() : counts.slowByName;
      counts.slowByName.merge(name, slow, Long::sum);
    }
    counts.all += all;
    counts.slow += slow;
    counts.slowAtBest += slowAtBest;
  }

  /** Returns the slow seconds so far, as measured or without the drones' lag. */
  SlowTime waits(LoadPeriods periods, boolean atBest) {
    SlowTime waits = (atBest ? earlierAtBest : earlier).copy();
    latest.forEach((second, counts) -> addIfSlow(waits, second, counts, periods, atBest));
    return waits;
  }

  private void addIfSlow(
      SlowTime waits, int second, Counts counts, LoadPeriods periods, boolean atBest) {
    long slow = atBest ? counts.slowAtBest : counts.slow;
    long needed = slowPerFast * (counts.all - slow) + 1;
    if (slow >= Math.max(needed, Measurements.MIN_CASES)
        && slow - ofRareNames(counts.slowByName) >= needed
        && (isDuring
            || periods.seconds(List.of(periods.plan().schedule(workload)), second, second + 1)
                > 0)) {
      waits.add(second, counts.slowByName);
    }
  }

  /**
   * Returns the slow requests of names that together have so few calls that all of them may be
   * slow. A long poll is rare, and yet most requests under way can be polls. A mean also allows a
   * name that is slow by nature, since it weighs that name as it would under arrivals.
   */
  private long ofRareNames(Map<String, Long> slow) {
    List<String> names = new ArrayList<>(slow.keySet());
    names.sort(
        Comparator.comparingDouble(
            name -> (double) calls.getOrDefault(name, 0L) / slow.getOrDefault(name, 0L)));
    double allowed = rareShare * allCalls;
    long rare = 0;
    for (String name : names) {
      long own = calls.getOrDefault(name, 0L);
      if (slowPerFast > 1 && slowCalls.getOrDefault(name, 0L) > 0.75 * own) {
        rare += slow.getOrDefault(name, 0L);
      } else if (own <= allowed) {
        allowed -= own;
        rare += slow.getOrDefault(name, 0L);
      }
    }
    return rare;
  }
}
