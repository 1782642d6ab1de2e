package io.orcastrike.report.html;

import io.orcastrike.report.internal.chart.Lanes;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.LocationTable;
import io.orcastrike.report.internal.table.PlaceTable;
import io.orcastrike.result.Finding;
import io.orcastrike.result.RunReport;

/** What stood out in the service, and where its threads were, with links to the charts of both. */
final class FindingsSection {
  private FindingsSection() {}

  static void write(HtmlWriter html, RunReport report) {
    if (report.findings().isEmpty()
        && report.requestLocations().isEmpty()
        && PlaceTable.of(report).isEmpty()) {
      return;
    }
    Lanes lanes = report.timeline().isEmpty() ? Lanes.NONE : Lanes.of(report);
    html.section("findings", "Findings");
    html.begin("ol");
    for (Finding finding : report.findings()) {
      html.begin("li", "dir", "auto").text(finding.culprit() + " ");
      lanes
          .find(finding.metric())
          .ifPresent(lane -> html.element("a", "Show", "href", "#chart-" + lane.id()));
      finding.evidence().forEach(line -> html.element("div", line, "dir", "auto"));
      html.end();
    }
    html.end();
    LocationTable.of(report)
        .ifPresent(
            it -> {
              html.begin("div", "class", "places").element("h3", LocationTable.TITLE);
              HtmlTable.write(html, "locations", LocationTable.TITLE, it.table());
              html.end();
            });
    TargetSection.writeEvidence(html, report);
    html.end();
  }
}
