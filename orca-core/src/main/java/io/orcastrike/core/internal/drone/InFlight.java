package io.orcastrike.core.internal.drone;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The iterations of a workload that run now on this drone, each held by its user.
 *
 * <p>Safe for use by many threads.
 */
final class InFlight {
  private final Set<User> users = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** Lets a user run iterations. */
  void enter(User user) {
    users.add(user);
  }

  /** Removes a user that has finished. */
  void leave(User user) {
    users.remove(user);
  }

  /** Adds an iteration of a user who has entered; false when closed. */
  boolean begin(IterationRun iteration) {
    iteration.owner().begins(iteration);
    // Closing sets the flag, then scans the users, so one side sees the other.
    if (closed) {
      end(iteration);
      return false;
    }
    return true;
  }

  void end(IterationRun iteration) {
    iteration.owner().ends();
  }

  /** Rejects further iterations. */
  void close() {
    closed = true;
  }

  int count() {
    return (int) running().count();
  }

  boolean isEmpty() {
    return running().findAny().isEmpty();
  }

  /** Returns when the longest-running iteration was due, or now. */
  long oldestDue(long now) {
    return Math.min(now, running().mapToLong(IterationRun::due).min().orElse(now));
  }

  /** Returns the iterations that are running. */
  Stream<IterationRun> running() {
    return users.stream().map(User::running).filter(Objects::nonNull);
  }
}
