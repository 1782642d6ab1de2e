package io.orcastrike.core.internal.engine;

import java.util.Arrays;
import java.util.Optional;

/**
 * The last optionals that clients gave an iteration. Only the length and the hash code of each
 * value are kept, since a value may be a whole response.
 *
 * <p>Safe for use by many threads.
 */
final class GivenOptionals {
  private static final int MAX_KEPT = 256;
  private static final String PRESENT = "Optional[";
  private static final String EMPTY = "Optional.empty";
  private static final long[] NONE = {};

  /** A ring. Each element has a length in its upper half, and a hash code in its lower half. */
  private long[] values = NONE;

  private long count;
  private boolean hasEmpty;

  synchronized void add(Optional<String> given) {
    if (given.isEmpty()) {
      hasEmpty = true;
      return;
    }
    int next = (int) (count++ % MAX_KEPT);
    if (next == values.length) {
      values = Arrays.copyOf(values, Math.max(4, 2 * next));
    }
    values[next] =
        (long) given.get().length() << 32 | Integer.toUnsignedLong(given.get().hashCode());
  }

  synchronized boolean isEmpty() {
    return count == 0 && !hasEmpty;
  }

  /** Tells whether a text has what {@code toString} returns for one of them. */
  synchronized boolean isAnyIn(String text) {
    for (int at = text.indexOf(PRESENT); at >= 0; at = text.indexOf(PRESENT, at + 1)) {
      if (hasValueAt(text, at + PRESENT.length())) {
        return true;
      }
    }
    for (int at = text.indexOf(EMPTY); hasEmpty && at >= 0; at = text.indexOf(EMPTY, at + 1)) {
      if (!text.startsWith("(", at + EMPTY.length())) { // which would be source code
        return true;
      }
    }
    return false;
  }

  private boolean hasValueAt(String text, int from) {
    for (int i = 0; i < Math.min(count, MAX_KEPT); i++) {
      int to = from + (int) (values[i] >>> 32);
      if (text.startsWith("]", to) && text.substring(from, to).hashCode() == (int) values[i]) {
        return true;
      }
    }
    return false;
  }
}
