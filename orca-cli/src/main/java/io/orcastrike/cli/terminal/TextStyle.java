package io.orcastrike.cli.terminal;

import picocli.CommandLine.Help.Ansi.IStyle;
import picocli.CommandLine.Help.Ansi.Style;

/** A colour of a piece of text. */
public enum TextStyle {
  PLAIN,
  BOLD(Style.bold),
  DIM(Style.faint),
  GOOD(Style.fg_green),
  BAD(Style.bold, Style.fg_red),
  DOUBTFUL(Style.fg_yellow),
  BAR(Style.fg_cyan);

  private final String begin;

  TextStyle(IStyle... styles) {
    this.begin = Style.on(styles);
  }

  public String on(String text, TerminalCapabilities capabilities) {
    boolean isPlain = begin.isEmpty() || text.isEmpty() || !capabilities.color();
    return isPlain ? text : begin + text + Style.reset.on();
  }
}
