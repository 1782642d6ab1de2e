package io.orcastrike.core.internal.verdict;

import java.util.Collection;

/**
 * The successful calls of a step that began in a period of the load.
 *
 * <p>Used by one thread at a time.
 */
final class Calls {
  final TimeCounts times = new TimeCounts();

  /** The times without the delays that the drones may have caused. */
  final TimeCounts withoutLag = new TimeCounts();

  /** How many calls ended in the period. */
  long ended;

  int from = Integer.MAX_VALUE;
  int to;

  /** How long the period lasted, without its gaps. */
  int seconds;

  static Calls sum(Collection<Calls> periods) {
    Calls sum = new Calls();
    periods.forEach(sum::add);
    return sum;
  }

  void add(Calls other) {
    times.add(other.times);
    withoutLag.add(other.withoutLag);
    ended += other.ended;
    from = Math.min(from, other.from);
    to = Math.max(to, other.to);
    seconds += other.seconds;
  }

  /** Extends a period without gaps to include a second. */
  void include(int second) {
    from = Math.min(from, second);
    to = Math.max(to, second + 1);
    seconds = to - from;
  }

  long started() {
    return times.count();
  }
}
