package io.orcastrike.http.internal.wire;

import java.io.IOException;

/**
 * Thrown when a phase of an exchange times out.
 *
 * <p>Immutable.
 */
public final class HttpTimeoutException extends IOException {
  private static final long serialVersionUID = 1;

  private final boolean poolWait;

  public HttpTimeoutException(String message) {
    this(message, false);
  }

  HttpTimeoutException(String message, boolean poolWait) {
    super(message);
    this.poolWait = poolWait;
  }

  /** Tells whether the wait for a free connection timed out. */
  public boolean isPoolWait() {
    return poolWait;
  }
}
