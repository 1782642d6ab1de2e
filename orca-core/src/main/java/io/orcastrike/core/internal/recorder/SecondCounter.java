package io.orcastrike.core.internal.recorder;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts events per second, so that each goes into the right snapshot. Late events go into the next
 * snapshot, so none is lost.
 *
 * <p>Safe for use by many threads.
 */
final class SecondCounter {
  private static final int RING = 4;

  /** The seconds from newest − 3 to the newest. */
  private final LongAdder[] ring = new LongAdder[RING];

  /** The sum of all earlier seconds. */
  private final LongAdder older = new LongAdder();

  private volatile int newest;

  SecondCounter() {
    for (int i = 0; i < RING; i++) {
      ring[i] = new LongAdder();
    }
  }

  void add(int second, long amount) {
    if (second > newest) {
      moveTo(second);
    }
    (second > newest - RING ? slot(second) : older).add(amount);
  }

  /** Takes what was counted before a second. */
  synchronized long cut(int second) {
    long sum = older.sumThenReset();
    for (int past = newest - RING + 1; past <= newest; past++) {
      sum += past < second ? slot(past).sumThenReset() : 0;
    }
    return sum;
  }

  private synchronized void moveTo(int second) {
    for (int next = newest + 1; next <= Math.min(second, newest + RING); next++) {
      older.add(slot(next).sumThenReset());
    }
    newest = Math.max(newest, second);
  }

  private LongAdder slot(int second) {
    return ring[second & (RING - 1)];
  }
}
