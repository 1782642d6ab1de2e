package io.orcastrike.probes.internal.jfr;

import io.orcastrike.api.Cost;
import io.orcastrike.probes.internal.diagnosis.Observations;
import io.orcastrike.probes.internal.profile.DumpRecorder;
import io.orcastrike.probes.internal.profile.Site;
import io.orcastrike.probes.internal.profile.ThreadDump;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.spi.Analysis;
import io.orcastrike.spi.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Sums each metric over time. */
public final class Totals implements Probe.Recorder, DumpRecorder {
  public final Map<String, Double> sums = new ConcurrentHashMap<>();
  final Map<String, String> descriptions = new ConcurrentHashMap<>();
  public final List<ThreadDump> dumps = new CopyOnWriteArrayList<>();
  final List<Duration> pauses = new CopyOnWriteArrayList<>();
  final List<Site> pinned = new CopyOnWriteArrayList<>();
  public final List<String> warnings = new CopyOnWriteArrayList<>();
  final Map<String, Double> counts = new ConcurrentHashMap<>();
  final Map<String, Double> sampled = new ConcurrentHashMap<>();
  public final Map<String, Duration> lastPeriods = new ConcurrentHashMap<>();
  public volatile Set<String> required = Set.of();
  final List<String> misses = new CopyOnWriteArrayList<>();
  final Instant start = Instant.now();
  volatile int measuredFrom;
  volatile double leastCount;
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
    lastPeriods.put(metric.name(), Duration.between(from, to));
    descriptions.put(metric.name(), metric.description());
    if (metric.name().equals("jfr_gc_pause") && value > 0) {
      lastPause = to;
    }
  }

  @Override
  public void dumped(Instant time, ThreadDump dump) {
    dumps.add(dump);
  }

  @Override
  public void paused(Instant time, Duration pause) {
    pauses.add(pause);
  }

  @Override
  public void pinned(Instant time, Site site, Duration duration) {
    pinned.add(site);
  }

  @Override
  public synchronized void count(
      String source, String name, Instant from, Instant to, double amount) {
    leastCount = Math.min(leastCount, amount);
    counts.merge(name, amount, Double::sum);
  }

  @Override
  public void sample(Cost cost, Instant time, String method, String label, double weight) {
    if (!method.isEmpty()) {
      sampled.merge(cost.id() + " " + label, weight, Double::sum);
    }
  }

  @Override
  public <A extends Analysis> A analysis(Class<A> type) {
    return type.cast(
        new Observations() {
          @Override
          public synchronized DumpRecorder ofJvm(String source, Probe.Recorder recorder) {
            return Totals.this;
          }
        });
  }

  @Override
  public double second(Instant time) {
    return Duration.between(start, time).toMillis() / 1e3;
  }

  @Override
  public int measuredFrom() {
    return measuredFrom;
  }

  @Override
  public String mask(String name) {
    return name;
  }

  @Override
  public void warn(String text) {
    warnings.add(text);
  }

  @Override
  public void missed(String reason) {
    misses.add(reason);
    warn(reason);
  }
}
