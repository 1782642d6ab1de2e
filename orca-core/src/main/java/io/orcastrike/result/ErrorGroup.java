package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Errors that are counted together.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public interface ErrorGroup {
  /** Returns what the errors have in common. */
  ErrorKey key();

  /** Returns how often they occurred. */
  long count();

  /** Returns when the first occurred, in whole seconds from the start of the run. */
  Duration firstAt();

  /** Returns when the last occurred, in whole seconds from the start of the run. */
  Duration lastAt();

  /**
   * Returns the first message, verbatim, and up to two that differ from it in more than numbers and
   * ids.
   */
  List<String> samples();

  /** Returns the beginning of one response, its status line first; empty: none is known. */
  String response();

  /** Returns up to three iterations that had this error: traced ones first, then by number. */
  List<Example> examples();

  /**
   * An iteration that had an error.
   *
   * <p>Immutable.
   *
   * @param workload the workload's name
   * @param number of the iteration in its workload
   * @param user that ran it
   * @param trace its trace id; empty if it was not traced
   */
  @Experimental
  record Example(String workload, long number, long user, String trace) {

    /** Traced iterations first, and then the lowest number. */
    public static final Comparator<Example> ORDER =
        Comparator.comparing((Example example) -> example.trace.isEmpty())
            .thenComparingLong(Example::number)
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
