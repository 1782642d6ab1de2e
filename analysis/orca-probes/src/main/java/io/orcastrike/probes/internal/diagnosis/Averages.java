package io.orcastrike.probes.internal.diagnosis;

import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Sums and averages of a figure of some items. */
final class Averages {
  /** A trend needs this many items in each half. */
  private static final int MIN_FOR_TREND = 4;

  private Averages() {}

  static <T> double mean(List<T> items, ToDoubleFunction<T> value) {
    return items.stream().mapToDouble(value).average().orElse(0);
  }

  /** Returns the highest value that at least half of the items reach. */
  static <T> double median(List<T> items, ToDoubleFunction<T> value) {
    return items.stream().mapToDouble(value).sorted().toArray()[items.size() / 2];
  }

  static <T> double sum(List<T> items, ToDoubleFunction<T> value) {
    return items.stream().mapToDouble(value).sum();
  }

  static double sum(Map<?, Double> amounts) {
    return amounts.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  /** Returns the median of a number in the second half of some items, over that in the first. */
  static <T> double trend(List<T> items, ToDoubleFunction<T> value) {
    int half = items.size() / 2;
    return half < MIN_FOR_TREND
        ? 1
        : median(items.subList(half, items.size()), value)
            / Math.max(1, median(items.subList(0, half), value));
  }
}
