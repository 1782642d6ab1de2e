package io.orcastrike.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A name and its value in a query or a form, decoded; or an option of a command. */
record Field(String name, String value) {
  static final String FORM = "application/x-www-form-urlencoded";

  /** Reads {@code a=1&b=2}. A name may occur more than once. */
  static List<Field> parse(@Nullable String encoded) {
    return Stream.of((encoded == null ? "" : encoded).split("&", -1))
        .map(field -> field.split("=", 2))
        .filter(parts -> !parts[0].isEmpty())
        .map(parts -> new Field(decode(parts[0]), parts.length == 1 ? "" : decode(parts[1])))
        .toList();
  }

  static String decode(String text) {
    try {
      return URLDecoder.decode(text, UTF_8);
    } catch (IllegalArgumentException e) {
      return text; // a % that encodes nothing
    }
  }
}
