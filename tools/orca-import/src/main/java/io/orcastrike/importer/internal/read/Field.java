package io.orcastrike.importer.internal.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A name and its decoded value: of a query, a form, a header, JSON or a command line. */
public record Field(String name, String value) {
  /** The content type of a form. */
  public static final String FORM = "application/x-www-form-urlencoded";

  /** Reads {@code a=1&b=2}. A name may occur more than once. */
  public static List<Field> parse(@Nullable String encoded) {
    return Stream.of((encoded == null ? "" : encoded).split("&", -1))
        .map(field -> field.split("=", 2))
        .filter(parts -> !parts[0].isEmpty())
        .map(parts -> new Field(decode(parts[0]), parts.length == 1 ? "" : decode(parts[1])))
        .toList();
  }

  /** Encodes a name or value as the client does in a form. */
  public static String formEncode(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  /** Decodes a name or value; returns a text that is not validly encoded as it is. */
  public static String decode(String text) {
    try {
      return URLDecoder.decode(text, UTF_8);
    } catch (IllegalArgumentException _) {
      return text;
    }
  }
}
