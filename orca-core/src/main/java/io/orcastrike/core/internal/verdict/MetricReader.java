package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.result.Remark;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Reads the metric of one threshold. {@link ThresholdTracker} takes a sample of each second, adds
 * the samples up for a window or for the run, and has the sum read.
 */
sealed interface MetricReader permits ShareReader, StatisticReader, TotalReader {
  /** How a metric depends on the number of events. */
  enum Quantity {
    /** A share or a statistic, which says how the events went and not how many there were. */
    PER_CASE,
    /** Events per second. */
    RATE,
    /** Events in all. */
    COUNT
  }

  default Quantity quantity() {
    return Quantity.PER_CASE;
  }

  /** Tells whether the metric cannot be judged on the {@link LastSeconds} alone. */
  default boolean needsWholeRun() {
    return quantity() == Quantity.COUNT;
  }

  /** Returns the thresholds whose requests and seconds the reader of a default leaves out. */
  default Coverage lifts() {
    return Coverage.NONE;
  }

  /** Measures a second. */
  Sample sample(RunPlan plan, Second second);

  /**
   * Measures the whole run from its totals, if those are more exact than the sum of its seconds.
   */
  default Optional<Sample> whole(Measurements run, Sample sum) {
    return Optional.empty();
  }

  /**
   * Computes the metric; empty if nothing was measured.
   *
   * @param missing iterations that may have ended without being reported
   */
  Optional<MetricReading> read(Sample sample, long missing);

  /**
   * Returns by how much the bad cases of a sample exceed the share of them that a threshold allows.
   * It is above 0 if the sample fails, and empty for a metric without such an allowance.
   */
  default OptionalDouble excess(Sample sample, Threshold threshold) {
    return OptionalDouble.empty();
  }

  /** Tells whether a default needs several bad cases to fail, because one could be bad luck. */
  default boolean needsCases(Measurements run) {
    return true;
  }

  /** Returns the figure that the result shows for a judged value. */
  default OptionalDouble observed(double value, Measurements run) {
    return OptionalDouble.of(value);
  }

  /** Tells whether all the failed requests that it counts are errors between the real ones. */
  default boolean failedOnlyBetweenRequests(Measurements run) {
    return false;
  }

  /** Returns what a reader of the result should know about the value of the whole run. */
  default Optional<Remark> remark(Sample whole, Measurements run, boolean passed) {
    return Optional.empty();
  }
}
