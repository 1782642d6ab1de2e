package io.orcastrike.http.internal.wire;

import java.io.IOException;

/**
 * Thrown when a phase of an exchange times out.
 *
 * <p>Immutable.
 */
public final class HttpTimeoutException extends IOException {
  private static final long serialVersionUID = 1;

  HttpTimeoutException(String message) {
    super(message);
  }
}
