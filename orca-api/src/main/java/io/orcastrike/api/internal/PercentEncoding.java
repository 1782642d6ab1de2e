package io.orcastrike.api.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.util.function.IntPredicate;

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
        appendBytes(to, value.getBytes(UTF_8), PercentEncoding::isUnreserved);
        return;
      }
    }
    to.append(value);
  }

  /**
   * Encodes only the characters that are illegal in a URL.
   *
   * @param charset the charset to encode them in
   */
  public static String encodeIllegal(String url, Charset charset) {
    for (int i = 0; i < url.length(); i++) {
      if (!isAllowed(url.charAt(i))) {
        StringBuilder encoded = new StringBuilder(url.length() + 16);
        appendBytes(encoded, url.getBytes(charset), PercentEncoding::isAllowed);
        return encoded.toString();
      }
    }
    return url;
  }

  /** Appends a query, encoding only what a request line cannot hold. */
  public static void appendRaw(StringBuilder to, String query) {
    appendBytes(to, query.getBytes(UTF_8), c -> c > ' ' && c < 0x7f && c != '#');
  }

  /**
   * Decodes a text, in which a plus sign is itself, unlike in a form.
   *
   * @throws IllegalArgumentException if it is not validly encoded; the message may quote the text
   */
  public static String decode(String text, Charset charset) {
    return URLDecoder.decode(text.replace("+", "%2B"), charset);
  }

  /** Decodes a text as UTF-8, or returns it as it is if it is not validly encoded. */
  public static String decodeIfValid(String text) {
    try {
      return decode(text, UTF_8);
    } catch (IllegalArgumentException _) {
      return text;
    }
  }

  private static void appendBytes(StringBuilder to, byte[] bytes, IntPredicate isPlain) {
    for (byte b : bytes) {
      if (isPlain.test(b & 0xff)) {
        to.append((char) b);
      } else {
        to.append('%').append(HEX[(b >> 4) & 0xf]).append(HEX[b & 0xf]);
      }
    }
  }

  private static boolean isUnreserved(int c) {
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
