package io.orcastrike.http.internal.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;

/**
 * Parses a response head incrementally, reading each byte once. As RFC 9112 allows, it accepts bare
 * line feeds, a missing reason phrase, folded fields, spaces before a colon and leading empty
 * lines. Like browsers, it skips lines that are not fields.
 */
final class HeadParser {
  private static final int MAX_FIELDS = 512;
  private static final int MAX_EMPTY_LINES = 4;
  private static final int SHOWN = 60;
  private static final int VERSION_LENGTH = "HTTP/1.1".length();
  private static final boolean[] TOKEN = new boolean[256];

  static {
    for (char c = '!'; c <= '~'; c++) {
      TOKEN[c] = "\"(),/:;<=>?@[\\]{}".indexOf(c) < 0;
    }
  }

  private int[] bounds = new int[12 * ResponseHead.BOUNDS];
  private int end;
  private int line;
  private int scanned;
  private int emptyLines;

  /** Whether the last line was a field that a folded line can continue. */
  private boolean isField;

  private int status;
  private int minor;

  /**
   * Parses the bytes received so far.
   *
   * @param bytes holds the head between from and to; line folds are overwritten with spaces
   * @return whether the head is complete; if not, call again with more bytes appended
   */
  boolean take(byte[] bytes, int from, int to) throws MalformedResponseException {
    for (int at = from + scanned; at < to; at++) {
      byte next = bytes[at];
      if (next > '\r' || next < 0) {
        continue;
      }
      if (next == '\n') {
        int begin = from + line;
        int lineEnd = at > begin && bytes[at - 1] == '\r' ? at - 1 : at;
        line = at + 1 - from;
        if (begin < lineEnd) {
          takeLine(bytes, from, begin, lineEnd);
        } else if (status > 0) {
          return true;
        } else if (++emptyLines > MAX_EMPTY_LINES) {
          throw new MalformedResponseException("too many empty lines before the status line");
        }
      } else if (next == '\r' && at + 1 == to) {
        scanned = at - from; // the next byte decides
        return false;
      } else if (at == from && isHttp2Frame(bytes, from, to)) {
        throw new MalformedResponseException(
            "the server speaks only HTTP/2; calls need http2(), and a WebSocket needs HTTP/1.1");
      } else if (next == 0 || (next == '\r' && bytes[at + 1] != '\n')) {
        throw malformed("bare CR or NUL in header line", bytes, from + line, at);
      }
    }
    scanned = to - from;
    return false;
  }

  /** Recognizes the start of a short SETTINGS or GOAWAY frame (RFC 9113, section 4.1). */
  private static boolean isHttp2Frame(byte[] bytes, int from, int to) {
    return to - from > 3 && bytes[from] == 0 && (bytes[from + 3] == 4 || bytes[from + 3] == 7);
  }

  /** Returns how many bytes a complete head has, with the empty line. */
  int length() {
    return line;
  }

  int status() {
    return status;
  }

  /** Returns the x of HTTP/1.x. */
  int minor() {
    return minor;
  }

  /** Returns the fields of a complete head that begins there; the bytes are copied. */
  ResponseHead head(byte[] bytes, int from) {
    return new ResponseHead(
        Arrays.copyOfRange(bytes, from, from + line), Arrays.copyOf(bounds, end));
  }

  private void takeLine(byte[] bytes, int from, int begin, int lineEnd)
      throws MalformedResponseException {
    if (status == 0) {
      takeStatus(bytes, begin, lineEnd);
    } else if (Ascii.isBlank(bytes[begin])) {
      unfold(bytes, from, begin, lineEnd);
    } else {
      takeField(bytes, from, begin, lineEnd);
    }
  }

  private void takeStatus(byte[] bytes, int begin, int lineEnd) throws MalformedResponseException {
    int code = begin + VERSION_LENGTH;
    while (code < lineEnd && bytes[code] == ' ') {
      code++;
    }
    int after = code + 3;
    if (lineEnd < after
        || code == begin + VERSION_LENGTH
        || !Ascii.equals(bytes, begin, "HTTP/1.")
        || !Ascii.isDigit(bytes[begin + VERSION_LENGTH - 1])
        || bytes[code] == '0'
        || !Ascii.isDigit(bytes[code])
        || !Ascii.isDigit(bytes[code + 1])
        || !Ascii.isDigit(bytes[code + 2])
        || (lineEnd > after && bytes[after] != ' ')) {
      throw malformed("invalid status line", bytes, begin, lineEnd);
    }
    minor = bytes[begin + VERSION_LENGTH - 1] - '0';
    status = (bytes[code] - '0') * 100 + (bytes[code + 1] - '0') * 10 + bytes[code + 2] - '0';
  }

  private void takeField(byte[] bytes, int from, int begin, int lineEnd)
      throws MalformedResponseException {
    int nameEnd = begin;
    while (nameEnd < lineEnd && TOKEN[bytes[nameEnd] & 0xFF]) {
      nameEnd++;
    }
    int colon = afterBlanks(bytes, nameEnd, lineEnd);
    isField = nameEnd > begin && colon < lineEnd && bytes[colon] == ':';
    if (!isField) {
      return;
    }
    int valueFrom = afterBlanks(bytes, colon + 1, lineEnd);
    if (end == bounds.length) {
      if (end == MAX_FIELDS * ResponseHead.BOUNDS) {
        throw new MalformedResponseException(
            "response has more than %s headers".formatted(MAX_FIELDS));
      }
      bounds = Arrays.copyOf(bounds, Math.min(2 * end, MAX_FIELDS * ResponseHead.BOUNDS));
    }
    bounds[end] = begin - from;
    bounds[end + 1] = nameEnd - from;
    bounds[end + 2] = valueFrom - from;
    bounds[end + 3] = trimmed(bytes, valueFrom, lineEnd) - from;
    end += ResponseHead.BOUNDS;
  }

  private void unfold(byte[] bytes, int from, int begin, int lineEnd) {
    int text = afterBlanks(bytes, begin, lineEnd);
    if (text == lineEnd || !isField) {
      return;
    }
    int before = from + bounds[end - 1];
    Arrays.fill(bytes, before, text, (byte) ' ');
    if (bounds[end - 2] == bounds[end - 1]) { // no value on the first line
      bounds[end - 2] = text - from;
    }
    bounds[end - 1] = trimmed(bytes, text, lineEnd) - from;
  }

  private static int afterBlanks(byte[] bytes, int begin, int lineEnd) {
    int at = begin;
    while (at < lineEnd && Ascii.isBlank(bytes[at])) {
      at++;
    }
    return at;
  }

  private static int trimmed(byte[] bytes, int begin, int lineEnd) {
    int valueEnd = lineEnd;
    while (valueEnd > begin && Ascii.isBlank(bytes[valueEnd - 1])) {
      valueEnd--;
    }
    return valueEnd;
  }

  private static MalformedResponseException malformed(
      String rule, byte[] bytes, int begin, int lineEnd) {
    int shown = Math.min(lineEnd, begin + SHOWN);
    String text = new String(bytes, begin, shown - begin, ISO_8859_1).replaceAll("[^ -~]", ".");
    return new MalformedResponseException(
        "%s: \"%s%s\"".formatted(rule, text, shown < lineEnd ? "…" : ""));
  }
}
