package io.orcastrike.http.internal.token;

import io.orcastrike.api.UsageException;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.http.internal.exchange.CallbackFailures;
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
 * Keeps one token, and renews it by the rules of {@code AccessToken}.
 *
 * <p>Safe for use by many threads.
 */
public final class TokenState {
  private static final Duration AFTER_USELESS_RENEWAL = Duration.ofSeconds(5);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  private static final Duration LONG_WAIT = Duration.ofSeconds(1);

  /** Servers round the time of expiry to whole seconds, as in a JWT. */
  private static final Duration ROUNDING = Duration.ofSeconds(1);

  private final ClientTokens tokens;
  private final boolean isShared;

  private final LongSupplier nanos;

  /** Held during a login. It guards the next field, and the monitor guards the others. */
  private final ReentrantLock loggingIn = new ReentrantLock();

  private @Nullable Throwable failure;

  private Optional<String> refreshToken = Optional.empty();
  private @Nullable Token token;
  private long renewAt;
  private long expiresAt;
  private long guaranteedUntil;
  private long ignoresRejectionsUntil;

  /** The last token that the target rejected although it had to accept it. */
  private @Nullable Token dropped;

  private long droppedGuaranteedUntil;

  /**
   * Creates the state before the first login.
   *
   * @param nanos the time, as {@link System#nanoTime}
   */
  TokenState(ClientTokens tokens, boolean isShared, LongSupplier nanos) {
    this.isShared = isShared;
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
  public Token current(TokenLogin login, Duration maxWait)
      throws IOException, InterruptedException {
    if (loggingIn.isHeldByCurrentThread()) {
      throw new UsageException("a login cannot use the token that it is to obtain");
    }
    Token valid = valid();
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
        logIn(login);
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

  private void logIn(TokenLogin login) throws InterruptedException {
    long begin = nanos.getAsLong();
    Optional<String> offered = beginLogin(begin);
    try {
      take(tokens.logIn(login, offered, isShared), offered, begin);
    } catch (InterruptedException e) {
      throw e; // the next iteration that needs the token takes over
    } catch (Exception | AssertionError e) {
      fail(e);
      if (CallbackFailures.isMistake(e)) {
        throw (RuntimeException) e; // even if the old token is still valid
      }
    }
  }

  /** Returns the refresh token for a login. */
  private synchronized Optional<String> beginLogin(long now) {
    guaranteedUntil = now; // a server may revoke the old token as soon as it issues the new one
    Optional<String> offered = refreshToken;
    refreshToken = Optional.empty(); // a server may accept it only once
    return offered;
  }

  private synchronized void take(Token granted, Optional<String> offered, long loginBegin) {
    long now = nanos.getAsLong();
    long lifetime = granted.lifetime().toNanos();
    token = granted;
    refreshToken = granted.refreshToken().or(() -> offered); // RFC 6749, section 6
    failure = null;
    // The server may have issued the token at any time during the login.
    guaranteedUntil = loginBegin + lifetime - ROUNDING.toNanos();
    expiresAt = now + lifetime;
    renewAt = now + (long) (lifetime * ThreadLocalRandom.current().nextDouble(0.7, 0.8));
  }

  private synchronized void fail(Throwable thrown) {
    if (token != null) { // if the next attempt succeeds, no call reports this failure
      tokens.warnOfRenewal(reason(thrown));
    }
    failure = thrown;
    renewAt = nanos.getAsLong() + AFTER_FAILURE.toNanos();
  }

  private synchronized Token result() throws IOException {
    if (failure != null && valid() == null) {
      throw new IOException("login failed: " + reason(failure), failure);
    }
    return Objects.requireNonNull(token);
  }

  private static String reason(Throwable failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
  }

  private synchronized @Nullable Token valid() {
    return nanos.getAsLong() - expiresAt < 0 ? token : null;
  }

  private synchronized boolean isDue() {
    return nanos.getAsLong() - renewAt >= 0;
  }

  /**
   * Tells whether the target has to accept a token: it is certainly within its lifetime, and its
   * replacement has not begun. A replacement that the target forced by rejecting it excuses none of
   * the other calls that carried it.
   */
  public synchronized boolean isGuaranteed(Token sent) {
    long now = nanos.getAsLong();
    return sent.equals(dropped)
        ? now - droppedGuaranteedUntil < 0
        : sent.equals(valid()) && now - guaranteedUntil < 0;
  }

  /** Notes that the target has rejected a token that it had to accept. */
  public synchronized void markDropped(Token rejected) {
    if (rejected.equals(valid())) {
      dropped = rejected;
      droppedGuaranteedUntil = guaranteedUntil;
    }
  }

  /** Expires the token and drops the refresh token, so that the next use logs in from the start. */
  public synchronized void forget() {
    refreshToken = Optional.empty();
    if (valid() != null) { // otherwise a login is due, or has just failed and must wait
      expiresAt = nanos.getAsLong();
      renewAt = expiresAt;
    }
  }

  /** Expires a token that the target rejected, and tells whether another may be available. */
  public synchronized boolean reject(Token rejected) {
    if (!rejected.equals(valid())) {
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
  public synchronized void ignoreRejections() {
    ignoresRejectionsUntil = nanos.getAsLong() + AFTER_USELESS_RENEWAL.toNanos();
  }
}
