package io.orcastrike.http.internal.json;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A mapper of one copy of Jackson, which converts whole values.
 *
 * <p>Safe for use by many threads.
 */
sealed interface Jackson permits PrivateJackson, TestJackson {
  /** Returns why it cannot convert a class faithfully, regardless of the classes in it. */
  Optional<String> objection(Class<?> type);

  /**
   * Returns an object as JSON in UTF-8.
   *
   * @throws UnfitException if it has an {@link #objection} to a part of it
   * @throws JsonException if it cannot be written
   */
  byte[] write(Object value);

  /**
   * Returns the object that a JSON text describes.
   *
   * @throws UnfitException if it has an {@link #objection} to a part of the type
   * @throws JsonException if the text does not fit the type
   */
  <T> @Nullable T read(Source json, Class<T> type);

  /**
   * A JSON value that begins at an offset.
   *
   * @param isWhole whether nothing may follow the value
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared or changed
  record Source(byte[] bytes, int from, int length, boolean isWhole) {}

  /** A value needs another Jackson. It has no stack trace, since the next one is tried. */
  final class UnfitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnfitException(String objection) {
      super(objection, null, false, false);
    }
  }

  /** Throws what Orca's own code threw within Jackson, which wraps it. */
  static void rethrowOwnCause(Throwable thrown) {
    for (Throwable each = thrown; each != null; each = each.getCause()) {
      if (each instanceof UnfitException || each instanceof JsonException) {
        throw (RuntimeException) each; // without Jackson's path, which would show a map's key
      }
    }
  }
}
