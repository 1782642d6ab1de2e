package io.orcastrike.report.internal.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.report.internal.format.HtmlWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Shows each scenario's time breakdown as a stacked bar. */
final class TimeBreakdownSection {
  private static final int MAX_SCENARIOS = 5;

  private static final int WIDTH = 400;
  private static final int HEIGHT = 22;
  private static final int CHARACTER = 7;

  private TimeBreakdownSection() {}

  static HtmlWriter svg(TimeBreakdown spent) {
    HtmlWriter html = new HtmlWriter().beginSvg("spent", WIDTH, HEIGHT, description(spent), 12);
    double at = 0;
    for (TimeBreakdown.Part part : spent.parts()) {
      double width = part.share() * WIDTH;
      html.begin("g").element("title", describe(part));
      html.begin("rect")
          .with("x", Formats.threeDigits(at))
          .with("width", Integer.toString((int) Math.max(1, width - 1)))
          .with("height", Integer.toString(HEIGHT))
          .with("class", part.ink().area())
          .with("fill", part.ink().color())
          .end();
      int room = (int) (width - 10) / CHARACTER;
      if (room >= 3) {
        String shown = TextClipper.clip(part.name(), room);
        String x = Integer.toString((int) at + 5);
        html.element("text", shown, "x", x, "y", "15", "class", "on", "fill", "#ffffff");
      }
      html.end();
      at += width;
    }
    return html.end();
  }

  private static String describe(TimeBreakdown.Part part) {
    return part.name() + ": " + Formats.percent(part.share());
  }

  private static String description(TimeBreakdown spent) {
    return String.join("; ", spent.parts().stream().map(TimeBreakdownSection::describe).toList());
  }

  static void write(HtmlWriter html, List<TimeBreakdown> scenarios) {
    if (scenarios.isEmpty()) {
      return;
    }
    html.section("spent", "Time per step");
    for (TimeBreakdown spent : scenarios.subList(0, Math.min(MAX_SCENARIOS, scenarios.size()))) {
      html.begin("p").element("strong", spent.scenario().name(), "dir", "auto", "class", "name");
      if (spent.leftOut().isEmpty()) {
        writeLargest(html, spent);
      }
      html.end();
      html.add(TimeBreakdownSection.svg(spent));
      if (spent.leftOut().isPresent()) {
        html.begin("p", "class", "quiet")
            .text("Most calls of \"")
            .element("bdi", spent.leftOut().get());
        html.text("\" began in the warm-up, which is not measured.").end();
      }
    }
    if (scenarios.size() > MAX_SCENARIOS) {
      String more = Formats.plural(scenarios.size() - MAX_SCENARIOS, "more scenario");
      html.note(more + " took less time");
    }
    html.end();
  }

  private static void writeLargest(HtmlWriter html, TimeBreakdown spent) {
    TimeBreakdown.Part largest = spent.largest();
    String share = Formats.percent(largest.share());
    Optional<Duration> mean = spent.scenario().iterations().mean();
    html.text(
        mean.isEmpty()
            ? " %s of the time in ".formatted(share)
            : " %s on average without pauses, %s of it "
                .formatted(Formats.time(mean.get()), share));
    html.element("bdi", largest.name());
  }
}
