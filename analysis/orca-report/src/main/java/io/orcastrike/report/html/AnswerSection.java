package io.orcastrike.report.html;

import io.orcastrike.report.internal.answer.Answer;
import io.orcastrike.report.internal.answer.Figures;
import io.orcastrike.report.internal.answer.Line;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.text.AnswerText;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import java.util.List;

/** Lays out an {@link Answer}. */
final class AnswerSection {
  private AnswerSection() {}

  static void write(HtmlWriter html, String id, Answer answer) {
    html.begin("section", "class", "answer " + answer.style().styled(), "id", id);
    html.begin("p", "class", "said");
    answer.style().write(html, 26);
    html.begin("span").element("strong", answer.outcome()).text(" ");
    html.element("span", answer.headline(), "dir", "auto").end().end();
    write(html, answer.opening());
    answer.figures().forEach(figures -> write(html, id, figures));
    write(html, answer.conclusions());
    html.end();
  }

  private static void write(HtmlWriter html, List<Answer.Part> parts) {
    html.begin("dl");
    for (Answer.Part part : parts) {
      html.element("dt", part.label());
      for (Line line : part.lines()) {
        if (line.kind() == Line.Kind.TEXT) {
          html.element("dd", line.text(), "dir", "auto");
        } else {
          html.begin("dd").element("code", line.text(), "dir", "ltr").end();
        }
      }
    }
    html.end();
  }

  private static <R> void write(HtmlWriter html, String id, Figures<R> figures) {
    HtmlTable.write(
        html,
        id + "-" + figures.title(),
        figures.title(),
        figures.marked(
            status -> AnswerText.mark(status, new TerminalCapabilities(false, false, true))),
        row ->
            new String[] {
              "class", figures.status().apply(row).map(StatusStyle::styled).orElse("")
            });
    if (!figures.note().isEmpty()) {
      html.element("p", figures.note(), "class", "quiet");
    }
  }
}
