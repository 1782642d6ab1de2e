package io.orcastrike.result;

import java.util.Comparator;
import java.util.List;

/**
 * Errors that are counted together.
 *
 * <p>Immutable.
 */
public interface ErrorGroup {
  /** Returns what the errors have in common. */
  ErrorKey key();

  /** Returns how often they occurred. */
  long count();

  /** Returns the second of the run in which the first occurred. */
  long firstSecond();

  /** Returns the second of the run in which the last occurred. */
  long lastSecond();

  /**
   * Returns the first message, verbatim, and up to two that differ from it in more than numbers and
   * ids.
   */
  List<String> samples();

  /** Returns the beginning of one response, its status line first; empty: none is known. */
  String response();

  /** Returns up to three iterations that had this error, lowest number first. */
  List<Example> examples();

  /** The maximum number of examples in a group. */
  int MAX_EXAMPLES = 3;

  /**
   * An iteration that had an error.
   *
   * <p>Immutable.
   *
   * @param workload the workload's name
   * @param number of the iteration in its workload
   * @param user that ran it
   */
  record Example(String workload, long number, long user) {

    /** The lowest number first. */
    public static final Comparator<Example> ORDER =
        Comparator.comparingLong(Example::number)
            .thenComparing(Example::workload)
            .thenComparingLong(Example::user);

    /** Returns the name by which the iteration is repeated, such as {@code buyers:48213}. */
    public String id() {
      return workload + ":" + number;
    }
  }

  /** Returns the first message. */
  default String message() {
    return samples().isEmpty() ? key().type() : samples().get(0);
  }
}
