package io.orcastrike.report.internal.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.answer.ThresholdFigures;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.List;

/** Every threshold of a run, including the defaults that passed. */
final class ThresholdsSection {
  private static final int MAX_ROWS = 200;

  private ThresholdsSection() {}

  static void write(HtmlWriter html, RunReport report) {
    if (report.thresholds().isEmpty()) {
      return;
    }
    html.section("thresholds", "Thresholds");
    AnswerSection.write(html, "all", new ThresholdFigures(report).all(MAX_ROWS));
    TextList.write(
        html,
        report.thresholds().stream()
            .flatMap(ThresholdResults::byRequest)
            .filter(each -> !each.explanation().isEmpty())
            .map(each -> each.description() + ": " + each.explanation())
            .toList());
    List<ThresholdResult> defaults =
        report.thresholds().stream()
            .filter(each -> each.origin() == Origin.DEFAULT && each.state() == State.PASSED)
            .toList();
    if (!defaults.isEmpty()) {
      html.begin("details")
          .element("summary", Formats.plural(defaults.size(), "default threshold") + " passed");
      AnswerSection.write(html, "default", ThresholdFigures.plain(defaults, MAX_ROWS));
      html.end();
    }
    html.end();
  }
}
