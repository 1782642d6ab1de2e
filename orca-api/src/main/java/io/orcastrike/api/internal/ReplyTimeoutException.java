package io.orcastrike.api.internal;

import java.util.concurrent.TimeoutException;

/**
 * A timeout of a request that was sent, but whose reply is late or lost. Reports recognize it as
 * the root cause of an error.
 */
public final class ReplyTimeoutException extends TimeoutException {
  private static final long serialVersionUID = 1;

  public ReplyTimeoutException(String message) {
    super(message);
  }
}
