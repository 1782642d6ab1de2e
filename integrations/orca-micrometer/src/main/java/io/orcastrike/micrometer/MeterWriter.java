package io.orcastrike.micrometer;

import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.orcastrike.core.internal.export.MetricWriter;
import io.orcastrike.result.CustomValues;
import io.orcastrike.result.Distribution;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Writes metrics to meters. Times become percentiles so far, and cumulative histogram buckets.
 * Unlike percentiles, buckets can be aggregated over any time range and across runs.
 */
record MeterWriter(Meters meters) implements MetricWriter {
  private static final List<Level> QUANTILES = levels("quantile", 0.5, 0.9, 0.95, 0.99, 0.999, 1);

  /** The bucket bounds in seconds, each at most 3 times the previous one. */
  private static final List<Level> BOUNDS =
      levels("le", 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60);

  /** A quantile or a bound, and the tag that names it. */
  private record Level(double value, Tags tag) {}

  @Override
  public void count(String name, String unit, Map<String, String> attributes, long count) {
    meters.count(name, tags(attributes), Tags.empty(), count);
  }

  @Override
  public void sum(String name, Map<String, String> attributes, long sum) {
    meters.gauge(name, tags(attributes), sum); // a counter that decreases would seem to restart
  }

  @Override
  public void gauge(String name, Map<String, String> attributes, double value) {
    meters.gauge(name, tags(attributes), value);
  }

  @Override
  public void times(String name, Map<String, String> attributes, Distribution micros) {
    if (!"succeeded".equals(attributes.get("outcome"))) {
      return; // latencies cover successes only, as in thresholds
    }
    Tags its =
        Tags.of(tags(attributes).stream().filter(tag -> !tag.getKey().equals("outcome")).toList());
    quantiles(name, its, micros);
    within(name + ".within", its, micros);
  }

  @Override
  public void distribution(String name, Map<String, String> attributes, CustomValues values) {
    Tags its = tags(attributes);
    meters.count(name + ".values", its, Tags.empty(), values.count());
    values.mean().ifPresent(mean -> meters.gauge(name + ".mean", its, mean));
    for (Level quantile : QUANTILES) {
      values
          .percentile(quantile.value * 100)
          .ifPresent(value -> meters.gauge(name, its, quantile.tag, value));
    }
  }

  private void quantiles(String name, Tags tags, Distribution times) {
    for (Level quantile : QUANTILES) {
      times
          .percentile(quantile.value * 100)
          .ifPresent(micros -> meters.seconds(name, tags, quantile.tag, (double) micros));
    }
  }

  private void within(String name, Tags tags, Distribution times) {
    for (Level bound : BOUNDS) {
      double share = times.shareAtOrBelow(Math.round(bound.value * 1e6)).orElse(0);
      meters.count(name, tags, bound.tag, Math.round(share * times.count()));
    }
    meters.count(name, tags, Tags.of("le", "+Inf"), times.count());
  }

  private static Tags tags(Map<String, String> attributes) {
    return Tags.of(
        attributes.entrySet().stream()
            .map(each -> Tag.of(each.getKey(), each.getValue()))
            .toList());
  }

  private static List<Level> levels(String key, double... values) {
    return Arrays.stream(values)
        .mapToObj(each -> new Level(each, Tags.of(key, text(each))))
        .toList();
  }

  private static String text(double number) {
    return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
  }
}
