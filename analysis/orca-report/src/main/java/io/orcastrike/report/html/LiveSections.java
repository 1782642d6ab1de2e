package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.report.internal.text.ProgressSummary;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.StatsData;
import java.util.List;

/** Renders a run's current state, in the same sections as its report. */
final class LiveSections {
  private final HtmlWriter html;
  private final RunInfo info;
  private final Progress progress;

  private LiveSections(HtmlWriter html, RunInfo info, Progress progress) {
    this.html = html;
    this.info = info;
    this.progress = progress;
  }

  static void write(HtmlWriter html, RunInfo info, Progress progress, List<StepRow> rows) {
    new LiveSections(html, info, progress).write(rows);
  }

  /** Writes the placeholder shown before the load begins. */
  static void writeWaiting(HtmlWriter html) {
    html.begin("header").element("h1", "Waiting for the load to start").end();
  }

  private void write(List<StepRow> rows) {
    html.begin("header").begin("div", "class", "title").element("h1", info.plan(), "dir", "auto");
    String drones = Formats.plural(info.drones().size(), "drone");
    html.element("p", "Run %s · %s".formatted(info.runId(), drones), "class", "quiet").end();
    html.begin("div", "class", "answers");
    writeStatus();
    trust().write(html, machines());
    TimeBreakdownSection.write(html, TimeBreakdown.of(progress.measured(), StatsData.NONE));
    html.end().end();
    ThresholdSection.write(html, progress.thresholds());
    StepsSection.write(html, rows, List.of());
    ChartsSection.writePlaces(html);
    ErrorsSection.write(html, progress.errors(), info);
    drones();
  }

  private void writeStatus() {
    long broken = progress.thresholds().stream().filter(LiveSections::isBroken).count();
    StatusStyle tone = broken > 0 ? StatusStyle.BAD : StatusStyle.GOOD;
    html.begin("section", "class", "answer " + tone.styled(), "id", "verdict");
    html.element("h2", "Status", "class", "asked").begin("p", "class", "said");
    tone.write(html, 26);
    html.element("strong", progress.state().name(), "id", "state").end();
    String at =
        "%s of %s".formatted(Formats.clock(progress.elapsedOfPlan().toSeconds()), clockOfPlan());
    html.element("p", at, "id", "elapsed");
    ProgressSummary now = new ProgressSummary(progress);
    String hint = now.stopEndsSooner() ? " Press Stop to end sooner." : "";
    now.waiting()
        .map(waiting -> "The load has ended. Orca is %s to finish.%s".formatted(waiting, hint))
        .ifPresent(text -> html.element("p", text, "id", "waiting"));
    if (isVerifying()) {
      html.element("p", "The load has ended. Orca is verifying what the target has stored.");
    }
    progress
        .settling()
        .map(left -> Formats.clock(left.toSeconds()))
        .ifPresent(left -> html.element("p", "It waits " + left + " for late duplicates."));
    if (broken > 0) {
      html.element("p", Formats.plural(broken, "threshold") + " failed");
    }
    html.element("p", LoadSection.sums(progress.totals()), "class", "quiet");
    if (progress.rateFactor() != 1) {
      String factor = Formats.threeDigits(progress.rateFactor());
      html.element(
          "p", "Rate changed to %s times the planned rate".formatted(factor), "id", "steered");
    }
    html.end();
  }

  private String clockOfPlan() {
    return Formats.clock(progress.planned().toSeconds());
  }

  private boolean isVerifying() {
    return progress.state() == Progress.State.VERIFYING;
  }

  private static boolean isBroken(ThresholdResult threshold) {
    return threshold.state() == ThresholdResult.State.FAILED;
  }

  private ValiditySummary trust() {
    if (progress.invalid().isEmpty() && !progress.hasCurrentData()) {
      return new ValiditySummary(StatusStyle.DOUBTFUL, "Unknown: no current data", List.of());
    }
    return progress.invalid().isEmpty()
        ? new ValiditySummary(StatusStyle.GOOD, "So far: load generated as planned", List.of())
        : new ValiditySummary(
            StatusStyle.BAD, "So far: load not generated as planned", progress.invalid());
  }

  private String machines() {
    ProgressSummary now = new ProgressSummary(progress);
    return "%s had lag p99 %s ms and CPU %s. Drones late: %s, lost: %s."
        .formatted(
            ValiditySummary.subject(progress.drones().size()),
            Formats.millis(now.lagP99()),
            Formats.percent(RunTables.cpuShare(now.worstHealth())),
            progress.drones().stream().filter(Progress.DroneStatus::late).count(),
            progress.losses().size());
  }

  private void drones() {
    html.section("drones", "Drones");
    HtmlTable.write(
        html,
        "drones-table",
        "Drones",
        RunTables.liveDrones(progress.drones().stream().limit(200).toList()));
    html.end();
  }
}
