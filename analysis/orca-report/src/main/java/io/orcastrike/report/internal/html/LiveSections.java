package io.orcastrike.report.internal.html;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.answer.ThresholdFigures;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.report.internal.table.StepTable;
import io.orcastrike.report.internal.text.ProgressSummary;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.wording.RequestTotals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Renders a run's current state, in the same sections as its report. */
final class LiveSections {
  private static final int MAX_LIMITS = 200;

  private final PageBody body = new PageBody();
  private final HtmlWriter html = body.top();
  private final RunInfo info;
  private final Progress progress;

  private LiveSections(RunInfo info, Progress progress) {
    this.info = info;
    this.progress = progress;
  }

  static void write(HtmlWriter html, RunInfo info, Progress progress, List<StepRow> rows) {
    new LiveSections(info, progress).body(rows).writeTo(html);
  }

  /** Writes the placeholder shown before the load begins. */
  static void writeWaiting(HtmlWriter html) {
    html.begin("header").element("h1", "Waiting for the load to start").end();
  }

  /** Names the pages that outlast this one. A browser follows no link from a server to a file. */
  static HtmlWriter saved(List<Path> pages) {
    HtmlWriter html = new HtmlWriter();
    Stream<Line> paths = pages.stream().map(page -> Line.path(page.toAbsolutePath().toString()));
    if (!pages.isEmpty()) {
      AnswerSection.write(html, List.of(new StyledAnswer.Part("Saved as", paths.toList())));
    }
    return html;
  }

  private PageBody body(List<StepRow> rows) {
    html.begin("header");
    HeaderSection.title(html, info.plan(), String.join("; ", info.load()));
    html.begin("div", "class", "opening");
    writeStatus();
    writeTrouble();
    html.end().end();
    ChartsSection.writePlaces(body.shown());
    StepsSection.write(
        body.shown(),
        rows,
        progress.thresholds().stream(),
        StepTable.excused(progress.disruptions()));
    ErrorsSection.write(body.shown(), progress.errors(), info);
    TimeBreakdownSection.write(
        body.folded(), TimeBreakdown.of(progress.measured(), StatsData.NONE));
    DronesSection.write(body.folded(), progress);
    return body;
  }

  private void writeStatus() {
    ProgressSummary now = new ProgressSummary(progress);
    OptionalInt silence = now.silence();
    StatusStyle unbroken =
        silence.isEmpty() && progress.hasCurrentData() ? StatusStyle.GOOD : StatusStyle.DOUBTFUL;
    AnswerSection.begin(html, "verdict", thresholds(State.FAILED) > 0 ? StatusStyle.BAD : unbroken);
    boolean isWarmUp = progress.isWarmingUp();
    html.element("strong", isWarmUp ? "WARMING UP" : progress.state().name(), "id", "state");
    String at =
        "%s of %s".formatted(Formats.clock(progress.elapsedOfPlan().toSeconds()), clockOfPlan());
    html.text(" ").element("span", at, "id", "elapsed").end();
    writeBar();
    writeCurrent(now);
    silence.ifPresent(
        seconds ->
            html.element(
                "p", "No request has ended in the last %s s.".formatted(seconds), "id", "silence"));
    now.waiting().ifPresent(waiting -> writeWait(waiting, now.stopEndsSooner()));
    if (isVerifying()) {
      html.element(
          "p", "The load has ended. Orca is verifying the target's data, then tearing down.");
    }
    progress
        .settling()
        .map(left -> Formats.clock(left.toSeconds()))
        .ifPresent(left -> html.element("p", "It waits " + left + " for late duplicates."));

    now.disruption()
        .map("The run is in the excused period of \"%s\"."::formatted)
        .ifPresent(text -> html.element("p", text));
    if (isWarmUp) {
      String end =
          Formats.clock(
              Math.round(progress.rates().warmUpEnd().map(Durations::seconds).orElse(0.0)));
      html.element("p", "Requests are counted and judged from %s on.".formatted(end));
    } else {
      writeCounts(now);
    }
    html.end();
  }

  private void writeWait(String waiting, boolean stopEndsSooner) {
    String text =
        "The load has ended. Orca is %s. The oldest has run for %s. %s"
            .formatted(
                waiting,
                Formats.clock(progress.oldestRunning().toSeconds()),
                stopEndsSooner
                    ? "Press Stop to end sooner."
                    : "A request that is under way may outlast the grace period. Press Abort to"
                        + " end now.");
    html.element("p", text, "id", "waiting");
  }

  private void writeBar() {
    html.begin("progress", "aria-labelledby", "elapsed")
        .with("max", Long.toString(Math.max(1, progress.planned().toMillis())))
        .with("value", Long.toString(progress.elapsedOfPlan().toMillis()))
        .end();
  }

  private void writeCurrent(ProgressSummary now) {
    ProgressSummary.Requests requests = now.requests();
    if (!progress.hasCurrentData() || isVerifying() || requests.seconds() == 0) {
      return;
    }
    String span = ", " + requests.span();
    double p95 = Formats.toMillis(requests.times().percentile(95));
    html.begin("dl", "id", "now");
    writeFigure("users now", Formats.count(now.users()));
    writeFigure("requests" + span, Formats.number(requests.perSecond()) + "/s");
    writeFigure("p95" + span, Double.isNaN(p95) ? Formats.NONE : Formats.timeOfMillis(p95));
    writeFigure("failed" + span, Formats.percent(requests.errorRate()));
    html.end();
  }

  private void writeFigure(String name, String value) {
    html.begin("div").element("dt", name).element("dd", value).end();
  }

  private void writeCounts(ProgressSummary now) {
    RequestTotals all = RequestTotals.of(now.overall());
    html.element(
        "p",
        "Overall: %s, %s failed"
            .formatted(Formats.plural(all.count(), "request"), Formats.count(all.failed())));
    RunTables.unfinished(progress.iterationTotals())
        .forEach(count -> html.element("p", "Iterations " + count));
    List<ThresholdResult> limits =
        progress.thresholds().stream()
            .filter(each -> each.state() != State.NO_DATA)
            .filter(each -> each.origin() == Origin.PLAN || each.state() != State.PASSED)
            .toList();
    AnswerSection.write(html, "verdict", ThresholdFigures.plain(limits, MAX_LIMITS));
    long waiting = thresholds(State.NO_DATA);
    if (waiting > 0) {
      html.note("No data yet for " + Formats.plural(waiting, "threshold"));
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
      trouble.add(
          "the figures are not current, because "
              + (progress.isLeaderBehind() ? "the leader is behind" : "drones are late or silent"));
    }
    if (!trouble.isEmpty()) {
      html.begin("section", "class", "answer doubtful", "id", "trust");
      html.element("h2", "Orca has trouble generating the load", "class", "asked");
      TextList.write(html, trouble);
      html.end();
    }
  }
}
