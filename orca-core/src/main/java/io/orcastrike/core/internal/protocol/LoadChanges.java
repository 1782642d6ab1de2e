package io.orcastrike.core.internal.protocol;

import io.orcastrike.core.internal.load.LoadChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * An append-only list of a run's load changes.
 *
 * <p>Used by one thread at a time.
 */
final class LoadChanges {
  /** Keeps the list small enough to fit in a heartbeat with the losses. */
  private static final int MAX_CHANGES = 500;

  private static final long SECOND = 1_000_000_000L;

  private final long ahead;
  private final List<LoadChange> changes = new ArrayList<>();

  /**
   * Makes an empty list.
   *
   * @param ahead how much notice drones must get of a change
   */
  LoadChanges(Duration ahead) {
    this.ahead = ahead.toNanos();
  }

  List<LoadChange> all() {
    return List.copyOf(changes);
  }

  /** Returns the first instant at which the load can change. */
  long next(long elapsed) {
    long soonest = Math.ceilDiv(Math.max(0, elapsed) + ahead, SECOND) * SECOND;
    return changes.isEmpty() ? soonest : Math.max(soonest, changes.getLast().instant());
  }

  /**
   * Adds a change. Of two at one instant the later counts.
   *
   * @param elapsed of the run, in nanoseconds
   * @param isRunning whether the run is in progress
   * @param hasSuspects whether a drone is not heard, and so might miss the change
   * @throws IllegalArgumentException if it comes too soon, or before another
   * @throws IllegalStateException if the load cannot change now, or has changed too often
   */
  void add(LoadChange change, long elapsed, boolean isRunning, boolean hasSuspects) {
    if (!isRunning) {
      throw new IllegalStateException("cannot change the load: the run is not in progress");
    }
    if (hasSuspects) {
      throw new IllegalStateException("cannot change the load while a drone is unresponsive");
    }
    long last = changes.isEmpty() ? -1 : changes.getLast().instant();
    if (change.instant() < last || change.instant() < elapsed + ahead) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a load change must be at least %,d ms ahead and not before the previous one, was at"
                  + " %,d ms (now %,d ms, previous %,d ms)",
              ahead / 1_000_000,
              change.instant() / 1_000_000,
              elapsed / 1_000_000,
              last / 1_000_000));
    }
    if (changes.size() == MAX_CHANGES) {
      throw new IllegalStateException(
          "too many load changes (limit %s per run)".formatted(MAX_CHANGES));
    }
    changes.add(change);
  }

  /** Restores the changes read from the journal, for {@code orca report}. */
  void restore(List<LoadChange> written) {
    for (int i = changes.size(); i < written.size(); i++) {
      changes.add(written.get(i));
    }
  }
}
