package io.orcastrike.http.internal.json;

import io.orcastrike.api.internal.InvalidArgumentException;
import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.http.internal.json.Jackson.Source;
import io.orcastrike.shaded.jackson.core.JsonParser;
import io.orcastrike.shaded.jackson.core.JsonPointer;
import io.orcastrike.shaded.jackson.core.JsonProcessingException;
import io.orcastrike.shaded.jackson.core.JsonToken;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON text in which values are looked up by their pointers (RFC 6901). A look-up reads only as
 * far as its value. In a long text, it also notes where the values that it skips begin, so that the
 * next look-up need not start again.
 *
 * <p>Safe for use by many threads.
 */
public final class JsonDocument {
  /** Reading a shorter text again is cheaper than taking notes. */
  private static final int MIN_NOTED_BYTES = 4_000;

  /** A note takes about 100 bytes. */
  private static final int MAX_NOTES = 20_000;

  private final byte[] body;
  private final Value root;
  private int notes;
  private volatile boolean isValid;

  /** Wraps a text, which must not change afterwards. */
  public JsonDocument(byte[] body) {
    this.body = body;
    this.root = new Value(0, body.length);
  }

  /**
   * Reads from the first token of the value that a pointer names, or of its first wildcard. The
   * parser has begun at the offset {@code from}.
   */
  @FunctionalInterface
  private interface Reader<T> {
    @Nullable T read(JsonParser in, JsonPointer rest, int from) throws IOException;
  }

  /**
   * Returns the value at a pointer, or null if it is missing or null. Strings are returned
   * unquoted, anything else as JSON. In an array, {@code *} stands for every element.
   *
   * @throws IllegalArgumentException if the pointer is invalid
   * @throws JsonException if the text is malformed before or within the value
   */
  public @Nullable String text(String pointer) {
    return find(pointer, (in, rest, _) -> new JsonSearch(in, /* unquotes= */ true).find(rest));
  }

  /** Like {@link #text}, but returns strings as JSON, too, and {@code *} skips no element. */
  public @Nullable String json(String pointer) {
    return find(pointer, (in, rest, _) -> new JsonSearch(in, /* unquotes= */ false).find(rest));
  }

  /**
   * Returns the value at a pointer as an object, without copying its text. Returns null if there is
   * no such object, or the pointer has a wildcard; {@link #json} then gives the text or the error.
   */
  public <T> @Nullable T object(String pointer, Class<T> type, ObjectMapping mapping) {
    try {
      Source value = pointer.isEmpty() ? whole() : find(pointer, this::source);
      return value == null ? null : mapping.read(value, type);
    } catch (IOException | RuntimeException _) { // a test's own deserializer may throw anything
      return null;
    }
  }

  private @Nullable Source whole() throws IOException {
    Source whole = new Source(body, 0, body.length, true);
    if (body.length > 0 && (body[0] == '{' || body[0] == '[')) {
      return whole;
    }
    try (JsonParser in = root.open()) {
      return in.hasToken(JsonToken.VALUE_NULL) ? null : whole;
    }
  }

  private @Nullable Source source(JsonParser in, JsonPointer rest, int from) throws IOException {
    int offset = (int) in.currentTokenLocation().getByteOffset();
    if (!isValue(in, rest) || offset < 0) { // a parser of UTF-16 has no byte offsets
      return null;
    }
    int start = from + offset;
    // A number that stands alone must not be followed by a comma.
    int length = in.currentToken().isNumeric() ? in.getTextLength() : body.length - start;
    return new Source(body, start, length, false);
  }

  /**
   * Reads the whole text, once.
   *
   * @throws JsonException if it is not one JSON value
   */
  public void requireValid() {
    if (!isValid) {
      find("", (in, _, _) -> in.skipChildren());
      isValid = true;
    }
  }

  /** Tells whether a pointer without a wildcard leads to a value other than null. */
  public boolean has(String pointer) {
    return find(pointer, (in, rest, _) -> isValue(in, rest) ? Boolean.TRUE : null) != null;
  }

  private static boolean isValue(JsonParser in, JsonPointer rest) {
    return rest.matches() && !in.hasToken(JsonToken.VALUE_NULL);
  }

  private <T> @Nullable T find(String pointer, Reader<T> reader) {
    JsonPointer place = compile(pointer);
    if (body.length >= MIN_NOTED_BYTES && !place.matches()) {
      try {
        return findByNotes(place, reader);
      } catch (IOException | JsonException _) {
        // Only a search from the start can say where in the text the error is.
      }
    }
    try {
      return root.read(place, reader);
    } catch (JsonProcessingException e) {
      throw JsonException.malformed(e);
    } catch (IOException e) { // bytes that are in no Unicode encoding
      throw new JsonException("", "invalid JSON body: " + e.getMessage());
    }
  }

  private <T> @Nullable T findByNotes(JsonPointer place, Reader<T> reader) throws IOException {
    Value value = root;
    JsonPointer rest = place;
    for (; !rest.matches() && !rest.matchesProperty("*"); rest = rest.tail()) {
      Value member = value.member(rest.getMatchingProperty());
      if (member == null) {
        break;
      }
      value = member;
    }
    return value.lacks(rest) ? null : value.read(rest, reader);
  }

  private static JsonPointer compile(String text) {
    if (!text.isEmpty() && !text.startsWith("/")) {
      throw new InvalidArgumentException(
          "JSON pointer must be empty or start with /, was "
              + HeaderField.quoted(text)
              + (text.startsWith("$")
                  ? "; JSONPath is not supported: write $.items[*].id as /items/*/id"
                  : ""));
    }
    return JsonPointer.compile(text);
  }

  /** A value that begins at an offset, and the notes on its members or elements. */
  private final class Value {
    private final int from;
    private final int to;
    private @Nullable Members members;

    Value(int from, int to) {
      this.from = from;
      this.to = to;
    }

    <T> @Nullable T read(JsonPointer place, Reader<T> reader) throws IOException {
      try (JsonParser in = open()) {
        JsonPointer rest = JsonSearch.seek(in, place);
        T found = rest == null ? null : reader.read(in, rest, from);
        if (this == root && place.matches() && in.nextToken() != null) {
          throw new JsonException("", "invalid JSON body: it has more than one value");
        }
        return found;
      }
    }

    JsonParser open() throws IOException {
      JsonParser in = Json.FACTORY.createParser(body, from, to - from);
      if (in.nextToken() == null) {
        throw new JsonException("", "invalid JSON body: it is empty");
      }
      return in;
    }

    /** Returns a member or an element; null if it is missing, or no more notes can be taken. */
    @Nullable Value member(String name) throws IOException {
      synchronized (root) {
        if (members == null) {
          members = new Members(open(), from);
        }
        return members.find(name);
      }
    }

    /** Tells whether the notes show that a pointer leads nowhere. */
    boolean lacks(JsonPointer place) {
      synchronized (root) {
        return !place.matches()
            && !place.matchesProperty("*")
            && members != null
            && members.isComplete;
      }
    }
  }

  /** The members of an object or an array, as far as look-ups have read it. */
  private final class Members {
    private final JsonParser in;
    private final int from;
    private final boolean isArray;
    private final Map<String, Value> byName = new HashMap<>();
    private boolean canContinue;
    private boolean isComplete;

    Members(JsonParser in, int from) {
      this.in = in;
      this.from = from;
      this.isArray = in.hasToken(JsonToken.START_ARRAY);
      // A parser of UTF-16 has no byte offsets.
      this.canContinue = in.currentToken().isStructStart() && offset() >= 0;
    }

    @Nullable Value find(String name) throws IOException {
      while (canContinue && notes < MAX_NOTES && !byName.containsKey(name)) {
        canContinue = false; // stays so if the text is malformed
        isComplete = !noteNext();
        canContinue = !isComplete;
      }
      return byName.get(name);
    }

    private boolean noteNext() throws IOException {
      if (!byName.isEmpty()) {
        in.skipChildren();
      }
      JsonToken token = in.nextValue();
      if (token.isStructEnd()) {
        in.close();
        return false;
      }
      int start = from + offset();
      // A number that stands alone must not be followed by a comma.
      int end = token.isNumeric() ? start + in.getTextLength() : body.length;
      String name = isArray ? Integer.toString(byName.size()) : in.currentName();
      byName.putIfAbsent(name, new Value(start, end));
      notes++;
      return true;
    }

    private int offset() {
      return (int) in.currentTokenLocation().getByteOffset();
    }
  }
}
