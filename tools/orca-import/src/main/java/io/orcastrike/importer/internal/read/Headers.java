package io.orcastrike.importer.internal.read;

import java.util.Map;
import java.util.TreeMap;

/** Maps of HTTP headers, which ignore the case of names. */
public final class Headers {
  private Headers() {}

  /** Returns a new, empty map. */
  public static Map<String, String> newMap() {
    return new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  }

  static Map<String, String> copyOf(Map<String, String> headers) {
    Map<String, String> copy = newMap();
    copy.putAll(headers);
    return copy;
  }

  /** Adds a header; the values of a repeated one are joined (RFC 9110, 5.3). */
  static void add(Map<String, String> headers, String name, String value) {
    String separator = name.equalsIgnoreCase("Cookie") ? "; " : ", ";
    headers.merge(name, value, (first, second) -> (first + separator + second).trim());
  }
}
