package io.orcastrike.cli.process;

import io.orcastrike.core.internal.bundle.Platform;
import io.orcastrike.report.internal.format.Commands;

/** Quotes shell arguments. */
public final class ShellQuoting {
  private ShellQuoting() {}

  /** Quotes a text as one argument. */
  public static String quote(String text) {
    return quote(text, Platform.IS_WINDOWS);
  }

  /** On Windows, backslashes are ordinary except before a quote, and only double quotes work. */
  static String quote(String text, boolean isWindows) {
    if (isWindows) {
      return text.matches("[\\w+=:./\\\\#~-]+")
          ? text
          : '"' + text.replaceAll("(\\\\+)(?=\"|$)", "$1$1").replace("\"", "\"\"") + '"';
    }
    return Commands.quote(text);
  }
}
