package io.orcastrike.core.internal.engine;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests of an iteration that have ended at a login page, and that no login has followed yet.
 *
 * <p>Safe for use by many threads.
 */
final class AwaitedLogin {
  /** A user who has seen the login page this often is not about to log in. */
  private static final int MAX_REQUESTS = 100;

  private record Request(RuntimeException failure, Consumer<@Nullable Throwable> held) {
    void record(boolean hasFailed) {
      held.accept(hasFailed ? failure : null);
    }
  }

  private volatile List<Request> requests = List.of();

  /** Adds a request, with what records it if it is held back. */
  synchronized void add(RuntimeException failure, Consumer<@Nullable Throwable> held) {
    if (requests.size() == MAX_REQUESTS) {
      throw failure;
    }
    requests = Stream.concat(requests.stream(), Stream.of(new Request(failure, held))).toList();
  }

  boolean isAwaited() {
    return !requests.isEmpty();
  }

  /** Records the requests that are held back. Without a login, returns the first one's failure. */
  @Nullable RuntimeException end(boolean hasLoggedIn) {
    List<Request> ended = take();
    ended.forEach(each -> each.record(!hasLoggedIn));
    return hasLoggedIn || ended.isEmpty() ? null : ended.getFirst().failure;
  }

  /** Fails the requests of an iteration that is cut off. A login might have followed the last. */
  void cutOff() {
    List<Request> ended = take();
    ended.forEach(each -> each.record(!each.equals(ended.getLast())));
  }

  private List<Request> take() {
    if (!isAwaited()) {
      return List.of();
    }
    synchronized (this) {
      List<Request> taken = requests;
      requests = List.of();
      return taken;
    }
  }
}
