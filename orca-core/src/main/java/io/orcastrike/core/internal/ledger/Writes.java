package io.orcastrike.core.internal.ledger;

import java.util.List;

/**
 * A part of a drone's report on its writes to a ledger. Each drone counts these from 0. The leader
 * merges parts by union, so a repeated one changes nothing.
 *
 * <p>Immutable.
 *
 * @param second for attempted writes, the second of the run in which they began; otherwise 0
 * @param ranges of counters, ascending
 */
public record Writes(String ledger, Kind kind, int second, List<Range> ranges) {
  /** Copies the ranges. */
  public Writes {
    ranges = List.copyOf(ranges);
  }

  /** What happened to the writes. */
  public enum Kind {
    ATTEMPTED,
    /** A client sent a request of the write again, or still could when the load ended. */
    RESENT,
    ACKNOWLEDGED
  }

  /**
   * Consecutive counters.
   *
   * @param to exclusive
   */
  public record Range(long from, long to) {}
}
