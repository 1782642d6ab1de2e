package io.orcastrike.api;

/** Thrown when a drone is not permitted to send load to a target. */
public final class NotPermittedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception with a message that names the rule, the target and what to do. */
  public NotPermittedException(String message) {
    super(message);
  }
}
