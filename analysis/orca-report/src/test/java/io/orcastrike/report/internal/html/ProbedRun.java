package io.orcastrike.report.internal.html;

import io.orcastrike.result.Finding;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetMetric.Kind;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.internal.FailurePeriodData;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.ThresholdResultData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** A made-up run of a minute with a finding, the target's series, and a phase. */
final class ProbedRun {
  static final String FINDING =
      "while p95 was above 1 s, 38 threads were waiting for a connection from <main>";

  private ProbedRun() {}

  /** Returns the run, with a further series for each name. */
  static RunReport of(List<String> names) {
    RunReport run = MadeUpRun.of(60);
    List<TargetSeries> target = new ArrayList<>();
    target.add(series("idle", Kind.NUMBER, "always zero", 60, _ -> 0));
    target.add(
        series("heap", Kind.BYTES, "heap used", 60, second -> (100 + second % 10 * 20) << 20));
    target.add(series("cpu", Kind.SHARE, "process CPU", 60, second -> 0.2 + second / 200.0));
    target.add(
        series(
            "gc",
            Kind.PAUSED,
            "paused for garbage collection",
            60,
            second -> second % 10 == 0 ? 0.04 : 0));
    target.add(
        series(
            "pending",
            Kind.WAITING,
            "waiting for a connection from <main>",
            60,
            second -> second >= 30 && second < 33 ? 38 : 0));
    Finding finding = FindingData.builder(FINDING, target.getLast().metric(), 0.9).build();
    names.forEach(name -> target.add(series(name, Kind.RATE, name, 60, second -> second)));
    Stats browse = run.measured().scenario("browse");
    Stats step = browse.step("browse 0");
    Stats phase =
        StatsData.toBuilder(step).kind(Stats.Kind.PHASE).name("browse 0 > connect").build();
    List<Stats> parts = new ArrayList<>(browse.children());
    parts.set(parts.indexOf(step), StatsData.toBuilder(step).children(List.of(phase)).build());
    return RunReportData.toBuilder(run)
        .measured(
            StatsData.run(
                List.of(StatsData.scenario("browse", parts), run.measured().scenario("checkout"))))
        .thresholds(
            List.of(
                ThresholdResultData.toBuilder(run.thresholds().getFirst())
                    .period(
                        Optional.of(
                            new FailurePeriodData(
                                Duration.ofSeconds(30),
                                Optional.empty(),
                                120,
                                0,
                                false,
                                false,
                                List.of())))
                    .build()))
        .targetSeries(target)
        .findings(List.of(finding))
        .build();
  }

  static TargetSeries series(
      String name, Kind kind, String description, int seconds, IntToDoubleFunction value) {
    return new TargetSeries(
        new TargetMetric("shop:8080", name, kind, description),
        IntStream.range(0, seconds)
            .mapToObj(
                i ->
                    new TargetSeries.Point(
                        i, i + 1, value.applyAsDouble(i), value.applyAsDouble(i)))
            .toList());
  }
}
