package io.orcastrike.report.internal.text;

/**
 * A line of text that never gets wider than the terminal: a piece that does not fit is left out.
 *
 * <p>Used by one thread at a time.
 */
public final class TerminalLine {
  private final StringBuilder text = new StringBuilder();
  private final TerminalCapabilities capabilities;
  private final int width;
  private int used;

  public TerminalLine(TerminalCapabilities capabilities, int width) {
    this.capabilities = capabilities;
    this.width = width;
  }

  /** Adds a label in a column of its own. */
  public TerminalLine label(String label) {
    return add("%-10s".formatted(label), TextStyle.DIM);
  }

  /** Adds a piece if it fits. */
  public TerminalLine add(String piece, TextStyle paint) {
    if (fits(piece)) {
      text.append(paint.on(piece, capabilities));
      used += TerminalText.columns(piece);
    }
    return this;
  }

  public TerminalLine add(String piece) {
    return add(piece, TextStyle.PLAIN);
  }

  public boolean fits(String piece) {
    return used + TerminalText.columns(piece) <= width;
  }

  public int left() {
    return width - used;
  }

  @Override
  public String toString() {
    return text.toString().stripTrailing();
  }
}
