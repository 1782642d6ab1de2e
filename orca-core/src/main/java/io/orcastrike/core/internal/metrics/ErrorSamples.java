package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.internal.ErrorGroupData;
import java.util.List;
import java.util.stream.Stream;

/** Chooses sample messages and example iterations for an error group. */
public final class ErrorSamples {
  private static final int MAX_SAMPLES = 3;

  private ErrorSamples() {}

  /**
   * Tells whether to keep a message. It must differ from the samples by more than numbers or ids.
   */
  public static boolean isNew(String message, List<String> samples) {
    if (samples.size() >= MAX_SAMPLES) {
      return false;
    }
    for (String sample : samples) {
      if (isSimilar(sample, message)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the first examples in their order. The result does not depend on the order of merging,
   * or on which drone sent which.
   */
  public static List<ErrorGroup.Example> merge(
      List<ErrorGroup.Example> some, List<ErrorGroup.Example> others) {
    return Stream.concat(some.stream(), others.stream())
        .distinct()
        .sorted(ErrorGroup.Example.ORDER)
        .limit(ErrorGroupData.MAX_EXAMPLES)
        .toList();
  }

  /** Tells whether texts are the same but for words with digits in them. */
  private static boolean isSimilar(String a, String b) {
    int i = 0;
    int j = 0;
    while (i < a.length() && j < b.length()) {
      int wordOfA = endOfWord(a, i) - i;
      int wordOfB = endOfWord(b, j) - j;
      boolean isNumber = hasDigit(a, i, wordOfA) && hasDigit(b, j, wordOfB);
      int length = Math.max(1, wordOfA); // a separator is one character
      if (!isNumber && (wordOfA != wordOfB || !a.regionMatches(i, b, j, length))) {
        return false;
      }
      i += length;
      j += Math.max(1, wordOfB);
    }
    return i == a.length() && j == b.length();
  }

  private static int endOfWord(String text, int from) {
    int end = from;
    while (end < text.length()
        && (Character.isLetterOrDigit(text.charAt(end)) || text.charAt(end) == '-')) {
      end++;
    }
    return end;
  }

  private static boolean hasDigit(String text, int from, int length) {
    for (int i = from; i < from + length; i++) {
      if (Character.isDigit(text.charAt(i))) {
        return true;
      }
    }
    return false;
  }
}
