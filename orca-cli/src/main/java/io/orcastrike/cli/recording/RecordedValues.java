package io.orcastrike.cli.recording;

import java.util.ArrayList;
import java.util.List;

/**
 * Recorded values that a test sends unchanged although they look session-specific. Comments in the
 * test's source mark them for anyone who reads or runs it.
 */
public final class RecordedValues {
  /** How such a comment begins. */
  static final String COMMENT = "// as recorded, since no response had it: ";

  private RecordedValues() {}

  /** Lists these values under a heading; empty if there are none. */
  public static List<String> describe(String file, String source) {
    List<String> lines = new ArrayList<>();
    int number = 0;
    for (String line : source.lines().toList()) {
      number++;
      int at = line.indexOf(COMMENT);
      if (at >= 0) {
        lines.add("  %s:%s  %s".formatted(file, number, line.substring(at + COMMENT.length())));
      }
    }
    if (!lines.isEmpty()) {
      lines.addFirst("the same in each iteration, as no response had it");
    }
    return lines;
  }
}
