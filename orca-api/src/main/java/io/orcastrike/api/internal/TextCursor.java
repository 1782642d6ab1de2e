package io.orcastrike.api.internal;

import java.util.function.IntPredicate;

/**
 * A position in a text, which only moves forward.
 *
 * <p>Used by one thread at a time.
 */
final class TextCursor {
  static final String BLANKS = " \t\n\r\f\u000B";

  private final String text;
  private final int end;
  private int at;

  /** Creates a cursor that sees the text up to {@code end}. */
  TextCursor(String text, int at, int end) {
    this.text = text;
    this.at = at;
    this.end = Math.min(end, text.length());
  }

  int at() {
    return at;
  }

  boolean isAtEnd() {
    return at == end;
  }

  boolean isAt(String literal) {
    return literal.length() <= end - at && text.startsWith(literal, at);
  }

  boolean isAtInAnyCase(String literal) {
    return literal.length() <= end - at
        && text.regionMatches(true, at, literal, 0, literal.length());
  }

  boolean isAtOneOf(String characters) {
    return at < end && characters.indexOf(text.charAt(at)) >= 0;
  }

  /** Moves past a literal if it comes next, and tells whether it did. */
  boolean skip(String literal) {
    return isAt(literal) && move(literal.length());
  }

  /** The same for one of some characters. */
  boolean skipOneOf(String characters) {
    return isAtOneOf(characters) && move(1);
  }

  /** The same for any character but some. */
  boolean skipOneBut(String characters) {
    return !isAtEnd() && !isAtOneOf(characters) && move(1);
  }

  /** Moves past all characters of a kind, and tells whether there was one. */
  boolean skipAll(IntPredicate kind) {
    int from = at;
    while (at < end && kind.test(text.charAt(at))) {
      at++;
    }
    return at > from;
  }

  boolean skipAll(String characters) {
    return skipAll(each -> characters.indexOf(each) >= 0);
  }

  boolean skipAllBut(String characters) {
    return skipAll(each -> characters.indexOf(each) < 0);
  }

  /** Moves past a colon and the blanks around it, and tells whether there was one. */
  boolean skipColon() {
    skipAll(BLANKS);
    boolean found = skip(":");
    skipAll(BLANKS);
    return found;
  }

  /** Moves past characters that are known to come next, and returns true. */
  boolean move(int length) {
    at += length;
    return true;
  }

  TextCursor copy() {
    return new TextCursor(text, at, end);
  }

  /** Returns a cursor at the same position, which sees no more than some characters. */
  TextCursor within(int length) {
    return new TextCursor(text, at, at + Math.min(length, end - at));
  }

  /** Returns the text from an earlier position to this one. */
  String since(int from) {
    return text.substring(from, at);
  }
}
