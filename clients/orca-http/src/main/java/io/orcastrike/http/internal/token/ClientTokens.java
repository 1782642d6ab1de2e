package io.orcastrike.http;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.http.internal.encoding.BoundedCache;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The access tokens of one client, and the logins that are obtaining them.
 *
 * <p>Safe for use by many threads.
 */
final class ClientTokens {
  private static final Set<Thread> IN_ANY_LOGIN = ConcurrentHashMap.newKeySet();

  private final Function<Iteration, HttpUser> users;
  private final Consumer<String> warnings;
  private final BoundedCache<Object, TokenState> shared = newCache();
  private final Set<Thread> loggingIn = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean renewalFailed = new AtomicBoolean();
  private LongSupplier clock = System::nanoTime;

  ClientTokens(Function<Iteration, HttpUser> users, Consumer<String> warnings) {
    this.users = users;
    this.warnings = warnings;
  }

  TokenState shared(Object key) {
    return shared.of(key);
  }

  TokenState ofUser(Iteration iteration, Object key) {
    return iteration.userState(this, this::newCache).of(key);
  }

  private BoundedCache<Object, TokenState> newCache() {
    return new BoundedCache<>(key -> new TokenState(this, clock));
  }

  /** Replaces the time by which tokens expire. For tests, before the first token. */
  void clock(LongSupplier nanos) {
    clock = nanos;
  }

  /** Runs a login. All of its thread's calls on this client are part of it. */
  Grant logIn(Login login, Iteration iteration, Optional<String> refreshToken) throws Exception {
    boolean isOutermost = loggingIn.add(Thread.currentThread());
    boolean isOutermostOfAll = IN_ANY_LOGIN.add(Thread.currentThread());
    try {
      return login.logIn(users.apply(iteration), refreshToken);
    } finally {
      if (isOutermostOfAll) {
        IN_ANY_LOGIN.remove(Thread.currentThread());
      }
      if (isOutermost) {
        loggingIn.remove(Thread.currentThread());
      }
    }
  }

  boolean isLoggingIn() {
    return !loggingIn.isEmpty() && loggingIn.contains(Thread.currentThread());
  }

  /** Tells whether the current thread runs a login of any client. */
  static boolean isInAnyLogin() {
    return !IN_ANY_LOGIN.isEmpty() && IN_ANY_LOGIN.contains(Thread.currentThread());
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
