package io.orcastrike.core.internal.engine;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Tells the users of a workload when the load has ended for them. Only those that ask cost
 * anything.
 *
 * <p>Safe for use by many threads.
 */
final class LoadEnd {
  /** A future for each user, so that what depends on it is dropped with the iteration. */
  private final NavigableMap<Long, CompletableFuture<Boolean>> waiting = new TreeMap<>();

  private long active = Long.MAX_VALUE;
  private volatile boolean over;

  synchronized CompletionStage<?> of(long user) {
    return over || user >= active
        ? CompletableFuture.completedStage(true)
        : waiting.computeIfAbsent(user, _ -> new CompletableFuture<>()).minimalCompletionStage();
  }

  /** Forgets a user whose iteration has ended. */
  synchronized void forget(long user) {
    waiting.remove(user);
  }

  /** Ends the load for the users from this number on, until a later call raises it. */
  void limitTo(long users) {
    List<CompletableFuture<Boolean>> removed;
    synchronized (this) {
      active = users;
      removed = List.copyOf(waiting.tailMap(users).values());
      waiting.tailMap(users).clear();
    }
    removed.forEach(future -> future.complete(true));
  }

  boolean isOver() {
    return over;
  }

  /** Ends the load for all users, for good. */
  void end() {
    over = true;
    limitTo(0);
  }
}
