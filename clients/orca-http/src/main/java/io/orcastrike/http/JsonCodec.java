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
   * <p>It gives each value to your own Jackson, with the modules that it finds on the class path.
   * If you have both versions, Jackson 3 is used, unless the value has a class or an annotation of
   * Jackson 2's databind. Dates are written as ISO 8601 text. Unknown properties are ignored, but a
   * fraction is not read as an integer, an empty string as a number, or a number as an enum.
   *
   * <p>Orca's private copy of Jackson 2 takes over if you have no Jackson or one older than 2.15,
   * and for a value with a date or an {@code Optional} if your Jackson 2 lacks {@code
   * jackson-datatype-jsr310} or {@code jackson-datatype-jdk8}. The copy honours your annotations. A
   * value that has a {@code JsonNode}, a Kotlin class or a custom serializer always needs your own
   * Jackson, and those modules for its dates. The command line lends its Jackson 2 to a test that
   * has none.
   *
   * <p>On the module path, open the package of your classes to your Jackson's databind and to
   * {@code io.orcastrike.shaded}.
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
