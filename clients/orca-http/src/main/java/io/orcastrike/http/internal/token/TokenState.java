package io.orcastrike.http;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.http.internal.wire.HttpTimeoutException;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one token, and renews it by the rules of {@link AccessToken}.
 *
 * <p>Safe for use by many threads.
 */
final class TokenState {
  private static final Duration AFTER_USELESS_RENEWAL = Duration.ofSeconds(5);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  private static final Duration LONG_WAIT = Duration.ofSeconds(1);

  private final ClientTokens tokens;

  private final LongSupplier nanos;

  /** Held during a login. It guards the next two fields, and the monitor guards the others. */
  private final ReentrantLock loggingIn = new ReentrantLock();

  private Optional<String> refreshToken = Optional.empty();
  private @Nullable Throwable failure;

  private @Nullable Grant grant;
  private long renewAt;
  private long expiresAt;
  private long ignoresRejectionsUntil;

  /**
   * Creates the state before the first login.
   *
   * @param nanos the time, as {@link System#nanoTime}
   */
  TokenState(ClientTokens tokens, LongSupplier nanos) {
    this.tokens = tokens;
    this.nanos = nanos;
    this.renewAt = nanos.getAsLong();
    this.ignoresRejectionsUntil = renewAt;
  }

  /**
   * Returns a valid token, after a login if one is due.
   *
   * @param maxWait for the login of another thread
   */
  Grant current(Login login, Iteration iteration, Duration maxWait)
      throws IOException, InterruptedException {
    if (loggingIn.isHeldByCurrentThread()) {
      throw new UsageException("a login cannot use the token that it is to obtain");
    }
    Grant valid = valid();
    if (valid != null && !(isDue() && loggingIn.tryLock())) {
      return valid;
    }
    if (valid == null && !awaitTurn(maxWait)) {
      throw new HttpTimeoutException(
          "login failed: waiting for the shared token timed out after "
              + Formats.duration(maxWait));
    }
    try {
      if (isDue()) {
        logIn(login, iteration);
      }
      return result();
    } finally {
      loggingIn.unlock();
    }
  }

  private boolean awaitTurn(Duration maxWait) throws InterruptedException {
    long begin = nanos.getAsLong();
    boolean isTurn = loggingIn.tryLock(maxWait.toNanos(), TimeUnit.NANOSECONDS);
    if (nanos.getAsLong() - begin > LONG_WAIT.toNanos()) {
      tokens.warnOfWait(LONG_WAIT);
    }
    return isTurn;
  }

  private void logIn(Login login, Iteration iteration) throws InterruptedException {
    Optional<String> offered = refreshToken;
    refreshToken = Optional.empty(); // a server may accept it only once
    try {
      Grant granted =
          Objects.requireNonNull(
              tokens.logIn(login, iteration, offered), "the login returned null");
      refreshToken = granted.refreshToken().or(() -> offered); // RFC 6749, section 6
      take(granted);
    } catch (InterruptedException e) {
      throw e; // the next iteration that needs the token takes over
    } catch (Exception | AssertionError e) {
      fail(e);
      if (CallbackFailures.isMistake(e)) {
        throw (RuntimeException) e; // even if the old token is still valid
      }
    }
  }

  private synchronized void take(Grant granted) {
    long now = nanos.getAsLong();
    long lifetime = granted.lifetime().toNanos();
    grant = granted;
    failure = null;
    expiresAt = now + lifetime;
    renewAt = now + (long) (lifetime * ThreadLocalRandom.current().nextDouble(0.7, 0.8));
  }

  private synchronized void fail(Throwable thrown) {
    if (grant != null) { // if the next attempt succeeds, no call reports this failure
      tokens.warnOfRenewal(reason(thrown));
    }
    failure = thrown;
    renewAt = nanos.getAsLong() + AFTER_FAILURE.toNanos();
  }

  private synchronized Grant result() throws IOException {
    if (failure != null && valid() == null) {
      throw new IOException("login failed: " + reason(failure), failure);
    }
    return Objects.requireNonNull(grant);
  }

  private static String reason(Throwable failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
  }

  private synchronized @Nullable Grant valid() {
    return nanos.getAsLong() - expiresAt < 0 ? grant : null;
  }

  private synchronized boolean isDue() {
    return nanos.getAsLong() - renewAt >= 0;
  }

  /** Expires a token that the target rejected, and tells whether another may be available. */
  synchronized boolean reject(Grant rejected) {
    if (!rejected.equals(valid())) { // by identity, since a server may grant the same text again
      return true;
    }
    long now = nanos.getAsLong();
    if (now - ignoresRejectionsUntil < 0) {
      return false;
    }
    expiresAt = now;
    renewAt = now;
    return true;
  }

  /** Spares the login's server for a while, since the target may reject every token. */
  synchronized void ignoreRejections() {
    ignoresRejectionsUntil = nanos.getAsLong() + AFTER_USELESS_RENEWAL.toNanos();
  }
}
