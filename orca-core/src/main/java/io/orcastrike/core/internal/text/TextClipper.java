package io.orcastrike.core.internal.text;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Clips text to a maximum length. Mask secrets first: a secret that is cut no longer matches. */
public final class TextClipper {
  private static final Pattern SELECT = Pattern.compile("(?i)^(select) (.+?) (from) ");

  private static final int DIGEST_LENGTH = 12;

  private TextClipper() {}

  /** Clips like {@link #text}, but ends with a digest, so that long names stay distinct. */
  public static String name(String given, int maxLength) {
    if (given.length() <= maxLength) {
      return text(given, maxLength);
    }
    String digest = UUID.nameUUIDFromBytes(given.getBytes(StandardCharsets.UTF_8)).toString();
    return text(given, maxLength - DIGEST_LENGTH)
        + digest.substring(digest.length() - DIGEST_LENGTH);
  }

  /** Clips like {@link #clip}, and turns an unpaired surrogate into a question mark. */
  public static String text(String given, int maxLength) {
    byte[] encoded = clip(given, maxLength).getBytes(StandardCharsets.UTF_8);
    return new String(encoded, StandardCharsets.UTF_8);
  }

  /**
   * Clips an SQL statement, between two words if possible. A long list of columns goes first, since
   * its tables and conditions say more.
   */
  public static String statement(String sql, int maxLength) {
    if (sql.length() <= maxLength) {
      return sql;
    }
    Matcher select = SELECT.matcher(sql);
    boolean hasManyColumns = select.lookingAt() && select.group(2).length() > maxLength / 2;
    String text = hasManyColumns ? select.replaceFirst("$1 … $3 ") : sql;
    int space = text.lastIndexOf(' ', maxLength - 2);
    return text.length() > maxLength && space > maxLength / 2
        ? text.substring(0, space) + " …"
        : clip(text, maxLength);
  }

  /**
   * Returns the text if it fits, or else its start and an ellipsis. Never splits a surrogate pair.
   *
   * @param maxLength in chars, including the ellipsis; at least 2
   */
  public static String clip(String text, int maxLength) {
    if (text.length() <= maxLength) {
      return text;
    }
    int end = maxLength - 1;
    return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + "…";
  }
}
