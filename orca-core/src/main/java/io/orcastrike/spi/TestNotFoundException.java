package io.orcastrike.spi;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a test cannot be loaded. The message gives the problem, location, likely cause and
 * remedy.
 */
public final class TestNotFoundException extends Exception {
  private static final long serialVersionUID = 1L;

  /** Creates the exception. */
  public TestNotFoundException(String message) {
    super(message);
  }

  /** Creates the exception with a cause. */
  public TestNotFoundException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** Creates the exception with a message from {@link ErrorMessage#of}. */
  public static TestNotFoundException of(
      String what, Object where, String likelyCause, String remedy) {
    return of(what, where, likelyCause, remedy, null);
  }

  /** Creates the exception with a cause and a message from {@link ErrorMessage#of}. */
  public static TestNotFoundException of(
      String what, Object where, String likelyCause, String remedy, @Nullable Throwable cause) {
    return new TestNotFoundException(ErrorMessage.of(what, where, likelyCause, remedy), cause);
  }
}
