package io.orcastrike.core.internal.load;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Row;
import io.orcastrike.api.Workload;
import io.orcastrike.api.internal.Formats;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The rows of a workload's feeders. A number's row follows from its ordinal among the iterations
 * that declare the feeder, so no two drones give out the same one.
 *
 * <p>Safe for use by many threads.
 */
final class Feeders {
  private final Map<Feeder<?>, Rows> rows = new LinkedHashMap<>();
  private final long seed;

  /** The peak number of users; 0 in the open model, where each iteration is a new user. */
  private final int users;

  /**
   * The rows of a feeder, of which the workloads before this one have taken those up to {@code
   * first}.
   */
  private record Rows(List<?> all, long first, AtomicLong issued) {}

  private Feeders(long seed, int users) {
    this.seed = seed;
    this.users = users;
  }

  static Feeders of(
      Workload workload,
      long seed,
      int users,
      Function<Feeder<?>, List<?>> rowsOf,
      Map<Feeder<?>, Long> taken) {
    Feeders feeders = new Feeders(seed, users);
    workload.scenarios().stream()
        .flatMap(scenario -> scenario.feeders().stream())
        .forEach(
            feeder ->
                feeders.rows.computeIfAbsent(
                    feeder,
                    key ->
                        new Rows(
                            rowsOf.apply(key), taken.getOrDefault(key, 0L), new AtomicLong())));
    feeders.rows.keySet().forEach(feeder -> feeders.requireRowForEachUser(feeder, workload));
    return feeders;
  }

  private void requireRowForEachUser(Feeder<?> feeder, Workload workload) {
    if (isByUser(feeder) && feeder.order() == Feeder.Order.ONCE && size(feeder) < users) {
      throw new IllegalArgumentException(
          ("workload \"%s\" needs %s rows of %s, one for each user, but it has %s; add rows,"
                  + " or remove once() to let users share them")
              .formatted(
                  workload.name(), Formats.count(users), feeder, Formats.count(size(feeder))));
    }
  }

  /**
   * Adds the unique rows that the workload needs to those that are taken.
   *
   * @param numbers how many iterations it has
   */
  void take(Workload workload, long numbers, ScenarioMix mix, Map<Feeder<?>, Long> taken) {
    rows.forEach(
        (feeder, of) -> {
          boolean repeats =
              feeder.order() == Feeder.Order.CIRCULAR || feeder.order() == Feeder.Order.RANDOM;
          if (isByUser(feeder)
              || ((feeder.isPerUser() || !repeats) && numbers != Schedule.UNBOUNDED)) {
            long end =
                of.first + (isByUser(feeder) ? users : Math.max(1, mix.ordinal(numbers, feeder)));
            if (!repeats && of.first > 0 && end > of.all.size()) {
              throw new IllegalArgumentException(
                  String.format(
                      Locale.ROOT,
                      "workload \"%s\" needs at least %s of %s, but the workloads before it leave"
                          + " %,d; add rows",
                      workload.name(),
                      Formats.plural(end - of.first, "row"),
                      feeder,
                      Math.max(0, of.all.size() - of.first)));
            }
            taken.put(feeder, end);
          }
        });
  }

  private boolean isByUser(Feeder<?> feeder) {
    return feeder.isPerUser() && users > 0;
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
    long left = Math.max(0, size(feeder) - Objects.requireNonNull(rows.get(feeder)).first);
    return isByUser(feeder) ? Schedule.UNBOUNDED : mix.numberOf(left, feeder);
  }

  /** Returns how many rows a feeder has. */
  int size(Feeder<?> feeder) {
    Rows of = rows.get(feeder);
    return of == null ? 0 : of.all.size();
  }

  Object row(Feeder<?> feeder, long number, long user, ScenarioMix mix) {
    Rows of = rows.get(feeder);
    if (of == null) {
      throw new IllegalArgumentException("a scenario must declare " + feeder + " with feed(...)");
    }
    long ordinal =
        feeder.isSameOnEveryDrone()
            ? of.issued.getAndIncrement()
            : ordinal(feeder, number, user, mix);
    int size = of.all.size();
    long place =
        switch (feeder.order()) {
          case CIRCULAR -> (of.first + ordinal) % size;
          case ONCE, UNTIL_USED_UP -> Math.min(of.first + ordinal, size - 1);
          case RANDOM -> Math.floorMod(Seeds.fold(seed ^ feeder.name().hashCode(), ordinal), size);
        };
    return of.all.get((int) place);
  }

  private long ordinal(Feeder<?> feeder, long number, long user, ScenarioMix mix) {
    return isByUser(feeder) ? user : mix.ordinal(number, feeder);
  }

  /** Returns the hash of a feeder's rows, for the plan's digest. */
  int hash(Feeder<?> feeder) {
    Rows of = rows.get(feeder);
    if (of == null || Inspection.source(feeder) instanceof Inspection.Source.FromSetUp) {
      return 0; // the digest of rows from setUp is checked when they arrive
    }
    return of.all instanceof FileRows file
        ? file.hashOfFile()
        : of.all.stream().map(Feeders::content).toList().hashCode();
  }

  /** Ignores the author's own types, whose hash and text may differ between processes. */
  private static String content(Object row) {
    if (row instanceof Row named) {
      // Sorted, since the order of a Map.of differs from one JVM to the next.
      return named.fields().entrySet().stream()
          .map(field -> field.getKey() + "=" + field.getValue())
          .sorted()
          .collect(Collectors.joining(","));
    }
    return row instanceof String || row instanceof Number ? row.toString() : "";
  }
}
