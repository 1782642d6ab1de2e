package io.orcastrike.http.internal.wire;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a phase of an exchange times out.
 *
 * <p>Immutable.
 */
public final class HttpTimeoutException extends IOException {
  private static final long serialVersionUID = 1;

  private final boolean poolWait;
  private final @Nullable ExchangePhase phase;

  public HttpTimeoutException(String message) {
    this(message, false);
  }

  HttpTimeoutException(String message, boolean poolWait) {
    super(message);
    this.poolWait = poolWait;
    this.phase = null;
  }

  HttpTimeoutException(String message, ExchangePhase phase) {
    super(message);
    this.poolWait = false;
    this.phase = phase;
  }

  /** Tells whether the wait for the response's head has exceeded the limit of that phase. */
  public boolean isFirstByte() {
    return phase == ExchangePhase.FIRST_BYTE;
  }

  /** Tells whether the wait for a free connection timed out. */
  public boolean isPoolWait() {
    return poolWait;
  }
}
