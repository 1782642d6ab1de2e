package io.orcastrike.report.html;

import io.orcastrike.report.internal.chart.ChartColor;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.ThresholdList;
import io.orcastrike.report.internal.table.ThresholdRow;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.ThresholdWords;
import java.util.List;
import java.util.Locale;

/** A card for each threshold: whether it was met, and by how much. */
final class ThresholdSection {
  private static final int MAX_CARDS = 200;
  private static final int WIDTH = 200;

  private ThresholdSection() {}

  static void write(HtmlWriter html, List<ThresholdResult> thresholds) {
    if (thresholds.isEmpty()) {
      return;
    }
    html.section("thresholds", "Thresholds");
    ThresholdList list = new ThresholdList(thresholds);
    cards(html, list.shown());
    if (!list.folded().isEmpty()) {
      html.begin("details").element("summary", list.foldedText());
      cards(html, list.folded());
      html.end();
    }
    html.end();
  }

  private static void cards(HtmlWriter html, List<ThresholdResult> thresholds) {
    html.begin("div", "class", "cards");
    thresholds.stream().limit(MAX_CARDS).forEach(each -> card(html, new ThresholdRow(each)));
    html.end();
  }

  private static void card(HtmlWriter html, ThresholdRow judged) {
    ThresholdResult threshold = judged.result();
    html.begin("div", "class", "card " + judged.tone().styled());
    html.begin("p", "class", "rule", "dir", "auto");
    judged.tone().write(html, 16);
    html.element("span", threshold.description(), "title", threshold.expression()).end();
    html.begin("p", "class", "observed").element("strong", threshold.observedText());
    if (threshold.observed().isPresent()) {
      String margin = new ThresholdWords(threshold).margin();
      html.text(" · threshold " + judged.state() + (margin.isEmpty() ? "" : ", "));
      html.text(margin);
    }
    html.end();
    bar(html, judged);
    html.element("p", new ThresholdWords(judged.result()).fullLimit(), "class", "quiet");
    if (threshold.state() == ThresholdResult.State.FAILED && threshold.period().isPresent()) {
      html.element("p", judged.breachText());
    }
    if (!threshold.explanation().isEmpty()) {
      html.element("p", threshold.explanation(), "class", "quiet", "dir", "auto");
    }
    html.end();
  }

  /** Draws the observed value against the bound. */
  private static void bar(HtmlWriter html, ThresholdRow judged) {
    double bound = judged.result().bound();
    if (judged.result().observed().isEmpty() || !(bound > 0)) {
      return;
    }
    double observed = Math.max(0, judged.result().observed().getAsDouble());
    double max = 1.15 * Math.max(bound, observed);
    html.begin(
        "svg",
        "class",
        "gauge",
        "viewBox",
        "0 0 %s 8".formatted(WIDTH),
        "width",
        "100%",
        "height",
        "8",
        "preserveAspectRatio",
        "none",
        "aria-hidden",
        "true");
    box(html, "track", "#dddddd", 0, WIDTH, 2, 4);
    ChartColor ink =
        switch (judged.tone()) {
          case GOOD -> ChartColor.GREEN;
          case BAD -> ChartColor.RED;
          case DOUBTFUL -> ChartColor.ORANGE;
        };
    box(html, ink.area(), ink.color(), 0, observed / max * WIDTH, 2, 4);
    box(html, "bound", "#333333", bound / max * WIDTH - 1, 2, 0, 8);
    html.end();
  }

  private static void box(
      HtmlWriter html, String styled, String color, double x, double width, int y, int height) {
    html.begin(
            "rect",
            "x",
            String.format(Locale.ROOT, "%.1f", x),
            "y",
            Integer.toString(y),
            "width",
            String.format(Locale.ROOT, "%.1f", width),
            "height",
            Integer.toString(height),
            "class",
            styled,
            "fill",
            color)
        .end();
  }
}
