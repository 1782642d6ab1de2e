package io.orcastrike.report.internal.text;

import io.orcastrike.report.capacity.CapacitySearchResult;
import io.orcastrike.report.capacity.DecidingRuns;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.report.internal.answer.Answer;
import io.orcastrike.report.internal.answer.CapacityAnswer;
import io.orcastrike.report.internal.answer.Line;
import io.orcastrike.report.internal.answer.TrialFigures;
import io.orcastrike.report.internal.table.TrialTable;
import java.util.List;

/** The tables of a capacity search as text. */
public record CapacityText(CapacitySearchResult search, DecidingRuns runs) {

  public void addDetails(TextPage page) {
    page.section("trials", page.indented(TrialFigures.lines(search.capacity()), TextStyle.PLAIN));
    page.section(
        "all requests together",
        TextTable.layOut(
            TrialTable.of(search).withoutDetails(),
            page.capabilities(),
            TextTable.MIN_TEXT,
            any -> TextStyle.PLAIN));
    page.section(
        "warnings", page.indented(CapacityAnswer.of(search, runs).warnings(), TextStyle.PLAIN));
    runs.best()
        .map(run -> run.report().info().launch().run())
        .filter(command -> !command.isEmpty())
        .map(command -> new Answer.Part("Repeat", List.of(Line.command(command))))
        .ifPresent(
            part -> page.paragraph(new AnswerText(page.capabilities()).lines(List.of(part))));
  }

  /** Says which run ended the search. */
  public static String endedBy(EarlyEnd end) {
    return TerminalText.harmless(CapacityAnswer.endedBy(end));
  }
}
