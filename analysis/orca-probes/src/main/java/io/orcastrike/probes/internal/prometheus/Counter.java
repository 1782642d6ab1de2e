package io.orcastrike.probes.internal.prometheus;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is remembered of one counter on a page.
 *
 * @param time of the last page that had it
 * @param beforeDrop its previous state, if that had a higher value
 */
record Counter(double value, Instant time, @Nullable Counter beforeDrop) {

  /** How much a counter grew in a period. */
  record Increase(double amount, Instant from, Instant to) {
    double rate() {
      return amount * 1e9 / Duration.between(from, to).toNanos();
    }
  }

  /** Returns its state after a later page. */
  Counter next(double newValue, Instant newTime) {
    return new Counter(newValue, newTime, newValue < value ? new Counter(value, time, null) : null);
  }

  /**
   * Returns the increases that explain a later value without a reset. There may be two, since some
   * exporters report 0 while they cannot reach what they export.
   */
  List<Increase> increasesTo(double newValue, Instant newTime) {
    List<Increase> increases = new ArrayList<>();
    if (newValue >= value) {
      increases.add(new Increase(newValue - value, time, newTime));
    }
    if (beforeDrop != null) {
      increases.addAll(beforeDrop.increasesTo(newValue, newTime));
    }
    return increases;
  }
}
