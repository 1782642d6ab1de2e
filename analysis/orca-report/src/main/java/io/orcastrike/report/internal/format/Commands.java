package io.orcastrike.report.internal.format;

/** Command lines that the summary and the report offer. */
public final class Commands {
  private Commands() {}

  /** Returns the command that repeats one iteration. The arguments are already quoted. */
  public static String repeat(String test, String folder, String iteration) {
    return "orca check %s --from %s --iteration %s".formatted(test, folder, iteration);
  }

  /** Quotes text as one word of a POSIX shell. */
  public static String quote(String text) {
    return text.matches("(?!#)[\\w@%+=:,./#-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
