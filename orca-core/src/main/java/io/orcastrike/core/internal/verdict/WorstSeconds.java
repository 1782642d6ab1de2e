package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/**
 * The breaches of a threshold by second, to leave out the worst seconds.
 *
 * <p>Used by one thread at a time.
 */
final class WorstSeconds {
  /** How many seconds are kept beyond those that are left out. */
  private static final int SPARE = 3_600;

  private final long tolerated;
  private final Map<Integer, Sample> seconds = new HashMap<>();

  /**
   * The keys of {@link #seconds}, sorted by their samples. Remove a key before changing its sample,
   * and add it again afterwards.
   */
  private final NavigableSet<Integer> worstFirst;

  WorstSeconds(Threshold threshold, boolean isTotal) {
    this.tolerated = Duration.ZERO.toSeconds();
    Comparator<Sample> byCount = Comparator.comparingDouble(each -> each.count);
    boolean lowerIsWorse = isTotal && threshold.comparison().isMinimum();
    this.worstFirst =
        new TreeSet<>(
            Comparator.comparing(this::sample, lowerIsWorse ? byCount : byCount.reversed())
                .thenComparing(Comparator.naturalOrder()));
  }

  void add(int second, Sample breach) {
    Sample sum = seconds.computeIfAbsent(second, unused -> new Sample());
    worstFirst.remove(second);
    sum.add(breach);
    worstFirst.add(second);
    if (seconds.size() - 2 * SPARE > tolerated) {
      while (seconds.size() - SPARE > tolerated) {
        seconds.remove(worstFirst.removeLast());
      }
    }
  }

  /** Returns the sum of the breaches that are left out. */
  Sample sum() {
    return Sample.sum(worstFirst.stream().limit(tolerated).map(this::sample));
  }

  private Sample sample(int second) {
    return Objects.requireNonNull(seconds.get(second));
  }
}
