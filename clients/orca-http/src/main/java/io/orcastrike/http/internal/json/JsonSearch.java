package io.orcastrike.http.internal.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import io.orcastrike.http.internal.encoding.HeaderField;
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
   * Starts at the parser's current token.
   *
   * @param unquotes whether a single string is returned as its text, and not as JSON; if not, a
   *     wildcard needs a value in every element
   */
  JsonSearch(JsonParser in, boolean unquotes) {
    this.in = in;
    this.unquotes = unquotes;
  }

  /** Returns the value, an array of the values that a wildcard matches, or null. */
  @Nullable String find(JsonPointer place) throws IOException {
    visit(place);
    if (found.isEmpty() && emptyArrays == 0) {
      return null;
    }
    return hasWildcard ? "[" + String.join(",", found) + "]" : found.getFirst();
  }

  /** Tells whether the search is over. */
  private boolean visit(JsonPointer rest) throws IOException {
    JsonToken token = in.currentToken();
    if (rest.matches()) {
      if (token != JsonToken.VALUE_NULL) {
        found.add(text(token));
      }
      return !hasWildcard;
    }
    return token.isStructStart() && visitChildren(rest, token == JsonToken.START_ARRAY);
  }

  private boolean visitChildren(JsonPointer rest, boolean isArray) throws IOException {
    boolean takesAll = isArray && rest.matchesProperty("*");
    hasWildcard |= takesAll;
    int index = 0;
    for (; !in.nextValue().isStructEnd(); index++) {
      boolean matches =
          isArray ? takesAll || rest.matchesElement(index) : rest.matchesProperty(in.currentName());
      int before = found.size() + emptyArrays;
      if (!matches) {
        in.skipChildren();
      } else if (visit(rest.tail())) {
        return true;
      } else if (takesAll && !unquotes && found.size() + emptyArrays == before) {
        // JsonPointer.append of Jackson 2.15 would append the whole pointer, not its tail.
        String missing = in.getParsingContext().pathAsPointer().toString() + rest.tail();
        throw new JsonException("", "no JSON value at " + HeaderField.quoted(missing));
      }
    }
    emptyArrays += takesAll && index == 0 ? 1 : 0;
    return false;
  }

  private String text(JsonToken token) throws IOException {
    boolean isVerbatim = token != JsonToken.VALUE_STRING || (unquotes && !hasWildcard);
    return token.isScalarValue() && isVerbatim ? in.getText() : copy(in);
  }

  /** Returns the value at the current token as JSON, and stops at its last token. */
  static String copy(JsonParser in) throws IOException {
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
