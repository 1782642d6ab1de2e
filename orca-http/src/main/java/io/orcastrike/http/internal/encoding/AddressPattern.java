package io.orcastrike.http.internal.encoding;

import java.util.List;
import java.util.stream.Stream;

/**
 * A path with placeholders and the names of query parameters, such as {@code /items/{item}?saved}.
 *
 * <p>Immutable.
 */
public final class AddressPattern {
  private final List<String> segments;
  private final List<String> names;

  /** Reads a pattern. */
  public AddressPattern(String text) {
    this.segments = segments(text);
    this.names = names(text);
  }

  /** Tells whether a path with its query has these segments, and at least these parameters. */
  public boolean matches(String target) {
    List<String> actual = segments(target);
    if (actual.size() != segments.size()) {
      return false;
    }
    for (int i = 0; i < actual.size(); i++) {
      boolean isAny = segments.get(i).startsWith("{") && !actual.get(i).isEmpty();
      if (!isAny && !segments.get(i).equals(actual.get(i))) {
        return false;
      }
    }
    return names.isEmpty() || names(target).containsAll(names);
  }

  private static List<String> segments(String target) {
    return Stream.of(target.split("\\?", 2)[0].split("/", -1))
        .map(segment -> segment.split(";", 2)[0])
        .toList();
  }

  private static List<String> names(String target) {
    int at = target.indexOf('?');
    return at < 0
        ? List.of()
        : Stream.of(target.substring(at + 1).split("&", -1))
            .map(field -> field.split("=", 2)[0])
            .toList();
  }
}
