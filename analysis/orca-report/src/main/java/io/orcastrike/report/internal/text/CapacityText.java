package io.orcastrike.report.internal.text;

import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.report.internal.answer.Answer;
import io.orcastrike.report.internal.answer.CapacityAnswer;
import io.orcastrike.report.internal.table.LowestFailure;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.report.internal.table.TrialTable;
import java.util.Comparator;
import java.util.List;

/** The result of a capacity search as text, answer first. */
public record CapacityText(CapacityAnswer search) implements Summary {
  private static final int MAX_TEXT = 56;

  @Override
  public Answer answer() {
    return search.answer();
  }

  @Override
  public void addDetails(TextPage page) {
    page.section("trials, by load", trials(page.capabilities()));
    LowestFailure.of(search.capacity())
        .ifPresent(
            failure ->
                page.section(
                    "why " + failure.text(), page.indented(failure.lines(), TextStyle.PLAIN)));
  }

  /** Says which run ended the search. */
  public static String endedBy(EarlyEnd end) {
    return TerminalText.harmless(CapacityAnswer.endedBy(end));
  }

  private List<String> trials(TerminalCapabilities capabilities) {
    List<Trial> trials =
        search.capacity().trials().stream()
            .sorted(Comparator.comparingDouble(Trial::load))
            .toList();

    Table<Trial> table =
        TrialTable.addTo(
                Table.of(trials).text("", trial -> mark(trial.outcome(), capabilities)),
                search.capacity().unit())
            .withoutDetails();
    return TextTable.layOut(table, capabilities, MAX_TEXT, trial -> paint(trial.outcome()));
  }

  private static String mark(Outcome outcome, TerminalCapabilities capabilities) {
    return switch (outcome) {
      case PASSED -> capabilities.text("✓", "ok");
      case FAILED -> capabilities.text("✗", "FAILED");
      case INVALID -> "?";
    };
  }

  private static TextStyle paint(Outcome outcome) {
    return switch (outcome) {
      case PASSED -> TextStyle.GOOD;
      case FAILED -> TextStyle.BAD;
      case INVALID -> TextStyle.DOUBTFUL;
    };
  }
}
