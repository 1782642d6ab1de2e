package io.orcastrike.api;

import static java.util.stream.Collectors.joining;

import java.time.temporal.TemporalAccessor;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes a value as the text that a field of a {@link Row} holds. */
final class FieldValues {
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?(E[-+]?\\d+)?");

  /** What a JSON string must escape (RFC 8259, section 7). */
  private static final Pattern SPECIAL = Pattern.compile("[\"\\\\\\x00-\\x1f]");

  private FieldValues() {}

  /** Returns the text of a value that is a string in JSON; empty for any other. */
  static Optional<String> text(@Nullable Object value) {
    return switch (value) {
      case null -> Optional.empty();
      case Secret secret -> Optional.of(secret.reveal());
      case Enum<?> constant -> Optional.of(constant.name());
      case CharSequence _, Character _, UUID _, TemporalAccessor _ -> Optional.of(value.toString());
      default -> Optional.empty();
    };
  }

  /** Returns a value as JSON, or throws a {@link UsageException} that names the field. */
  static String json(String field, @Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case Boolean truth -> truth.toString();
      case Number number when NUMBER.matcher(number.toString()).matches() -> number.toString();
      case Row row ->
          row.fields().entrySet().stream()
              .map(
                  each ->
                      property(
                          each.getKey(),
                          row.isJson(each.getKey()) ? each.getValue() : quoted(each.getValue())))
              .collect(joining(",", "{", "}"));
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(each -> property(String.valueOf(each.getKey()), json(field, each.getValue())))
              .collect(joining(",", "{", "}"));
      case Collection<?> list ->
          list.stream().map(each -> json(field, each)).collect(joining(",", "[", "]"));
      default -> quoted(text(value).orElseThrow(() -> unsupported(field, value)));
    };
  }

  private static String property(String name, String json) {
    return quoted(name) + ":" + json;
  }

  private static String quoted(String text) {
    return '"'
        + SPECIAL
            .matcher(text)
            .replaceAll(
                found ->
                    Matcher.quoteReplacement(
                        "\\u" + HexFormat.of().toHexDigits(found.group().charAt(0))))
        + '"';
  }

  private static UsageException unsupported(String field, Object value) {
    return new UsageException(
        "field \"%s\" cannot hold %s; use text, a finite number, a boolean, or a map or list of those"
            .formatted(
                field,
                value instanceof Number ? value : "a value of type " + value.getClass().getName()));
  }
}
