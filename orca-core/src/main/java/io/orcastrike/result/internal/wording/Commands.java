package io.orcastrike.result.internal.wording;

import io.orcastrike.core.internal.bundle.Platform;
import java.util.regex.Pattern;

/** Command lines that the summary and the report offer. */
public final class Commands {
  /** A word as {@link #quote} writes it. */
  private static final String WORD = "(?:'[^']*+'|\"[^\"]*+\"|\\\\'|[^ ])++";

  /** An option of a baseline, for the command line or a build tool; or else a word, as a group. */
  private static final Pattern BASELINE_OR_WORD =
      Pattern.compile(
          " --baseline-read-only| (?:--baseline\\S* |(?=['\"]?-Dorca\\.baseline))%s|( %s)"
              .formatted(WORD, WORD));

  private Commands() {}

  /** Returns the command of a run without the options of its baseline. */
  static String withoutBaseline(String command) {
    return BASELINE_OR_WORD.matcher(command).replaceAll("$1");
  }

  /** Quotes text as one word for this system's shells. */
  public static String quote(String text) {
    return quote(text, Platform.IS_WINDOWS);
  }

  /**
   * On Windows, backslashes are ordinary except before a quote, and only double quotes work.
   * PowerShell would split {@code -Dorca.scale=2} at the dot.
   */
  static String quote(String text, boolean isWindows) {
    if (isWindows) {
      return text.matches("(?!#|-D)[\\w+=:./\\\\#~-]+")
          ? text
          : '"' + text.replaceAll("(\\\\+)(?=\"|$)", "$1$1").replace("\"", "\"\"") + '"';
    }
    return text.matches("(?!#)[\\w@%+=:,./#-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
