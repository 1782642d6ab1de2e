package io.orcastrike.samples.embedded;

import io.orcastrike.core.Run;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Totals;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How a run stands, or what it came to, as JSON.
 *
 * @param state STARTING, RUNNING, FINISHING or ENDED
 * @param verdict once it has ended
 * @param reasons for another verdict than passed
 * @param elapsedSeconds of the load
 * @param plannedSeconds how long the load lasts
 * @param rateFactor by which arrival rates are multiplied now
 * @param paused whether nothing is started until somebody says so
 * @param totals of iterations
 * @param slowest steps
 * @param thresholds as judged up to now
 * @param drones in the order of the team
 */
@RecordBuilder
record RunView(
    String id,
    String state,
    @Nullable String verdict,
    List<String> reasons,
    double elapsedSeconds,
    double plannedSeconds,
    double rateFactor,
    boolean paused,
    Totals totals,
    List<Step> slowest,
    List<Threshold> thresholds,
    List<String> drones) {
  private static final int MAX_STEPS = 5;

  /** How long a step takes. */
  record Step(String scenario, String step, long count, double p50Millis, double p99Millis) {
    static Step of(SeriesStats series) {
      return new Step(
          series.key().scenario(),
          series.key().step(),
          series.count(),
          series.judged().percentile(50) / 1_000.0,
          series.judged().percentile(99) / 1_000.0);
    }
  }

  /** How a threshold stands. */
  record Threshold(String expression, String state) {
    static Threshold of(ThresholdResult result) {
      return new Threshold(result.expression(), result.state().name());
    }
  }

  static RunView of(Run run) {
    Optional<RunReport> report = run.report();
    if (report.isPresent()) {
      return ended(report.get());
    }
    return run.progress()
        .map(progress -> active(run, progress))
        .orElseGet(() -> builder(run.id(), "STARTING").build());
  }

  /** Begins with what holds for a run that has done nothing yet. */
  private static RunViewBuilder builder(String id, String state) {
    return RunViewBuilder.builder()
        .id(id)
        .state(state)
        .reasons(List.of())
        .rateFactor(1)
        .totals(Totals.ZERO)
        .slowest(List.of())
        .thresholds(List.of())
        .drones(List.of());
  }

  private static RunView active(Run run, Progress progress) {
    return builder(run.id(), progress.state().name())
        .elapsedSeconds(seconds(progress.elapsed()))
        .plannedSeconds(seconds(progress.planned()))
        .rateFactor(progress.steering().factor())
        .paused(progress.steering().paused())
        .totals(progress.totals())
        .slowest(slowest(progress.series()))
        .thresholds(progress.thresholds().stream().map(Threshold::of).toList())
        .drones(progress.drones().stream().map(Progress.DroneStatus::name).toList())
        .build();
  }

  private static RunView ended(RunReport report) {
    return builder(report.info().runId(), "ENDED")
        .verdict(report.verdict().name())
        .reasons(report.reasons().stream().map(Notice::toString).toList())
        .elapsedSeconds(seconds(report.elapsed()))
        .plannedSeconds(seconds(report.info().planned()))
        .totals(report.totals())
        .slowest(slowest(report.series()))
        .thresholds(report.thresholds().stream().map(Threshold::of).toList())
        .drones(report.info().drones())
        .build();
  }

  private static List<Step> slowest(List<SeriesStats> series) {
    return SeriesStats.slowest(series, MAX_STEPS).stream().map(Step::of).toList();
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1_000.0;
  }
}
