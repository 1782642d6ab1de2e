package io.orcastrike.report.internal.text;

import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.Answer;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.report.internal.table.ThresholdTable;
import io.orcastrike.result.ThresholdResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lays out the {@link Answer} as text. */
final class SummaryHead {
  private static final int MAX_TEXTS = 10;

  private SummaryHead() {}

  static void add(Answer answer, TextPage page) {
    TextStyle style = TextStyle.of(StatusStyle.of(answer.outcome()));
    addHeadline(answer.verdict(), style, answer.headline(), page);
    answer.facts().forEach(part -> add(part, page));
    List<String> table = lines(answer.thresholds(), page.capabilities());
    if (!table.isEmpty()) {
      page.add(List.of(""));
      page.add(table);
      page.add(List.of(""));
    }
    answer.conclusions().forEach(part -> add(part, page));
  }

  static void addHeadline(String outcome, TextStyle style, String text, TextPage page) {
    List<String> lines =
        TerminalText.hanging(text, page.capabilities().textColumns() - outcome.length() - 2);
    page.add(List.of(style.on(outcome, page.capabilities()) + "  " + lines.getFirst()));
    page.labelled("", lines.subList(1, lines.size()));
  }

  static List<String> lines(ThresholdTable thresholds, TerminalCapabilities capabilities) {
    Table<ThresholdResult> table =
        thresholds.table(each -> new ThresholdMark(each).mark(capabilities));
    List<String> lines =
        new ArrayList<>(
            TextTable.wrapping(table, 1, capabilities, each -> new ThresholdMark(each).paint()));
    if (!thresholds.rest().isEmpty()) {
      lines.add(
          capabilities.text("     ", "  ") + TextStyle.DIM.on(thresholds.rest(), capabilities));
    }
    return lines;
  }

  /** Adds texts in full beside their label. The further lines of each text are indented. */
  static void add(Answer.Part part, TextPage page) {
    if (part.label().equals(Answer.NEXT) && !page.advises()) {
      return;
    }
    int width = page.capabilities().textColumns() - TextPage.TEXT_INDENT;
    page.labelled(
        part.label(),
        part.texts().stream().flatMap(text -> TerminalText.hanging(text, width).stream()).toList());
  }

  /** Wraps a text for a section, whose lines are indented. */
  static List<String> wrapped(String text, TerminalCapabilities capabilities) {
    return TerminalText.hanging(text, capabilities.textColumns() - 2);
  }

  /** Returns the first texts, each on lines of its own. */
  static List<String> texts(
      List<String> texts, TextStyle paint, TerminalCapabilities capabilities) {
    return first(texts).stream()
        .flatMap(text -> wrapped(text, capabilities).stream())
        .map(line -> "  " + paint.on(line, capabilities))
        .toList();
  }

  static List<String> first(List<String> texts) {
    return texts.size() <= MAX_TEXTS
        ? texts
        : Stream.concat(
                texts.stream().limit(MAX_TEXTS),
                Stream.of("and %s more in result.json".formatted(texts.size() - MAX_TEXTS)))
            .toList();
  }
}
