package io.orcastrike.api.internal;

/** Ends an iteration whose user has left. */
public final class UserLeftException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Creates the exception with the reason that the test gave. */
  public UserLeftException(String reason) {
    super("the user left: " + reason);
  }
}
