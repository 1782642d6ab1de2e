package io.orcastrike.report.html;

import io.orcastrike.api.Selector;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.ComparisonTables;
import io.orcastrike.report.internal.table.CostTables;
import io.orcastrike.result.RunReport;
import java.util.List;
import java.util.function.Predicate;

/** Whether the run is worse than an earlier one, and what has changed. */
final class ComparisonSection {
  private static final int MAX_ROWS = 400;

  private ComparisonSection() {}

  static void write(HtmlWriter html, RunReport earlier, Comparison comparison) {
    String others =
        comparison.runsBefore() > 1
            ? comparison.runsBefore() + " earlier runs"
            : "run " + earlier.info().runId();
    html.section("comparison", "Compared with " + others);
    writeOutcome(html, "", comparison, ComparisonTables.unjudged(comparison));
    html.begin("ul");
    comparison.reasons().forEach(reason -> html.element("li", reason, "dir", "auto"));
    html.end();
    html.element("p", String.join(" ", comparison.notes()));
    if (!comparison.costs().isEmpty()) {
      HtmlTable.write(
          html,
          "cost-changes-table",
          "Changes of the cost per iteration",
          CostTables.changes(comparison.costs()),
          change -> new String[] {"class", tone(change.outcome()).styled()});
    }
    changes(html, "scenario", comparison, key -> key.step().isEmpty());
    if (!comparison.smallest().isEmpty()) {
      html.element("p", "Smallest detectable changes: %s.".formatted(comparison.smallest()));
    }
    changes(html, "step", comparison, key -> key.step().isPresent());
    if (!comparison.setUp().isEmpty()) {
      html.element("h3", "Setup differences");
      HtmlTable.write(
          html,
          "set-up-table",
          "Setup differences",
          ComparisonTables.setUp(comparison.setUp().stream().limit(MAX_ROWS).toList()));
    }
    html.end();
  }

  static void writeOutcome(HtmlWriter html, String prefix, Comparison comparison, String suffix) {
    StatusStyle tone = tone(comparison.outcome());
    html.begin("p", "class", "said " + tone.styled());
    tone.write(html, 22);
    html.element("strong", prefix + ComparisonTables.words(comparison.outcome()) + suffix).end();
  }

  private static void changes(
      HtmlWriter html, String of, Comparison comparison, Predicate<Selector> which) {
    List<Comparison.Change> changes =
        comparison.changes().stream()
            .filter(change -> which.test(change.key()))
            .limit(MAX_ROWS)
            .toList();
    if (changes.isEmpty()) {
      return;
    }
    HtmlTable.write(
        html,
        of + "-changes-table",
        "Changes by %s and metric".formatted(of),
        ComparisonTables.changes(changes),
        change -> new String[] {"class", tone(change.outcome()).styled()});
  }

  private static StatusStyle tone(Comparison.Outcome outcome) {
    return switch (outcome) {
      case BETTER -> StatusStyle.GOOD;
      case WORSE -> StatusStyle.BAD;
      case NOISE, NOT_COMPARABLE -> StatusStyle.DOUBTFUL;
    };
  }
}
