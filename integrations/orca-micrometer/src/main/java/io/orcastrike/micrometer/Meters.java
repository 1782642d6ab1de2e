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

  /** The tags are in two parts, which are joined only once, since that sorts and copies them. */
  private record Key(String name, Tags tags, Tags more) {}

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
  void count(String name, Tags its, Tags more, long sum) {
    @Nullable Value value = value(new Key(name, its, more), null, Meter.Type.COUNTER);
    if (value != null) {
      value.number = Math.max(value.number, (double) sum);
    }
  }

  void gauge(String name, Tags its, long number) {
    gauge(name, its, (double) number);
  }

  void gauge(String name, Tags its, double number) {
    gauge(name, its, Tags.empty(), number);
  }

  void gauge(String name, Tags its, Tags more, double number) {
    gauge(new Key(name, its, more), null, number);
  }

  /** Sets a gauge in seconds from a value in microseconds. */
  void seconds(String name, Tags its, double micros) {
    seconds(name, its, Tags.empty(), micros);
  }

  void seconds(String name, Tags its, Tags more, double micros) {
    gauge(new Key(name, its, more), SECONDS, micros / 1e6);
  }

  private void gauge(Key key, @Nullable String unit, double number) {
    @Nullable Value value = value(key, unit, Meter.Type.GAUGE);
    if (value != null) {
      value.number = number;
    }
  }

  /** Returns a meter's value, registering the meter if it is new; null if there are too many. */
  private @Nullable Value value(Key key, @Nullable String unit, Meter.Type type) {
    return values.computeIfAbsent(key, _ -> register(key.name, unit, key.tags.and(key.more), type));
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
      Gauge.builder(PREFIX + name, this, _ -> value.number)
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
