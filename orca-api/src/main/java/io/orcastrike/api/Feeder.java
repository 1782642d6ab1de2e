package io.orcastrike.api;

import io.orcastrike.api.Inspection.Source;
import io.orcastrike.api.internal.CheckReturnValue;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Test data for a scenario, picked by iteration number. Across all drones, no row repeats until
 * every row has been used, except with {@link #random} or {@link #sameOnEveryDrone}. Declare it
 * with {@link Plan.Builder#feed} and read it with {@link Iteration#row}. Feeders are compared by
 * identity, so keep yours in a field: {@code feed(users.once())} declares a different feeder. For
 * several rows in one iteration, pick from {@link DroneContext#rows}.
 *
 * <p>The scenarios of a workload that declare the same feeder share its rows. Each workload starts
 * at the first row, unless rows must be unique: with {@link #once}, {@link #untilUsedUp} or {@link
 * #perUser} without {@link #random}, each workload gets the rows after those of the workloads
 * before it in the plan. That is an error if the number of rows that a workload needs is unknown,
 * as with looping users who take a row in every iteration.
 *
 * <p>A file must be UTF-8, or UTF-16 with a byte order mark.
 *
 * <p>Immutable.
 *
 * @param <T> the row type
 */
public final class Feeder<T> {

  /** The order in which rows are used. */
  public enum Order {
    /** In order, starting over after the last row. */
    CIRCULAR,
    /** In order, each row once. There must be enough rows for the whole workload. */
    ONCE,
    /** In order, each row once. The workload ends after the last row. */
    UNTIL_USED_UP,
    /** A random row each time, based on the run's seed. */
    RANDOM
  }

  private final String name;
  private final Source<T> source;
  private final Order order;
  private final boolean sameOnEveryDrone;
  private final boolean perUser;

  private Feeder(
      String name, Source<T> source, Order order, boolean sameOnEveryDrone, boolean perUser) {
    this.name = name;
    this.source = source;
    this.order = order;
    this.sameOnEveryDrone = sameOnEveryDrone;
    this.perUser = perUser;
  }

  /**
   * Returns the rows of a CSV resource on the test's class path, such as {@code "users.csv"}.
   * Fields are separated by commas, unless the header has only semicolons, only tabs or only
   * vertical bars. Blank lines are skipped, as are lines of several empty fields, quoted or not.
   * Spaces around a value are kept, unless the header has spaces around a name. A file is refused
   * if a row repeats a header of two or more names, as in joined files.
   */
  public static Feeder<Row> csv(String resource) {
    return csv(resource, ',');
  }

  /**
   * Returns the rows of a CSV resource with another separator, such as {@code ';'} or {@code '\t'}.
   * A first line such as {@code sep=;}, which Excel understands, takes precedence.
   *
   * @throws IllegalArgumentException if the separator is a quote or a line break
   */
  public static Feeder<Row> csv(String resource, char separator) {
    return new Feeder<>(
        resource, new Source.Csv(resource, separator, List.of()), Order.CIRCULAR, false, false);
  }

  /**
   * Returns the rows of a resource on the test's class path that holds a JSON array of objects, or
   * an object with such an array as its only field. Strings become fields without their quotes,
   * other values as they are written in the file.
   */
  public static Feeder<Row> json(String resource) {
    return new Feeder<>(resource, new Source.JsonArray(resource), Order.CIRCULAR, false, false);
  }

  /**
   * Like {@link #json}, for a resource with one JSON object per line. A JSON array is also
   * accepted.
   */
  public static Feeder<Row> jsonLines(String resource) {
    return new Feeder<>(resource, new Source.JsonLines(resource), Order.CIRCULAR, false, false);
  }

  /** Returns a feeder over a list, which must be identical on every drone. */
  public static <T> Feeder<T> of(String name, List<T> rows) {
    return new Feeder<>(name, new Source.Rows<>(rows), Order.CIRCULAR, false, false);
  }

  /**
   * Returns a feeder over rows that {@link LoadTest#setUp} creates or looks up. The leader sends
   * them to the drones if a scenario declares the feeder. Orca does not store them.
   *
   * <p>The run ends before any load if there are no rows, if a field is null or contains a secret,
   * or if the rows of all such feeders exceed 16 MiB as JSON.
   *
   * @param name unique among the plan's feeders of this kind
   * @param rows called on the leader after {@code setUp}; typically returns a field that {@code
   *     setUp} has filled
   */
  @Experimental
  public static Feeder<Row> fromSetUp(String name, Supplier<List<Row>> rows) {
    return new Feeder<>(name, new Source.FromSetUp(rows), Order.CIRCULAR, false, false);
  }

  /**
   * Names the columns of a CSV file that has no header line. Its first line is then a row, and the
   * separator is not guessed.
   *
   * @throws IllegalArgumentException if there are no names, or one occurs twice
   * @throws IllegalStateException if this feeder does not read a CSV file
   */
  @Experimental
  @CheckReturnValue
  public Feeder<Row> columns(String... names) {
    if (!(source instanceof Source.Csv csv)) {
      throw new IllegalStateException(
          "cannot name the columns of %s: not a CSV file".formatted(this));
    }
    List<String> columns = List.of(names);
    if (columns.isEmpty() || Set.copyOf(columns).size() < columns.size()) {
      throw new IllegalArgumentException(
          "columns must be one or more distinct names, were %s (%s)".formatted(columns, name));
    }
    return new Feeder<>(
        name,
        new Source.Csv(csv.resource(), csv.separator(), columns),
        order,
        sameOnEveryDrone,
        perUser);
  }

  /**
   * Uses each row once. If the rows run out before the workload ends, the run counts as not
   * completed. To end the workload with the last row on purpose, use {@link #untilUsedUp} instead.
   */
  @CheckReturnValue
  public Feeder<T> once() {
    return new Feeder<>(name, source, Order.ONCE, sameOnEveryDrone, perUser);
  }

  /** Uses each row once, and ends the workload early if the rows run out. */
  @CheckReturnValue
  public Feeder<T> untilUsedUp() {
    return new Feeder<>(name, source, Order.UNTIL_USED_UP, sameOnEveryDrone, perUser);
  }

  /** Picks a random row each time. The same seed and iteration give the same row. */
  @CheckReturnValue
  public Feeder<T> random() {
    return new Feeder<>(name, source, Order.RANDOM, sameOnEveryDrone, perUser);
  }

  /** Gives every drone the same rows instead of splitting them. */
  @CheckReturnValue
  public Feeder<T> sameOnEveryDrone() {
    return new Feeder<>(name, source, order, true, perUser);
  }

  /**
   * Gives each user one row for its whole lifetime, picked by {@link Iteration#user} instead of the
   * iteration number. Users share rows only if there are more users than rows, or with {@link
   * #random}. With {@link #once}, a workload that has more users than rows is rejected. In the open
   * model each arrival is a new user, so nothing changes.
   *
   * <p>It cannot be combined with {@link #untilUsedUp} or {@link #sameOnEveryDrone}.
   */
  @CheckReturnValue
  public Feeder<T> perUser() {
    return new Feeder<>(name, source, order, sameOnEveryDrone, true);
  }

  /** Returns the display name. */
  public String name() {
    return name;
  }

  Source<T> source() {
    return source;
  }

  /** Returns the order of rows. */
  public Order order() {
    return order;
  }

  /** Tells whether every drone gets the same rows. */
  @Experimental
  public boolean isSameOnEveryDrone() {
    return sameOnEveryDrone;
  }

  /** Tells whether each user keeps one row. */
  @Experimental
  public boolean isPerUser() {
    return perUser;
  }

  @Override
  public String toString() {
    return "feeder \"" + name + "\"";
  }
}
