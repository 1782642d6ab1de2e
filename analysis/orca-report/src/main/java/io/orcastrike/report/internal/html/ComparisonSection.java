package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.answer.ComparedFigure;
import io.orcastrike.report.internal.answer.ComparisonAnswer;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.format.HtmlWriter;
import java.util.Locale;

/** The top of a comparison's page: the answer, the figure that decided it, and all others. */
final class ComparisonSection {
  private static final int MAX_ROWS = 800;

  private ComparisonSection() {}

  /** Writes the answer beside a chart of the figure that decided the comparison. */
  static void writeOpening(
      HtmlWriter html, String plan, StyledAnswer answer, ComparisonAnswer comparison) {
    html.begin("header");
    HeaderSection.title(html, plan, comparison.sides());
    html.begin("div", "class", "opening");
    AnswerSection.write(html, "verdict", answer);
    if (comparison.isPair()) {
      IntervalChart.write(html, comparison.figures().typical());
    } else {
      comparison
          .deciding()
          .ifPresent(figure -> chart(html, figure, comparison.isDecidedByAllowance()));
    }
    html.end().end();
  }

  private static void chart(HtmlWriter html, ComparedFigure figure, boolean showsAllowed) {
    double top = Math.max(figure.before(), figure.after());
    String color =
        switch (figure.outcome()) {
          case BETTER -> "a-green";
          case WORSE -> "a-red";
          case NOISE, NOT_COMPARABLE -> "a-blue";
        };
    html.begin("figure", "class", "answer", "id", "change");
    html.element("h2", "Before and after: " + figure.name(), "class", "asked", "dir", "auto");
    bar(html, "before", figure.text(figure.before()), figure.before() / top, "a-grey");
    if (showsAllowed) {
      bar(html, "allowed", figure.text(figure.allowed()), figure.allowed() / top, "a-sky");
    }
    bar(html, "after", figure.text(figure.after()), figure.after() / top, color);
    html.end();
  }

  private static void bar(HtmlWriter html, String label, String value, double share, String color) {
    String width = String.format(Locale.ROOT, "%.1f%%", share > 0 ? 100 * share : 0);
    html.begin("p").text(label + " ").element("strong", value).end();
    html.begin("svg", "width", "100%", "height", "24", "aria-hidden", "true");
    html.begin("rect", "class", color, "width", width, "height", "24", "rx", "3").end().end();
  }

  /** Writes the figures, the differences in setup and the notes. */
  static void writeDetails(HtmlWriter html, ComparisonAnswer comparison) {
    html.section("comparison", "Comparison");
    comparison.notes().forEach(note -> html.element("p", note, "class", "quiet", "dir", "auto"));
    comparison
        .figures()
        .typical()
        .table(MAX_ROWS)
        .ifPresent(table -> AnswerSection.write(html, "all", table));
    AnswerSection.write(html, "all", comparison.figures().all(MAX_ROWS));
    HtmlTable.writeTitled(
        html, "set-up-table", "Setup differences", comparison.figures().setUp(MAX_ROWS));
    html.end();
  }
}
