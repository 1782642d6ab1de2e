package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * What an SQL statement used after the warm-up, summed over all watched databases. Only calls that
 * succeeded count.
 *
 * <p>Immutable.
 */
@Experimental
public interface StatementResult {
  /** The text that stands for all statements that are not listed. */
  String OTHER = "(other)";

  /**
   * Returns its text without comments, and with one {@code ?} for each value or list of values. A
   * text of more than 8,000 characters is clipped.
   */
  String text();

  /** Returns how often it ran. */
  long calls();

  /** Returns the rows that it returned or changed. */
  long rows();

  /** Returns the blocks, usually of 8 kB, that it read from the cache or the disk. */
  long blocks();

  /** Returns how long it ran, including waits for locks but not planning. */
  Duration time();

  /** Returns the iterations that these amounts belong to; empty if that is unknown. */
  OptionalDouble iterations();

  /**
   * Returns the estimated rows, at the end of the run, of the tables that the text names. If it
   * names none, as when it reads a view, {@code *} has the rows of all tables.
   */
  Map<String, Long> tables();
}
