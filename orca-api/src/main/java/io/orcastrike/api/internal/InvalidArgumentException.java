package io.orcastrike.api.internal;

/**
 * Thrown for an argument that cannot be used, such as a malformed selector or a missing value. It
 * ends the run as a mistake in the test, unless an iteration of the scenario has succeeded: then
 * the argument probably came from one row or response, and only that iteration fails.
 *
 * <p>It takes no cause, because errors are grouped by the type of their root cause.
 */
public final class InvalidArgumentException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception with a message that says what is wrong. */
  public InvalidArgumentException(String message) {
    super(message);
  }
}
