package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.answer.Figures;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.text.AnswerText;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.result.Answer.Line;
import java.util.List;

/** Lays out a {@link StyledAnswer}. */
final class AnswerSection {
  private AnswerSection() {}

  static void write(HtmlWriter html, String id, StyledAnswer answer) {
    begin(html, id, answer.style());
    html.begin("span").element("strong", answer.outcome()).text(" ");
    html.element("span", answer.headline(), "dir", "auto").end().end();
    write(html, answer.opening());
    answer.figures().forEach(figures -> write(html, id, figures));
    write(html, answer.conclusions());
    html.end();
  }

  /** Opens a card and its first line, after the icon. */
  static void begin(HtmlWriter html, String id, StatusStyle style) {
    html.begin("section", "class", "answer " + style.styled(), "id", id);
    html.begin("p", "class", "said");
    style.write(html, 26);
  }

  static void write(HtmlWriter html, List<StyledAnswer.Part> parts) {
    html.begin("dl");
    for (StyledAnswer.Part part : parts) {
      html.element("dt", part.label());
      for (Line line : part.lines()) {
        if (line.kind() == Line.Kind.TEXT) {
          html.element("dd", line.text(), "dir", "auto");
        } else {
          String style = line.kind() == Line.Kind.QUOTE ? "" : "copied";
          html.begin("dd").element("code", line.text(), "class", style, "dir", "ltr").end();
        }
      }
    }
    html.end();
  }

  static <R> void write(HtmlWriter html, String id, Figures<R> figures) {
    html.begin("div", "class", "figures");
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
      html.note(figures.note());
    }
    html.end();
  }
}
