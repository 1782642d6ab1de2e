package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.PauseSums;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.result.IterationOutcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the share of its users' time that a workload lost to failures. The drones add that up. */
record FailedTimeReader(String workload) implements MetricReader {
  @Override
  public Sample sample(RunPlan plan, GeneratorLag lag, Optional<Breaches> breaches) {
    Second second = lag.second();
    Sample sample = new Sample();
    sample.count = seconds(second.pauses());
    sample.total = Math.max(1, plan.schedule(workload).target(second.number() + 0.5));
    long timeouts = 0;
    for (SeriesStats failures : second.counts().series(this::isFailure)) {
      sample.size += failures.count();
      timeouts += failures.timeouts();
    }
    sample.excused = sample.count * lag.timeouts(Selector.ALL, timeouts) / Math.max(1, sample.size);
    return sample;
  }

  private boolean isFailure(SeriesKey key) {
    return key.isRequest()
        && key.outcome() == IterationOutcome.FAILED
        && key.workload().equals(workload);
  }

  private double seconds(List<Map<String, PauseSums>> drones) {
    return drones.stream()
        .mapToDouble(drone -> drone.getOrDefault(workload, PauseSums.NONE).failedMillis() / 1e3)
        .sum();
  }

  @Override
  public Sample whole(Sample seconds, Measurements run) {
    return seconds.withShare(
        seconds(run.pauses()), run.periods().userSeconds(run.plan().schedule(workload)));
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    return MetricReading.ofShare(sample, sample.total).map(share -> share.of(sample.size));
  }

  @Override
  public String explain(Sample whole, Measurements run, boolean passed) {
    List<String> scenarios = DefaultThresholds.scenarios(run.plan().schedule(workload).workload());
    return passed
        ? ""
        : ErrorCauses.describe(run, key -> scenarios.contains(key.scenario()))
            .orElse("users spent too much time in failed requests and the waits after them");
  }
}
