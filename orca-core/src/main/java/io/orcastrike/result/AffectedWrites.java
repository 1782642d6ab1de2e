package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.List;
import java.util.OptionalLong;

/**
 * The writes of a ledger that had the same outcome, such as being lost. Times tell when a write
 * began, in seconds of the run. They are exact for the first hour, and coarser in longer runs.
 *
 * <p>Immutable.
 *
 * @param count how many there are
 * @param examples the earliest, at most {@value #MAX_EXAMPLES}
 * @param periods when they began, in order, at most {@value #MAX_PERIODS}; empty for unexpected ids
 */
@Experimental
public record AffectedWrites(long count, List<ExampleWrite> examples, List<Period> periods) {
  /** The limit on examples. */
  public static final int MAX_EXAMPLES = 1_000;

  /** The limit on periods. Beyond it, those that are close together are joined. */
  public static final int MAX_PERIODS = 50;

  /** No writes. */
  public static final AffectedWrites NONE = new AffectedWrites(0, List.of(), List.of());

  /** Copies the lists. */
  public AffectedWrites {
    examples = List.copyOf(examples);
    periods = List.copyOf(periods);
  }

  /**
   * One of the writes.
   *
   * @param second when it began; empty for an unexpected id
   */
  @Experimental
  public record ExampleWrite(String id, OptionalLong second) {}

  /**
   * A time in which some of the writes began.
   *
   * @param toSecond exclusive
   */
  @Experimental
  public record Period(int fromSecond, int toSecond, long count) {}

  /** Returns the ids of the examples. */
  public List<String> ids() {
    return examples.stream().map(ExampleWrite::id).toList();
  }
}
