package io.orcastrike.http.internal.token;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.http.internal.encoding.BoundedCache;
import io.orcastrike.http.internal.exchange.TokenMask;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The access tokens of one client, and the logins that are obtaining them.
 *
 * <p>Safe for use by many threads.
 */
public final class ClientTokens {
  /** The threads that run a login of any client, and their refresh tokens. */
  private static final Map<Thread, List<String>> IN_ANY_LOGIN = new ConcurrentHashMap<>();

  private final Consumer<String> warnings;
  private final BoundedCache<Object, TokenState> shared = newCache(true);

  /** The threads that run a login of this client, and whether its token is shared. */
  private final Map<Thread, Boolean> loggingIn = new ConcurrentHashMap<>();

  private final AtomicBoolean renewalFailed = new AtomicBoolean();
  private LongSupplier clock = System::nanoTime;

  public ClientTokens(Consumer<String> warnings) {

    this.warnings = warnings;
  }

  public TokenState shared(Object key) {
    return shared.of(key);
  }

  public TokenState ofUser(Iteration iteration, Object key) {
    return iteration.userState(this, () -> newCache(false)).of(key);
  }

  private BoundedCache<Object, TokenState> newCache(boolean isShared) {
    return new BoundedCache<>(_ -> new TokenState(this, isShared, clock));
  }

  /** Replaces the time by which tokens expire. For tests, before the first token. */
  public void clock(LongSupplier nanos) {
    clock = nanos;
  }

  /** Runs a login. All of its thread's calls on this client are part of it. */
  Token logIn(TokenLogin login, Optional<String> refreshToken, boolean isShared) throws Exception {
    Thread thread = Thread.currentThread();
    Boolean outerIsShared = loggingIn.put(thread, isShared);
    List<String> outer = IN_ANY_LOGIN.put(thread, refreshToken.stream().toList());
    try {
      return login.logIn(refreshToken);
    } finally {
      IN_ANY_LOGIN.compute(thread, (_, _) -> outer);
      loggingIn.compute(thread, (_, _) -> outerIsShared);
    }
  }

  /** Tells whether the current thread runs a login of this client. */
  public boolean isLoggingIn() {
    return !loggingIn.isEmpty() && loggingIn.containsKey(Thread.currentThread());
  }

  /** Tells whether the current thread obtains a token that all users of this client share. */
  public boolean isInSharedLogin() {
    return !loggingIn.isEmpty() && loggingIn.getOrDefault(Thread.currentThread(), false);
  }

  /** Returns the mask for a call of the current thread, which may run a login of any client. */
  public static TokenMask mask(TokenMask ofClient) {
    List<String> refreshTokens =
        IN_ANY_LOGIN.isEmpty() ? null : IN_ANY_LOGIN.get(Thread.currentThread());
    return refreshTokens == null ? ofClient : ofClient.inLogin(refreshTokens);
  }

  /** Warns only once, since the reasons vary and would crowd out other warnings. */
  void warnOfRenewal(String reason) {
    if (!renewalFailed.getAndSet(true)) {
      warnings.accept("a token could not be renewed: " + reason);
    }
  }

  void warnOfWait(Duration exceeded) {
    warnings.accept(
        "calls waited more than %s for the login of a shared token; their own times do not include that wait"
            .formatted(Formats.duration(exceeded)));
  }
}
