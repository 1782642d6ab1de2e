package io.orcastrike.api.internal;

import static java.util.stream.Collectors.joining;

import java.util.HexFormat;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/** The characters that can move the cursor, begin a line, or reverse or hide the text near them. */
public final class ControlCharacters {
  private static final Pattern SPACES = Pattern.compile(" {2,}");

  private ControlCharacters() {}

  /**
   * Tells whether a code point is one of them, or half of a surrogate pair. The two joiners are
   * not, since Persian words and emoji need them.
   */
  public static boolean includes(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          true;
      case Character.FORMAT -> codePoint != 0x200c && codePoint != 0x200d;
      default -> false;
    };
  }

  /** Returns a text in which each run of them and of spaces has become one space. */
  public static String oneLine(String text) {
    return SPACES.matcher(replace(text, " ")).replaceAll(" ").strip();
  }

  /** Returns a code point as the Unicode escapes of Java. */
  public static String escaped(int codePoint) {
    return Character.toString(codePoint)
        .chars()
        .mapToObj(unit -> "\\u" + HexFormat.of().toHexDigits((char) unit))
        .collect(joining());
  }

  /** Replaces each of them with the same text. */
  public static String replace(String text, String replacement) {
    return replace(text, _ -> replacement);
  }

  /** Replaces each of them with what a function returns for its code point. */
  public static String replace(String text, IntFunction<String> replacement) {
    StringBuilder replaced = new StringBuilder(text.length());
    for (int each : text.codePoints().toArray()) {
      if (includes(each)) {
        replaced.append(replacement.apply(each));
      } else {
        replaced.appendCodePoint(each);
      }
    }
    return replaced.toString();
  }
}
