package io.orcastrike.api.internal;

import io.orcastrike.api.client.ResponseDetails;
import java.util.concurrent.TimeoutException;

/**
 * A timeout of a wait whose message is late or lost. Reports recognize it as the root cause of an
 * error.
 */
public final class WaitTimeoutException extends TimeoutException implements ResponseDetails {
  private static final long serialVersionUID = 1;
  private final String last;

  /** Takes the last message that did not match; empty if there was none. */
  public WaitTimeoutException(String message, String last) {
    super(message);
    this.last = last;
  }

  @Override
  public int status() {
    return 0;
  }

  @Override
  public String responseText() {
    return last;
  }
}
