package io.orcastrike.http.internal.wire;

import java.util.ArrayList;
import java.util.List;

/**
 * Where a response's body ends, by section 6.3 of RFC 9112, and whether the connection can be used
 * again after it.
 *
 * @param length the body's length; -1 if it is chunked or ends with the connection
 */
record Framing(long length, boolean isChunked, boolean isPersistent) {
  static Framing of(String method, int status, int minor, ResponseHead head)
      throws MalformedResponseException {
    List<String> codings = List.of();
    long length = -1;
    boolean close = false;
    boolean keepAlive = minor > 0;
    for (int field = 0; field < head.size(); field++) {
      switch (head.nameLength(field)) { // most fields are none of these
        case 10 -> {
          if (head.isNamed("Connection", field)) {
            close |= head.hasOption("close", field);
            keepAlive |= head.hasOption("keep-alive", field);
          }
        }
        case 14 -> {
          if (head.isNamed("Content-Length", field)) {
            length = ContentLength.of(head.value(field), length);
          }
        }
        case 17 -> {
          if (head.isNamed("Transfer-Encoding", field)) {
            codings = with(head.value(field), codings);
          }
        }
        default -> {}
      }
    }
    boolean persistent = keepAlive && !close;
    if (method.equals("HEAD") || status < 200 || status == 204 || status == 304) {
      return new Framing(0, false, persistent);
    }
    if (codings.isEmpty()) {
      return new Framing(length, false, persistent && length >= 0);
    }
    if (!codings.stream().allMatch("chunked"::equalsIgnoreCase)) {
      throw new MalformedResponseException(
          "unsupported Transfer-Encoding: \"%s\"".formatted(String.join(", ", codings)));
    }
    // With Content-Length too, or on HTTP/1.0, a proxy may frame it differently: do not reuse.
    return new Framing(-1, true, persistent && length < 0 && minor > 0);
  }

  /** Adds the codings listed in a header, except {@code identity}. */
  private static List<String> with(String field, List<String> before) {
    List<String> codings = new ArrayList<>(before);
    for (String coding : field.split(",", -1)) {
      String name = coding.strip();
      if (!name.isEmpty() && !name.equalsIgnoreCase("identity")) {
        codings.add(name);
      }
    }
    return codings;
  }

  /** Parses {@code Content-Length}. */
  static final class ContentLength {
    private static final int MAX_DIGITS = 18;
    private static final int SHOWN = 60;

    private ContentLength() {}

    /**
     * Parses a header value. Several numbers are allowed if they are all equal.
     *
     * @param before the value of an earlier header; -1 for none
     */
    static long of(String value, long before) throws MalformedResponseException {
      long length = before;
      for (int from = 0; from <= value.length(); ) {
        int comma = value.indexOf(',', from);
        int to = comma < 0 ? value.length() : comma;
        long declared = number(value.substring(from, to).strip(), value);
        if (length >= 0 && length != declared) {
          throw new MalformedResponseException(
              "conflicting Content-Length values: %s and %s".formatted(length, declared));
        }
        length = declared;
        from = to + 1;
      }
      return length;
    }

    private static long number(String digits, String value) throws MalformedResponseException {
      long number = 0;
      boolean isNumber = !digits.isEmpty() && digits.length() <= MAX_DIGITS;
      for (int i = 0; i < digits.length() && isNumber; i++) {
        isNumber = Ascii.isDigit(digits.charAt(i));
        number = 10 * number + digits.charAt(i) - '0';
      }
      if (!isNumber) {
        throw new MalformedResponseException(
            "invalid Content-Length (expected up to %s digits): \"%s\""
                .formatted(MAX_DIGITS, value.substring(0, Math.min(SHOWN, value.length()))));
      }
      return number;
    }
  }
}
