package io.orcastrike.plugin;

import java.util.Locale;
import java.util.regex.Pattern;

/** Converts the URLs of a POM's repositories for Orca, which is stricter than Maven. */
final class RepositoryUrls {
  /** Letters such as "ü" are not among these, because Maven decodes their escapes wrongly. */
  private static final Pattern NEEDS_ESCAPE =
      Pattern.compile("[ \"#<>?\\[\\]^`{|}]|%(?!\\p{XDigit}{2})");

  private RepositoryUrls() {}

  /**
   * Returns a valid URI for a {@code file:} URL that holds a plain path, as {@code
   * file://${project.basedir}} does. Returns any other URL as it is.
   */
  static String toUri(String url) {
    if (!url.startsWith("file:")) {
      return url;
    }
    String portable = url.replace('\\', '/').replaceFirst("^file://(?=[A-Za-z]:)", "file:///");
    return NEEDS_ESCAPE
        .matcher(portable)
        .replaceAll(found -> String.format(Locale.ROOT, "%%%02X", (int) found.group().charAt(0)));
  }
}
