package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import java.util.List;
import java.util.function.Predicate;

/** Whether the run is worse than an earlier one, and what has changed. */
final class ComparisonSection {
  private static final int MAX_ROWS = 400;

  private ComparisonSection() {}

  static void write(HtmlWriter html, RunReport earlier, Comparison comparison) {
    html.begin("section", "id", "comparison");
    html.element("h2", "Compared with run " + earlier.info().runId(), "dir", "auto");
    StatusStyle tone = tone(comparison.outcome());
    html.begin("p", "class", "said " + tone.styled());
    tone.write(html, 22);
    html.element("strong", words(comparison.outcome())).end();
    changes(html, "scenario", comparison, SeriesKey::isIteration);
    html.begin("ul");
    comparison.reasons().forEach(reason -> html.element("li", reason, "dir", "auto"));
    html.end();
    if (!comparison.smallest().isEmpty()) {
      html.element("p", "Smallest detectable changes: %s.".formatted(comparison.smallest()));
    }
    changes(html, "step", comparison, key -> !key.isIteration());
    if (!comparison.setUp().isEmpty()) {
      html.element("h3", "Setup differences");
      differences(html, comparison);
    }
    html.end();
  }

  private static void changes(
      HtmlWriter html, String of, Comparison comparison, Predicate<SeriesKey> which) {
    List<Comparison.Change> changes =
        comparison.changes().stream()
            .filter(change -> which.test(change.key()))
            .limit(MAX_ROWS)
            .toList();
    if (changes.isEmpty()) {
      return;
    }
    HtmlTable table =
        HtmlTable.begin(
            html,
            of + "-changes-table",
            "Changes by %s and metric".formatted(of),
            HtmlTable.Column.text("scenario"),
            HtmlTable.Column.text("step"),
            HtmlTable.Column.text("figure"),
            HtmlTable.Column.number("before"),
            HtmlTable.Column.number("after"),
            HtmlTable.Column.number("change %"),
            HtmlTable.Column.text("is"));
    for (Comparison.Change change : changes) {
      double share = (change.after() - change.before()) / change.before();
      table.row("class", tone(change.outcome()).styled());
      table.cell(change.key().scenario()).cell(change.key().step()).cell(change.figure());
      table.number(figure(change, change.before()), change.before());
      table.number(figure(change, change.after()), change.after());
      table.number(signed(share), share);
      table.cell(words(change.outcome())).endRow();
    }
    table.end();
  }

  private static void differences(HtmlWriter html, Comparison comparison) {
    HtmlTable table =
        HtmlTable.begin(
            html,
            "set-up-table",
            "Setup differences",
            HtmlTable.Column.text("what"),
            HtmlTable.Column.text("before"),
            HtmlTable.Column.text("after"));
    for (Comparison.Difference one : comparison.setUp().stream().limit(MAX_ROWS).toList()) {
      table.row().cell(one.what()).cell(shown(one.before())).cell(shown(one.after())).endRow();
    }
    table.end();
  }

  private static String shown(String text) {
    return text.isEmpty() ? "–" : text;
  }

  private static String signed(double share) {
    return (share > 0 ? "+" : "") + Formats.percentNumber(share);
  }

  private static String figure(Comparison.Change change, double value) {
    return change.unit().equals("%")
        ? Formats.percent(value)
        : Formats.threeDigits(value) + " " + change.unit();
  }

  private static StatusStyle tone(Comparison.Outcome outcome) {
    return switch (outcome) {
      case BETTER -> StatusStyle.GOOD;
      case WORSE -> StatusStyle.BAD;
      case NOISE, NOT_COMPARABLE -> StatusStyle.DOUBTFUL;
    };
  }

  private static String words(Comparison.Outcome outcome) {
    return switch (outcome) {
      case BETTER -> "better";
      case WORSE -> "worse";
      case NOISE -> "not significant";
      case NOT_COMPARABLE -> "not comparable";
    };
  }
}
