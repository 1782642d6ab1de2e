package io.orcastrike.report.internal.text;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.Interval;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Progress;
import io.orcastrike.result.Progress.DroneStatus;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Totals;
import io.orcastrike.result.internal.DroneHealthData;
import java.util.List;
import java.util.function.Function;

/** The figures to display for a run's progress. */
public record ProgressSummary(Progress progress) {

  /** Returns the target rate per second of the last interval that all drones reported. */
  public double target() {
    List<Interval> recent = progress.recent();
    return recent.isEmpty() ? 0 : (double) recent.getLast().target() / recent.getLast().seconds();
  }

  /**
   * Returns the iterations that started per second, in the last interval. A few slow users start
   * none in most seconds, so for users it is the mean of the last ten.
   */
  public double started() {
    return recentRates(progress.hasOnlyUsers() ? 10 : 1).stream()
        .mapToDouble(Double::doubleValue)
        .average()
        .orElse(0);
  }

  public long inFlight() {
    return progress.drones().stream().mapToLong(DroneStatus::inFlight).sum();
  }

  public List<Double> recentRates(int max) {
    List<Interval> recent = progress.recent();
    return recent.subList(Math.max(0, recent.size() - max), recent.size()).stream()
        .map(interval -> (double) interval.started() / Math.max(1, interval.seconds()))
        .toList();
  }

  /** Returns response times of all successful iterations; of the last minute during warm-up. */
  public Distribution response() {
    return sum(SeriesStats::response, Interval::response);
  }

  public Distribution service() {
    return sum(SeriesStats::service, Interval::service);
  }

  public long failed() {
    return progress.totals().failed();
  }

  public double errorRate() {
    Totals totals = progress.totals();
    long judged = totals.succeeded() + totals.failed();
    return judged == 0 ? 0 : (double) totals.failed() / judged;
  }

  /** Returns the slowest steps, or scenarios where there are no steps. */
  public List<SeriesStats> slowest(int max) {
    return SeriesStats.slowest(progress.series(), max);
  }

  public long working() {
    return progress.drones().stream().filter(drone -> drone.working() && !drone.late()).count();
  }

  public long late() {
    return progress.drones().stream().filter(drone -> drone.working() && drone.late()).count();
  }

  public long lost() {
    return progress.drones().stream().filter(drone -> !drone.working()).count();
  }

  public DroneHealth worstHealth() {
    return progress.drones().stream()
        .map(DroneStatus::health)
        .reduce(DroneHealthData.UNKNOWN, DroneHealth::worst);
  }

  public long lagP99() {
    return progress.drones().stream().mapToLong(DroneStatus::lagP99Micros).max().orElse(0);
  }

  public long thresholdsPassed() {
    return progress.thresholds().stream().filter(each -> each.state() == State.PASSED).count();
  }

  private Distribution sum(
      Function<SeriesStats, Distribution> ofSeries, Function<Interval, Distribution> ofInterval) {
    DistributionBuilder sum = new DistributionBuilder();
    for (SeriesStats series : progress.series()) {
      if (series.key().isIteration()
          && series.key().outcome() == IterationOutcome.SUCCEEDED
          && !series.key().warmUp()) {
        sum.add(ofSeries.apply(series));
      }
    }
    if (sum.count() == 0) {
      progress.recent().forEach(interval -> sum.add(ofInterval.apply(interval)));
    }
    return sum.build();
  }
}
