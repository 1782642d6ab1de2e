package io.orcastrike.http.internal.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.Secret;
import io.orcastrike.api.UsageException;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Objects;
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

  /**
   * Returns the text to send for a value. Secrets are revealed.
   *
   * @throws UsageException if the value has no text of its own, as an array or an access token
   */
  public static String text(@Nullable Object value) {
    String text = value instanceof Secret secret ? secret.reveal() : String.valueOf(value);
    if (value != null && text.indexOf('@') > 0 && text.equals(Objects.toIdentityString(value))) {
      throw new UsageException(
          "cannot send an object of type %s as text; pass its value, such as token.value(it)"
              .formatted(value.getClass().getSimpleName()));
    }
    return text;
  }
}
