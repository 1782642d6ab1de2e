package io.orcastrike.core.internal.metrics;

import java.nio.charset.StandardCharsets;

/** Clips text from authors and targets and makes it safe to encode. */
public final class TextClipper {
  private TextClipper() {}

  /** Clips a text to a maximum length. An unpaired surrogate becomes a question mark. */
  public static String text(String given, int maxLength) {
    String clipped = given.length() <= maxLength ? given : given.substring(0, maxLength - 1) + "…";
    return new String(clipped.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }
}
