package io.orcastrike.importer.internal.read;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a script for {@code cmd.exe} into commands and words. The shell first removes carets, and
 * the program's C runtime then handles quotes and backslashes.
 */
final class WindowsCmd {
  private static final Pattern FOR_CMD =
      Pattern.compile(
          "(?m)^curl\\.exe | \\^\r?$| \\^\"|\\^\\\\\\^\"|\\^%\\^|\"%\"\\p{XDigit}|[{\\[]\"\"\\w");
  private static final Pattern FOR_BASH = Pattern.compile("(?:curl|\\s-[\\w-]+) +\\$?'| \\\\\r?\n");

  /** Older browsers write carets within quotes too, although cmd.exe does not remove them there. */
  private static final Pattern CARETS_IN_QUOTES = Pattern.compile("\\^\\\\\\^\"|\\^[%{\\]@!#$|]");

  /** Browsers double every backslash, although the C runtime halves only those before a quote. */
  private static final Pattern DOUBLED =
      Pattern.compile("((?:\\^\\\\\\^\\\\)++)(?!(?:\\^\\\\)?\\^?\")");

  /** Percent-encoded bytes, such as %C3%A4, are not taken for a variable. */
  private static final Pattern VARIABLE = Pattern.compile("%(?!\\p{XDigit}{2})[A-Za-z_]\\w+%");

  private static final Pattern PIECE = Pattern.compile("(?s)(\\\\*+)\"|\\\\++|.");

  private WindowsCmd() {}

  /** Tells whether a script is written for {@code cmd.exe} rather than bash. */
  static boolean isUsedBy(String script) {
    return FOR_CMD.matcher(script).find() && !FOR_BASH.matcher(script).find();
  }

  /**
   * Returns the words of each command.
   *
   * @throws IllegalArgumentException if the script uses variables or redirection
   */
  static List<List<String>> commands(String script) {
    Matcher variable = VARIABLE.matcher(script);
    if (variable.find()) {
      throw new IllegalArgumentException(
          "unsupported shell variable: %s; replace it with its value".formatted(variable.group()));
    }
    String undoubled =
        DOUBLED
            .matcher(script.replace("\r\n", "\n"))
            .replaceAll(run -> "^\\\\".repeat(run.group().length() / 4));
    return lines(undoubled).stream()
        .map(WindowsCmd::words)
        .filter(each -> !each.isEmpty())
        .toList();
  }

  private static List<String> lines(String script) {
    boolean hasCaretsInQuotes = CARETS_IN_QUOTES.matcher(script).find();
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    boolean isQuoted = false;
    for (int i = 0; i < script.length(); i++) {
      char c = script.charAt(i);
      if (c == '^' && (!isQuoted || hasCaretsInQuotes)) {
        i += script.startsWith("\n", i + 1) ? 2 : 1;
        line.append(script, Math.min(i, script.length()), Math.min(i + 1, script.length()));
      } else if (c == '\n' || (!isQuoted && isSeparator(script, i))) {
        lines.add(line.toString());
        line.setLength(0);
        isQuoted = false;
      } else if (!isQuoted && "|<>".indexOf(c) >= 0 && isAfterSpace(script, i)) {
        throw new IllegalArgumentException("unsupported shell syntax: " + c);
      } else {
        isQuoted ^= c == '"';
        line.append(c);
      }
    }
    lines.add(line.toString());
    return lines;
  }

  /** Some browsers do not escape an ampersand within an argument. */
  private static boolean isSeparator(String script, int at) {
    return (script.charAt(at) == '&' && script.substring(at + 1).matches("(?s)&?\\s*(curl.*)?"))
        || (script.startsWith(";\n", at) && isAfterSpace(script, at));
  }

  private static boolean isAfterSpace(String script, int at) {
    return script.startsWith(" ", at - 1);
  }

  private static List<String> words(String line) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean isInWord = false;
    boolean isQuoted = false;
    Matcher piece = PIECE.matcher(line + " ");
    for (int at = 0; piece.find(at); ) {
      at = piece.end();
      boolean isSpace = !isQuoted && " \t".contains(piece.group());
      if (piece.group(1) != null) {
        int backslashes = piece.group(1).length();
        word.append("\\".repeat(backslashes / 2));
        if (backslashes % 2 == 1) {
          word.append('"');
        } else if (isQuoted && line.startsWith("\"", at)) {
          word.append(line.charAt(at++));
        } else {
          isQuoted = !isQuoted;
        }
      } else if (!isSpace) {
        word.append(piece.group());
      } else if (isInWord) {
        words.add(word.toString());
        word.setLength(0);
      }
      isInWord = !isSpace;
    }
    if (isQuoted) {
      throw new IllegalArgumentException("unterminated quote in the curl command");
    }
    return words;
  }
}
