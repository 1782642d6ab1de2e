package io.orcastrike.core.internal.metrics;

/**
 * Where a redirected request ended.
 *
 * <p>Immutable.
 *
 * @param expected whether the test expected it
 */
public record Redirect(String path, boolean expected) {
  /** Returns the same redirect with another form of its path. */
  public Redirect withPath(String other) {
    return new Redirect(other, expected);
  }
}
