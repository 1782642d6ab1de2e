package io.orcastrike.importer.internal.write;

import io.orcastrike.importer.internal.code.Escaping;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The reasons why a test may send a wrong value, or miss an error. Comments in the test's source
 * mark such places for anyone who reads or runs it.
 */
public enum Mark {
  MISSING("not in the recording", "missing bodies (the browser did not record them)"),
  NOT_FOUND(
      "recorded value, not found in any response", "hard-coded values (not found in any response)"),
  AMBIGUOUS(
      "recorded value, perhaps created by the visit",
      "hard-coded ids (perhaps created by the visit)"),
  SEEN(
      "recorded value, also in an earlier response",
      "hard-coded values (also in an earlier response)"),
  GUESSED(
      "newest of a list, perhaps of another visit",
      "ids taken from a list (right only while visits do not overlap)"),
  MADE_UP(
      "new in each visit, on the guess that the browser made it up",
      "ids that are new in each visit (a guess; the browser seems to make them up)"),
  UNCHECKED(
      "only the status is checked",
      "writes whose content nothing checks (an error with status 200 can pass)");

  private static final int MAX_LISTED = 30;

  private final String reason;
  private final String heading;

  Mark(String reason, String heading) {
    this.reason = reason + ": ";
    this.heading = heading;
  }

  /** Returns the line that marks a value. */
  String comment(String what) {
    return Escaping.lineComment(reason + what);
  }

  /**
   * Lists the marked values under headings; empty if there are none. It reads the comments, because
   * the user deletes each one when its value is right.
   */
  public static List<String> describe(String file, String source) {
    List<String> lines = new ArrayList<>();
    for (Mark mark : values()) {
      lines.addAll(mark.find(file, source));
    }
    return lines;
  }

  private List<String> find(String file, String source) {
    List<String> lines = new ArrayList<>();
    String start = "// " + reason;
    int number = 0;
    for (String line : source.lines().map(String::stripLeading).toList()) {
      number++;
      if (line.startsWith(start)) {
        lines.add("  %s:%s  %s".formatted(file, number, line.substring(start.length())));
      }
    }
    if (lines.size() > MAX_LISTED) {
      int more = lines.size() - MAX_LISTED;
      lines.subList(MAX_LISTED, lines.size()).clear();
      lines.add(String.format(Locale.ROOT, "  and %,d more, marked in %s", more, file));
    }
    if (!lines.isEmpty()) {
      lines.addFirst(heading);
    }
    return lines;
  }
}
