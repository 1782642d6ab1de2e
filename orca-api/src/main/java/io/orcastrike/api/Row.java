package io.orcastrike.api;

import io.orcastrike.api.internal.InvalidArgumentException;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A row of a file: fields by name. Orca's clients send a row from a JSON file as the original JSON
 * object, and any other row as a flat JSON object of strings.
 *
 * <p>Immutable.
 */
public final class Row {
  private final Map<String, String> fields;
  private final Set<String> jsonFields;

  /** Copies the fields, in their order. */
  public Row(Map<String, String> fields) {
    this(fields, Set.of());
  }

  /**
   * Copies the fields of a JSON object, in their order.
   *
   * @param jsonFields the names of the fields that are not strings; their text must be valid JSON
   */
  @Experimental
  public Row(Map<String, String> fields, Set<String> jsonFields) {
    this.fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    this.jsonFields = Set.copyOf(jsonFields);
  }

  /** Returns the text of each field, in their order. */
  public Map<String, String> fields() {
    return fields;
  }

  /** Tells whether a field is a JSON number, boolean, null, array or object, and not a string. */
  @Experimental
  public boolean isJson(String field) {
    return jsonFields.contains(field);
  }

  /**
   * Returns a field.
   *
   * @throws IllegalArgumentException if there is no such field; use {@link #fields} for optional
   *     fields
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

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Row row
        && fields.equals(row.fields)
        && jsonFields.equals(row.jsonFields);
  }

  @Override
  public int hashCode() {
    return fields.hashCode();
  }

  @Override
  public String toString() {
    return "Row[fields=" + fields + "]";
  }
}
