package io.orcastrike.report.internal.text;

import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.report.internal.table.Answer;
import io.orcastrike.report.internal.table.CapacityAnswer;
import io.orcastrike.report.internal.table.LowestFailure;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.report.internal.table.TrialTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The result of a capacity search as text, answer first.
 *
 * @param warnings about the files of the search
 */
public record CapacityText(CapacityAnswer answer, List<String> warnings) implements Summary {
  private static final int MAX_TEXT = 56;

  @Override
  public void addOutcome(TextPage page) {
    SummaryHead.addHeadline(
        answer.outcome(), TextStyle.of(answer.style()), answer.headline(), page);
    answer.parts().forEach(part -> SummaryHead.add(part, page));
  }

  @Override
  public void addDetails(TextPage page, List<String> others) {
    LowestFailure.of(answer.capacity())
        .filter(failure -> failure.lines().size() > 1) // the answer has the first
        .ifPresent(
            failure -> {
              page.title("why " + failure.text());
              failure
                  .trial()
                  .diagnosis()
                  .forEach(
                      each ->
                          SummaryHead.add(new Answer.Part("Seen", each.lines().toList()), page));
            });
    page.section("thresholds", page.indented(answer.limits(), TextStyle.PLAIN));
    page.section("trials, by load", trials(page.capabilities()));
    List<String> all = new ArrayList<>(answer.warnings());
    answer.parts().forEach(part -> all.removeAll(part.texts()));
    all.addAll(warnings);
    all.addAll(others);
    page.section("warnings", page.indented(all, TextStyle.DOUBTFUL));
  }

  /** Says which run ended the search. */
  public static String endedBy(EarlyEnd end) {
    return TerminalText.harmless(CapacityAnswer.endedBy(end));
  }

  private List<String> trials(TerminalCapabilities capabilities) {
    List<Trial> trials =
        answer.capacity().trials().stream()
            .sorted(Comparator.comparingDouble(Trial::load))
            .toList();

    Table<Trial> table =
        TrialTable.addTo(
                Table.of(trials).text("", trial -> mark(trial.outcome(), capabilities)),
                answer.capacity().unit())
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
