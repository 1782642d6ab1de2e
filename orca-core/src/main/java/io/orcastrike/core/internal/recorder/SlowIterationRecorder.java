package io.orcastrike.core.internal.recorder;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.result.SlowIteration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Keeps a scenario's slowest iterations on one drone. Most iterations cost only one read of the
 * cutoff time.
 *
 * <p>Safe for use by many threads.
 */
final class SlowIterationRecorder {
  private final TreeSet<SlowIteration> slowest = new TreeSet<>(SlowIteration.ORDER);
  private final List<SlowIteration> fresh = new ArrayList<>();
  private volatile long floorMicros = -1;

  /** Tells whether an iteration is among the slowest. */
  boolean admits(long tookMicros) {
    return tookMicros > floorMicros;
  }

  synchronized void add(SlowIteration iteration) {
    if (!admits(Durations.micros(iteration.took()))) {
      return; // slower iterations were recorded meanwhile
    }
    slowest.add(iteration);
    fresh.add(iteration);
    if (slowest.size() > SlowIteration.MAX_PER_SCENARIO) {
      fresh.remove(slowest.pollLast());
    }
    if (slowest.size() == SlowIteration.MAX_PER_SCENARIO) {
      floorMicros = Durations.micros(slowest.last().took());
    }
  }

  /** Returns the slowest iterations added since the last call. */
  synchronized List<SlowIteration> cut() {
    List<SlowIteration> cut = List.copyOf(fresh);
    fresh.clear();
    return cut;
  }
}
