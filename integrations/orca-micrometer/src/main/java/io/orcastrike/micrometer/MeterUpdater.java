package io.orcastrike.micrometer;

import io.micrometer.core.instrument.Tags;
import io.orcastrike.core.internal.export.CommonMetrics;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.DroneLoss;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetSeries;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Updates the meters of a run. */
final class MeterUpdater {
  private static final Tags NONE = Tags.empty();

  /** Probes may still add to the most recent seconds. */
  private static final int UNSETTLED_SECONDS = 3;

  /** After this, a target's value is no longer shown. */
  private static final int STALE_SECONDS = 10;

  private MeterUpdater() {}

  /**
   * Publishes the run's id and tags. They have meters of their own, so that the time series of the
   * others continue from run to run.
   */
  static void of(Meters meters, RunInfo info) {
    meters.gauge("run.info", Tags.of("run.id", info.runId()), 1);
    info.tags()
        .forEach((name, value) -> meters.gauge("tag", Tags.of("name", name, "value", value), 1));
  }

  /** Updates the meters from a run's progress. */
  static void of(Meters meters, Progress progress) {
    run(meters, true, progress.elapsed());
    double valid = progress.hasCurrentData() ? 1 : Double.NaN;
    meters.gauge("valid", NONE, progress.invalid().isEmpty() ? valid : 0);
    CommonMetrics.write(progress, new MeterWriter(meters));
    List<Progress.DroneStatus> drones = progress.drones();
    meters.gauge(
        "iterations.active", NONE, drones.stream().mapToLong(Progress.DroneStatus::inFlight).sum());
    meters.seconds("iterations.oldest", NONE, progress.oldestRunning().toNanos() / 1e3);
    drones(meters, drones, progress.losses());
    drones.stream()
        .flatMap(drone -> drone.lagP99().stream())
        .mapToLong(TimeUnit.MICROSECONDS::convert)
        .max()
        .ifPresent(micros -> meters.seconds("drones.lag", NONE, (double) micros));
    drones.stream()
        .flatMap(drone -> drone.health().stream())
        .reduce(DroneHealth::worst)
        .ifPresent(worst -> meters.gauge("drones.cpu", NONE, worst.cpuShare()));
    progress.targetSeries().forEach(one -> target(meters, one, progress.elapsed().toSeconds()));
  }

  /** Updates the meters from the final report. */
  static void of(Meters meters, RunReport report) {
    run(meters, false, report.elapsed());
    CommonMetrics.write(report, new MeterWriter(meters));
    meters.gauge("iterations.active", NONE, 0);
    meters.seconds("iterations.oldest", NONE, 0);
  }

  private static void run(Meters meters, boolean isRunning, Duration elapsed) {
    meters.gauge("running", NONE, isRunning ? 1 : 0);
    meters.seconds("elapsed", NONE, elapsed.toNanos() / 1e3);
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
}
