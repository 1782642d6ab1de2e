package io.orcastrike.http;

import io.orcastrike.http.internal.cookie.CookieJar;
import io.orcastrike.http.internal.wire.Connections;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a user keeps from one iteration to the next.
 *
 * <p>Safe for use by many threads.
 */
final class UserState implements AutoCloseable {
  private static final int MAX_KEPT = 1_000;

  private final @Nullable Connections own;
  private final Map<String, Long> freshUntil = new ConcurrentHashMap<>();
  private final CookieJar cookies = new CookieJar(InstantSource.system());

  UserState(@Nullable Connections own) {
    this.own = own;
  }

  /** Returns the user's own connections; null: the drone's are used. */
  @Nullable Connections own() {
    return own;
  }

  /** Marks a resource as cached, so that it is not requested again until it expires. */
  void keep(String target, long seconds) {
    if (seconds > 0 && freshUntil.size() < MAX_KEPT) {
      freshUntil.put(target, System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
    }
  }

  boolean hasKept(String target) {
    Long until = freshUntil.get(target);
    return until != null && System.nanoTime() - until < 0;
  }

  CookieJar cookies() {
    return cookies;
  }

  @Override
  public void close() {
    if (own != null) {
      own.close();
    }
  }
}
