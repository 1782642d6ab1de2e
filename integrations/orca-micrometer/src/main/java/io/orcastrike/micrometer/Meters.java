package io.orcastrike.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.search.Search;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A bounded set of meters for one run. Each is registered when first set.
 *
 * <p>Used by one thread at a time; any thread may read the meters.
 */
final class Meters {
  /** About ten times as many as a large plan has. */
  static final int MAX_METERS = 20_000;

  private static final String PREFIX = "orca.";
  private static final String SECONDS = "seconds";

  private final MeterRegistry registry;
  private final Tags tags;
  private final Map<Key, Value> values = new HashMap<>();
  private boolean hasLeftOut;
  private boolean hasWarned;

  private record Key(String name, Tags tags) {}

  /** The current value of a meter. */
  private static final class Value {
    private final Meter.Id id;
    private volatile double number;

    Value(Meter.Id id) {
      this.id = id;
    }

    private double number() {
      return number;
    }
  }

  private Meters(MeterRegistry registry, Tags tags) {
    this.registry = registry;
    this.tags = tags;
  }

  /** Creates the set, removing the meters of an earlier run with the same tags. */
  static Meters in(MeterRegistry registry, Tags tags) {
    Search.in(registry)
        .name(name -> name.startsWith(PREFIX))
        .tags(tags)
        .meters()
        .forEach(registry::remove);
    return new Meters(registry, tags);
  }

  /** Sets a counter's total, which never decreases. */
  void count(String name, Tags its, long sum) {
    @Nullable Value value = value(name, null, its, Meter.Type.COUNTER);
    if (value != null) {
      value.number = Math.max(value.number, (double) sum);
    }
  }

  void gauge(String name, Tags its, long number) {
    gauge(name, its, (double) number);
  }

  void gauge(String name, Tags its, double number) {
    gauge(name, null, its, number);
  }

  /** Sets a gauge in seconds from a value in microseconds. */
  void seconds(String name, Tags its, double micros) {
    gauge(name, SECONDS, its, micros / 1e6);
  }

  private void gauge(String name, @Nullable String unit, Tags its, double number) {
    @Nullable Value value = value(name, unit, its, Meter.Type.GAUGE);
    if (value != null) {
      value.number = number;
    }
  }

  /** Returns a meter's value, registering the meter if it is new; null if there are too many. */
  private @Nullable Value value(String name, @Nullable String unit, Tags its, Meter.Type type) {
    return values.computeIfAbsent(new Key(name, its), key -> register(name, unit, its, type));
  }

  private @Nullable Value register(String name, @Nullable String unit, Tags its, Meter.Type type) {
    if (values.size() >= MAX_METERS) {
      hasLeftOut = true;
      return null;
    }
    Tags all = tags.and(its);
    Value value = new Value(new Meter.Id(PREFIX + name, all, unit, null, type));
    if (type == Meter.Type.COUNTER) {
      FunctionCounter.builder(PREFIX + name, value, Value::number).tags(all).register(registry);
    } else {
      // Counters hold their values weakly; gauges keep them alive through this object.
      Gauge.builder(PREFIX + name, this, unused -> value.number)
          .strongReference(true)
          .tags(all)
          .baseUnit(unit)
          .register(registry);
    }
    return value;
  }

  /** Throws once if meters were left out, which the run turns into a warning. */
  void checkLimit() {
    if (hasLeftOut && !hasWarned) {
      hasWarned = true;
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "more than %,d meters, so the rest are left out; use fewer names for steps and"
                  + " metrics",
              MAX_METERS));
    }
  }

  /** Removes these meters from the registry. */
  void remove() {
    values.values().forEach(value -> registry.remove(value.id));
  }
}
