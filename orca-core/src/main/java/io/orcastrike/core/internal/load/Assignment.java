package io.orcastrike.core.internal.load;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The iteration numbers that one drone runs between handovers: first, first + stride, first +
 * 2·stride, and so on.
 *
 * <p>Immutable.
 *
 * @param first number
 * @param stride from one number to the next
 * @param from the handovers that brought it to this drone; its numbers come after all of them
 * @param to the handover that passed it on, or null
 */
public record Assignment(long first, long stride, List<Handover> from, @Nullable Handover to) {
  /** Copies the handovers. */
  public Assignment {
    from = List.copyOf(from);
  }

  /** Returns a drone's assignment before any loss. */
  public static Assignment of(Partition partition) {
    return new Assignment(partition.number(), partition.of(), List.of(), null);
  }

  Assignment until(Handover handover) {
    return to == null ? new Assignment(first, stride, from, handover) : this;
  }

  /** Returns the part that one survivor takes over. */
  Assignment part(int survivor, int survivors, Handover handover) {
    List<Handover> all = new ArrayList<>(from);
    all.add(handover);
    return new Assignment(first + survivor * stride, stride * survivors, all, null);
  }

  /** Returns how often it has changed hands. */
  public int moves() {
    return from.size();
  }

  /** Returns when this drone may begin with it, in nanoseconds from T0. */
  public long instant() {
    return from.stream().mapToLong(Handover::instant).max().orElse(0);
  }

  /** Returns how many numbers below a total are in it. */
  long count(Arrivals arrivals, long total) {
    long end = to == null ? total : Math.min(total, to.first(arrivals));
    return Math.max(0, turn(end) - turn(Math.min(total, beginning(arrivals))));
  }

  /** Returns its first number, which may be past the end of the load. */
  public long begin(Arrivals arrivals) {
    return first + turn(beginning(arrivals)) * stride;
  }

  private long beginning(Arrivals arrivals) {
    return from.stream().mapToLong(handover -> handover.first(arrivals)).max().orElse(0);
  }

  /** Returns how many of the numbers first, first + stride … are below a limit. */
  private long turn(long limit) {
    return first < limit ? (limit - first - 1) / stride + 1 : 0;
  }
}
