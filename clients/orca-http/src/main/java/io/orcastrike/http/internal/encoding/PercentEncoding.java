package io.orcastrike.http.internal.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;

/** Percent-encoding of RFC 3986, over UTF-8. */
public final class PercentEncoding {
  private static final char[] HEX = "0123456789ABCDEF".toCharArray();

  private PercentEncoding() {}

  /** Returns a value, encoded as a single path segment or query component. */
  public static String encode(String value) {
    StringBuilder encoded = new StringBuilder(value.length());
    append(encoded, value);
    return encoded.toString();
  }

  /** Appends a value, encoded as a single path segment or query component. */
  public static void append(StringBuilder to, String value) {
    for (int i = 0; i < value.length(); i++) {
      if (!isUnreserved(value.charAt(i))) {
        appendRest(to, value, i);
        return;
      }
    }
    to.append(value);
  }

  private static void appendRest(StringBuilder to, String value, int from) {
    to.append(value, 0, from);
    for (byte b : value.substring(from).getBytes(UTF_8)) {
      if (isUnreserved((char) (b & 0xff))) {
        to.append((char) b);
      } else {
        appendByte(to, b);
      }
    }
  }

  /**
   * Encodes only the characters that are illegal in a URL.
   *
   * @param charset the charset to encode them in
   */
  public static String encodeIllegal(String url, Charset charset) {
    if (url.chars().allMatch(PercentEncoding::isAllowed)) {
      return url;
    }
    StringBuilder encoded = new StringBuilder(url.length() + 16);
    for (byte b : url.getBytes(charset)) {
      if (isAllowed(b & 0xff)) {
        encoded.append((char) b);
      } else {
        appendByte(encoded, b);
      }
    }
    return encoded.toString();
  }

  /** Appends a query, encoding only what a request line cannot hold. */
  public static void appendRaw(StringBuilder to, String query) {
    for (byte b : query.getBytes(UTF_8)) {
      if (b > ' ' && b != 0x7f && b != '#') {
        to.append((char) b);
      } else {
        appendByte(to, b);
      }
    }
  }

  private static void appendByte(StringBuilder to, byte b) {
    to.append('%').append(HEX[(b >> 4) & 0xf]).append(HEX[b & 0xf]);
  }

  private static boolean isUnreserved(char c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || c == '-'
        || c == '.'
        || c == '_'
        || c == '~';
  }

  private static boolean isAllowed(int c) {
    return c > ' ' && c < 0x7f && "\"<>\\^`{|}".indexOf(c) < 0;
  }
}
