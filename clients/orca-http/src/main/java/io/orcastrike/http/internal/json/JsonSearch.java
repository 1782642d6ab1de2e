package io.orcastrike.http.internal.json;

import io.orcastrike.http.internal.encoding.HeaderField;
import io.orcastrike.shaded.jackson.core.JsonGenerator;
import io.orcastrike.shaded.jackson.core.JsonParser;
import io.orcastrike.shaded.jackson.core.JsonPointer;
import io.orcastrike.shaded.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows a pointer through a token stream, and reads no further than it must.
 *
 * <p>Used by one thread, once.
 */
final class JsonSearch {
  private final JsonParser in;
  private final boolean unquotes;
  private final List<String> found = new ArrayList<>(1);
  private boolean hasWildcard;
  private int emptyArrays;

  /**
   * Starts at the parser's current token, where {@link #seek} has left it.
   *
   * @param unquotes whether a single string is returned as its text, and not as JSON; if not, a
   *     wildcard needs a value in every element
   */
  JsonSearch(JsonParser in, boolean unquotes) {
    this.in = in;
    this.unquotes = unquotes;
  }

  /**
   * Moves a parser from the start of a value to the value at a pointer, or to the array at its
   * first wildcard.
   *
   * @return the rest of the pointer, which is empty or begins with the wildcard; null if the value
   *     is missing
   */
  static @Nullable JsonPointer seek(JsonParser in, JsonPointer place) throws IOException {
    JsonPointer rest = place;
    for (; !rest.matches(); rest = rest.tail()) {
      boolean isArray = in.hasToken(JsonToken.START_ARRAY);
      if (isArray && rest.matchesProperty("*")) {
        break;
      }
      if (!in.currentToken().isStructStart() || !seekChild(in, rest, isArray)) {
        return null;
      }
    }
    return rest;
  }

  private static boolean seekChild(JsonParser in, JsonPointer place, boolean isArray)
      throws IOException {
    for (int index = 0; !in.nextValue().isStructEnd(); index++) {
      if (isArray ? place.matchesElement(index) : place.matchesProperty(in.currentName())) {
        return true;
      }
      in.skipChildren();
    }
    return false;
  }

  /** Returns the value, an array of the values that a wildcard matches, or null. */
  @Nullable String find(JsonPointer place) throws IOException {
    hasWildcard = !place.matches();
    visit(place);
    if (found.isEmpty() && emptyArrays == 0) {
      return null;
    }
    return hasWildcard ? "[" + String.join(",", found) + "]" : found.getFirst();
  }

  private void visit(JsonPointer rest) throws IOException {
    JsonToken token = in.currentToken();
    if (!rest.matches() && token.isStructStart()) {
      visitChildren(rest, token == JsonToken.START_ARRAY);
    } else if (rest.matches() && token != JsonToken.VALUE_NULL) {
      found.add(text(token));
    }
  }

  private void visitChildren(JsonPointer rest, boolean isArray) throws IOException {
    boolean takesAll = isArray && rest.matchesProperty("*");
    int index = 0;
    for (; !in.nextValue().isStructEnd(); index++) {
      boolean matches =
          isArray ? takesAll || rest.matchesElement(index) : rest.matchesProperty(in.currentName());
      if (!matches) {
        in.skipChildren();
        continue;
      }
      int before = found.size() + emptyArrays;
      visit(rest.tail());
      if (takesAll && !unquotes && found.size() + emptyArrays == before) {
        String missing = in.getParsingContext().pathAsPointer().toString() + rest.tail();
        throw new JsonException("", "no JSON value at " + HeaderField.quoted(missing));
      }
    }
    emptyArrays += takesAll && index == 0 ? 1 : 0;
  }

  private String text(JsonToken token) throws IOException {
    boolean isVerbatim = token != JsonToken.VALUE_STRING || (unquotes && !hasWildcard);
    return token.isScalarValue() && isVerbatim ? in.getText() : copy(in);
  }

  /** Returns the value at the current token as JSON, and stops at its last token. */
  private static String copy(JsonParser in) throws IOException {
    StringWriter text = new StringWriter();
    try (JsonGenerator copy = Json.FACTORY.createGenerator(text)) {
      int depth = 0;
      for (JsonToken next = in.currentToken();
          next != null;
          next = depth == 0 ? null : in.nextToken()) {
        depth += next.isStructStart() ? 1 : next.isStructEnd() ? -1 : 0;
        if (next.isNumeric()) {
          copy.writeNumber(in.getText()); // verbatim: 1.10 is not 1.1
        } else {
          copy.copyCurrentEvent(in);
        }
      }
    }
    return text.toString();
  }
}
