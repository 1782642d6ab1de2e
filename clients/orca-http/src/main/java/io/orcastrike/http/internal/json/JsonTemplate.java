package io.orcastrike.http.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.UsageException;
import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.encoding.ValueText;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A JSON text with placeholders, parsed.
 *
 * <p>Immutable.
 */
final class JsonTemplate {
  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");
  private static final byte[] ANY_VALUE = "null".getBytes(UTF_8);
  private static final byte[] ANY_TEXT = "x".getBytes(UTF_8);

  private final String template;
  private final List<Placeholder> placeholders = new ArrayList<>();
  private final byte[] end;
  private final boolean hasIndex;

  /** Whether each placeholder stands for a whole value or a part of a string in valid JSON. */
  private final boolean isAlwaysValid;

  /** A {@code %s} or {@code %d}, and the text before it in UTF-8. */
  @SuppressWarnings("ArrayRecordComponent") // never compared or changed
  private record Placeholder(byte[] before, boolean isNumber, boolean isQuoted) {}

  JsonTemplate(String template) {
    StringBuilder text = new StringBuilder();
    boolean isQuoted = false;
    boolean isNumbered = false;
    for (int at = 0; at < template.length(); ) {
      char first = template.charAt(at++);
      char second = at < template.length() ? template.charAt(at) : ' ';
      if (first == '%' && (second == 's' || second == 'd')) {
        placeholders.add(new Placeholder(text.toString().getBytes(UTF_8), second == 'd', isQuoted));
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
        isNumbered |= first == '%' && Character.isDigit(second) && template.startsWith("$", at + 1);
        isQuoted ^= first == '"';
        text.append(first);
      }
    }
    this.template = template;
    this.end = text.toString().getBytes(UTF_8);
    this.hasIndex = isNumbered;
    this.isAlwaysValid =
        Json.isValid(
            join(
                placeholders.stream()
                    .map(each -> each.isQuoted() ? ANY_TEXT : ANY_VALUE)
                    .toList()));
  }

  /** Returns the template with its values, as {@link JsonTemplates#fill} describes. */
  byte[] fill(@Nullable Object[] values, Json.Mapper mapper) {
    if (hasIndex) {
      throw new InvalidArgumentException(
          "the JSON template %s has a numbered placeholder such as %%1$s; write %%s and pass the value again, or write %%%% for a per cent sign"
              .formatted(shown()));
    }
    if (placeholders.size() != values.length) {
      throw wrongCount(values.length);
    }
    List<byte[]> written = new ArrayList<>(values.length);
    for (int i = 0; i < values.length; i++) {
      written.add(write(values[i], i + 1, placeholders.get(i), mapper).getBytes(UTF_8));
    }
    byte[] json = join(written);
    if (!isAlwaysValid) {
      try {
        new JsonDocument(json).json("");
      } catch (JsonException e) {
        throw new UsageException(
            "the JSON template %s yields %s".formatted(shown(), JsonException.reason(e)));
      }
    }
    return json;
  }

  /** Throws if the text can only be a template, whose values were forgotten. */
  void requireNoPlaceholder() {
    if (!placeholders.stream().allMatch(Placeholder::isQuoted)) {
      throw wrongCount(0);
    }
  }

  private byte[] join(List<byte[]> values) {
    int length = end.length;
    for (int i = 0; i < values.size(); i++) {
      length += placeholders.get(i).before().length + values.get(i).length;
    }
    ByteBuffer json = ByteBuffer.wrap(new byte[length]);
    for (int i = 0; i < values.size(); i++) {
      json.put(placeholders.get(i).before()).put(values.get(i));
    }
    return json.put(end).array();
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

  private UsageException wrongCount(int values) {
    return new UsageException(
        "the JSON template %s needs a value for each %%s and %%d: it has %s, and got %s; write %%%% for a per cent sign"
            .formatted(shown(), placeholders.size(), values));
  }

  private String shown() {
    return HeaderField.quoted(template.strip().replaceAll("\\s+", " "));
  }
}
