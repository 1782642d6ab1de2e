package io.orcastrike.report.internal.text;

import java.nio.charset.Charset;
import java.util.Map;

/**
 * What an output stream can display.
 *
 * @param terminal whether it is interactive, so that a block may be redrawn
 * @param color whether colours are shown
 * @param unicode whether the charset has every character
 */
public record TerminalCapabilities(boolean terminal, boolean color, boolean unicode) {
  public static final TerminalCapabilities PLAIN = new TerminalCapabilities(false, false, false);

  public static TerminalCapabilities of(
      Map<String, String> environment, boolean isTerminal, Charset charset) {
    boolean plain = "true".equals(environment.get("CI")) || "dumb".equals(environment.get("TERM"));
    boolean terminal = isTerminal && !plain;
    boolean unicode = charset.name().startsWith("UTF");
    if (!environment.getOrDefault("NO_COLOR", "").isEmpty()) {
      return new TerminalCapabilities(terminal, false, unicode);
    }
    String forced = environment.getOrDefault("FORCE_COLOR", "");
    boolean force = !forced.isEmpty() && !forced.equals("0") && !forced.equals("false");
    return new TerminalCapabilities(terminal, terminal || force, unicode);
  }

  /** Returns the width at which sentences are wrapped. A terminal may be narrow. */
  int textColumns() {
    return terminal ? 80 : TextPage.COLUMNS;
  }

  /** Returns a copy that wraps as a terminal does. */
  TerminalCapabilities narrow() {
    return new TerminalCapabilities(true, color, unicode);
  }

  /** Returns a copy that never truncates text. */
  public TerminalCapabilities whole() {
    return new TerminalCapabilities(false, color, unicode);
  }

  /** Sanitizes a text and, on a terminal, truncates it to {@code max} columns. */
  public String brief(String text, int max) {
    return terminal ? TerminalText.brief(text, max) : TerminalText.harmless(text);
  }

  /** Returns the Unicode text if supported, else the ASCII text. */
  public String text(String unicodeText, String asciiText) {
    return unicode ? unicodeText : asciiText;
  }
}
