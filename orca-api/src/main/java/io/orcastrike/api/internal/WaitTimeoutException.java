package io.orcastrike.api.internal;

import java.util.concurrent.TimeoutException;

/**
 * A timeout of a wait whose message is late or lost. Reports recognize it as the root cause of an
 * error.
 */
public final class WaitTimeoutException extends TimeoutException {
  private static final long serialVersionUID = 1;
  private final String lastMessage;

  public WaitTimeoutException(String message, String lastMessage) {
    super(message);
    this.lastMessage = lastMessage;
  }

  /** Returns the last message that did not match; empty if there was none. */
  public String lastMessage() {
    return lastMessage;
  }
}
