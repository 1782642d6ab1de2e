package io.orcastrike.importer;

import java.util.ArrayList;
import java.util.List;

/**
 * Recorded values that a test sends unchanged although they look session-specific. Comments in the
 * test's source mark them for anyone who reads or runs it.
 */
final class RecordedValues {
  /** How such a comment begins. */
  static final String COMMENT = "// recorded value, not found in any response: ";

  private RecordedValues() {}

  /** Lists these values under a heading; empty if there are none. */
  static List<String> describe(String file, String source) {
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
      lines.addFirst("hard-coded values (not found in any response)");
    }
    return lines;
  }
}
