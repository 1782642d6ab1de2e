package io.orcastrike.importer;

import java.util.ArrayList;
import java.util.List;

/**
 * The reasons why a test may send a wrong value. Comments in the test's source mark such values for
 * anyone who reads or runs it.
 */
enum RecordedValues {
  NOT_FOUND(
      "recorded value, not found in any response", "hard-coded values (not found in any response)"),
  AMBIGUOUS(
      "recorded value, perhaps created by the visit",
      "hard-coded ids (perhaps created by the visit)"),
  GUESSED(
      "newest of a list, perhaps of another visit",
      "ids taken from a list (right only while visits do not overlap)");

  private final String comment;
  private final String heading;

  RecordedValues(String comment, String heading) {
    this.comment = "// " + comment + ": ";
    this.heading = heading;
  }

  /** Returns the line that marks a value. */
  String comment(String what) {
    return comment + JavaText.escaped(what) + "\n";
  }

  /** Lists the marked values under headings; empty if there are none. */
  static List<String> describe(String file, String source) {
    List<String> lines = new ArrayList<>();
    for (RecordedValues reason : values()) {
      lines.addAll(reason.find(file, source));
    }
    return lines;
  }

  private List<String> find(String file, String source) {
    List<String> lines = new ArrayList<>();
    int number = 0;
    for (String line : source.lines().toList()) {
      number++;
      int at = line.indexOf(comment);
      if (at >= 0) {
        lines.add("  %s:%s  %s".formatted(file, number, line.substring(at + comment.length())));
      }
    }
    if (!lines.isEmpty()) {
      lines.addFirst(heading);
    }
    return lines;
  }
}
