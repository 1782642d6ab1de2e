package io.orcastrike.core.internal.probe;

import io.orcastrike.core.internal.metrics.TextClipper;
import io.orcastrike.core.internal.probe.ProbeBatch.Definition;
import io.orcastrike.core.internal.probe.ProbeBatch.Sample;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.spi.Clock;
import io.orcastrike.spi.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Collects what probes record, by the seconds of the run, until the leader takes it.
 *
 * <p>Safe for use by many threads.
 */
final class ProbeBuffer {
  /** For each probe; as many again may be required by thresholds. */
  private static final int MAX_METRICS = 100;

  private static final int MAX_WARNINGS = 10;
  private static final int MAX_TEXT = 300;
  private static final int MAX_WARNING = 1_000;

  /** The length that a value for a single instant is given, in seconds. */
  private static final double INSTANT = 0.001;

  private final Clock clock;
  private final Set<String> required;
  private final UnaryOperator<String> mask;
  private final Map<List<String>, Definition> known = new HashMap<>();
  private final Map<Integer, Definition> changed = new LinkedHashMap<>();
  private final Map<List<Integer>, Sample> samples = new LinkedHashMap<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private @Nullable Instant start;

  ProbeBuffer(Clock clock, Set<String> required, UnaryOperator<String> mask) {
    this.clock = clock;
    this.required = required;
    this.mask = mask;
  }

  /** Sets the start of the load. Nothing is recorded before this call. */
  synchronized void begin(Instant t0) {
    start = t0;
  }

  /** Removes and returns what was recorded, if anything. */
  synchronized Optional<ProbeBatch> take() {
    if (samples.isEmpty()) {
      return Optional.empty();
    }
    ProbeBatch batch =
        new ProbeBatch(
            changed.values().stream().map(this::harmless).toList(), List.copyOf(samples.values()));
    changed.clear();
    samples.clear();
    return Optional.of(batch);
  }

  private Definition harmless(Definition given) {
    TargetMetric metric = given.metric();
    return new Definition(
        given.series(),
        new TargetMetric(
            text(metric.source(), MAX_TEXT),
            text(metric.name(), MAX_TEXT),
            metric.kind(),
            text(metric.description(), MAX_TEXT)),
        given.isSum());
  }

  private String text(String text, int max) {
    return TextClipper.text(mask.apply(text), max);
  }

  synchronized List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Returns a recorder with limits of its own. */
  Probe.Recorder recorder(String probe) {
    return new OfProbe(probe);
  }

  private final class OfProbe implements Probe.Recorder {
    private final String probe;
    private int metrics;
    private int warned;

    OfProbe(String probe) {
      this.probe = probe;
    }

    @Override
    public Set<String> required() {
      return required;
    }

    @Override
    public void set(TargetMetric metric, Instant from, Instant to, double value) {
      record(metric, false, from, to, value);
    }

    @Override
    public void add(TargetMetric metric, Instant from, Instant to, double value) {
      record(metric, true, from, to, value);
    }

    private void record(
        TargetMetric metric, boolean isSum, Instant from, Instant to, double value) {
      synchronized (ProbeBuffer.this) {
        if (start == null || Double.isNaN(value)) {
          return;
        }
        double now = seconds(start, Instant.EPOCH.plusNanos(clock.wallNanos()));
        double begin = seconds(start, from);
        double end =
            Math.min(from.equals(to) && !isSum ? begin + INSTANT : seconds(start, to), now + 1);
        begin = Math.max(0, begin);
        Definition definition = begin < end ? define(metric, isSum) : null;
        if (definition != null) {
          spread(definition.series(), begin, end, finite(metric, value));
        }
      }
    }

    /** Dropping an infinite value would let a threshold pass. */
    private double finite(TargetMetric metric, double value) {
      if (Double.isInfinite(value)) {
        warn(metric.name() + " was infinite, which is recorded as 1e18");
        return Math.copySign(1e18, value);
      }
      return value;
    }

    private void spread(int series, double begin, double end, double value) {
      for (int second = (int) begin; second < end; second++) {
        double length = Math.min(end, second + 1.0) - Math.max(begin, second);
        Sample part = new Sample(series, second, value * length, length);
        samples.merge(List.of(series, second), part, Sample::plus);
      }
    }

    /** Returns the series of a metric, or null if the probe has too many. */
    private @Nullable Definition define(TargetMetric metric, boolean isSum) {
      List<String> key = List.of(metric.source(), metric.name());
      Definition before = known.get(key);
      if (before != null && before.metric().equals(metric)) {
        return before;
      }
      if (before == null && !admits(metric)) {
        warn("it has too many series; only the first %s are kept".formatted(MAX_METRICS));
        return null;
      }
      Definition next =
          new Definition(before == null ? known.size() : before.series(), metric, isSum);
      known.put(key, next);
      changed.put(next.series(), next);
      return next;
    }

    private boolean admits(TargetMetric metric) {
      boolean isRequired = required.stream().anyMatch(metric::isNamed);
      boolean hasRoom = metrics < (isRequired ? 2 * MAX_METRICS : MAX_METRICS);
      metrics += hasRoom ? 1 : 0;
      return hasRoom;
    }

    @Override
    public void warn(String text) {
      synchronized (ProbeBuffer.this) {
        if (warned < MAX_WARNINGS && warnings.add(text(probe + ": " + text, MAX_WARNING))) {
          warned++;
        }
      }
    }
  }

  private static double seconds(Instant from, Instant to) {
    Duration between = Duration.between(from, to);
    return between.getSeconds() + between.getNano() / 1e9;
  }
}
