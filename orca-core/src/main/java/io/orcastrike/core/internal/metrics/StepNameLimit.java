package io.orcastrike.core.internal.metrics;

import io.orcastrike.api.Iteration;
import java.util.Set;

/**
 * Limits the number of distinct step names. Sub-steps are kept or merged with their step. They have
 * a separate, small limit, since a client names them, not the author.
 *
 * <p>Safe for use by many threads.
 */
public final class StepNameLimit {
  private static final int MAX_PARTS = 16;

  private final Set<String> reserved;
  private final NameLimit steps;
  private final NameLimit parts;

  public StepNameLimit(int max, Set<String> reserved) {
    this(max, 1, reserved);
  }

  /** Creates a limit shared by several senders. None can use it up alone. */
  StepNameLimit(int max, int sharers, Set<String> reserved) {
    this.reserved = Set.copyOf(reserved);
    this.steps = new NameLimit(max, sharers, reserved);
    this.parts = new NameLimit(MAX_PARTS, sharers, Set.of());
  }

  /** Returns the name, with "other" for any part over the limit. */
  public String admit(String given) {
    return admit(0, given);
  }

  /** Admits a name from one of several senders. */
  String admit(int from, String given) {
    int end = given.indexOf(Iteration.PART);
    if (end < 0) {
      return steps.admit(from, given);
    }
    if (reserved.contains(given)) {
      return given;
    }
    String part = given.substring(end + Iteration.PART.length());
    return steps.admit(from, given.substring(0, end)) + Iteration.PART + parts.admit(from, part);
  }

  /** Tells whether any name was put under "other". */
  public boolean overflowed() {
    return steps.overflowed() || parts.overflowed();
  }
}
