package io.orcastrike.api;

import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.api.internal.SecretNames;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A row of a file: fields by name. Orca's clients send a row from a JSON file as the original JSON
 * object, and any other row as a flat JSON object of strings.
 *
 * <p>If no field has exactly the name that you ask for, letter case and spaces are ignored,
 * provided that only one field then matches. If a row of a file or from {@code setUp} does not have
 * what you ask for, the exception is a {@link UsageException} that names the row.
 *
 * <p>Immutable.
 */
public final class Row {
  /** Does not match in "17.000", which is seventeen thousand in much of Europe. */
  private static final Pattern ZEROS = Pattern.compile("\\.(?!000$)0+$");

  private final Map<String, String> fields;
  private final Set<String> jsonFields;
  private final @Nullable Supplier<String> place;
  private final UnaryOperator<String> advice;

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
    this(new LinkedHashMap<>(fields), Set.copyOf(jsonFields), null, _ -> "");
  }

  Row(
      Map<String, String> fields,
      Set<String> jsonFields,
      @Nullable Supplier<String> place,
      UnaryOperator<String> advice) {
    this.fields = Collections.unmodifiableMap(fields);
    this.jsonFields = jsonFields;
    this.place = place;
    this.advice = advice;
  }

  /** Returns the text of each field, in their order. That of a JSON null is {@code "null"}. */
  public Map<String, String> fields() {
    return fields;
  }

  /** Tells whether a field is a JSON number, boolean, null, array or object, and not a string. */
  @Experimental
  public boolean isJson(String field) {
    return !jsonFields.isEmpty() && jsonFields.contains(nameOf(field));
  }

  /** Tells whether a field exists, and is not a JSON null. It may be empty. */
  @Experimental
  public boolean has(String field) {
    String value = fields.get(nameOf(field));
    return value != null && !isNull(field, value);
  }

  /**
   * Returns a field.
   *
   * @throws IllegalArgumentException if there is no such field, or it is a JSON null; use {@link
   *     #has} for optional fields
   */
  public String text(String field) {
    String value = fields.get(field);
    if (value == null) {
      value = fields.get(nameOf(field));
    }
    if (value == null) {
      throw mistake(
          "unknown field \"%s\"; available fields: %s%s"
              .formatted(field, fields.keySet(), advice.apply(field)));
    }
    if (isNull(field, value)) {
      throw mistake("field \"%s\" is null; check row.has(\"%s\") first".formatted(field, field));
    }
    return value;
  }

  /**
   * Returns a field as an integer, such as {@code 17} or {@code 17.0}.
   *
   * @throws IllegalArgumentException if the field is missing or is not an integer
   */
  public long integer(String field) {
    String value = text(field);
    String digits = value.strip();
    try {
      return Long.parseLong(
          digits.indexOf('.') < 0 ? digits : ZEROS.matcher(digits).replaceAll(""));
    } catch (NumberFormatException _) {
      throw notA("an integer", field, value);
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
    } catch (NumberFormatException _) {
      throw notA("a number such as 200 or 0.5", field, value);
    }
  }

  /**
   * Returns a copy with one more field, or with a new value for the field of exactly that name. All
   * other fields keep their JSON types.
   *
   * <pre>{@code
   * user.request().json(it.row(customers).with("cart", UUID.randomUUID())).post("/checkout");
   * }</pre>
   *
   * @param value a number, a boolean or null, which stays one in JSON; a string, a {@code UUID}, an
   *     enum, a date or time, or a {@link Secret}, which becomes its text; or a row, a map or a
   *     collection of such values
   * @throws UsageException if the value, or a part of it, has another type or is not finite
   */
  @Experimental
  public Row with(String field, @Nullable Object value) {
    Map<String, String> all = new LinkedHashMap<>(fields);
    Set<String> json = new HashSet<>(jsonFields);
    Optional<String> text = FieldValues.text(value);
    all.put(field, text.orElseGet(() -> FieldValues.json(field, value)));
    if (text.isPresent()) {
      json.remove(field);
    } else {
      json.add(field);
    }
    return new Row(all, json, place, advice);
  }

  /** Returns the row's spelling of a name, or the name itself if no single field matches it. */
  private String nameOf(String field) {
    if (fields.containsKey(field)) {
      return field;
    }
    String wanted = field.replace('\u00a0', ' ').replace(" ", "");
    String found = null;
    for (String name : fields.keySet()) {
      if (name.replace('\u00a0', ' ').replace(" ", "").equalsIgnoreCase(wanted)) {
        found = found == null ? name : field;
      }
    }
    return found == null ? field : found;
  }

  private boolean isNull(String field, String value) {
    return value.equals("null") && isJson(field);
  }

  private IllegalArgumentException notA(String kind, String field, String value) {
    String shown = value.isEmpty() ? "" : SecretNames.masked(field, value);
    return mistake("field \"%s\" is not %s: \"%s\"".formatted(field, kind, shown));
  }

  /** A row that the test has made may hold a response, so the target may be to blame for it. */
  private IllegalArgumentException mistake(String what) {
    return place == null
        ? new InvalidArgumentException(what)
        : new UsageException(place.get() + ": " + what);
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
