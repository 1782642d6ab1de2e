package io.orcastrike.report.internal.html;

import io.orcastrike.report.compare.TypicalTime;
import io.orcastrike.report.compare.TypicalTime.Ratio;
import io.orcastrike.report.internal.answer.TypicalFigures;
import io.orcastrike.report.internal.format.HtmlWriter;
import java.util.List;
import java.util.Locale;

/** Draws the interval of each request of a pair, on one logarithmic scale around "no change". */
final class IntervalChart {
  private static final int MAX_ROWS = 12;

  private IntervalChart() {}

  static void write(HtmlWriter html, TypicalFigures figures) {
    List<TypicalTime> judged = figures.rows().stream().filter(TypicalTime::isJudged).toList();
    if (judged.isEmpty()) {
      return;
    }
    List<TypicalTime> rows = judged.stream().limit(MAX_ROWS).toList();
    double reach =
        rows.stream()
            .flatMap(row -> row.ratio().stream())
            .mapToDouble(it -> Math.log(Math.max(it.high(), 1 / it.low())))
            .max()
            .orElseThrow();
    html.begin("figure", "class", "answer", "id", "change");
    html.element("h2", "Typical time, against the old build", "class", "asked");
    for (TypicalTime row : rows) {
      Ratio ratio = row.ratio().orElseThrow();
      html.begin("p").element("bdi", figures.name(row)).text(" ");
      html.element("strong", TypicalFigures.text(ratio)).end();
      html.begin("svg", "width", "100%", "height", "14", "aria-hidden", "true");
      double from = place(ratio.low(), reach);
      bar(html, color(row), from, place(ratio.high(), reach) - from, 3, 8);
      bar(html, "a-grey", place(1, reach), 0.4, 0, 14);
      html.end();
    }
    html.note(
        "The line is the old build. A bar that lies wholly to its right means slower."
            + (judged.size() > MAX_ROWS ? " The comparison below has all requests." : ""));
    html.end();
  }

  /** Returns where a ratio lies, in percent of the width. */
  private static double place(double ratio, double reach) {
    return 50 + 49 * Math.log(ratio) / reach;
  }

  private static String color(TypicalTime row) {
    return switch (row.rating()) {
      case SLOWER -> "a-red";
      case FASTER -> "a-green";
      case NO_CLEAR_CHANGE, TOO_FEW_VALUES, NOT_IN_OLD_BUILD -> "a-sky";
    };
  }

  private static void bar(
      HtmlWriter html, String color, double x, double width, int y, int height) {
    html.begin(
            "rect",
            "class",
            color,
            "x",
            percent(x),
            "width",
            percent(width),
            "y",
            String.valueOf(y),
            "height",
            String.valueOf(height))
        .end();
  }

  private static String percent(double value) {
    return String.format(Locale.ROOT, "%.1f%%", value);
  }
}
