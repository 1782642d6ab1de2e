package io.orcastrike.http.internal.wire;

import java.io.IOException;

/**
 * Thrown when a response is not valid HTTP/1.1.
 *
 * <p>Immutable.
 */
public final class MalformedResponseException extends IOException {
  private static final long serialVersionUID = 1;

  public MalformedResponseException(String message) {
    super(message);
  }
}
