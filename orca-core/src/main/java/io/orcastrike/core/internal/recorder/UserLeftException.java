package io.orcastrike.core.internal.recorder;

import org.jspecify.annotations.Nullable;

/** Ends an iteration whose user has left. */
public final class UserLeftException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /**
   * Creates the exception.
   *
   * @param failedRequest the error of the iteration's last failed request, if any. As the cause, it
   *     keeps this exception from being counted as a second error
   */
  public UserLeftException(String reason, @Nullable Throwable failedRequest) {
    super("the user left: " + reason, failedRequest);
  }
}
