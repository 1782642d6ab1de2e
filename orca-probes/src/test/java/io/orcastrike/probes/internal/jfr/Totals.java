package io.orcastrike.probes.internal.jfr;

import io.orcastrike.result.TargetMetric;
import io.orcastrike.spi.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Sums each metric over time. */
final class Totals implements Probe.Recorder {
  final Map<String, Double> sums = new ConcurrentHashMap<>();
  final Map<String, String> descriptions = new ConcurrentHashMap<>();
  final List<String> warnings = new CopyOnWriteArrayList<>();
  final Set<String> required = ConcurrentHashMap.newKeySet();
  volatile Instant lastPause = Instant.EPOCH;

  @Override
  public Set<String> required() {
    return required;
  }

  @Override
  public void set(TargetMetric metric, Instant from, Instant to, double value) {
    add(metric, from, to, value);
  }

  @Override
  public void add(TargetMetric metric, Instant from, Instant to, double value) {
    sums.merge(metric.name(), value * Duration.between(from, to).toNanos() / 1e9, Double::sum);
    descriptions.put(metric.name(), metric.description());
    if (metric.name().equals("jfr_gc_pause")) {
      lastPause = to;
    }
  }

  @Override
  public void warn(String text) {
    warnings.add(text);
  }
}
