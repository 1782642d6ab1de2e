package io.orcastrike.http;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Converts objects to JSON and back, in place of the built-in mapper: see {@link
 * HttpBuilder#jsonCodec}. The client itself writes strings, numbers, booleans, secrets, rows, and
 * the JDK's collections and maps with string keys; the codec gets every other object in them.
 *
 * <p>Must be safe for use by many threads.
 */
public interface JsonCodec {
  /**
   * Returns a new codec of the kind that a client has by default. Reuse it: it caches types.
   *
   * <p>It uses Orca's private copy of Jackson, and honours the annotations of your Jackson 2 or 3.
   * On the module path, open the package of your classes to {@code io.orcastrike.shaded}.
   *
   * <p>A {@code JsonNode}, a Kotlin class and a class with a custom serializer are converted by
   * your own Jackson. For dates in such a class, Jackson 2 needs {@code jackson-datatype-jsr310}. A
   * project declares Jackson as a dependency; a test in a single file gets Jackson 2 from the
   * command line.
   */
  static JsonCodec builtIn() {
    return new BuiltInCodec();
  }

  /** Returns an object as JSON text. */
  String write(Object value) throws IOException;

  /**
   * Returns the object that a JSON text describes, or null for JSON's {@code null}.
   *
   * @param type an array type if the caller asked for a list
   */
  <T> @Nullable T read(String json, Class<T> type) throws IOException;
}
