package io.orcastrike.http;

import io.orcastrike.http.internal.cache.ResourceCache;
import io.orcastrike.http.internal.cookie.CookieJar;
import io.orcastrike.http.internal.wire.Connections;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a user keeps from one iteration to the next.
 *
 * <p>Safe for use by many threads.
 */
final class UserState implements AutoCloseable {
  private final @Nullable Connections own;
  private final ResourceCache cache = new ResourceCache();
  private final CookieJar cookies = new CookieJar(InstantSource.system());
  private final AtomicReference<DefaultHeaders> headers;

  UserState(@Nullable Connections own, DefaultHeaders headers) {
    this.own = own;
    this.headers = new AtomicReference<>(headers);
  }

  /** Returns the client's headers, with the user's changes. */
  DefaultHeaders headers() {
    return headers.get();
  }

  void changeHeaders(UnaryOperator<DefaultHeaders> change) {
    headers.updateAndGet(change);
  }

  /** Returns the user's own connections; null: the drone's are used. */
  @Nullable Connections own() {
    return own;
  }

  ResourceCache cache() {
    return cache;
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
