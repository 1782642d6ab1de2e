package io.orcastrike.report.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Validity;
import java.util.List;

/** Says whether the load was generated as planned, with the warnings that the answer leaves out. */
final class ValiditySummary {
  private ValiditySummary() {}

  static void write(HtmlWriter html, RunReport report, List<String> sinkWarnings) {
    Validity validity = report.validity();
    boolean isDisturbed = !report.faults(Fault.Disturbance.class).isEmpty();
    StatusStyle tone =
        switch (validity) {
          case AS_PLANNED -> isDisturbed ? StatusStyle.DOUBTFUL : StatusStyle.GOOD;
          case NOT_AS_PLANNED -> StatusStyle.BAD;
          case LATE, UNDECIDED, INCOMPLETE, PARTIAL, NO_LOAD, UNKNOWN -> StatusStyle.DOUBTFUL;
        };
    String text =
        isDisturbed && validity == Validity.AS_PLANNED
            ? "the measurement was disturbed, so the times may be too high"
            : validity.description();
    html.begin("section", "class", "answer " + tone.styled(), "id", "trust");
    html.element("h2", "Is it valid?", "class", "asked").begin("p", "class", "said");
    tone.write(html, 26);
    html.element("strong", Character.toUpperCase(text.charAt(0)) + text.substring(1)).end();
    if (!report.drones().isEmpty()) {
      html.element("p", RunTables.generators(report.drones()) + ".");
    }
    List<String> unfinished = RunTables.unfinished(report.iterationTotals());
    if (!unfinished.isEmpty()) {
      html.element("p", "Iterations: " + String.join(", ", unfinished) + ".");
    }
    TextList.write(
        html,
        report.warnings().stream()
            .filter(warning -> warning.kind() != Notice.Kind.DIAGNOSIS) // shown with the findings
            .map(Notice::toString)
            .toList());
    TextList.write(html, sinkWarnings);
    html.end();
  }
}
