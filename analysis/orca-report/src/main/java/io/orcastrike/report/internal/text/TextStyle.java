package io.orcastrike.report.internal.text;

import io.orcastrike.report.internal.format.StatusStyle;
import java.util.Arrays;
import java.util.stream.Collectors;

/** A colour of a piece of text. */
public enum TextStyle {
  PLAIN,
  BOLD(1),
  DIM(2),
  GOOD(32),
  BAD(1, 31),
  DOUBTFUL(33),
  BAR(36);

  private final String begin;

  /** Takes the parameters of "select graphic rendition" (ECMA-48, 8.3.117). */
  TextStyle(int... codes) {
    this.begin = Arrays.stream(codes).mapToObj(TextStyle::select).collect(Collectors.joining());
  }

  private static String select(int code) {
    return "\u001b[" + code + "m";
  }

  public static TextStyle of(StatusStyle status) {
    return switch (status) {
      case GOOD -> GOOD;
      case BAD -> BAD;
      case DOUBTFUL -> DOUBTFUL;
    };
  }

  public String on(String text, TerminalCapabilities capabilities) {
    boolean isPlain = begin.isEmpty() || text.isEmpty() || !capabilities.color();
    return isPlain ? text : begin + text + select(0);
  }
}
