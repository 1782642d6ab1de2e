package io.orcastrike.http.internal.json;

import io.orcastrike.shaded.jackson.core.JsonLocation;
import io.orcastrike.shaded.jackson.core.JsonProcessingException;

/** A text is not JSON, or a value cannot be converted. */
public final class JsonException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String place;

  JsonException(String place, String reason) {
    super(reason);
    this.place = place;
  }

  static JsonException malformed(JsonProcessingException e) {
    JsonLocation at = e.getLocation();
    String where =
        at == null ? "" : " at line %s, column %s".formatted(at.getLineNr(), at.getColumnNr());
    // Jackson adds where an unclosed value began, in words about its own settings.
    String reason =
        e.getOriginalMessage().replaceFirst(" \\((start marker at|for \\w+ starting at) .*", "");
    return new JsonException("", "invalid JSON body: " + reason + where);
  }

  static JsonException ofKey(Object key) {
    return new JsonException(
        "",
        "%s cannot be a map key: use a string, or annotate a method with @JsonKey"
            .formatted(key.getClass().getName()));
  }

  /** Returns the JSON pointer of the fault, within the value that was being converted. */
  public static String place(Exception thrown) {
    return thrown instanceof JsonException known ? known.place : "";
  }

  /** Returns what went wrong, also for the exceptions of an author's codec. */
  public static String reason(Exception thrown) {
    return thrown instanceof JsonException
        ? String.valueOf(thrown.getMessage())
        : thrown.toString();
  }
}
