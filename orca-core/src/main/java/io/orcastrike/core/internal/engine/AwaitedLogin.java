package io.orcastrike.core.internal.engine;

import io.orcastrike.api.client.DeferredRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The requests of an iteration that have ended at a login page, and that no login has followed yet.
 *
 * <p>Safe for use by many threads.
 */
final class AwaitedLogin {
  /** A user who has seen the login page this often is not about to log in. */
  private static final int MAX_REQUESTS = 100;

  private record Request(RuntimeException failure, @Nullable DeferredRequest held, long end) {}

  private volatile List<Request> requests = List.of();

  synchronized void add(RuntimeException failure, @Nullable DeferredRequest held) {
    if (requests.size() == MAX_REQUESTS) {
      throw failure;
    }
    List<Request> more = new ArrayList<>(requests);
    more.add(new Request(failure, held, System.nanoTime()));
    requests = more;
  }

  boolean isAwaited() {
    return !requests.isEmpty();
  }

  /** Records the requests that are held back. Without a login, returns the first one's failure. */
  @Nullable RuntimeException end(boolean hasLoggedIn) {
    List<Request> ended = isAwaited() ? take() : List.of();
    for (Request each : ended) {
      if (each.held != null) {
        each.held.record(each.end, hasLoggedIn ? null : each.failure);
      }
    }
    return hasLoggedIn || ended.isEmpty() ? null : ended.getFirst().failure;
  }

  private synchronized List<Request> take() {
    List<Request> taken = requests;
    requests = List.of();
    return taken;
  }
}
