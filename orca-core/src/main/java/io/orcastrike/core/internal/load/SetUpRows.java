package io.orcastrike.core.internal.load;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Inspection;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Row;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The rows of a plan's {@link Feeder#fromSetUp} feeders. They travel as lines of JSON, in the order
 * of the feeders' names.
 *
 * <p>Immutable.
 */
public final class SetUpRows {
  /** The rows of a plan without such feeders. */
  public static final SetUpRows NONE = blank(Map.of());

  /** The limit for all rows together, since every drone holds them in memory. */
  public static final int MAX_BYTES = 16 * 1024 * 1024;

  private final Map<String, List<Row>> byFeeder;
  private final byte[] content;

  private SetUpRows(Map<String, List<Row>> byFeeder, byte[] content) {
    this.byFeeder = byFeeder;
    this.content = content;
  }

  /** Tells whether a plan has such feeders. */
  public static boolean areNeeded(Plan plan) {
    return !feeders(plan).isEmpty();
  }

  /**
   * Takes the rows from a test whose {@code setUp} has returned. This runs the test's code.
   *
   * @param running the part of the plan that runs; other feeders may be empty
   * @throws IllegalArgumentException if a feeder has no rows, or they may not be sent
   */
  public static SetUpRows collect(
      Plan plan, Plan running, ClassLoader tests, Predicate<String> hasSecret) throws IOException {
    Map<String, Integer> counts = new HashMap<>();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Set<String> needed = feeders(running).keySet();
    for (Feeder<?> feeder : feeders(plan).values()) {
      List<?> rows =
          needed.contains(feeder.name())
              ? FeederFiles.rows(feeder, tests)
              : Objects.requireNonNullElse(
                  ((Inspection.Source.FromSetUp) Inspection.source(feeder)).rows().get(),
                  List.of());
      int count = 0;
      for (Object row : rows) {
        count++;
        check((Row) row, feeder + ", row " + count, hasSecret);
        JsonRows.writeLine((Row) row, bytes);
        if (bytes.size() > MAX_BYTES) {
          throw new IllegalArgumentException(
              String.format(
                  Locale.ROOT,
                  "%s, row %d: the rows from setUp exceed %d MiB; use fewer or shorter fields",
                  feeder,
                  count,
                  MAX_BYTES >> 20));
        }
      }
      counts.put(feeder.name(), count);
    }
    return decode(counts, bytes.toByteArray());
  }

  private static SortedMap<String, Feeder<?>> feeders(Plan plan) {
    SortedMap<String, Feeder<?>> byName = new TreeMap<>();
    Inspection.workloads(plan).stream()
        .flatMap(workload -> workload.scenarios().stream())
        .flatMap(scenario -> scenario.feeders().stream())
        .filter(feeder -> Inspection.source(feeder) instanceof Inspection.Source.FromSetUp)
        .forEach(feeder -> byName.put(feeder.name(), feeder));
    return byName;
  }

  private static void check(Row row, String where, Predicate<String> hasSecret) {
    for (Map.Entry<String, String> field : row.fields().entrySet()) {
      String name = field.getKey();
      if (field.getValue() == null) {
        throw new IllegalArgumentException("%s: field \"%s\" is null".formatted(where, name));
      }
      if (hasSecret.test(name) || hasSecret.test(field.getValue())) {
        throw new IllegalArgumentException(
            "%s: field \"%s\" contains a secret; read secrets in prepare instead"
                .formatted(where, name));
      }
    }
  }

  /** Reads the {@link #counts} and {@link #content} that a leader sent. It keeps the array. */
  public static SetUpRows decode(Map<String, Integer> counts, byte[] content) {
    List<Row> all = JsonRows.ofLines(new FileText("the rows from setUp", content, content.length));
    if (counts.values().stream().anyMatch(count -> count < 0)
        || counts.values().stream().mapToLong(count -> count).sum() != all.size()) {
      throw new IllegalArgumentException("the rows from setUp do not match their counts");
    }
    Map<String, List<Row>> byFeeder = new HashMap<>();
    int from = 0;
    for (Map.Entry<String, Integer> count : new TreeMap<>(counts).entrySet()) {
      byFeeder.put(count.getKey(), all.subList(from, from + count.getValue()));
      from += count.getValue();
    }
    return new SetUpRows(byFeeder, content);
  }

  /** Returns rows without fields, which suffice to compute a schedule. */
  public static SetUpRows blank(Map<String, Integer> counts) {
    Map<String, List<Row>> byFeeder = new HashMap<>();
    counts.forEach(
        (name, count) -> byFeeder.put(name, Collections.nCopies(count, new Row(Map.of()))));
    return new SetUpRows(byFeeder, new byte[0]);
  }

  /** Returns {@link #blank} rows that do not run out, for the time before {@code setUp}. */
  public static SetUpRows assumed(Plan plan) {
    Map<String, Integer> counts = new HashMap<>();
    feeders(plan).keySet().forEach(name -> counts.put(name, Integer.MAX_VALUE));
    return blank(counts);
  }

  /** Returns the rows of any feeder: these if it is from {@code setUp}, and otherwise its own. */
  public List<?> rows(Feeder<?> feeder, ClassLoader tests) {
    if (!(Inspection.source(feeder) instanceof Inspection.Source.FromSetUp)) {
      return FeederFiles.rows(feeder, tests);
    }
    List<Row> rows = byFeeder.get(feeder.name());
    if (rows == null) {
      throw new IllegalArgumentException(
          "the leader sent no rows of %s; a scenario must declare it with feed(...)"
              .formatted(feeder));
    }
    return rows;
  }

  public boolean isEmpty() {
    return byFeeder.isEmpty();
  }

  /** Returns the number of rows by the feeder's name. */
  public Map<String, Integer> counts() {
    Map<String, Integer> counts = new HashMap<>();
    byFeeder.forEach((name, rows) -> counts.put(name, rows.size()));
    return counts;
  }

  /**
   * Returns the rows as they travel. The array can be large, so it is not copied, and must not be
   * changed.
   */
  public byte[] content() {
    return content;
  }
}
