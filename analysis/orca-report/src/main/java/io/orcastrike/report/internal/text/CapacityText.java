package io.orcastrike.report.internal.text;

import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.report.internal.answer.CapacityAnswer;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.answer.TrialFigures;
import io.orcastrike.report.internal.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.capacity.DecidingRuns;
import io.orcastrike.report.internal.table.TrialTable;
import io.orcastrike.result.internal.wording.NextSteps;
import java.util.List;

/** The tables of a capacity search as text. */
public record CapacityText(CapacitySearchResult search, DecidingRuns runs) {

  public void addDetails(TextPage page) {
    page.texts("trials", TrialFigures.lines(search.capacity()));
    page.section(
        "all requests together",
        page.table(TrialTable.of(search).withoutDetails(), TextTable.MIN_TEXT));
    page.texts("warnings", CapacityAnswer.of(search, runs).warnings());
    runs.best()
        .map(run -> run.report().info().launch().run())
        .flatMap(command -> NextSteps.command(command, ""))
        .map(command -> new StyledAnswer.Part("Repeat", List.of(command)))
        .ifPresent(
            part -> page.paragraph(new AnswerText(page.capabilities()).lines(List.of(part))));
  }

  /** Says which run ended the search. */
  public static String endedBy(EarlyEnd end) {
    return TerminalText.harmless(CapacityAnswer.endedBy(end));
  }
}
