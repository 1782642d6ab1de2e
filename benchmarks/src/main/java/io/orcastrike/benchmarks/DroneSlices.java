package io.orcastrike.benchmarks;

import io.orcastrike.core.internal.metrics.CountAggregator;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.internal.DroneHealthData;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * What a drone takes once a second to cut, sum and encode what it recorded, on one thread, by the
 * number of its series of 100 values each; as the bound, the distributions alone, encoded.
 */
public final class DroneSlices {
  private static final List<Integer> SERIES = List.of(1, 10, 50, 200, 400);
  private static final int VALUES = 4_000;
  private static final long SECOND = 1_000_000_000L;

  private DroneSlices() {}

  /** Runs it; the argument is the number of rounds, 3 by default. */
  public static void main(String... arguments) {
    System.out.printf(
        "series of %d values; processor time in µs for a second of a drone%n",
        RecordedSecond.PER_SERIES);
    System.out.printf(
        "%6s %8s %8s %8s %8s %9s%n", "series", "bytes", "of times", "bound", "all", "of a core");
    for (int round = -1; round < Programs.rounds(arguments); round++) {
      for (int series : SERIES) {
        String line = measure(series);
        if (round >= 0) {
          System.out.println(line);
        }
      }
    }
  }

  private static String measure(int series) {
    Codec codec = new Codec();
    MetricsRecorder recorder = Loads.recorder(0);
    RecordedSecond second = new RecordedSecond(series, new SplittableRandom(1));
    CountAggregator sums = new CountAggregator();
    int seconds = Math.max(10, VALUES / series);
    long all = 0;
    long bound = 0;
    long bytes = 0;
    long times = 0;
    for (int i = 0; i < seconds; i++) {
      second.record(recorder, i * SECOND);
      long begin = cpuNanos();
      MetricsSnapshot snapshot = recorder.cut(i + 1, DroneHealthData.UNKNOWN, 0, 0);
      sums.add(snapshot);
      // A distribution keeps its encoding, so the bound is taken before the message is encoded.
      long between = cpuNanos();
      for (SeriesStats each : snapshot.series()) {
        times += each.service().encoded().length + each.response().encoded().length;
      }
      bound += cpuNanos() - between;
      bytes += LeaderMerge.encoded(codec, new Message.Batch(1, 1, snapshot, true, null)).length;
      all += cpuNanos() - begin;
    }
    return String.format(
        Locale.ROOT,
        "%6s %8s %8s %8.0f %8.0f %7.2f%%",
        series,
        bytes / seconds,
        times / seconds,
        bound / 1e3 / seconds,
        all / 1e3 / seconds,
        all / 1e9 / seconds * 100);
  }

  /** Returns the processor time of this thread, which others on the machine do not disturb. */
  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
