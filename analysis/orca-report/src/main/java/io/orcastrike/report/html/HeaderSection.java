package io.orcastrike.report.html;

import io.orcastrike.api.client.Traffic;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.chart.Lanes;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.Notices;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult.State;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The top of the page: verdict, validity, time breakdown and run details. */
final class HeaderSection {

  private final HtmlWriter html;
  private final RunReport report;
  private final @Nullable Comparison comparison;

  HeaderSection(HtmlWriter html, RunReport report, @Nullable Comparison comparison) {
    this.comparison = comparison;
    this.html = html;
    this.report = report;
  }

  void write() {
    html.begin("header").begin("div", "class", "title");
    html.element("h1", report.info().plan(), "dir", "auto");
    html.element("p", subtitle(), "class", "quiet", "dir", "auto");
    html.end().begin("div", "class", "answers");
    verdict();
    ValiditySummary.of(report).write(html, ValiditySummary.machines(report));
    TimeBreakdownSection.write(html, TimeBreakdown.of(report.measured(), report.warmUp()));
    html.end();
    totals();
    findings();
    facts(report.info());
    html.end();
  }

  private String subtitle() {
    RunInfo info = report.info();
    return "Run %s · %s UTC · took %s · %s"
        .formatted(
            info.runId(),
            info.startedAt()
                .truncatedTo(ChronoUnit.SECONDS)
                .toString()
                .replaceAll("[TZ]", " ")
                .trim(),
            Formats.clock(report.elapsed().toSeconds()),
            Formats.plural(info.drones().size(), "drone"));
  }

  private void verdict() {
    StatusStyle tone = StatusStyle.of(report.verdict());
    html.begin("section", "class", "answer " + tone.styled(), "id", "verdict");
    html.element("h2", "Did it pass?", "class", "asked").begin("p", "class", "said");
    tone.write(html, 26);
    html.element("strong", report.verdict().name().replace('_', ' ')).end();
    html.element("p", verdictText());
    TextList.write(html, Notices.reasons(report).stream().map(Notice::toString).toList());
    if (comparison != null && comparison.outcome().exitCode() != 0) {
      ComparisonSection.writeOutcome(html, "Comparison: ", comparison, "");
    }
    html.end();
  }

  /** Writes the totals of the measured load. */
  private void totals() {
    Stats all = report.measured();
    html.begin("p", "id", "totals");
    total(all, "request");
    all.times().percentile(95).ifPresent(p95 -> total(Formats.millis(p95) + " ms", "at p95"));
    all.throughput()
        .ifPresent(rate -> total(Formats.number(rate), "successful requests per second"));
    total(all.iterations(), "iteration");
    Long requests = report.counters().get(Traffic.REQUESTS.counter());
    if (requests != null && requests != all.count()) {
      total(Formats.count(requests), "HTTP requests with redirects, retries and page resources");
    }
    if (all.sentBytes() + all.receivedBytes() > 0) {
      total(Formats.bytes(all.sentBytes()), "sent");
      total(Formats.bytes(all.receivedBytes()), "received");
    }
    if (report.warmUp().count() > 0) {
      // HTTP requests count from the end of the shortest warm-up, so they may include a longer one.
      html.element("span", "requests and iterations without the warm-up");
    }
    html.end();
  }

  private void total(Stats of, String noun) {
    String what = of.count() == 1 ? noun : noun + "s";
    total(Formats.count(of.count()), "%s, %s failed".formatted(what, Formats.count(of.failed())));
  }

  private void total(String figure, String what) {
    html.begin("span").element("strong", figure).text(" " + what).end();
  }

  private void findings() {
    List<String> remarks =
        report.otherWarnings().stream()
            .filter(warning -> warning.kind() == Notice.Kind.DIAGNOSIS)
            .map(Notice::toString)
            .toList();
    if (report.findings().isEmpty() && remarks.isEmpty()) {
      return;
    }
    Lanes lanes = report.timeline().isEmpty() ? Lanes.NONE : Lanes.of(report);
    html.begin("section", "class", "answer doubtful", "id", "findings");
    html.element("h2", "What stood out in the target?", "class", "asked");
    html.begin("ol");
    for (Finding finding : report.findings()) {
      html.begin("li", "dir", "auto").text(finding.text() + " ");
      lanes
          .find(finding.metric())
          .ifPresent(lane -> html.element("a", "Show", "href", "#chart-" + lane.id()));
      html.end();
    }
    html.end();
    remarks.forEach(remark -> html.element("p", remark, "dir", "auto"));
    html.end();
  }

  private void facts(RunInfo info) {
    html.begin("details", "class", "facts").element("summary", "Run details");
    html.begin("dl");
    fact("test", List.of(info.test()));
    fact("run", List.of(info.runId()));
    fact("parameters", pairs(info.parameters()));
    fact("tags", pairs(info.tags()));
    fact("note", info.note().isEmpty() ? List.of() : List.of(info.note()));
    fact("scale", List.of(Formats.threeDigits(info.scale())));
    fact(
        "pause scale",
        info.pauseScale() == 1 ? List.of() : List.of(Formats.exact(info.pauseScale())));
    fact("seed", List.of(Long.toString(info.seed())));
    fact("drones", info.drones().stream().limit(200).toList());
    fact("versions", List.of("Orca " + info.orcaVersion(), "Java " + info.javaVersion()));
    fact("started", List.of(info.startedAt().toString()));
    fact(
        "files, SHA-256",
        info.lock().stream().limit(100).map(file -> file.name() + " " + file.sha256()).toList());
    html.end().end();
  }

  private void fact(String name, List<String> texts) {
    if (!texts.isEmpty()) {
      html.element("dt", name);
      texts.forEach(text -> html.element("dd", text, "dir", "auto"));
    }
  }

  private static List<String> pairs(Map<String, String> map) {
    List<String> pairs = new ArrayList<>();
    new TreeMap<>(map).forEach((name, value) -> pairs.add(name + " = " + value));
    return pairs.stream().limit(100).toList();
  }

  /** Returns the sentence that the reasons follow. */
  private String verdictText() {
    long failed = report.thresholds().stream().filter(each -> each.state() == State.FAILED).count();
    return switch (report.verdict()) {
      case PASSED -> {
        if (report.thresholds().isEmpty()) {
          yield "The plan has no thresholds, and no default threshold failed.";
        }
        yield Notices.ofDefaults(report).isEmpty()
            ? "All thresholds passed."
            : "The plan's thresholds passed, with a warning:";
      }
      case FAILED ->
          failed > 0 ? Formats.plural(failed, "threshold") + " failed:" : "Why it failed:";
      case INVALID -> "The drones had trouble, so the target cannot be judged:";
      case INCONCLUSIVE -> "Missing data could change the verdict.";
      case INTERNAL_ERROR -> "Orca had an internal error.";
      case USAGE -> "The test, or the way it was started, has a mistake:";
      case NO_QUORUM -> "The swarm could not be formed:";
      case NOT_PREPARED -> "The test could not be prepared.";
      case NOT_COMPLETED -> "The run ended early.";
      case INTERRUPTED -> "Stopped by the user; the result is partial.";
      case TERMINATED -> "Stopped by the system; the result is partial.";
      case UNKNOWN -> "Only a later version of Orca can tell the verdict.";
    };
  }
}
