package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Estimates how much of a measured time may be the drone's own delay. Response time counts from
 * when an iteration was due, so a late drone can only increase it.
 *
 * <p>Two things delay an iteration: it began late, and its thread woke late after each step. The
 * first is known of each iteration, as the difference between response and service time. The second
 * is taken from a thread that every drone wakes 100 times a second, by a timer and then through a
 * pipe. If one wake-up is late by more than d in a share a of the cases, then k of them are late by
 * more than k·d in at most k·a of the cases: a percentile q of an iteration is delayed by at most k
 * times the percentile 100 − (100 − q)/k of one wake-up.
 *
 * <p>Immutable.
 *
 * @param lag microseconds that iterations started late because of the drone
 * @param wakeUps microseconds that a thread woke late
 */
@Experimental
public record GeneratorDelay(Distribution lag, Distribution wakeUps) {
  /** A 99th percentile of the delays up to this is normal on an idle machine. */
  private static final Duration NORMAL = Duration.ofMillis(5);

  private static final long MAX_SILENT_MICROS = 10_000;

  /** No delay is known, or the drone was never late. */
  public static final GeneratorDelay NONE =
      new GeneratorDelay(Distribution.EMPTY, Distribution.EMPTY);

  /** Returns the delay of all drones of a run together. */
  public static GeneratorDelay of(List<DroneResult> drones) {
    DistributionBuilder lag = new DistributionBuilder();
    DistributionBuilder wakeUps = new DistributionBuilder();
    for (DroneResult drone : drones) {
      lag.add(drone.lag());
      wakeUps.add(drone.probe());
    }
    return new GeneratorDelay(lag.build(), wakeUps.build());
  }

  /** Tells whether the 99th percentiles of both delays are within the limit. */
  public boolean isWithin(Duration max) {
    return Math.max(lag.percentile(99).orElse(0), wakeUps.percentile(99).orElse(0))
        <= max.toNanos() / 1_000;
  }

  /**
   * Returns how many microseconds of a series' percentile may be drone delay.
   *
   * @param all all series of the run, used to count the steps per iteration
   */
  public long micros(SeriesStats series, double percent, List<SeriesStats> all) {
    long steps = series.key().isIteration() ? stepsOf(series.key(), all) : 1;
    return micros(series.response(), series.service(), percent, steps);
  }

  /**
   * Returns how many microseconds of a percentile may be drone delay.
   *
   * @param response from due to end; empty for steps
   * @param service from actual start to end, of the same iterations or steps
   * @param steps how often the thread had to be woken
   */
  public long micros(Distribution response, Distribution service, double percent, long steps) {
    double each = 100 - (100 - percent) / steps;
    return lateStart(response, service, percent) + steps * wakeUps.percentile(each).orElse(0);
  }

  /**
   * Returns a warning for each scenario where the estimated drone delay exceeds both 10 ms and a
   * tenth of the 95th percentile. The estimate allows for one unusually late wake-up and counts the
   * others at their mean.
   *
   * @param maxLag delays up to this limit cause no warnings
   */
  public List<String> warnings(List<SeriesStats> all, Duration maxLag) {
    List<String> warnings = new ArrayList<>();
    if (isWithin(maxLag) || isWithin(NORMAL)) {
      return warnings;
    }
    double meanWakeUp = wakeUps.mean().orElse(0);
    for (SeriesStats series : all) {
      SeriesKey key = series.key();
      if (key.isIteration() && key.outcome() == IterationOutcome.SUCCEEDED && !key.warmUp()) {
        long p95 = series.response().percentile(95).orElse(0);
        long estimate =
            lateStart(series.response(), series.service(), 95)
                + wakeUps.percentile(95).orElse(0)
                + Math.round((stepsOf(key, all) - 1) * meanWakeUp);
        long own = Math.min(p95 - series.service().min().orElse(0), estimate);
        if (own > MAX_SILENT_MICROS && own > p95 / 10) {
          warnings.add(
              String.format(
                  Locale.ROOT,
                  "%s: p95 is %,d ms, including about %,d ms of generator lag",
                  key.scenario(),
                  Math.round(p95 / 1e3),
                  Math.round(own / 1e3)));
        }
      }
    }
    return warnings;
  }

  /** Returns the start delay caused by the drone, as opposed to waiting for the in-flight limit. */
  private long lateStart(Distribution response, Distribution service, double percent) {
    long late = response.percentile(percent).orElse(0) - service.percentile(percent).orElse(0);
    return Math.max(0, Math.min(late, lag.percentile(Math.max(99, percent)).orElse(0)));
  }

  /**
   * Returns how many steps an iteration has on average, rounded up; at least 1. The warm-up counts
   * too, since it may end in the middle of an iteration.
   */
  private static long stepsOf(SeriesKey iteration, List<SeriesStats> all) {
    long iterations = 0;
    long steps = 0;
    for (SeriesStats series : all) {
      SeriesKey key = series.key();
      if (key.workload().equals(iteration.workload())
          && key.scenario().equals(iteration.scenario())) {
        if (key.isIteration()) {
          iterations += series.count();
        } else if (key.kind() == SeriesKey.Kind.REQUEST) {
          steps += series.count();
        }
      }
    }
    return iterations == 0 ? 1 : Math.max(1, (steps + iterations - 1) / iterations);
  }
}
