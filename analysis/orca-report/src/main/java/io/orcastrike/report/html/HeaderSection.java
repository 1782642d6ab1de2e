package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.chart.Lanes;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.Answer;
import io.orcastrike.report.internal.table.ThresholdRow;
import io.orcastrike.report.internal.table.ThresholdTable;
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
    verdict(warnings);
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

  private void verdict(List<String> warnings) {
    Answer answer = new Answer(report, deliveries);
    StatusStyle tone = StatusStyle.of(answer.outcome());
    html.begin("section", "class", "answer " + tone.styled(), "id", "verdict");
    html.element("h2", "Did it pass?", "class", "asked").begin("p", "class", "said");
    tone.write(html, 26);
    html.begin("span").element("strong", answer.verdict()).text(" ");
    html.element("span", answer.headline(), "dir", "auto").end().end();
    parts(answer.facts());
    ThresholdTable thresholds = answer.thresholds();
    HtmlTable.write(
        html,
        "deciding",
        "The thresholds that decided the verdict",
        thresholds.table(
            each ->
                switch (new ThresholdRow(each).tone()) {
                  case GOOD -> "✓";
                  case BAD -> "✗";
                  case DOUBTFUL -> "?";
                }),
        each -> new String[] {"class", new ThresholdRow(each).tone().styled()});
    if (!thresholds.rest().isEmpty()) {
      html.element("p", thresholds.rest(), "class", "quiet");
    }
    if (!warnings.isEmpty()) {
      parts(List.of(new Answer.Part("Warning", warnings)));
    }
    parts(answer.conclusions());
    html.end();
  }

  private void parts(List<Answer.Part> parts) {
    html.begin("dl");
    parts.forEach(part -> html.term(part.label(), part.texts()));
    html.end();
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
