package io.orcastrike.api.internal;

import java.util.regex.Pattern;

/** Recognises ids in the path of a URL. */
public final class PathIds {
  /** What replaces an id. */
  public static final String PLACEHOLDER = "{id}";

  private static final Pattern ESCAPE = Pattern.compile("%\\p{XDigit}{2}");

  /** The middle of an e-mail address, unlike the start of a name such as {@code @me}. */
  private static final Pattern EMAIL = Pattern.compile("[^@](?:@|%40)\\w");

  /** Such as v1, oauth2 or 2fa. */
  private static final Pattern WORD_WITH_DIGIT = Pattern.compile("[a-z]{1,8}\\d|\\d[a-z]{1,8}");

  /** A random token may have no digit, but has more capitals than a page's name. */
  private static final int MAX_CAPITALS = 4;

  private PathIds() {}

  /**
   * Replaces each segment that looks like an id or an e-mail address. Mask secrets first: one may
   * span segments.
   */
  public static String fold(String path) {
    String[] segments = path.split("/", -1);
    for (int i = 0; i < segments.length; i++) {
      if (isId(segments[i])) {
        segments[i] = PLACEHOLDER;
      }
    }
    return String.join("/", segments);
  }

  private static boolean isId(String segment) {
    boolean isEscaped = segment.contains("%");
    if ((isEscaped || segment.contains("@")) && EMAIL.matcher(segment).find()) {
      return true;
    }
    String word = isEscaped ? ESCAPE.matcher(segment).replaceAll("") : segment;
    int capitals = 0;
    for (int i = 0; i < word.length(); i++) {
      if (Character.isDigit(word.charAt(i))) {
        return !WORD_WITH_DIGIT.matcher(word).matches();
      }
      capitals += Character.isUpperCase(word.charAt(i)) ? 1 : 0;
    }
    return capitals > MAX_CAPITALS;
  }
}
