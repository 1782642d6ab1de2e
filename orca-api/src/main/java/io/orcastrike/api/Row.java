package io.orcastrike.api;

import io.orcastrike.api.internal.InvalidArgumentException;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A row of a file: fields by name.
 *
 * <p>Immutable.
 */
public record Row(Map<String, String> fields) {

  /** Copies the fields, in their order. */
  public Row {
    fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
  }

  /**
   * Returns a field.
   *
   * @throws IllegalArgumentException if there is none of that name; {@link #fields} has the
   *     optional ones
   */
  public String text(String field) {
    String value = fields.get(field);
    if (value == null) {
      throw new InvalidArgumentException(
          "unknown field \"%s\"; available fields: %s".formatted(field, fields.keySet()));
    }
    return value;
  }

  /**
   * Returns a field as an integer.
   *
   * @throws IllegalArgumentException if the field is missing or is not an integer
   */
  public long integer(String field) {
    String value = text(field);
    try {
      return Long.parseLong(value.strip());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "field \"%s\" is not an integer: \"%s\"".formatted(field, value), e);
    }
  }

  /**
   * Returns a field as a number, such as {@code 200} or {@code 0.5}.
   *
   * @throws IllegalArgumentException if the field is missing or is not a decimal number
   */
  public double number(String field) {
    String value = text(field);
    try {
      return new BigDecimal(value.strip()).doubleValue(); // parseDouble accepts "NaN" and "7d"
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "field \"%s\" is not a number such as 200 or 0.5: \"%s\"".formatted(field, value), e);
    }
  }
}
