package io.orcastrike.report.internal.capacity;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.Workload;
import io.orcastrike.core.internal.load.SteadyLoad;
import java.time.Duration;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * The limits of what a trial of a given length can measure.
 *
 * <p>Immutable.
 *
 * @param hold how long the rate is held
 * @param thresholds the thresholds to evaluate
 * @param journey what an iteration is like
 */
public record TrialLength(Duration hold, List<Threshold> thresholds, Journey journey) {
  /** Copies the thresholds. */
  public TrialLength {
    thresholds = List.copyOf(thresholds);
  }

  /**
   * Returns the lowest total arrival rate that gives each percentile enough samples, or 0 if none
   * needs any or the plan has no arrivals. Percentile q of n samples is just their maximum unless
   * {@code n >= 1 / (1 - q)}. A step is taken to occur once in an iteration.
   */
  public double minRate(Plan plan) {
    return thresholds.stream()
        .flatMapToDouble(threshold -> minRate(threshold, plan))
        .max()
        .orElse(0);
  }

  private DoubleStream minRate(Threshold threshold, Plan plan) {
    Selector of = Inspection.selector(threshold.metric());
    if (!(threshold.metric() instanceof Metric.Latency latency)
        || !(latency.statistic().orElseThrow() instanceof Statistic.Percentile(double percent))
        || percent >= 100) {
      return DoubleStream.empty();
    }
    double share = share(of, plan);
    double samples = Math.ceil(1 / (1 - percent / 100) - 1e-6);
    return share == 0
        ? DoubleStream.empty()
        : DoubleStream.of(samples / share / samplesPerIteration(of) / (hold.toNanos() / 1e9));
  }

  private double samplesPerIteration(Selector of) {
    return of.scope() == Selector.Scope.REQUESTS ? journey.requests() : 1;
  }

  /** Returns the share of the selected scenarios among the arrivals of a plan. */
  private static double share(Selector of, Plan plan) {
    return Inspection.workloads(plan).stream()
        .filter(workload -> workload.profile() instanceof ArrivalRate)
        .mapToDouble(workload -> SteadyLoad.share(workload, plan) * weight(workload, of))
        .sum();
  }

  private static double weight(Workload workload, Selector of) {
    double all = workload.scenarios().stream().mapToInt(WeightedScenario::weight).sum();
    return workload.scenarios().stream()
            .filter(candidate -> of.covers(candidate.name()))
            .mapToInt(WeightedScenario::weight)
            .sum()
        / all;
  }

  /**
   * Returns the fraction by which a rate can exceed the target's sustainable rate and still pass
   * the trial. It is infinite without latency thresholds. With an excess of x, the target is x t
   * behind after time t, so percentile q of the times is at least about x q hold.
   */
  public double overshoot() {
    return thresholds.stream()
        .filter(threshold -> threshold.metric() instanceof Metric.Latency)
        .mapToDouble(
            threshold -> threshold.bound() / 1e3 / delay((Metric.Latency) threshold.metric()))
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }

  /**
   * Returns the seconds by which an excess of 1 raises a metric. A visitor who waits sends nothing,
   * so the requests of a journey share the delay, and a whole journey has its mean over its length.
   */
  private double delay(Metric.Latency latency) {
    double time = quantile(latency.statistic().orElseThrow()) * (hold.toNanos() / 1e9);
    double length = journey.length().toNanos() / 1e9;
    if (length == 0) {
      return time;
    }
    if (Inspection.selector(latency).scope() != Selector.Scope.ITERATIONS) {
      return time / journey.requests();
    }
    return time < length ? time * time / (2 * length) : time - length / 2;
  }

  private static double quantile(Statistic statistic) {
    return switch (statistic) {
      case Statistic.Percentile percentile -> percentile.percent() / 100;
      case Statistic.Mean _ -> 0.5;
      case Statistic.Max _ -> 1;
    };
  }
}
