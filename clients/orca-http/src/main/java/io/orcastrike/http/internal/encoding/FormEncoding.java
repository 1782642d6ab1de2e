package io.orcastrike.http.internal.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Secret;
import java.net.URLEncoder;
import java.util.Map;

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
      append(form, namesAndValues[i], namesAndValues[i + 1]);
    }
    return form.toString().getBytes(UTF_8);
  }

  /** Encodes a map in its iteration order. */
  public static byte[] of(Map<String, ?> fields) {
    StringBuilder form = new StringBuilder();
    fields.forEach((name, value) -> append(form, name, value));
    return form.toString().getBytes(UTF_8);
  }

  private static void append(StringBuilder form, Object name, Object value) {
    form.append(form.isEmpty() ? "" : "&")
        .append(URLEncoder.encode(String.valueOf(name), UTF_8))
        .append('=')
        .append(URLEncoder.encode(text(value), UTF_8));
  }

  /** Returns the text to send for a value. Secrets are revealed. */
  public static String text(Object value) {
    return value instanceof Secret secret ? secret.reveal() : String.valueOf(value);
  }
}
