package io.orcastrike.http.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.UsageException;
import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.ValueText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Fills the placeholders of a JSON text. */
public final class JsonTemplate {
  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");

  private JsonTemplate() {}

  /** A {@code %s} or {@code %d}, and the text before it. */
  private record Placeholder(String before, boolean isNumber, boolean isQuoted) {}

  private record Parts(List<Placeholder> placeholders, String end, boolean hasIndex) {}

  /**
   * Returns a template with its values, in UTF-8.
   *
   * @throws UsageException if it has another number of placeholders, or yields invalid JSON
   * @throws IllegalArgumentException if a value cannot be written in its place, or a placeholder is
   *     numbered
   */
  public static byte[] fill(String template, @Nullable Object[] values, Json.Mapper mapper) {
    Parts parts = parse(template);
    if (parts.hasIndex()) {
      throw new InvalidArgumentException(
          "the JSON template %s has a numbered placeholder such as %%1$s; write %%s and pass the value again, or write %%%% for a per cent sign"
              .formatted(shown(template)));
    }
    if (parts.placeholders().size() != values.length) {
      throw wrongCount(template, parts, values.length);
    }
    StringBuilder json = new StringBuilder();
    for (int i = 0; i < values.length; i++) {
      Placeholder placeholder = parts.placeholders().get(i);
      json.append(placeholder.before()).append(write(values[i], i + 1, placeholder, mapper));
    }
    byte[] bytes = json.append(parts.end()).toString().getBytes(UTF_8);
    try {
      Json.jsonAt(bytes, "");
    } catch (JsonException e) {
      throw new UsageException(
          "the JSON template %s yields %s".formatted(shown(template), JsonException.reason(e)));
    }
    return bytes;
  }

  /** Rejects a text that can only be a template, whose values were forgotten. */
  public static void requireNoPlaceholder(String text) {
    if (text.indexOf('%') >= 0) {
      Parts parts = parse(text);
      if (!parts.placeholders().stream().allMatch(Placeholder::isQuoted)) {
        throw wrongCount(text, parts, 0);
      }
    }
  }

  private static Parts parse(String template) {
    List<Placeholder> placeholders = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    boolean isQuoted = false;
    boolean hasIndex = false;
    for (int at = 0; at < template.length(); ) {
      char first = template.charAt(at++);
      char second = at < template.length() ? template.charAt(at) : ' ';
      if (first == '%' && (second == 's' || second == 'd')) {
        placeholders.add(new Placeholder(text.toString(), second == 'd', isQuoted));
        text.setLength(0);
        at++;
      } else if (first == '%' && second == '%') {
        text.append('%');
        at++;
      } else if (first == '\\' && isQuoted) {
        text.append(first).append(second);
        at++;
      } else {
        // Only one digit, since %20$select is part of an address.
        hasIndex |= first == '%' && Character.isDigit(second) && template.startsWith("$", at + 1);
        isQuoted ^= first == '"';
        text.append(first);
      }
    }
    return new Parts(placeholders, text.toString(), hasIndex);
  }

  private static String write(
      @Nullable Object value, int position, Placeholder placeholder, Json.Mapper mapper) {
    if ((placeholder.isQuoted() || placeholder.isNumber()) && ValueText.unwrap(value) == null) {
      throw new InvalidArgumentException(
          "value %s of the JSON template is %s; to send null, write %%s without quotes"
              .formatted(position, value == null ? "null" : "an empty Optional"));
    }
    String json = new String(Json.of(value, mapper), UTF_8);
    String unquoted = json.startsWith("\"") ? json.substring(1, json.length() - 1) : null;
    if (placeholder.isNumber()) {
      String number = unquoted == null ? json : unquoted;
      if (!NUMBER.matcher(number).matches()) {
        throw new IllegalArgumentException(
            "value %s of the JSON template is not a number; use %%s instead of %%d"
                .formatted(position));
      }
      return number;
    }
    if (!placeholder.isQuoted()) {
      return json;
    }
    return unquoted == null ? write(json, position, placeholder, mapper) : unquoted;
  }

  private static UsageException wrongCount(String template, Parts parts, int values) {
    return new UsageException(
        "the JSON template %s needs a value for each %%s and %%d: it has %s, and got %s; write %%%% for a per cent sign"
            .formatted(shown(template), parts.placeholders().size(), values));
  }

  private static String shown(String template) {
    return HeaderField.quoted(template.strip().replaceAll("\\s+", " "));
  }
}
