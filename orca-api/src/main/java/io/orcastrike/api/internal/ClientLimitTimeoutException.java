package io.orcastrike.api.internal;

import java.util.concurrent.TimeoutException;

/**
 * A timeout at a limit of the test's own client, which does not show that the service was slow. Its
 * message says what to change. Reports recognize it as the root cause of an error.
 */
public final class ClientLimitTimeoutException extends TimeoutException {
  private static final long serialVersionUID = 1;

  public ClientLimitTimeoutException(String message) {
    super(message);
  }
}
