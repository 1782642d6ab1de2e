package io.orcastrike.cli.terminal;

import io.orcastrike.cli.doctor.CheckOutcome;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.report.internal.text.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the outcomes of the checks of {@code orca doctor}. */
public final class CheckOutcomeText {
  private static final int WIDTH = 80;
  private static final int LEVEL = 9;
  private static final int CHECK = 17;
  private static final int MAX_LINES = 6;

  private CheckOutcomeText() {}

  public static List<String> lines(List<CheckOutcome> outcomes, TerminalCapabilities capabilities) {
    List<String> lines = new ArrayList<>();
    for (CheckOutcome outcome : outcomes) {
      String level = outcome.level().name().toLowerCase(Locale.ROOT);
      String head =
          "  "
              + paint(outcome.level()).on(level, capabilities)
              + " ".repeat(LEVEL - level.length())
              + padded(TerminalText.harmless(outcome.check()));
      indented(head, TextStyle.PLAIN, outcome.figure(), capabilities, lines);
      if (!outcome.remedy().isEmpty()) {
        indented(
            " ".repeat(2 + LEVEL) + padded(capabilities.text("→", "->")),
            TextStyle.BOLD,
            outcome.remedy(),
            capabilities,
            lines);
      }
    }
    return lines;
  }

  private static void indented(
      String head,
      TextStyle paint,
      String text,
      TerminalCapabilities capabilities,
      List<String> lines) {
    int begin = 2 + LEVEL + CHECK;
    String before = head;
    for (String line : TerminalText.wrapped(text, WIDTH - begin, MAX_LINES)) {
      lines.add(before + paint.on(line, capabilities));
      before = " ".repeat(begin);
    }
  }

  private static String padded(String text) {
    return text + " ".repeat(Math.max(1, CHECK - TerminalText.columns(text)));
  }

  private static TextStyle paint(CheckOutcome.Level level) {
    return switch (level) {
      case OK -> TextStyle.GOOD;
      case WARNING -> TextStyle.DOUBTFUL;
      case TROUBLE -> TextStyle.BAD;
    };
  }
}
