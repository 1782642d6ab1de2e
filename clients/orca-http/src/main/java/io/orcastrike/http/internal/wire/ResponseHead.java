package io.orcastrike.http.internal.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The raw headers of a response. Strings are created on demand.
 *
 * <p>Immutable.
 */
public final class ResponseHead {
  /** Where a field's name and value begin and end, in this order, for each field. */
  static final int BOUNDS = 4;

  private final byte[] bytes;
  private final int[] bounds;

  /** Wraps the bytes and field offsets. Neither array may change afterwards. */
  ResponseHead(byte[] bytes, int[] bounds) {
    this.bytes = bytes;
    this.bounds = bounds;
  }

  /** Returns the head of an HTTP/2 response, without its pseudo-headers. */
  public static ResponseHead ofHttp2(
      int status, Iterable<Map.Entry<CharSequence, CharSequence>> fields)
      throws MalformedResponseException {
    StringBuilder text = new StringBuilder(256).append("HTTP/2 ").append(status).append('\n');
    int[] bounds = new int[12 * BOUNDS];
    int end = 0;
    for (Map.Entry<CharSequence, CharSequence> field : fields) {
      String name = field.getKey().toString();
      String value = field.getValue().toString();
      if (value.indexOf('\r') >= 0 || value.indexOf('\n') >= 0 || value.indexOf(0) >= 0) {
        throw new MalformedResponseException("line break or NUL in header " + name);
      }
      if (!name.startsWith(":")) {
        bounds = end < bounds.length ? bounds : Arrays.copyOf(bounds, 2 * end);
        bounds[end++] = text.length();
        bounds[end++] = text.append(name).length();
        bounds[end++] = text.length();
        bounds[end++] = text.append(value.trim()).length();
      }
    }
    return new ResponseHead(text.toString().getBytes(ISO_8859_1), Arrays.copyOf(bounds, end));
  }

  /** Returns the declared length of the body; -1 if there is none. */
  public long contentLength() throws MalformedResponseException {
    String value = first("Content-Length");
    return value == null ? -1 : Framing.ContentLength.of(value, -1);
  }

  /** Returns the value of the first field with this name, ignoring case; null without one. */
  public @Nullable String first(String name) {
    for (int field = 0; field < size(); field++) {
      if (isNamed(name, field)) {
        return value(field);
      }
    }
    return null;
  }

  /** Returns the values of all fields with this name, ignoring case, in their order. */
  public List<String> all(String name) {
    List<String> values = new ArrayList<>();
    for (int field = 0; field < size(); field++) {
      if (isNamed(name, field)) {
        values.add(value(field));
      }
    }
    return Collections.unmodifiableList(values);
  }

  /** Returns the line above the fields, such as {@code HTTP/1.1 503 Service Unavailable}. */
  public String statusLine() {
    return text(0, bounds.length == 0 ? bytes.length : bounds[0]).strip();
  }

  /** Returns the head's fields, a line each. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (int field = 0; field < size(); field++) {
      text.append(name(field)).append(": ");
      text.append(value(field)).append('\n');
    }
    return text.toString();
  }

  int size() {
    return bounds.length / BOUNDS;
  }

  int nameLength(int field) {
    return bounds[field * BOUNDS + 1] - bounds[field * BOUNDS];
  }

  boolean isNamed(String name, int field) {
    return Ascii.equalsIgnoreCase(bytes, bounds[field * BOUNDS], bounds[field * BOUNDS + 1], name);
  }

  /** Tells whether the field's comma-separated list contains the option, ignoring case. */
  boolean hasOption(String option, int field) {
    int end = bounds[field * BOUNDS + 3];
    for (int from = bounds[field * BOUNDS + 2]; from < end; ) {
      int to = from;
      while (to < end && bytes[to] != ',') {
        to++;
      }
      int next = to + 1;
      while (from < to && Ascii.isBlank(bytes[from])) {
        from++;
      }
      while (from < to && Ascii.isBlank(bytes[to - 1])) {
        to--;
      }
      if (Ascii.equalsIgnoreCase(bytes, from, to, option)) {
        return true;
      }
      from = next;
    }
    return false;
  }

  String value(int field) {
    return text(bounds[field * BOUNDS + 2], bounds[field * BOUNDS + 3]);
  }

  private String name(int field) {
    return text(bounds[field * BOUNDS], bounds[field * BOUNDS + 1]);
  }

  private String text(int from, int to) {
    return new String(bytes, from, to - from, ISO_8859_1);
  }
}
