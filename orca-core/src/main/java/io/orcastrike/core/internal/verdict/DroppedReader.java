package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.result.IterationTotals;
import java.util.Optional;

/**
 * Reads the share of planned iterations that were dropped. Those that the drones or Orca's default
 * limit dropped are not the target's fault.
 *
 * @param workload empty: all workloads
 */
record DroppedReader(Optional<String> workload) implements MetricReader {
  @Override
  public Sample sample(RunPlan plan, GeneratorLag lag, Optional<Breaches> breaches) {
    MetricsAggregator counts = lag.second().counts();
    IterationTotals load = counts.totals(this::isSelected, false);
    IterationTotals atDefault =
        counts.totals(name -> isSelected(name) && plan.schedule(name).hasDefaultLimit(), false);
    long lost = GeneratorLag.lost(load, lag.maxLag());
    Sample sample = Sample.of(load.dropped().limit() + lost, load.planned());
    sample.excused = Math.max(lag.drops(load), (double) atDefault.dropped().limit()) + lost;
    if (breaches.isPresent() && sample.count > 0) {
      breaches.get().add(lag.second().number(), Sample.of((long) sample.count, sample.count));
    }
    return sample;
  }

  private boolean isSelected(String name) {
    return workload.map(name::equals).orElse(true);
  }

  /**
   * Returns 0% instead of no data if a workload made measured requests but had no iteration due
   * after the warm-up. That happens when each user stays in one long iteration.
   */
  @Override
  public Sample whole(Sample seconds, Measurements run) {
    boolean wasMeasured = run.whole().count(key -> !key.warmUp() && isSelected(key.workload())) > 0;
    return seconds.total == 0 && wasMeasured ? Sample.of(0, 1).add(seconds) : seconds;
  }

  @Override
  public String explain(Sample whole, Measurements run, boolean passed) {
    return passed
        ? ""
        : "%s of %s arrivals%s were not started, because too many earlier ones were still running"
            .formatted(
                Formats.count(Math.round(whole.count - whole.excused)),
                Formats.count((long) Math.max(whole.count, whole.total)),
                workload.map(" of workload \"%s\""::formatted).orElse(""));
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    // An iteration can be dropped in a later second than it was due.
    return MetricReading.ofShare(sample, Math.max(sample.count, sample.total));
  }
}
