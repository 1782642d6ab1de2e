package io.orcastrike.api;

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
      throw new IllegalArgumentException(
          "unknown field \"%s\"; available fields: %s".formatted(field, fields.keySet()));
    }
    return value;
  }

  /**
   * Returns a field as a whole number.
   *
   * @throws IllegalArgumentException if the field is missing or is not a whole number
   */
  public long number(String field) {
    String value = text(field);
    try {
      return Long.parseLong(value.strip());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "field \"%s\" is not an integer: \"%s\"".formatted(field, value), e);
    }
  }
}
