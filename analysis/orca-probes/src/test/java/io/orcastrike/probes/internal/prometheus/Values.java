package io.orcastrike.probes.internal.prometheus;

import io.orcastrike.api.Cost;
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

/** Collects the values that a probe records. */
final class Values implements Probe.Recorder {
  final List<Value> all = new CopyOnWriteArrayList<>();
  final CopyOnWriteArrayList<String> warnings = new CopyOnWriteArrayList<>();
  final Map<String, Double> counts = new ConcurrentHashMap<>();
  private final Set<String> required;

  record Value(TargetMetric metric, Instant from, Instant to, double value) {
    double seconds() {
      return Duration.between(from, to).toNanos() / 1e9;
    }
  }

  Values(String... required) {
    this.required = Set.of(required);
  }

  List<Value> named(String name) {
    return all.stream().filter(each -> each.metric().name().equals(name)).toList();
  }

  @Override
  public Set<String> required() {
    return required;
  }

  @Override
  public void set(TargetMetric metric, Instant from, Instant to, double value) {
    all.add(new Value(metric, from, to, value));
  }

  @Override
  public void add(TargetMetric metric, Instant from, Instant to, double value) {
    throw new AssertionError("unexpected sum");
  }

  @Override
  public void count(String source, String name, Instant from, Instant to, double amount) {
    counts.merge(name, amount, Double::sum);
  }

  @Override
  public void warn(String text) {
    warnings.addIfAbsent(text); // as every recorder drops repeats
  }

  @Override
  public void sample(Cost cost, Instant time, String method, String label, double weight) {}

  @Override
  public <A extends Analysis> A analysis(Class<A> type) {
    throw new UnsupportedOperationException("a metrics page has only numbers");
  }

  @Override
  public double second(Instant time) {
    return 0;
  }

  @Override
  public int measuredFrom() {
    return 0;
  }

  @Override
  public String mask(String name) {
    return name;
  }
}
