package io.orcastrike.http.internal.session;

import io.orcastrike.http.internal.cache.ResourceCache;
import io.orcastrike.http.internal.cookie.CookieJar;
import io.orcastrike.http.internal.exchange.DefaultHeaders;
import io.orcastrike.http.internal.wire.Connections;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a user keeps from one iteration to the next.
 *
 * <p>Safe for use by many threads.
 */
public final class UserState implements AutoCloseable {
  private static final int MAX_ISSUED = 8;

  private final @Nullable Connections own;
  private final ResourceCache cache = new ResourceCache();
  private final CookieJar cookies = new CookieJar(InstantSource.system());
  private final AtomicReference<DefaultHeaders> headers;
  private volatile List<IssuedToken> issued = List.of();

  UserState(@Nullable Connections own, DefaultHeaders headers) {
    this.own = own;
    this.headers = new AtomicReference<>(headers);
  }

  /** Returns the client's headers, with the user's changes. */
  DefaultHeaders headers() {
    return headers.get();
  }

  public void changeHeaders(UnaryOperator<DefaultHeaders> change) {
    headers.updateAndGet(change);
  }

  /** Returns the user's own connections; null: the drone's are used. */
  public @Nullable Connections own() {
    return own;
  }

  public ResourceCache cache() {
    return cache;
  }

  public CookieJar cookies() {
    return cookies;
  }

  /** Returns the last tokens that the test has read as text, the newest first. */
  List<IssuedToken> issued() {
    return issued;
  }

  synchronized void remember(IssuedToken token) {
    Stream<IssuedToken> others = issued.stream().filter(each -> !each.text().equals(token.text()));
    issued = Stream.concat(Stream.of(token), others).limit(MAX_ISSUED).toList();
  }

  @Override
  public void close() {
    if (own != null) {
      own.close();
    }
  }
}
