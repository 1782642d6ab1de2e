package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.answer.CapacityAnswer;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.answer.TrialFigures;
import io.orcastrike.report.internal.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.capacity.DecidingRuns;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.TrialTable;

/** The answer of a capacity search, a chart of the figure that decided it, and its trials. */
record CapacitySection(CapacitySearchResult search, DecidingRuns runs) {
  StyledAnswer answer() {
    return CapacityAnswer.of(search, runs);
  }

  /** Writes the top of the page, and the heading of the trial whose details follow. */
  void write(HtmlWriter html) {
    HeaderSection.title(html.begin("header", "id", "capacity"), search.plan(), "Capacity search");
    html.begin("div", "class", "opening");
    AnswerSection.write(html, "verdict", answer());
    TrialChart.of(search, runs)
        .ifPresent(
            chart -> {
              html.begin("section", "class", "answer");
              html.element("h2", chart.title(), "class", "asked").add(chart.svg()).end();
            });
    html.end();
    html.begin("details").element("summary", "All trials");
    TextList.write(html, TrialFigures.lines(search.capacity()));
    HtmlTable.writeTitled(html, "trials-table", "All requests together", TrialTable.of(search));
    html.end().end();
    runs.best()
        .ifPresent(run -> html.element("h2", "In detail: the trial at " + run.trial().offered()));
  }
}
