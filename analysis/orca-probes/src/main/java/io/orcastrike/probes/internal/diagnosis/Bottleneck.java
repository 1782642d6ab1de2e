package io.orcastrike.probes.internal.diagnosis;

import static io.orcastrike.probes.internal.diagnosis.Cutoffs.HALF;
import static io.orcastrike.probes.internal.diagnosis.Cutoffs.MIN_SAMPLES;

import io.orcastrike.probes.internal.profile.SampledThread;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.Finding.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;

/**
 * A reason why requests could not get a thread.
 *
 * @param threads the number at which the busy threads stood still; 0 for other bottlenecks
 */
record Bottleneck(Kind kind, long threads) {
  /**
   * A number stands still if this share of its samples is within {@link #TOLERANCE} of the median.
   */
  private static final double STEADY = 0.75;

  private static final double TOLERANCE = 0.05;

  /** No event loop should ever wait, so it is blocked if it waits in this share of the dumps. */
  private static final double BLOCKED = 0.25;

  /**
   * Returns the bottleneck that the dumps of a JVM show.
   *
   * @param fast the dumps of the fast seconds. A number that was higher then is no bottleneck
   * @param mostHaveNoThread whether most requests had no thread. Otherwise only an event loop is a
   *     bottleneck
   */
  static Optional<Bottleneck> of(
      List<ThreadDump> dumps,
      List<ThreadDump> fast,
      Predicate<SampledThread> selected,
      boolean mostHaveNoThread) {
    if (Threads.of(dumps).only(selected).count() == 0) {
      return Optional.empty();
    }

    if (holdsIn(dumps, ThreadDump::blocksEventLoop, BLOCKED)) {
      return Optional.of(new Bottleneck(Kind.EVENT_LOOP, 0));
    }
    if (!mostHaveNoThread) {
      return Optional.empty();
    }
    if (holdsIn(dumps, ThreadDump::blocksCarriers, HALF)) {
      return Optional.of(new Bottleneck(Kind.CARRIER_THREAD, 0));
    }
    long level =
        steadyLevel(
            dumps.stream().mapToDouble(dump -> Threads.of(List.of(dump)).only(selected).count()));
    boolean wasHigher = Threads.of(fast).only(selected).count() > (1 + TOLERANCE) * level;
    return level > 0 && !wasHigher
        ? Optional.of(new Bottleneck(Kind.THREAD_POOL, level))
        : Optional.empty();
  }

  private static boolean holdsIn(List<ThreadDump> dumps, Predicate<ThreadDump> test, double share) {
    return dumps.stream().filter(test).count() >= Math.max(MIN_SAMPLES, share * dumps.size());
  }

  /** Returns the level at which a number stands still, or 0 if it varies. */
  static long steadyLevel(DoubleStream samples) {
    double[] sorted = samples.sorted().toArray();
    double median = sorted.length == 0 ? 0 : sorted[sorted.length / 2];
    long near =
        DoubleStream.of(sorted)
            .filter(each -> Math.abs(each - median) <= TOLERANCE * median)
            .count();
    return near > MIN_SAMPLES && near >= STEADY * sorted.length ? Math.round(median) : 0;
  }
}
