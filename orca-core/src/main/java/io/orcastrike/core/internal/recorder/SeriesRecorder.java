package io.orcastrike.core.internal.recorder;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.internal.SeriesStatsData;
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
    stripes.set(0, new Stripe(key.hasResponseTimes()));
  }

  /** Records a value that is not a time of the test. */
  void record(int second, long value) {
    record(second, 0, value, 0, false);
  }

  void record(
      int second, long responseMicros, long serviceMicros, long pausedMicros, boolean duringLoad) {
    int place = (int) Thread.currentThread().threadId() & (STRIPES - 1);
    Stripe first = stripes.get(place);
    Stripe stripe = first == null ? stripe(0) : first;
    while (!stripe.tryLock()) {
      place = (place + 1) & (STRIPES - 1);
      stripe = stripe(place);
      Thread.onSpinWait();
    }
    try {
      stripe.record(second, responseMicros, serviceMicros, pausedMicros, duringLoad);
    } finally {
      stripe.unlock();
    }
  }

  /** Drains the values before a second, and those of later seconds that are already closed. */
  SeriesStats cut(int second) {
    Distribution response = Distribution.EMPTY;
    Distribution service = Distribution.EMPTY;
    long paused = 0;
    long duringLoad = 0;
    for (int i = 0; i < STRIPES; i++) {
      Stripe stripe = stripes.get(i);
      if (stripe != null) {
        SeriesStats part = stripe.cut(key, second);
        response = response.plus(part.response());
        service = service.plus(part.service());
        paused += part.pausedMicros();
        duringLoad += part.duringLoad();
      }
    }
    return new SeriesStatsData(key, response, service, paused, duringLoad);
  }

  private Stripe stripe(int index) {
    Stripe stripe = stripes.get(index);
    if (stripe == null) {
      stripes.compareAndSet(index, null, new Stripe(key.hasResponseTimes()));
      stripe = stripes.get(index);
    }
    return stripe;
  }

  /** Holds the current second and the sum of earlier ones, for one writer at a time. */
  private static final class Stripe {
    private final AtomicBoolean locked = new AtomicBoolean();
    private final boolean withResponse;
    private Values open = new Values();
    private Values closed = new Values();
    private int second;

    Stripe(boolean withResponse) {
      this.withResponse = withResponse;
    }

    boolean tryLock() {
      return !locked.get() && locked.compareAndSet(false, true);
    }

    void unlock() {
      locked.setRelease(false);
    }

    void record(
        int at, long responseMicros, long serviceMicros, long pausedMicros, boolean duringLoad) {
      if (at > second) {
        close();
        second = at;
      }
      Values values = at == second ? open : closed;
      values.service.record(serviceMicros);
      values.pausedMicros += pausedMicros;
      values.duringLoad += duringLoad ? 1 : 0;
      if (withResponse) {
        values.response.record(responseMicros);
      }
    }

    SeriesStats cut(SeriesKey key, int upTo) {
      while (!tryLock()) {
        Thread.onSpinWait();
      }
      try {
        if (second < upTo) {
          close();
        }
        return closed.take(key);
      } finally {
        unlock();
      }
    }

    private void close() {
      if (closed.service.count() == 0) {
        Values empty = closed;
        closed = open;
        open = empty;
      } else {
        closed.add(open);
        open.clear();
      }
    }
  }

  private static final class Values {
    private final DistributionBuilder response = new DistributionBuilder();
    private final DistributionBuilder service = new DistributionBuilder();
    private long pausedMicros;
    private long duringLoad;

    void add(Values other) {
      response.add(other.response);
      service.add(other.service);
      pausedMicros += other.pausedMicros;
      duringLoad += other.duringLoad;
    }

    void clear() {
      response.clear();
      service.clear();
      pausedMicros = 0;
      duringLoad = 0;
    }

    SeriesStats take(SeriesKey key) {
      if (service.count() == 0) {
        return new SeriesStatsData(key, Distribution.EMPTY, Distribution.EMPTY, 0);
      }
      SeriesStats taken =
          new SeriesStatsData(key, response.build(), service.build(), pausedMicros, duringLoad);
      clear();
      return taken;
    }
  }
}
