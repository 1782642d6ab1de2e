package io.orcastrike.http.internal.wire;

import java.io.IOException;

/**
 * Thrown when a body exceeds the size limit.
 *
 * <p>Immutable.
 */
public final class ResponseTooLargeException extends IOException {
  private static final long serialVersionUID = 1;

  ResponseTooLargeException(String message) {
    super(message);
  }
}
