package io.orcastrike.report.internal.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import java.time.temporal.ChronoUnit;

/** The first screen of a run's page: the answer, and a chart of what decided it. */
final class HeaderSection {
  private HeaderSection() {}

  static void write(HtmlWriter html, RunReport report, StyledAnswer answer) {
    html.begin("header");
    title(html, report.info().plan(), subtitle(report));
    html.begin("div", "class", "opening");
    AnswerSection.write(html, "verdict", answer);
    OverviewSection.write(html, report);
    html.end().end();
  }

  /** Writes the title of a page. */
  static void title(HtmlWriter html, String plan, String subtitle) {
    html.begin("div", "class", "title").element("h1", plan, "dir", "auto");
    html.element("p", subtitle, "class", "quiet", "dir", "auto").end();
  }

  private static String subtitle(RunReport report) {
    RunInfo info = report.info();
    return "Run %s · %s UTC · took %s"
        .formatted(
            info.runId(),
            info.startedAt()
                .truncatedTo(ChronoUnit.SECONDS)
                .toString()
                .replaceAll("[TZ]", " ")
                .trim(),
            Formats.clock(report.elapsed().toSeconds()));
  }
}
