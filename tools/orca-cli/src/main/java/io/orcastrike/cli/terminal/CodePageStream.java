package io.orcastrike.cli.terminal;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;

/** Prints three dots instead of a question mark if the charset has no ellipsis. */
final class CodePageStream extends PrintStream {
  private final boolean hasEllipsis;

  CodePageStream(OutputStream out, boolean autoFlush, Charset charset) {
    super(out, autoFlush, charset);
    this.hasEllipsis = charset.newEncoder().canEncode('…');
  }

  @Override
  public void print(String text) {
    super.print(hasEllipsis ? text : text.replace("…", "..."));
  }
}
