package io.orcastrike.micrometer;

import io.micrometer.core.instrument.Tags;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.DroneLoss;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Totals;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Updates the meters of a run. */
final class MeterUpdater {
  private static final Tags NONE = Tags.empty();

  /** Probes may still add to the most recent seconds. */
  private static final int UNSETTLED_SECONDS = 3;

  /** After this, a target's value is no longer shown. */
  private static final int STALE_SECONDS = 10;

  private MeterUpdater() {}

  /** Updates the meters from a run's progress. */
  static void of(Meters meters, Progress progress) {
    run(meters, true, progress.elapsed());
    meters.gauge("load.factor", NONE, progress.rateFactor());
    double valid = progress.hasCurrentData() ? 1 : Double.NaN;
    meters.gauge("valid", NONE, progress.invalid().isEmpty() ? valid : 0);
    totals(meters, progress.totals());
    series(meters, progress.series());
    thresholds(meters, progress.thresholds());
    List<Progress.DroneStatus> drones = progress.drones();
    meters.gauge(
        "iterations.active", NONE, drones.stream().mapToLong(Progress.DroneStatus::inFlight).sum());
    meters.seconds("iterations.oldest", NONE, progress.oldestRunning().toNanos() / 1e3);
    drones(meters, drones, progress.losses());
    meters.seconds("drones.lag", NONE, worst(drones, drone -> (double) drone.lagP99Micros()));
    meters.gauge("drones.cpu", NONE, worst(drones, drone -> drone.health().cpuShare()));
    progress.targetSeries().forEach(one -> target(meters, one, progress.elapsed().toSeconds()));
  }

  /** Updates the meters from the final report. */
  static void of(Meters meters, RunReport report) {
    run(meters, false, report.elapsed());
    meters.gauge("verdict", Tags.of("verdict", word(report.verdict())), 1);
    meters.gauge("complete", NONE, report.complete() ? 1 : 0);
    totals(meters, report.totals());
    meters.count("iterations.not.reached", NONE, report.totals().notReached());
    meters.count("iterations.undelivered", NONE, report.totals().undelivered());
    series(meters, report.series().stream().filter(series -> !series.key().warmUp()).toList());
    report.connections().forEach(result -> connections(meters, result));
    thresholds(meters, report.thresholds());
    meters.gauge("iterations.active", NONE, 0);
    meters.seconds("iterations.oldest", NONE, 0);
  }

  private static void run(Meters meters, boolean isRunning, Duration elapsed) {
    meters.gauge("running", NONE, isRunning ? 1 : 0);
    meters.seconds("elapsed", NONE, elapsed.toNanos() / 1e3);
  }

  private static void totals(Meters meters, Totals totals) {
    meters.count("iterations.planned", NONE, totals.planned());
    meters.count("iterations.started", NONE, totals.started());
    Totals.Dropped dropped = totals.dropped();
    meters.count("iterations.dropped", Tags.of("cause", "limit"), dropped.limit());
    meters.count("iterations.dropped", Tags.of("cause", "generator"), dropped.generator());
    meters.count("iterations.dropped", Tags.of("cause", "late"), dropped.late());
  }

  private static void series(Meters meters, List<SeriesStats> series) {
    series.forEach(one -> SeriesMeterUpdater.of(meters, one));
  }

  private static void connections(Meters meters, ConnectionResult result) {
    Tags tags = Tags.of("scenario", result.scenario(), "protocol", result.protocol());
    meters.count("connections.opened", tags, result.opened());
    meters.count("connections.ended", tags, result.ended());
    meters.count("connections.lost", tags, result.lost());
  }

  private static void thresholds(Meters meters, List<ThresholdResult> thresholds) {
    for (ThresholdResult threshold : thresholds) {
      Tags tags = Tags.of("threshold", threshold.expression());
      meters.gauge("threshold.bound", tags, threshold.bound());
      meters.gauge("threshold.observed", tags, threshold.observed().orElse(Double.NaN));
      for (ThresholdResult.State state : ThresholdResult.State.values()) {
        Tags with = tags.and("state", word(state));
        meters.gauge("threshold.state", with, threshold.state() == state ? 1 : 0);
      }
    }
  }

  private static void target(Meters meters, TargetSeries series, long now) {
    double latest = Double.NaN;
    for (TargetSeries.Point point : series.points()) {
      long age = now - point.toSecond();
      if (age >= UNSETTLED_SECONDS && age <= STALE_SECONDS) {
        latest = point.mean();
      }
    }
    Tags tags = Tags.of("source", series.metric().source(), "metric", series.metric().name());
    meters.gauge("target", tags, latest);
  }

  private static void drones(
      Meters meters, List<Progress.DroneStatus> drones, List<DroneLoss> losses) {
    Set<String> lost = losses.stream().map(DroneLoss::drone).collect(Collectors.toSet());
    long working =
        drones.stream().filter(drone -> drone.working() && !lost.contains(drone.name())).count();
    meters.gauge("drones", Tags.of("state", "working"), working);
    meters.gauge("drones", Tags.of("state", "lost"), losses.size());
    meters.gauge(
        "drones", Tags.of("state", "silent"), Math.max(0, drones.size() - losses.size() - working));
  }

  private static double worst(
      List<Progress.DroneStatus> drones, ToDoubleFunction<Progress.DroneStatus> figure) {
    return drones.stream().mapToDouble(figure).max().orElse(0);
  }

  static String word(Enum<?> state) {
    return state.name().toLowerCase(Locale.ROOT);
  }
}
