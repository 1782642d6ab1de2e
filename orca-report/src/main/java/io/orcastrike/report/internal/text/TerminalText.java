package io.orcastrike.report.internal.text;

import io.orcastrike.report.internal.format.NumberFormatter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Formats numbers, as in the report, and names for a terminal. */
public final class TerminalText {
  private TerminalText() {}

  /** Returns microseconds as milliseconds with three digits, without the unit. */
  public static String millis(long micros) {
    return plain(NumberFormatter.millis(micros));
  }

  /** Formats a factor without trailing zeros. */
  public static String factor(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  public static String threeDigits(double value) {
    return plain(NumberFormatter.threeDigits(value));
  }

  /** Returns a whole number with a comma between thousands. */
  public static String count(long value) {
    return plain(NumberFormatter.count(value));
  }

  /** Returns a rate, without the unit. */
  public static String rate(double perSecond) {
    return plain(NumberFormatter.rate(perSecond));
  }

  /** Returns a share, 0 to 1, in percent. */
  public static String percent(double share) {
    return plain(NumberFormatter.percent(share));
  }

  /** Formats a duration as parameters take it: 30s, 250ms. */
  public static String duration(Duration time) {
    if (time.toNanosPart() == 0) {
      return time.toSeconds() + "s";
    }
    boolean wholeMillis = time.toNanosPart() % 1_000_000 == 0;
    return wholeMillis ? time.toMillis() + "ms" : time.toString();
  }

  /** Removes the thousands separators from a formatted number, for {@code key=value} logs. */
  public static String ungrouped(String number) {
    return number.replace(",", "");
  }

  /** Replaces en dashes, which some terminals lack. */
  private static String plain(String number) {
    return number.replace('\u2013', '-');
  }

  /** Replaces control characters with "?" and line breaks with spaces. */
  public static String harmless(String text) {
    StringBuilder safe = new StringBuilder(text.length());
    text.codePoints()
        .forEach(
            character -> {
              if (Character.isWhitespace(character)) {
                safe.append(' ');
              } else if (isControl(character)) {
                safe.append('?');
              } else {
                safe.appendCodePoint(character);
              }
            });
    return safe.toString();
  }

  /**
   * Sanitizes a text and truncates it to {@code max} columns, at a word boundary if one is near.
   */
  public static String brief(String text, int max) {
    String safe = harmless(text);
    if (columns(safe) <= max) {
      return safe;
    }
    String prefix = fitting(safe, max - 3);
    int word = safe.lastIndexOf(' ', prefix.length());
    return (word > prefix.length() / 2 ? prefix.substring(0, word) : prefix) + "...";
  }

  /** Sanitizes and word-wraps a text, dropping what does not fit. */
  public static List<String> wrapped(String text, int width, int maxLines) {
    List<String> lines = new ArrayList<>();
    String rest = harmless(text).strip();
    while (lines.size() < maxLines - 1 && columns(rest) > width) {
      String prefix = fitting(rest, width);
      int end = prefix.lastIndexOf(' ');
      int cut = end > 0 ? end : prefix.length();
      lines.add(rest.substring(0, cut));
      rest = rest.substring(cut).strip();
    }
    lines.add(brief(rest, width));
    return lines;
  }

  /** Returns the longest prefix that fits in {@code max} columns. */
  private static String fitting(String text, int max) {
    StringBuilder prefix = new StringBuilder();
    int left = max;
    for (int character : text.codePoints().toArray()) {
      left -= CharacterWidth.of(character);
      if (left < 0) {
        break;
      }
      prefix.appendCodePoint(character);
    }
    return prefix.toString();
  }

  /** Returns how many columns of a terminal a text takes. */
  public static int columns(String text) {
    return text.codePoints().map(CharacterWidth::of).sum();
  }

  private static boolean isControl(int character) {
    int type = Character.getType(character);
    return type == Character.CONTROL || type == Character.FORMAT || type == Character.SURROGATE;
  }
}
