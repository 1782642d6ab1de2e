package io.orcastrike.report.html;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.report.internal.text.ProgressSummary;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.StatsData;
import java.util.ArrayList;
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
    html.element("p", String.join("; ", info.load()), "class", "quiet", "dir", "auto").end();
    html.begin("div", "class", "answers");
    writeStatus();
    writeTrouble();
    TimeBreakdownSection.write(html, TimeBreakdown.of(progress.measured(), StatsData.NONE));
    html.end().end();
    ThresholdSection.write(
        html,
        progress.thresholds().stream().filter(each -> each.state() != State.NO_DATA).toList());
    ChartsSection.writePlaces(html);
    StepsSection.write(html, rows, List.of());
    ErrorsSection.write(html, progress.errors(), info);
    DronesSection.write(html, progress);
  }

  private void writeStatus() {
    long broken = thresholds(State.FAILED);
    StatusStyle tone = broken > 0 ? StatusStyle.BAD : StatusStyle.GOOD;
    html.begin("section", "class", "answer " + tone.styled(), "id", "verdict");
    html.element("h2", "Status", "class", "asked").begin("p", "class", "said");
    tone.write(html, 26);
    boolean isWarmUp = progress.isWarmingUp();
    html.element("strong", isWarmUp ? "WARMING UP" : progress.state().name(), "id", "state").end();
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
    if (isWarmUp) {
      String end =
          Formats.clock(
              Math.round(progress.rates().warmUpEnd().map(Durations::seconds).orElse(0.0)));
      html.element("p", "Requests are counted and judged from %s on.".formatted(end));
    } else {
      writeCounts();
    }
    html.end();
  }

  private void writeCounts() {
    Stats all = progress.measured();
    html.element(
        "p",
        "%s, %s failed"
            .formatted(Formats.plural(all.count(), "request"), Formats.count(all.failed())));
    RunTables.unfinished(progress.iterationTotals())
        .forEach(count -> html.element("p", "Iterations " + count));
    long waiting = thresholds(State.NO_DATA);
    if (waiting > 0) {
      html.element(
          "p", "No data yet for " + Formats.plural(waiting, "threshold"), "class", "quiet");
    }
  }

  private String clockOfPlan() {
    return Formats.clock(progress.planned().toSeconds());
  }

  private boolean isVerifying() {
    return progress.state() == Progress.State.VERIFYING;
  }

  private long thresholds(State state) {
    return progress.thresholds().stream().filter(each -> each.state() == state).count();
  }

  /** Says what is wrong with the drones or the load, if anything is. */
  private void writeTrouble() {
    List<String> trouble = new ArrayList<>(progress.invalid());
    progress.losses().forEach(loss -> trouble.add(DronesSection.text(loss)));
    if (!progress.hasCurrentData()) {
      trouble.add("the figures are not current, because drones are late or silent");
    }
    if (!trouble.isEmpty()) {
      html.begin("section", "class", "answer doubtful", "id", "trust");
      html.element("h2", "Orca has trouble generating the load", "class", "asked");
      TextList.write(html, trouble);
      html.end();
    }
  }
}
