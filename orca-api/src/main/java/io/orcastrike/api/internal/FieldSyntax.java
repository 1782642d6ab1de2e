package io.orcastrike.api.internal;

import static io.orcastrike.api.internal.TextCursor.BLANKS;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The ways in which a value follows its name. Each function reads from the end of the name, and
 * returns null if the text has another syntax. The text may be cut off within the value.
 */
final class FieldSyntax {
  /** Where a server may also put a message, as in {@code "password": "too short"}. */
  static final List<Function<TextCursor, @Nullable Value>> VALUE_OR_MESSAGE =
      List.of(
          FieldSyntax::jsonString,
          FieldSyntax::javaScriptString,
          FieldSyntax::jsonNumber,
          FieldSyntax::stringWithinJson,
          FieldSyntax::xmlText,
          FieldSyntax::credentials);

  /** Where only the value can stand. */
  static final List<Function<TextCursor, @Nullable Value>> VALUE_ONLY =
      List.of(
          FieldSyntax::htmlAttribute,
          FieldSyntax::formPart,
          FieldSyntax::rejectedBySpring,
          FieldSyntax::assignment);

  private static final List<String> SCHEMES = List.of("Bearer ", "Basic ", "Token ", "ApiKey ");
  private static final String QUOTES = "\"'";
  private static final String END_OF_ASSIGNMENT = BLANKS + QUOTES + "&<>;{}";

  // A search that can fail has a limit, so that the time stays linear in the length of the text.
  private static final int MAX_SHORT_SEARCH = 200;
  private static final int MAX_XML_ATTRIBUTES = 501;
  private static final int MAX_XML_TEXT = 4_100;

  /**
   * A value as it is written.
   *
   * @param isBearer whether that scheme comes before it
   */
  record Value(String text, int start, boolean isBearer) {
    int end() {
      return start + text.length();
    }
  }

  private FieldSyntax() {}

  /** Reads {@code "name": "value"}, or {@code "name": {"type": "a", "value": "value"}}. */
  static @Nullable Value jsonString(TextCursor text) {
    text.skipOneOf(QUOTES);
    if (!text.skipColon() || (text.skip("{") && !skipToMemberValue(text)) || !text.skip("\"")) {
      return null;
    }
    int scheme = text.at();
    int start = skipScheme(text);
    while (text.skipAllBut("\"\\") || (text.skip("\\") && text.skipOneBut(""))) {
      // An escaped quote does not end the string.
    }
    return value(text, scheme, start);
  }

  private static boolean skipToMemberValue(TextCursor object) {
    int limit = object.at() + MAX_SHORT_SEARCH;
    do {
      if (object.skip("\"value\"") && object.skipColon()) {
        return true;
      }
    } while (object.at() < limit && object.skipOneBut("{}"));
    return false;
  }

  /** Reads {@code name: 'value'}. */
  private static @Nullable Value javaScriptString(TextCursor text) {
    text.skipOneOf(QUOTES);
    return text.skipColon() && text.skip("'") ? afterScheme(text, "'") : null;
  }

  /** Reads {@code "name": 1234}. */
  private static @Nullable Value jsonNumber(TextCursor text) {
    if (!text.skip("\"") || !text.skipColon()) {
      return null;
    }
    int start = text.at();
    text.skipAll("0123456789");
    return value(text, start, start);
  }

  /** Reads {@code \"name\": \"value\"}: JSON or GraphQL within a JSON string. */
  private static @Nullable Value stringWithinJson(TextCursor text) {
    text.skip("\\\"");
    if (!text.skipColon()) {
      return null;
    }
    text.skipAll(BLANKS + "[");
    if (!text.skip("\\\"")) {
      return null;
    }
    int scheme = text.at();
    int start = skipScheme(text);
    while (text.skipAllBut("\"\\")
        || (!text.isAt("\\\"") && text.skip("\\") && text.skipOneBut(""))) {
      // Only an escaped quote ends this string.
    }
    return value(text, scheme, start);
  }

  /** Reads {@code <name type="a">value</name>}, where the value may be in a CDATA section. */
  private static @Nullable Value xmlText(TextCursor whole) {
    TextCursor text = whole.within(MAX_XML_ATTRIBUTES + MAX_XML_TEXT);
    int tag = text.at();
    if (text.isAtOneOf(BLANKS)) {
      text.skipAllBut("<>");
    }
    if (text.since(tag).endsWith("/") || !text.skip(">")) {
      return null;
    }
    text.skipAll(BLANKS);
    text.skip("<![CDATA[");
    int start = text.at();
    text.skipAllBut("<");
    if (text.isAtEnd() && whole.move(text.at() - tag) && !whole.isAtEnd()) {
      return null; // masking a part of a long JWT would keep its rest from being recognised
    }
    String value = text.since(start).stripTrailing();
    value = value.endsWith("]]>") ? value.substring(0, value.length() - 3).stripTrailing() : value;
    return value.isEmpty() ? null : new Value(value, start, false);
  }

  /** Reads {@code Name: Bearer value}, a header that a sentence quotes. */
  private static @Nullable Value credentials(TextCursor text) {
    boolean hasScheme = text.skipColon() && (text.skip("Bearer ") || text.skip("Basic "));
    return hasScheme ? upTo(text, BLANKS + "\"'\\<>{},;") : null;
  }

  /** Reads {@code <input name="name" value="value">}, or the content of a meta element. */
  private static @Nullable Value htmlAttribute(TextCursor text) {
    text.skipOneOf(QUOTES);
    int limit = text.at() + MAX_SHORT_SEARCH / 2;
    boolean goesOn = text.skipOneOf(BLANKS);
    while (goesOn) {
      if ((text.skip("value=") || text.skip("content=")) && text.skipOneOf(QUOTES)) {
        Value value = upTo(text, "\"'<>");
        if (value != null) {
          return value;
        }
      }
      goesOn = text.at() <= limit && text.skipOneBut("<>");
    }
    return null;
  }

  /** Reads a part of a multipart form that has one line. */
  private static @Nullable Value formPart(TextCursor text) {
    Value line = text.skip("\"\r\n\r\n") ? upTo(text, "\r\n") : null;
    return text.isAtEnd() || text.isAt("\r\n--") ? line : null;
  }

  /** Reads {@code field 'name': rejected value [value];}. */
  private static @Nullable Value rejectedBySpring(TextCursor text) {
    if (!text.skip("': rejected value [") || text.isAt("null]")) {
      return null;
    }
    int start = text.at();
    while (text.at() < start + MAX_SHORT_SEARCH && text.skipOneBut("\r\n")) {
      TextCursor end = text.within(2);
      if (end.skip("]") && (end.isAtEnd() || end.isAtOneOf(";" + BLANKS))) {
        return value(text, start, start);
      }
    }
    return null;
  }

  /** Reads {@code name=value} in a query, a form, a cookie or an attribute, but no placeholder. */
  private static @Nullable Value assignment(TextCursor text) {
    if (!text.skip("=")) {
      return text.skip("%3D") ? upTo(text, END_OF_ASSIGNMENT) : null;
    }
    int quote = text.at();
    text.skipOneOf(QUOTES);
    String opening = text.since(quote);
    Value word = upTo(text, END_OF_ASSIGNMENT);
    if (word == null || opening.isEmpty()) {
      return word;
    }
    // A value in quotes may have blanks and signs.
    TextCursor rest = text.within(MAX_SHORT_SEARCH);
    rest.skipAllBut(QUOTES + "\r\n");
    Value whole = value(rest, word.start(), word.start());
    // A quote before a word opens the next string, as in "/a?token=", "page".
    return rest.skip(opening) && !rest.skipAll(FieldSyntax::isWordCharacter) ? whole : word;
  }

  /** Reads {@code "names": ["a", "b"]}. The list ends before the first item that is no string. */
  static @Nullable List<Value> jsonList(TextCursor text) {
    if (!text.skip("\"") || !text.skipColon() || !text.skip("[")) {
      return null;
    }
    List<Value> items = new ArrayList<>();
    for (Value item = jsonItem(text); item != null; item = jsonItem(text)) {
      items.add(item);
      text.skip("\"");
    }
    return items;
  }

  private static @Nullable Value jsonItem(TextCursor text) {
    text.skipAll(BLANKS + ",");
    return text.skip("\"") ? afterScheme(text, "\"") : null;
  }

  /** Reads {@code Name: value}, up to the end of the line or the next header of a list. */
  static @Nullable Value header(TextCursor text) {
    if (!text.skip(":")) {
      return null;
    }
    text.skipAll(" ");
    int scheme = text.at();
    int start = skipScheme(text);
    while (text.skipAllBut("\r\n,;|\"'") || (!isAtNextHeader(text) && text.skip(";"))) {
      // A cookie has semicolons of its own.
    }
    return value(text, scheme, start);
  }

  private static boolean isAtNextHeader(TextCursor text) {
    TextCursor next = text.copy();
    next.skip(";");
    next.skip(" ");
    return next.skipAll(each -> isWordCharacter(each) || each == '-') && next.isAt(":");
  }

  /** Reads {@code --name value}, whose blanks are in quotes. */
  static @Nullable Value option(TextCursor text) {
    if (!text.skipAll(" ") || text.isAt("-")) {
      return null;
    }
    int start = text.at();
    while (skipQuoted(text, "\"") || skipQuoted(text, "'") || text.skipOneBut(BLANKS)) {
      // The value ends at the first blank outside quotes.
    }
    return value(text, start, start);
  }

  private static boolean skipQuoted(TextCursor text, String quote) {
    TextCursor ahead = text.within(MAX_SHORT_SEARCH + 2);
    if (!ahead.skip(quote)) {
      return false;
    }
    ahead.skipAllBut(quote);
    return ahead.skip(quote) && text.move(ahead.at() - text.at());
  }

  static boolean isWordCharacter(int character) {
    return character == '_' || (character < 128 && Character.isLetterOrDigit(character));
  }

  /** Moves past a scheme if one comes next, and returns the position. */
  private static int skipScheme(TextCursor text) {
    SCHEMES.stream().filter(text::isAtInAnyCase).findAny().ifPresent(it -> text.move(it.length()));
    return text.at();
  }

  private static @Nullable Value afterScheme(TextCursor text, String ends) {
    int scheme = text.at();
    int start = skipScheme(text);
    text.skipAllBut(ends);
    return value(text, scheme, start);
  }

  private static @Nullable Value upTo(TextCursor text, String ends) {
    int start = text.at();
    text.skipAllBut(ends);
    return value(text, start, start);
  }

  /** Returns what was read since a start. A scheme with nothing after it is itself the value. */
  private static @Nullable Value value(TextCursor text, int scheme, int start) {
    int from = text.at() > start ? start : scheme;
    boolean isBearer = from > scheme && text.since(scheme).startsWith("Bearer ");
    return text.at() == from ? null : new Value(text.since(from), from, isBearer);
  }
}
