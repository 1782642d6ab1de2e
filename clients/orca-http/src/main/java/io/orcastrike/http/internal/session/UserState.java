package io.orcastrike.http.internal.session;

import io.orcastrike.http.internal.cache.ResourceCache;
import io.orcastrike.http.internal.cookie.CookieJar;
import io.orcastrike.http.internal.encoding.RequestAddress;
import io.orcastrike.http.internal.exchange.DefaultHeaders;
import io.orcastrike.http.internal.wire.Connections;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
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
  private static final int MAX_TOKENS = 8;

  private final @Nullable Connections own;
  private final ResourceCache cache = new ResourceCache();
  private final CookieJar cookies = new CookieJar(InstantSource.system());
  private final AtomicReference<DefaultHeaders> headers;
  private volatile List<RecentToken> tokens = List.of();
  private volatile @Nullable RequestAddress redirect;
  private volatile boolean isLoggedIn;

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

  /** Returns where the user's last call was redirected to, if that was a read; otherwise null. */
  public @Nullable RequestAddress redirect() {
    return redirect;
  }

  public void redirect(@Nullable RequestAddress to) {
    redirect = to;
  }

  /** Tells whether the user has sent a login, and is not known to have logged out since. */
  public boolean isLoggedIn() {
    return isLoggedIn;
  }

  public void isLoggedIn(boolean value) {
    isLoggedIn = value;
  }

  /** Returns the user's last tokens, the newest first. */
  List<RecentToken> tokens() {
    return tokens;
  }

  /** Returns false if the token already was the newest. */
  synchronized boolean remember(RecentToken token) {
    if (!tokens.isEmpty()
        && tokens.getFirst().token().equals(token.token())
        && Objects.equals(tokens.getFirst().iteration(), token.iteration())) {
      return false;
    }
    Stream<RecentToken> others = tokens.stream().filter(each -> !each.text().equals(token.text()));
    tokens = Stream.concat(Stream.of(token), others).limit(MAX_TOKENS).toList();
    return true;
  }

  @Override
  public void close() {
    if (own != null) {
      own.close();
    }
  }
}
