package io.orcastrike.http.internal.encoding;

import java.util.List;
import java.util.stream.Stream;

/**
 * A path with placeholders and query parameters, such as {@code /items/{item}?saved}.
 *
 * <p>Immutable.
 */
public final class AddressPattern {
  private final List<String> segments;
  private final List<String> parameters;

  /** Reads a pattern. */
  public AddressPattern(String text) {
    this.segments = segments(text);
    this.parameters = parameters(text);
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
    for (String wanted : parameters) {
      if (parameters(target).stream()
          .noneMatch(each -> each.equals(wanted) || each.startsWith(wanted + "="))) {
        return false;
      }
    }
    return true;
  }

  private static List<String> segments(String target) {
    return Stream.of(target.split("\\?", 2)[0].split("/", -1))
        .map(segment -> segment.split(";", 2)[0])
        .toList();
  }

  private static List<String> parameters(String target) {
    int at = target.indexOf('?');
    return at < 0 ? List.of() : List.of(target.substring(at + 1).split("&"));
  }
}
