package io.orcastrike.core.internal.load;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Row;
import io.orcastrike.api.Workload;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The rows of a workload's feeders. A number's row follows from its ordinal among the iterations
 * that declare the feeder, so no two drones give out the same one.
 *
 * <p>Safe for use by many threads.
 */
final class Feeders {
  private final IdentityHashMap<Feeder<?>, Rows> rows = new IdentityHashMap<>();
  private final long seed;

  private record Rows(List<?> all, AtomicLong issued) {}

  private Feeders(long seed) {
    this.seed = seed;
  }

  static Feeders of(Workload workload, long seed, ClassLoader tests) {
    Feeders feeders = new Feeders(seed);
    workload.scenarios().stream()
        .flatMap(scenario -> scenario.feeders().stream())
        .forEach(
            feeder ->
                feeders.rows.computeIfAbsent(
                    feeder, key -> new Rows(FeederFiles.rows(key, tests), new AtomicLong())));
    return feeders;
  }

  /** Returns the first number for which a feeder of an order has no row left. */
  long numbers(Feeder.Order order, ScenarioMix mix) {
    return rows.keySet().stream()
        .filter(feeder -> feeder.order() == order)
        .mapToLong(feeder -> numbers(feeder, mix))
        .min()
        .orElse(Schedule.UNBOUNDED);
  }

  /** Returns the first number for which a feeder has no row left if rows are not reused. */
  long numbers(Feeder<?> feeder, ScenarioMix mix) {
    return mix.numberOf(size(feeder), feeder);
  }

  /** Returns how many rows a feeder has. */
  int size(Feeder<?> feeder) {
    Rows of = rows.get(feeder);
    return of == null ? 0 : of.all.size();
  }

  Object row(Feeder<?> feeder, long number, ScenarioMix mix) {
    Rows of = rows.get(feeder);
    if (of == null) {
      throw new IllegalArgumentException("a scenario must declare " + feeder + " with feed(...)");
    }
    long ordinal =
        feeder.isSameOnEveryDrone() ? of.issued.getAndIncrement() : mix.ordinal(number, feeder);
    int size = of.all.size();
    long place =
        switch (feeder.order()) {
          case CIRCULAR -> ordinal % size;
          case ONCE, UNTIL_USED_UP -> Math.min(ordinal, size - 1);
          case RANDOM -> Math.floorMod(Seeds.fold(seed ^ feeder.name().hashCode(), ordinal), size);
        };
    return of.all.get((int) place);
  }

  /** Returns a feeder's row count and content hash, for the plan's digest. */
  String digest(Feeder<?> feeder) {
    Rows of = rows.get(feeder);
    if (of == null) {
      return "";
    }
    int content =
        of.all instanceof FileRows file
            ? file.hashOfFile()
            : of.all.stream().map(Feeders::content).toList().hashCode();
    return of.all.size() + " rows " + Integer.toHexString(content);
  }

  /** Ignores the author's own types, whose hash and text may differ between processes. */
  private static String content(Object row) {
    return row instanceof Row || row instanceof String || row instanceof Number
        ? row.toString()
        : "";
  }
}
