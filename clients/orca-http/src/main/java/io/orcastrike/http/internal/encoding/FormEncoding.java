package io.orcastrike.http.internal.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Forms as {@code application/x-www-form-urlencoded}. */
public final class FormEncoding {
  public static final String TYPE = "application/x-www-form-urlencoded";

  private FormEncoding() {}

  /** Encodes alternating names and values. */
  public static byte[] of(Object... namesAndValues) {
    if (namesAndValues.length % 2 != 0) {
      throw new IllegalArgumentException(
          "form fields must be name-value pairs, got %s arguments"
              .formatted(namesAndValues.length));
    }
    StringBuilder form = new StringBuilder();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      append(form, ValueText.of(namesAndValues[i], "name"), namesAndValues[i + 1]);
    }
    return form.toString().getBytes(UTF_8);
  }

  /** Encodes a map in its iteration order. */
  public static byte[] of(Map<String, ?> fields) {
    StringBuilder form = new StringBuilder();
    fields.forEach((name, value) -> append(form, name, value));
    return form.toString().getBytes(UTF_8);
  }

  private static void append(StringBuilder form, String name, @Nullable Object value) {
    for (String text : ValueText.each(value, name)) {
      form.append(form.isEmpty() ? "" : "&")
          .append(URLEncoder.encode(name, UTF_8))
          .append('=')
          .append(URLEncoder.encode(text, UTF_8));
    }
  }
}
