package io.orcastrike.micrometer;

import io.micrometer.core.instrument.Tags;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;

/**
 * Updates the meters of a series: its count, percentiles so far, and cumulative histogram buckets.
 * Unlike percentiles, buckets can be aggregated over any time range and across runs.
 */
final class SeriesMeterUpdater {
  private static final double[] QUANTILES = {0.5, 0.9, 0.95, 0.99, 0.999, 1};

  /** The bucket bounds in seconds, each at most 3 times the previous one. */
  private static final double[] BOUNDS = {
    0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60
  };

  private SeriesMeterUpdater() {}

  static void of(Meters meters, SeriesStats series) {
    SeriesKey key = series.key();
    Tags tags = Tags.of("workload", key.workload(), "scenario", key.scenario());
    String what =
        switch (key.kind()) {
          case ITERATION -> "iterations";
          case ALL_REQUESTS -> "requests";
          case REQUEST, GROUP, PHASE, WAITING -> "steps";
        };
    Tags its =
        key.hasResponseTimes()
            ? tags
            : tags.and(
                "kind", MeterUpdater.word(key.kind()), "parent", key.parent(), "step", key.step());
    meters.count(what, its.and("outcome", MeterUpdater.word(key.outcome())), series.count());
    if (key.outcome() != IterationOutcome.SUCCEEDED) {
      return; // latencies cover successes only, as in thresholds
    }
    quantiles(meters, what + ".service", its, series.service());
    if (key.hasResponseTimes()) {
      quantiles(meters, what + ".response", its, series.response());
      within(meters, what + ".response.within", its, series.response());
    } else {
      within(meters, what + ".service.within", its, series.service());
    }
  }

  private static void quantiles(Meters meters, String name, Tags tags, Distribution times) {
    for (double quantile : QUANTILES) {
      Tags its = tags.and("quantile", text(quantile));
      meters.seconds(name, its, (double) times.percentile(quantile * 100));
    }
  }

  private static void within(Meters meters, String name, Tags tags, Distribution times) {
    for (double bound : BOUNDS) {
      double share = times.shareAtOrBelow(Math.round(bound * 1e6));
      meters.count(name, tags.and("le", text(bound)), Math.round(share * times.count()));
    }
    meters.count(name, tags.and("le", "+Inf"), times.count());
  }

  private static String text(double number) {
    return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
  }
}
