package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.answer.RunAnswer;
import io.orcastrike.report.internal.chart.Lanes;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The top of the page: the answer, findings, validity, time breakdown and run details. */
final class HeaderSection {

  private final HtmlWriter html;
  private final RunReport report;
  private final Deliveries deliveries;

  HeaderSection(HtmlWriter html, RunReport report, Deliveries deliveries) {
    this.html = html;
    this.report = report;
    this.deliveries = deliveries;
  }

  /** Writes the section, with further warnings beside the verdict. */
  void write(List<String> warnings) {
    html.begin("header").begin("div", "class", "title");
    html.element("h1", report.info().plan(), "dir", "auto");
    html.element("p", subtitle(), "class", "quiet", "dir", "auto");
    html.end();
    html.begin("div", "class", "opening");
    AnswerSection.write(html, "verdict", RunAnswer.of(report, deliveries).withWarnings(warnings));
    OverviewSection.write(html, report);
    html.end();
    writeEvidence();
    html.end();
  }

  /** Writes what follows the answer. */
  void writeEvidence() {
    findings();
    TargetSection.writeEvidence(html, report);
    html.begin("div", "class", "answers");
    ValiditySummary.write(html, report, deliveries.warnings());
    TimeBreakdownSection.write(html, TimeBreakdown.of(report.measured(), report.warmUp()));
    html.end();
    facts(report.info());
  }

  private String subtitle() {
    RunInfo info = report.info();
    return "Run %s · %s UTC · took %s"
        .formatted(
            info.runId(),
            info.startedAt()
                .truncatedTo(ChronoUnit.SECONDS)
                .toString()
                .replaceAll("[TZ]", " ")
                .trim(),
            Formats.clock(report.elapsed().toSeconds()));
  }

  private void findings() {
    List<String> remarks =
        report.warnings().stream()
            .filter(warning -> warning.kind() == Notice.Kind.DIAGNOSIS)
            .map(Notice::toString)
            .toList();
    if (report.findings().isEmpty() && remarks.isEmpty()) {
      return;
    }
    Lanes lanes = report.timeline().isEmpty() ? Lanes.NONE : Lanes.of(report);
    html.begin("section", "class", "answer doubtful", "id", "findings");
    html.element("h2", "Findings: what stood out in the target?", "class", "asked");
    html.begin("ol");
    for (Finding finding : report.findings()) {
      List<String> lines = List.of(finding.text().split("\n", -1));
      html.begin("li", "dir", "auto").text(lines.getFirst() + " ");
      lanes
          .find(finding.metric())
          .ifPresent(lane -> html.element("a", "Show", "href", "#chart-" + lane.id()));
      lines.stream().skip(1).forEach(line -> html.element("div", line, "dir", "auto"));
      html.end();
    }
    html.end();
    remarks.forEach(remark -> html.element("p", remark, "dir", "auto"));
    html.end();
  }

  private void facts(RunInfo info) {
    html.begin("details", "class", "facts").element("summary", "Run details");
    html.begin("dl");
    html.term("test", List.of(info.test()));
    html.term("run", List.of(info.runId()));
    html.term("parameters", pairs(info.parameters()));
    html.term("tags", pairs(info.tags()));
    html.term("note", info.note().isEmpty() ? List.of() : List.of(info.note()));
    html.term("scale", List.of(Formats.threeDigits(info.scale())));
    html.term(
        "pause scale",
        info.pauseScale() == 1 ? List.of() : List.of(Formats.exact(info.pauseScale())));
    html.term("seed", List.of(Long.toString(info.seed())));
    html.term("drones", info.drones().stream().limit(200).toList());
    html.term("versions", List.of("Orca " + info.orcaVersion(), "Java " + info.javaVersion()));
    html.term("started", List.of(info.startedAt().toString()));
    html.term(
        "files, SHA-256",
        info.lock().stream().limit(100).map(file -> file.name() + " " + file.sha256()).toList());
    html.end().end();
  }

  private static List<String> pairs(Map<String, String> map) {
    List<String> pairs = new ArrayList<>();
    new TreeMap<>(map).forEach((name, value) -> pairs.add(name + " = " + value));
    return pairs.stream().limit(100).toList();
  }
}
