package io.orcastrike.core.internal.recorder;

import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.metrics.SeriesAggregator;
import io.orcastrike.core.internal.metrics.SeriesAggregator.Ended;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Records one series, striped by thread. On contention a writer moves to another stripe instead of
 * waiting. Stripes are created on contention, so a quiet series stays small.
 *
 * <p>Safe for use by many threads.
 */
final class SeriesRecorder {
  private static final int STRIPES =
      Integer.highestOneBit(Math.max(2, 2 * Runtime.getRuntime().availableProcessors() - 1));

  private final SeriesKey key;
  private final AtomicReferenceArray<Stripe> stripes = new AtomicReferenceArray<>(STRIPES);

  SeriesRecorder(SeriesKey key) {
    this.key = key;
    stripes.set(0, new Stripe(key));
  }

  /** Records a value that is not a time of the test. */
  void record(int second, long value) {
    record(second, value, 0, Ended.DURING_LOAD, Reply.NONE);
  }

  void record(int second, long micros, long pausedMicros, Ended ended, Reply reply) {
    int place = (int) Thread.currentThread().threadId() & (STRIPES - 1);
    Stripe first = stripes.get(place);
    Stripe stripe = first == null ? stripe(0) : first;
    while (!stripe.tryLock()) {
      place = (place + 1) & (STRIPES - 1);
      stripe = stripe(place);
      Thread.onSpinWait();
    }
    try {
      stripe.record(second, micros, pausedMicros, ended, reply);
    } finally {
      stripe.unlock();
    }
  }

  /** Drains the values before a second, and those of later seconds that are already closed. */
  SeriesStats cut(int second) {
    List<SeriesStats> parts = new ArrayList<>();
    for (int i = 0; i < STRIPES; i++) {
      Stripe stripe = stripes.get(i);
      if (stripe != null) {
        parts.add(stripe.cut(second));
      }
    }
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    SeriesAggregator sum = new SeriesAggregator(key);
    parts.forEach(sum::add);
    return sum.build();
  }

  private Stripe stripe(int index) {
    Stripe stripe = stripes.get(index);
    if (stripe == null) {
      stripes.compareAndSet(index, null, new Stripe(key));
      stripe = stripes.get(index);
    }
    return stripe;
  }

  /** Holds the current second and the sum of earlier ones, for one writer at a time. */
  private static final class Stripe {
    private final AtomicBoolean locked = new AtomicBoolean();
    private SeriesAggregator open;
    private SeriesAggregator closed;
    private int second;

    Stripe(SeriesKey key) {
      open = new SeriesAggregator(key);
      closed = new SeriesAggregator(key);
    }

    boolean tryLock() {
      return !locked.get() && locked.compareAndSet(false, true);
    }

    void unlock() {
      locked.setRelease(false);
    }

    void record(int at, long micros, long pausedMicros, Ended ended, Reply reply) {
      if (at > second) {
        close();
        second = at;
      }
      (at == second ? open : closed).record(micros, pausedMicros, ended, reply);
    }

    SeriesStats cut(int upTo) {
      while (!tryLock()) {
        Thread.onSpinWait();
      }
      try {
        if (second < upTo) {
          close();
        }
        return closed.take();
      } finally {
        unlock();
      }
    }

    private void close() {
      if (closed.times().count() == 0) {
        SeriesAggregator empty = closed;
        closed = open;
        open = empty;
      } else {
        closed.add(open.take());
      }
    }
  }
}
