package io.orcastrike.benchmarks;

import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.MetricsSnapshotBuilder;
import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.recorder.MeasuredPeriod;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.result.internal.DroneHealthData;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * What drones record in a second: a number of series with 100 values each. The seconds are recorded
 * once and used again, since recording would take the processors that the leader is measured on.
 */
final class RecordedSeconds {
  /** How many values each series has in a second, and so how many iterations there are. */
  static final int VALUES = 100;

  private static final int DIFFERENT_SECONDS = 61;
  private static final Reply OK = new Reply("200", 200, 2_000, false);

  private final SplittableRandom random = new SplittableRandom(1);
  private final List<MetricsSnapshot> recorded = new ArrayList<>();

  /**
   * Records the seconds.
   *
   * @param series how many each has, including that of the iterations
   */
  RecordedSeconds(int series) {
    for (int i = 0; i < DIFFERENT_SECONDS; i++) {
      recorded.add(record(series));
    }
  }

  /** Returns a drone's snapshot of some seconds. */
  MetricsSnapshot snapshot(int drone, int from, int to) {
    return MetricsSnapshotBuilder.builder(recorded.get((drone + from) % recorded.size()))
        .from(from)
        .to(to)
        .build();
  }

  private MetricsSnapshot record(int series) {
    MetricsRecorder recorder = Loads.recorder(0);
    ScenarioRecorder scenario =
        recorder.scenario("load", "scenario", new MeasuredPeriod(0, Long.MAX_VALUE, false));
    for (int i = 0; i < VALUES; i++) {
      recorder.workload("load").planned(false, 0);
      recorder.workload("load").started(false, 0);
      for (int step = 1; step < series; step++) {
        scenario.recordRequest(scenario.step(null, "step " + step, null), call(), OK);
      }
      scenario.ended(call(), false, 0);
    }
    return recorder.cut(1, new DroneHealthData(0, 0, 0), 0, 0, 0);
  }

  /**
   * Returns a call that takes as long as those of a server: mostly about 5 ms, a few much longer.
   */
  private ScenarioRecorder.Call call() {
    long nanos = (long) (5e6 * Math.exp(0.5 * random.nextGaussian()));
    return new ScenarioRecorder.Call(null, 0, nanos, nanos);
  }
}
