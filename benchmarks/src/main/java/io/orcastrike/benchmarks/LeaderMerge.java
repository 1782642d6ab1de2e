package io.orcastrike.benchmarks;

import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.MetricsSnapshotBuilder;
import io.orcastrike.core.internal.metrics.RunAggregator;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.Header;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.internal.DroneHealthData;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * What a leader takes for the batches of its drones, on one thread, by the number of drones and of
 * their series; each drone sends once a second, 100 values a series. Decoding and merging, each
 * alone and both; as the bound, the same distributions decoded and added without anything around
 * them.
 */
public final class LeaderMerge {
  private static final int BATCHES = 3_000;
  private static final List<Size> SIZES =
      List.of(
          new Size(100, 1),
          new Size(100, 10),
          new Size(100, 50),
          new Size(100, 200),
          new Size(10, 10),
          new Size(1_000, 10));

  private LeaderMerge() {}

  private record Size(int drones, int series) {
    /** About as many values are merged whatever the size. */
    int seconds() {
      return Math.max(2, BATCHES / drones / Math.max(1, series / 10));
    }
  }

  /** Runs it; the argument is the number of rounds, 3 by default. */
  public static void main(String... arguments) throws Exception {
    Codec codec = new Codec();
    System.out.printf(
        "series of %d values; processor time in µs for a batch%n", RecordedSecond.PER_SERIES);
    System.out.printf(
        "%6s %6s %8s %8s %8s %8s %10s%n",
        "drones", "series", "bytes", "bound", "decode", "merge", "batches/s");
    for (int round = -1; round < Programs.rounds(arguments); round++) {
      for (Size size : SIZES) {
        String line = measure(codec, size);
        if (round >= 0) {
          System.out.println(line);
        }
      }
    }
  }

  private static String measure(Codec codec, Size size) throws Exception {
    List<byte[]> batches = new ArrayList<>();
    for (int drone = 0; drone < size.drones(); drone++) {
      batches.add(batch(codec, drone, size.series()));
    }
    List<MetricsSnapshot> snapshots = new ArrayList<>();
    for (byte[] bytes : batches) {
      snapshots.add(snapshot(codec, bytes));
    }
    double bound = bound(size, snapshots);
    long begin = cpuNanos();
    for (int second = 0; second < size.seconds(); second++) {
      snapshots.clear();
      for (byte[] bytes : batches) {
        snapshots.add(snapshot(codec, bytes));
      }
    }
    double decode = microsPerBatch(size, begin);
    begin = cpuNanos();
    merge(size, snapshots);
    double merge = microsPerBatch(size, begin);
    return String.format(
        Locale.ROOT,
        "%6s %6s %8s %8.1f %8.1f %8.1f %10.0f",
        size.drones(),
        size.series(),
        batches.get(0).length,
        bound,
        decode,
        merge,
        1e6 / (decode + merge));
  }

  private static double bound(Size size, List<MetricsSnapshot> snapshots) {
    List<byte[]> encoded = new ArrayList<>();
    for (MetricsSnapshot snapshot : snapshots) {
      for (SeriesStats series : snapshot.series()) {
        encoded.add(series.service().encoded());
        if (!series.response().isEmpty()) {
          encoded.add(series.response().encoded());
        }
      }
    }
    DistributionBuilder sum = new DistributionBuilder();
    long begin = cpuNanos();
    for (int second = 0; second < size.seconds(); second++) {
      for (byte[] bytes : encoded) {
        sum.add(Distribution.decode(bytes));
      }
    }
    return microsPerBatch(size, begin);
  }

  private static void merge(Size size, List<MetricsSnapshot> snapshots) {

    RunAggregator aggregation = new RunAggregator(size.drones());
    for (int second = 0; second < size.seconds(); second++) {
      for (int drone = 0; drone < size.drones(); drone++) {
        aggregation.add(drone, at(second, snapshots.get(drone)), true);
      }
    }
    if (aggregation.covered() != size.seconds()) {
      throw new IllegalStateException("incomplete coverage: " + aggregation.covered());
    }
  }

  private static MetricsSnapshot at(int second, MetricsSnapshot snapshot) {
    return MetricsSnapshotBuilder.builder(snapshot).from(second).to(second + 1).build();
  }

  /** Returns the processor time of this thread, which others on the machine do not disturb. */
  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private static double microsPerBatch(Size size, long begin) {
    return (cpuNanos() - begin) / 1e3 / size.seconds() / size.drones();
  }

  static MetricsSnapshot snapshot(Codec codec, byte[] bytes) throws Exception {
    if (codec.decode(bytes).message() instanceof Message.Batch batch && batch.snapshot() != null) {
      return batch.snapshot();
    }
    throw new IllegalStateException("batch contains no slice");
  }

  static byte[] batch(Codec codec, int drone, int series) {
    MetricsRecorder recorder = Loads.recorder(0);
    new RecordedSecond(series, new SplittableRandom(drone)).record(recorder, 0);
    Message batch =
        new Message.Batch(1, 1, recorder.cutAll(1, DroneHealthData.UNKNOWN), true, null);
    return encoded(codec, batch);
  }

  static byte[] encoded(Codec codec, Message message) {
    return codec.encode(
        new Envelope(new Header(Header.VERSION, "run", "leader", "sender", 1, 1), message));
  }
}
