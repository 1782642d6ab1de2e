package io.orcastrike.benchmarks;

import io.orcastrike.core.internal.metrics.RunAggregator;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Totals;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.RatesData;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.TotalsBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A run in simulated time: the recorder of a drone and the aggregation of a leader, no waiting. */
final class RecordedRun {
  private static final double SECOND = 1e9;

  /** By which the generator is late. */
  private static final long LAG_NANOS = 100_000;

  private RecordedRun() {}

  /** Returns what a run comes to of so many arrivals a second, evenly, at a target. */
  static RunReport of(KnownTarget target, int rate, int seconds, long seed) {
    Duration length = Duration.ofSeconds(seconds);

    RunAggregator aggregation = new RunAggregator(1);
    MetricsRecorder recorder = new MetricsRecorder(0, Set.of(), text -> text);
    ScenarioRecorder scenario = recorder.scenario("load", "scenario");
    List<KnownTarget.Answer> answers = new ArrayList<>(target.answers(rate, seconds, seed));
    answers.sort(Comparator.comparingLong(RecordedRun::end));
    int second = 0;
    for (KnownTarget.Answer answer : answers) {
      for (; end(answer) >= (second + 1) * SECOND; second++) {
        aggregation.add(0, recorder.cut(second + 1, DroneHealthData.UNKNOWN, 0, 0), true);
      }
      record(scenario, answer);
    }
    aggregation.add(0, recorder.cutAll(second + 1, DroneHealthData.UNKNOWN), true);
    return report(aggregation, length, (long) rate * seconds, seed);
  }

  private static long end(KnownTarget.Answer answer) {
    return answer.dueNanos() + LAG_NANOS + answer.nanos();
  }

  private static void record(ScenarioRecorder scenario, KnownTarget.Answer answer) {
    IterationOutcome outcome =
        answer.failed() ? IterationOutcome.FAILED : IterationOutcome.SUCCEEDED;
    long end = end(answer);
    for (int i = 0; i < answer.stepNanos().size(); i++) {
      scenario.step("step " + i, outcome, false, end, answer.stepNanos().get(i));
    }
    scenario.ended(outcome, false, end, answer.nanos() + LAG_NANOS, answer.nanos(), 0);
  }

  private static RunReport report(
      RunAggregator aggregation, Duration length, long planned, long seed) {
    Totals totals =
        TotalsBuilder.builder()
            .planned(planned)
            .started(planned)
            .succeeded(planned)
            .dropped(Totals.Dropped.ZERO)
            .build();
    RunInfo info =
        RunInfoData.builder("run-" + seed, "errors")
            .test("CompareErrors")
            .planned(length)
            .seed(seed)
            .drones(List.of("drone-1"))
            .build();
    double seconds = length.toSeconds();
    double rate = planned / seconds;
    return RunReportData.builder(info, Verdict.PASSED)
        .elapsed(length)
        .complete(true)
        .totals(totals)
        .workloads(Map.of("load", totals))
        .rates(new RatesData(seconds, Map.of("load", seconds), rate, rate, rate))
        .series(aggregation.series())
        .timeline(aggregation.intervals())
        .timeSeries(aggregation.timeSeries())
        .build();
  }
}
