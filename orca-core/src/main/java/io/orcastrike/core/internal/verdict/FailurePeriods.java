package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.internal.FailurePeriodData;
import java.time.Duration;
import java.util.Optional;

/**
 * Places the failures of thresholds in the load of a run.
 *
 * @param endedWell whether, in the {@link LastSeconds}, requests succeeded and every limit held
 */
record FailurePeriods(LoadPeriods load, boolean endedWell) {
  /** Returns periods from which the service is not known to have recovered. */
  static FailurePeriods withoutRecovery(LoadPeriods load) {
    return new FailurePeriods(load, false);
  }

  /**
   * Returns the period of a threshold that failed in some seconds.
   *
   * @param metAtEnd whether the threshold had data in the last seconds, and was met by it. A
   *     request that fails until its workload ends has not recovered, whatever runs after that.
   */
  FailurePeriod of(Stretch failed, boolean metAtEnd) {
    double middle = failed.from() + 0.5;
    return new FailurePeriodData(
        Duration.ofSeconds(failed.from()),
        failed.until() < load.end()
            ? Optional.of(Duration.ofSeconds(failed.until()))
            : Optional.empty(),
        planned(middle, true),
        Math.round(planned(middle, false)),
        endedWell && metAtEnd && failed.until() <= LastSeconds.start(load));
  }

  /** Returns the arrivals a second, or else the users, that all workloads plan for a time. */
  private double planned(double time, boolean ofArrivals) {
    double sum = 0;
    for (Schedule workload : load.plan().schedules()) {
      if (workload.hasArrivals() == ofArrivals && time <= load.end(workload)) {
        sum += workload.targetAt(time);
      }
    }
    return sum;
  }
}
