package io.orcastrike.cli.process;

/** Quotes shell arguments. */
public final class ShellQuoting {
  private ShellQuoting() {}

  /** Quotes a text as one argument. */
  public static String quote(String text) {
    return text.matches("[\\w@%+=:,./#-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
