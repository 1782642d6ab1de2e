package io.orcastrike.core.internal.metrics;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Clips text from authors and targets and makes it safe to encode. */
public final class TextClipper {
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

  /** Clips a text to a maximum length. An unpaired surrogate becomes a question mark. */
  public static String text(String given, int maxLength) {
    String clipped = given.length() <= maxLength ? given : given.substring(0, maxLength - 1) + "…";
    return new String(clipped.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }
}
