package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * The breaches of a threshold by second, to leave out the worst seconds.
 *
 * <p>Used by one thread at a time.
 */
final class WorstSeconds implements MetricReader.Breaches {
  /** How many seconds are kept beyond those that are left out. */
  private static final int SPARE = 3_600;

  private final int tolerated;
  private final Comparator<Sample> worstFirst;
  private final Map<Integer, Sample> seconds = new HashMap<>();
  private Map<Integer, Sample> latest = new HashMap<>();

  WorstSeconds(Threshold threshold, boolean isTotal) {
    this.tolerated = (int) threshold.holdingFor().toSeconds();
    Comparator<Sample> byCount = Comparator.comparingDouble(each -> each.count + each.overflow);
    boolean lowerIsWorse = isTotal && threshold.comparison().isMinimum();
    this.worstFirst = lowerIsWorse ? byCount : byCount.reversed();
  }

  @Override
  public void add(int second, Sample breach) {
    seconds.computeIfAbsent(second, unused -> new Sample()).add(breach);
    latest.computeIfAbsent(second, unused -> new Sample()).add(breach);
    if (seconds.size() > tolerated + 2L * SPARE) {
      seconds.values().retainAll(new HashSet<>(worst(tolerated + SPARE)));
    }
  }

  /** Returns the breaches added since the last call, one for each second in which some happened. */
  Collection<Sample> takeLatest() {
    Collection<Sample> taken = latest.values();
    latest = new HashMap<>();
    return taken;
  }

  /** Returns the sum of the breaches that are left out. */
  Sample sum() {
    return Sample.sum(worst(tolerated).stream());
  }

  private List<Sample> worst(int count) {
    return seconds.values().stream().sorted(worstFirst).limit(count).toList();
  }
}
