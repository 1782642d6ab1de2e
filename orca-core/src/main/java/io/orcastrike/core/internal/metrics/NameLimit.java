package io.orcastrike.core.internal.metrics;

import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.result.Stats;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Limits the number of distinct names. The first names and the reserved ones are kept; the rest go
 * under "other". Names are clipped and made safe to encode.
 *
 * <p>Safe for use by many threads.
 */
public final class NameLimit {
  /** The same limit as for names in a plan. */
  public static final int MAX_LENGTH = 200;

  private final Set<String> reserved;
  private final FairQuota<String> room;

  public NameLimit(int max, Set<String> reserved) {
    this(max, 1, reserved);
  }

  /** Creates a limit shared by several senders. None can use it up alone. */
  NameLimit(int max, int sharers, Set<String> reserved) {
    this.reserved = Set.copyOf(reserved);
    this.room = new FairQuota<>(max, sharers);
  }

  /** Returns the name, or "other" if over the limit. */
  public String admit(String given) {
    return admit(0, given);
  }

  /**
   * Returns the name, or "other" if over the limit.
   *
   * @param from the sender's index
   */
  String admit(int from, String given) {
    if (room.holds(given, 1) || reserved.contains(given) || given.equals(Stats.OTHER)) {
      return given;
    }
    String name = TextClipper.text(given, MAX_LENGTH);
    return room.admits(from, name, 1) ? name : Stats.OTHER;
  }

  /** Returns the first few names that were put under "other". */
  public Stream<String> merged() {
    return room.firstRefused();
  }
}
