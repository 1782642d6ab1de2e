package io.orcastrike.core.internal.recorder;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Remembers an iteration's errors so that each is counted once. An error can propagate through
 * enclosing steps and the iteration, possibly wrapped in another.
 *
 * <p>Safe for use by many threads.
 */
public final class CountedErrors {
  /** Steps that fail at the same time are few. */
  private static final int MAX_ERRORS = 16;

  private @Nullable Deque<Throwable> last;

  /** Tells whether an error has not been counted yet, and remembers it. */
  public synchronized boolean isNew(Throwable error) {
    if (last == null) {
      last = new ArrayDeque<>(1); // most iterations have none
    }
    if (last.stream().anyMatch(known -> ErrorReader.isCausedBy(known, error))) {
      return false;
    }
    if (last.size() == MAX_ERRORS) {
      last.removeFirst();
    }
    last.addLast(error);
    return true;
  }
}
