package io.orcastrike.http.internal.json;

import io.orcastrike.api.UsageException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The JSON templates of a client, each of which is parsed once.
 *
 * <p>Safe for use by many threads.
 */
public final class JsonTemplates {
  /** A template takes two to five bytes for each character. */
  private static final int MAX_CHARACTERS = 4_000_000;

  /** What even the shortest template takes, in characters. */
  private static final int OVERHEAD = 200;

  private final Map<String, JsonTemplate> parsed = new ConcurrentHashMap<>();
  private long characters;

  /**
   * Returns a template with its values, in UTF-8.
   *
   * @throws UsageException if it has another number of placeholders, or yields invalid JSON
   * @throws IllegalArgumentException if a value cannot be written in its place, or a placeholder is
   *     numbered
   */
  public byte[] fill(String template, @Nullable Object[] values, Json.Mapper mapper) {
    return of(template).fill(values, mapper);
  }

  /** Rejects a text that can only be a template, whose values were forgotten. */
  public void requireNoPlaceholder(String text) {
    if (text.contains("%s") || text.contains("%d")) {
      of(text).requireNoPlaceholder();
    }
  }

  private JsonTemplate of(String text) {
    JsonTemplate template = parsed.get(text);
    if (template == null) {
      template = new JsonTemplate(text);
      keep(text, template);
    }
    return template;
  }

  /** Starts afresh when it is full, so that templates that a test builds anew cannot block it. */
  private synchronized void keep(String text, JsonTemplate template) {
    if (text.length() <= MAX_CHARACTERS - OVERHEAD) {
      if (characters + text.length() + OVERHEAD > MAX_CHARACTERS) {
        parsed.clear();
        characters = 0;
      }
      characters += parsed.put(text, template) == null ? text.length() + OVERHEAD : 0;
    }
  }
}
