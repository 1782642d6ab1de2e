package io.orcastrike.core.internal.metrics;

/**
 * Where a redirected request ended.
 *
 * <p>Immutable.
 *
 * @param expected whether the test expected it
 * @param isSuspect whether it may be due to an expired session, and so is a reason for a warning
 */
public record Redirect(String path, boolean expected, boolean isSuspect) {
  /** Creates a redirect that is suspect unless it was expected. */
  public Redirect(String path, boolean expected) {
    this(path, expected, !expected);
  }

  /** Returns the same redirect with another form of its path. */
  public Redirect withPath(String other) {
    return new Redirect(other, expected, isSuspect);
  }
}
