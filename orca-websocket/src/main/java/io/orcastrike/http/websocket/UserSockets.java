package io.orcastrike.http.websocket;

import io.orcastrike.api.Iteration;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The open sockets of a user. Those that it keeps are closed when the user ends.
 *
 * <p>Safe for use by many threads, if each uses keys of its own.
 */
final class UserSockets implements AutoCloseable {
  final Set<WebSocket> open = ConcurrentHashMap.newKeySet();
  private final Map<Object, Object> kept = new ConcurrentHashMap<>();

  static UserSockets of(Iteration iteration) {
    return iteration.userState(UserSockets.class, UserSockets::new);
  }

  /** Implements {@link WebSockets#keep} for a socket or a session on one. */
  <T> T keep(Iteration iteration, Object key, Callable<T> opener, Function<T, WebSocket> socketOf)
      throws Exception {
    @SuppressWarnings("unchecked") // a key is used with one type only
    T session = (T) kept.get(key);
    if (session != null) {
      WebSocket socket = socketOf.apply(session);
      if (socket.isOpen()) {
        socket.continueIn(iteration);
        return session;
      }
      socket.close();
      iteration.count("websocket reconnects", 1);
      kept.remove(key);
    }
    T opened = openOrUndo(opener);
    socketOf.apply(opened).continueIn(iteration);
    kept.put(key, opened);
    return opened;
  }

  private <T> T openOrUndo(Callable<T> opener) throws Exception {
    Set<WebSocket> before = Set.copyOf(open);
    try {
      return opener.call();
    } catch (Exception | AssertionError e) {
      for (WebSocket each : open) {
        if (!before.contains(each)) {
          each.abort();
        }
      }
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    IOException failure = null;
    for (WebSocket each : open) {
      try {
        each.close();
      } catch (IOException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }
}
