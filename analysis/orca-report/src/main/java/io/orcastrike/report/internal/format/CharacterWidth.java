package io.orcastrike.report.internal.format;

/** The columns that a character takes in a terminal; an approximation of Unicode's UAX #11. */
public final class CharacterWidth {
  private CharacterWidth() {}

  /** Returns how many columns a text takes. */
  public static int columns(String text) {
    return text.codePoints().map(CharacterWidth::of).sum();
  }

  /** Returns 0 for combining and invisible characters, 2 for East Asian ones and emoji, else 1. */
  public static int of(int character) {
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.NON_SPACING_MARK,
          Character.ENCLOSING_MARK ->
          0;
      default -> isWide(character) ? 2 : 1;
    };
  }

  private static boolean isWide(int c) {
    return (c >= 0x1100 && c <= 0x115F) // Hangul initial consonants
        || (c >= 0x2E80 && c <= 0xA4CF) // CJK radicals to Yi
        || (c >= 0xAC00 && c <= 0xD7A3) // Hangul syllables
        || (c >= 0xFE30 && c <= 0xFE6F) // CJK compatibility and small forms
        || (c >= 0xFF01 && c <= 0xFF60) // fullwidth forms
        || (c >= 0xFFE0 && c <= 0xFFE6) // fullwidth signs
        || Character.isEmojiPresentation(c)
        || Character.isIdeographic(c);
  }
}
