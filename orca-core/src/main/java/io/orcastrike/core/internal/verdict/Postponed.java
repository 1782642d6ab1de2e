package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.Distribution;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * What ended during pauses, until the load reaches the {@linkplain LoadClock#place second} in which
 * it would have ended without them.
 *
 * <p>Used by one thread at a time.
 */
final class Postponed {
  private final Queue<Part> parts = new PriorityQueue<>(Comparator.comparingInt(Part::second));

  private record Part(
      int second, Sample counts, Distribution values, Map<Integer, Sample> breaches) {}

  /** Keeps a sample and its breaches for a second of the load. Idle seconds take no memory. */
  void add(int second, Sample sample, Map<Integer, Sample> breaches) {
    if (!sample.isEmpty()) {
      Distribution values = sample.values.build().packed();
      parts.add(new Part(second, new Sample().addCounts(sample), values, breaches));
    }
  }

  boolean isEmpty() {
    return parts.isEmpty();
  }

  /** Moves what was kept up to a second into a sample and its breaches. */
  void release(int second, Sample sample, Map<Integer, Sample> breaches) {
    while (!isEmpty() && parts.element().second <= second) {
      Part part = parts.remove();
      sample.addCounts(part.counts).values.add(part.values);
      part.breaches.forEach((at, breach) -> breaches.merge(at, breach, Sample::add));
    }
  }
}
