package io.orcastrike.cli.terminal;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.report.internal.text.Bar;
import io.orcastrike.report.internal.text.ProgressSummary;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TerminalLine;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.report.internal.text.TextStyle;
import io.orcastrike.report.internal.text.ThresholdMark;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** The block that shows a run's progress: at most 14 lines, none wider than the terminal. */
public final class LiveBlock {
  private static final int MAX_THRESHOLD_LINES = 4;
  private static final int MAX_REASON_LINES = 2;
  private static final int MAX_SLOWEST = 8;
  private static final int MAX_SECONDS = 60;
  private static final int INDENT = 10;

  private final RunInfo info;
  private final ProgressSummary now;
  private final ProgressSummary.Requests requests;
  private final Progress progress;
  private final TerminalCapabilities capabilities;
  private final int width;

  private LiveBlock(RunInfo info, Progress progress, TerminalCapabilities capabilities, int width) {
    this.info = info;
    this.progress = progress;
    this.now = new ProgressSummary(progress);
    this.requests = now.requests();
    this.capabilities = capabilities;
    this.width = width;
  }

  public static List<String> lines(
      RunInfo info, Progress progress, TerminalCapabilities capabilities, int width) {
    LiveBlock block = new LiveBlock(info, progress, capabilities, width);
    List<String> lines = new ArrayList<>();
    lines.add(block.head());
    lines.add(block.load());
    lines.add(block.requests());
    lines.add(block.latency());
    lines.add(block.errors());
    lines.addAll(block.thresholds());
    lines.add(block.slowest());
    lines.add(block.drones());
    lines.addAll(block.reasons());
    lines.removeIf(String::isEmpty);
    return lines;
  }

  private String head() {
    double share =
        progress.planned().isZero()
            ? 0
            : Math.min(1, (double) progress.elapsed().toNanos() / progress.planned().toNanos());
    String percent = " %s%%".formatted((int) (share * 100));
    TerminalLine line =
        new TerminalLine(capabilities, width)
            .add("orca  ", TextStyle.BOLD)
            .add(TerminalText.brief(info.plan(), 24))
            .add("  run " + brief(info.runId()))
            .add("  %s / %s".formatted(clock(progress.elapsedOfPlan()), clock(progress.planned())));
    if (progress.state() == Progress.State.FINISHING) {
      return line.add("  finishing", TextStyle.DOUBTFUL).toString();
    }
    if (progress.state() == Progress.State.VERIFYING) {
      return line.add("  verifying", TextStyle.DOUBTFUL).toString();
    }
    int bar = Math.min(Math.max(48, width * 2 / 5), line.left() - 2 - percent.length());
    if (bar >= 8) {
      line.add("  ").add(Bar.progress(share, bar, capabilities), TextStyle.BAR);
    }
    return line.add(percent).toString();
  }

  /** The end of a run's id tells runs apart; its beginning is the time. */
  static String brief(String runId) {
    return runId.length() <= 8 ? runId : runId.substring(runId.length() - 4);
  }

  private String load() {
    TerminalLine line = new TerminalLine(capabilities, width).label("load");
    if (progress.state() == Progress.State.VERIFYING) {
      return line.add(
              progress
                  .settling()
                  .map(
                      left ->
                          "ended; waiting "
                              + Formats.clock(left.toSeconds())
                              + " for late duplicates")
                  .orElse("ended; verifying what the target has stored"))
          .toString();
    }
    if (!progress.hasCurrentData()) {
      return line.add("no current data" + steered(), TextStyle.DOUBTFUL).toString();
    }
    if (progress.state() == Progress.State.FINISHING) {
      return line.add("ended")
          .add(now.waiting().map(waiting -> "; " + waiting).orElse(""))
          .add(now.stopEndsSooner() ? " (Ctrl-C to stop)" : "", TextStyle.DIM)
          .toString();
    }
    if (!progress.hasOnlyUsers()) {
      line.add("target %s/s   ".formatted(Formats.number(now.target())));
    }
    line.add("started %s/s".formatted(Formats.number(now.started())));
    line.add("   users %s".formatted(Formats.count(now.users())));
    if (progress.oldestRunning().compareTo(Duration.ofSeconds(5)) >= 0) {
      line.add("   oldest %s s".formatted(progress.oldestRunning().toSeconds()), TextStyle.DIM);
    }
    return line.add(steered(), TextStyle.DOUBTFUL).toString();
  }

  private String requests() {
    if (progress.state() == Progress.State.VERIFYING || !progress.hasCurrentData()) {
      return "";
    }
    TerminalLine line = new TerminalLine(capabilities, width).label("requests");
    line.add(Formats.number(now.requestRate()) + "/s   ").tab(2 * INDENT + 2);
    int max = Math.clamp(line.left(), 0, MAX_SECONDS);
    return line.add(Bar.sparkline(now.requestRates(max), capabilities), TextStyle.BAR).toString();
  }

  /** Describes the current load change, if any. */
  private String steered() {
    double factor = progress.rateFactor();
    return factor == 1 ? "" : capabilities.text("   rate ×", "   rate x") + Formats.exact(factor);
  }

  private String latency() {
    Distribution times = requests.times();
    TerminalLine line = new TerminalLine(capabilities, width).label("latency");
    if (times.isEmpty()) {
      return line.add("no successful requests yet").toString();
    }
    return line.add("p50 " + millis(times, 50))
        .add("   p95 " + millis(times, 95))
        .add("   p99 " + millis(times, 99))
        .add("   p99.9 " + millis(times, 99.9))
        .add("   max %s ms".formatted(Formats.millis(times.max())))
        .toString();
  }

  private String errors() {
    TerminalLine line = new TerminalLine(capabilities, width).label("errors");
    long failed = requests.failed();
    line.add(Formats.percent(requests.errorRate()), failed > 0 ? TextStyle.BAD : TextStyle.PLAIN);
    if (failed > 0) {
      line.add(" (%s)".formatted(Formats.count(failed)));
    }
    long iterations = now.failedIterations();
    if (iterations > 0) {
      line.add("   %s failed".formatted(Formats.plural(iterations, "iteration")), TextStyle.BAD);
    }
    String dropped = "   dropped %s".formatted(Formats.count(progress.totals().dropped().total()));
    String separator = "   ";
    for (ErrorGroup group : progress.errors()) {
      String piece =
          separator
              + TerminalText.brief(group.message(), Math.max(32, width / 4))
              + " "
              + Formats.count(group.count());
      if (!line.fits(piece + dropped)) {
        break;
      }
      line.add(piece);
      separator = capabilities.text(" · ", " | ");
    }
    boolean none = progress.totals().dropped().total() == 0;
    return line.add(dropped, none ? TextStyle.PLAIN : TextStyle.DOUBTFUL).toString();
  }

  /** Broken ones first, over as many lines as it takes, up to a limit. */
  private List<String> thresholds() {
    List<ThresholdResult> sorted =
        progress.thresholds().stream()
            .sorted(Comparator.comparingInt((ThresholdResult each) -> rank(each.state())))
            .toList();
    List<String> lines = new ArrayList<>();
    TerminalLine line = new TerminalLine(capabilities, width).label("threshold");
    boolean empty = true;
    for (int i = 0; i < sorted.size(); i++) {
      ThresholdMark judged = new ThresholdMark(sorted.get(i));
      String more = "   +%s more".formatted(sorted.size() - i);
      String text = " " + text(judged);
      boolean last = lines.size() == MAX_THRESHOLD_LINES - 1;
      String gap = empty ? "" : "   ";
      if (!empty && !line.fits(gap + judged.mark(capabilities) + text + (last ? more : ""))) {
        if (last) {
          line.add(more, TextStyle.DIM);
          break;
        }
        lines.add(line.toString());
        line = new TerminalLine(capabilities, width).label("");
        gap = "";
      }
      line.add(gap).add(judged.mark(capabilities), judged.paint());
      line.add(line.fits(text) ? text : TerminalText.brief(text, Math.max(4, line.left())));
      empty = false;
    }
    if (!empty) {
      lines.add(line.toString());
    }
    return lines;
  }

  private static int rank(State state) {
    return switch (state) {
      case FAILED -> 0;
      case NO_DATA, UNDECIDED, INCONCLUSIVE -> 2;
      case PASSED -> 1;
    };
  }

  private static String text(ThresholdMark judged) {
    ThresholdResult result = judged.result();
    String since =
        result.state() == State.FAILED && result.firstBreach().isPresent()
            ? " since " + Formats.clock(result.firstBreach().getAsLong())
            : "";
    String observed =
        result.observed().isPresent() ? " (%s)".formatted(result.observedText()) : " (no data yet)";
    return TerminalText.harmless(result.expression()) + observed + since;
  }

  private String slowest() {
    List<StepRow> slowest = StepRow.slowest(progress.measured(), MAX_SLOWEST);
    if (slowest.isEmpty()) {
      return "";
    }

    TerminalLine line = new TerminalLine(capabilities, width).label("slowest");
    String separator = "";
    List<String> names = slowest.stream().map(row -> row.stats().name()).toList();
    for (StepRow row : slowest) {
      String piece =
          "%s%s %s ms%s"
              .formatted(
                  separator,
                  TerminalText.brief(row.stats().name(), names, 24),
                  millis(row.stats().times(), 99),
                  rate(row.stats().throughput()));
      if (!line.fits(piece)) {
        break; // do not skip to a faster one that fits
      }
      line.add(piece);
      separator = capabilities.text(" · ", " | ");
    }
    return line.toString();
  }

  private static String rate(OptionalDouble perSecond) {
    return perSecond.isEmpty()
        ? ""
        : " %s/s".formatted(Formats.threeDigits(perSecond.getAsDouble()));
  }

  private String drones() {
    Optional<DroneHealth> worst = now.worstHealth();
    boolean made = progress.invalid().isEmpty();
    boolean isUnknown = made && !progress.hasCurrentData();
    String validity = made ? "as planned" : "not as planned";
    String load = capabilities.text("   → ", "   -> ") + (isUnknown ? "unknown" : validity);
    TerminalLine line = new TerminalLine(capabilities, width - load.length()).label("drones");
    line.add("%s working".formatted(now.working()));
    line.add(
        "  %s late".formatted(now.late()), now.late() > 0 ? TextStyle.DOUBTFUL : TextStyle.PLAIN);
    line.add("  %s lost".formatted(now.lost()), now.lost() > 0 ? TextStyle.BAD : TextStyle.PLAIN);
    line.add("   lag p99 %s ms".formatted(Formats.millis(now.lagP99())));
    line.add("   cpu max " + Formats.percent(RunTables.cpuShare(worst)));
    line.add("   gc max " + Formats.percent(RunTables.gcShare(worst)));
    TextStyle style = made ? TextStyle.GOOD : TextStyle.BAD;
    return line + (isUnknown ? TextStyle.DOUBTFUL : style).on(load, capabilities);
  }

  /**
   * The first reason over as many lines as it takes, up to a limit, and how many more there are.
   */
  private List<String> reasons() {
    if (progress.invalid().isEmpty()) {
      return List.of();
    }
    int others = progress.invalid().size() - 1;
    String more = others == 0 ? "" : "   +%s more".formatted(others);
    int room = Math.max(8, width - INDENT - more.length());
    List<String> rows = TerminalText.wrapped(progress.invalid().get(0), room, MAX_REASON_LINES);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      TerminalLine line =
          new TerminalLine(capabilities, width).label("").add(rows.get(i), TextStyle.DOUBTFUL);
      lines.add(line.add(i == rows.size() - 1 ? more : "", TextStyle.DIM).toString());
    }
    return List.copyOf(lines);
  }

  private static String millis(Distribution distribution, double percent) {
    return Formats.millis(distribution.percentile(percent));
  }

  private static String clock(Duration time) {
    return Formats.clock(time.toSeconds());
  }
}
