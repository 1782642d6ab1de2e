package io.orcastrike.core.internal.drone;

import io.orcastrike.core.internal.load.Arrivals;
import io.orcastrike.core.internal.load.Assignment;
import io.orcastrike.core.internal.load.Partition;
import java.util.ArrayList;
import java.util.List;

/**
 * Iterates over the iteration numbers assigned to a drone, in order of due time.
 *
 * <p>Used by one thread at a time.
 */
public final class ArrivalCursor {
  private Arrivals arrivals;
  private long total;
  private final List<Track> tracks = new ArrayList<>();
  private Track next;
  private long passed;
  private long early;

  /** The first number affected by the latest load change. */
  private long steeredFrom = Long.MAX_VALUE;

  private long steeredKnown = Long.MIN_VALUE;

  private static final class Track {
    private final long stride;
    private final long begin;
    private final long known;
    private long number;

    Track(Assignment assignment, long number, long known) {
      this.stride = assignment.stride();
      this.begin = number;
      this.number = number;
      this.known = known;
    }

    /** Counts this track's numbers in the range [from, to). */
    long between(long from, long to) {
      return to > from ? (to - from - 1) / stride + 1 : 0;
    }

    /** Returns this track's first number that is at least {@code min}. */
    long notBelow(long min) {
      return min <= begin ? begin : begin + ((min - begin - 1) / stride + 1) * stride;
    }
  }

  /** Begins with the assignment that a drone has from the start. */
  public ArrivalCursor(Arrivals arrivals, long total, Partition partition) {
    this.arrivals = arrivals;
    this.total = total;
    this.next = new Track(Assignment.of(partition), partition.number(), Long.MIN_VALUE);
    tracks.add(next);
  }

  /**
   * Adds another assignment.
   *
   * @param known when the drone learned of it
   */
  public void add(Assignment assignment, long known) {
    tracks.add(new Track(assignment, assignment.begin(arrivals), known));
    choose();
  }

  /**
   * Switches to new due times without revisiting any number. Consumed numbers that are now due
   * later count as early, once for each change that arrived too late.
   *
   * @param steered the due times including the new change
   * @param instant of the change, in nanoseconds from T0
   * @param known when the drone learned of it
   */
  public void steer(Arrivals steered, long steeredTotal, long instant, long known) {
    steeredFrom = steered.reached(instant, Integer.MAX_VALUE);
    steeredKnown = known;
    for (Track track : tracks) {
      long from = track.notBelow(steeredFrom);
      early += track.between(from, track.number) - onTime(steered, track, from);
    }
    arrivals = steered;
    total = steeredTotal;
  }

  /** Counts the consumed numbers that the change does not postpone. They always come first. */
  private long onTime(Arrivals steered, Track track, long from) {
    return Arrivals.before(
        1,
        track.between(from, track.number),
        turn -> {
          long number = from + turn * track.stride;
          return steered.dueNanos(number) - arrivals.dueNanos(number);
        });
  }

  /** Returns and resets the count of numbers consumed before they were due. */
  public long takeEarly() {
    long taken = early;
    early = 0;
    return taken;
  }

  /** Returns how many numbers were consumed. */
  public long passed() {
    return passed;
  }

  /** Returns how many numbers are still to come. */
  public long left() {
    return tracks.stream().mapToLong(track -> track.between(track.number, total)).sum();
  }

  /** Returns the next number, which is at least the total if none is left. */
  public long number() {
    return next.number;
  }

  /** Returns when the next number is due, in nanoseconds from T0. */
  long dueNanos() {
    return arrivals.dueNanos(next.number);
  }

  public boolean isAtEnd() {
    return next.number >= total;
  }

  /** Returns when the drone learned both the next number's assignment and its due time. */
  public long known() {
    return next.number >= steeredFrom ? Math.max(next.known, steeredKnown) : next.known;
  }

  /** Goes on to the number after it. */
  public void advance() {
    next.number += next.stride;
    passed++;
    if (tracks.size() > 1) {
      choose();
    }
  }

  /** Picks the track with the lowest number, which is due first. */
  private void choose() {
    for (Track track : tracks) {
      if (track.number < next.number) {
        next = track;
      }
    }
  }
}
