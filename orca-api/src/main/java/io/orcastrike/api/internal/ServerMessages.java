package io.orcastrike.api.internal;

import io.orcastrike.api.internal.FieldSyntax.Value;
import java.util.List;
import java.util.regex.Pattern;

/** Tells what a server says about a secret, such as {@code too_short}, from the secret itself. */
final class ServerMessages {
  /** White space, or a script that needs none between its words. */
  private static final Pattern SENTENCE =
      Pattern.compile("[\\s\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsThai}]");

  private static final Pattern COUNT = Pattern.compile("\\d{1,2}");

  /** Such as {@code Required}, {@code too_short} or {@code TOO_SHORT}. */
  private static final Pattern WORDS = Pattern.compile("[A-Z]?[a-z_.]++|[A-Z_]++");

  private static final Pattern LONGER_THAN_A_WORD = Pattern.compile("[A-Za-z]{16}");

  /** Such as {@code tooShort} or {@code must-match}, but not {@code blue-horse}. */
  private static final Pattern COMPLAINT =
      Pattern.compile("(?:too|must|not|cannot|is|invalid|min|max)(?:[A-Z-][a-z]{1,15}+)++");

  private ServerMessages() {}

  /**
   * Tells whether a value may be a message.
   *
   * @param mayBeWord whether a single word or code counts as one
   */
  static boolean mayBe(Value value, boolean mayBeWord) {
    String text = value.text();
    return SENTENCE.matcher(text).find()
        || COUNT.matcher(text).matches()
        || (mayBeWord && !value.isBearer() && isWord(text));
  }

  private static boolean isWord(String text) {
    return COMPLAINT.matcher(text).matches()
        || (WORDS.matcher(text).matches() && !LONGER_THAN_A_WORD.matcher(text).find());
  }

  /** Tells whether a name is that of what a server issues, which may well look like a word. */
  static boolean isIssued(String name) {
    return NameWords.of(name).endsWith(List.of("token", "jwt", "key"));
  }
}
