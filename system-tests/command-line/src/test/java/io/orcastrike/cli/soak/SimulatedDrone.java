package io.orcastrike.cli.soak;

import com.example.SoakPlan;
import io.orcastrike.api.Ledger;
import io.orcastrike.core.internal.ledger.WriteIds;
import io.orcastrike.core.internal.ledger.WriteRecorder;
import io.orcastrike.core.internal.metrics.CountAggregator;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.protocol.FinalReportBuilder;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.recorder.ErrorReader;
import io.orcastrike.core.internal.recorder.MeasuredPeriod;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.result.internal.DroneHealthData;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Records made-up iterations of {@link SoakPlan} with a drone's real recorder. */
final class SimulatedDrone {
  private static final long SECOND = 1_000_000_000L;
  private static final long APART = SECOND / SoakPlan.RATE;
  private static final int FAIL_EVERY = 5_000;

  private final List<String> steps;
  private final MetricsRecorder recorder;
  private final ScenarioRecorder scenario;
  private final CountAggregator sums = new CountAggregator();
  private final SplittableRandom random;
  private long started;
  private long ended;

  SimulatedDrone(String run, int index, int stepCount) {
    steps = IntStream.rangeClosed(1, stepCount).mapToObj(number -> "step " + number).toList();
    WriteRecorder writes =
        new WriteRecorder(WriteIds.of(run, List.of(Ledger.named("orders"))), index);
    recorder = new MetricsRecorder(0, Set.of(), new ErrorReader("", text -> text), writes);
    scenario = recorder.scenario("shoppers", "shop", new MeasuredPeriod(0, Long.MAX_VALUE, false));
    random = new SplittableRandom(index);
  }

  /**
   * Runs the next second, and returns its batch.
   *
   * @param isStalled whether the target answers nothing in it
   */
  Message.Batch run(int second, boolean isStalled, boolean isLast) {
    long begin = second * SECOND;
    for (int i = 0; i < SoakPlan.RATE; i++) {
      long due = started++ * APART;
      recorder.workload("shoppers").planned(false, due);
      recorder.workload("shoppers").started(false, due);
      recorder.lag(due, random.nextLong(200_000));
      recorder.wakeUpLag(due, random.nextLong(200_000));
    }
    while (!isStalled && ended < started) {
      long due = ended * APART;
      end(ended++, Math.max(due, begin), Math.max(0, begin - due));
    }
    long oldest = (started - ended) * APART / 1_000;
    MetricsSnapshot snapshot =
        recorder.cut(
            second + 1,
            new DroneHealthData(0.2, 0.01, 100),
            started - ended,
            started - ended,
            oldest);
    sums.add(snapshot);
    return new Message.Batch(second + 1, 1, snapshot, true, isLast ? last(second + 1) : null);
  }

  private void end(long number, long at, long stalled) {
    long total = 0;
    ScenarioRecorder.Step previous = null;
    for (String step : steps) {
      long took =
          (long) (15e6 * Math.exp(0.7 * random.nextGaussian())) + (total == 0 ? stalled : 0);
      previous = scenario.step(null, step, previous);
      scenario.recordRequest(
          previous, new ScenarioRecorder.Call(null, Math.max(0, at - took), at, took), Reply.NONE);
      total += took;
    }
    Throwable failure =
        number % FAIL_EVERY == FAIL_EVERY - 1
            ? new IOException("order " + number + " was rejected")
            : null;
    ScenarioRecorder.Call iteration = new ScenarioRecorder.Call(failure, at - total, at, total);
    if (failure != null) {
      scenario.error(null, failure, false, "", number, number, List.of(), () -> 0);
      scenario.recordUntimed(iteration, false);
    }
    scenario.ended(iteration, false, 0);
    if (number % SoakPlan.WRITE_EVERY == 0) {
      WriteRecorder.Log orders = recorder.writes().log("orders");
      orders.end(orders.attempt(recorder.second(at)), true, false);
    }
  }

  private Message.FinalReport last(int seconds) {
    return FinalReportBuilder.builder()
        .failure("")
        .sums(sums.build())
        .notReached(Map.of())
        .endless(Map.of())
        .setup(Map.of())
        .results(Map.of())
        .warnings(List.of())
        .asked(List.of())
        .loadMicros(seconds * 1_000_000L)
        .build();
  }
}
