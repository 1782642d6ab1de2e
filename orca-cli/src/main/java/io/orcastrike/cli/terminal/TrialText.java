package io.orcastrike.cli.terminal;

import io.orcastrike.api.Rate;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.cli.terminal.TextChart.Bar;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.report.internal.text.TextStyle;
import io.orcastrike.report.internal.text.TextTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Trials of a search as text for people. */
public final class TrialText {
  private static final int BAR = 24;

  private TrialText() {}

  /** Returns a trial's result as one line. */
  public static String line(int number, Trial trial) {
    String line =
        "trial=%s rate=%s %s achieved=%s/s err=%s p50=%sms p95=%sms p99=%sms"
            .formatted(
                number,
                new Rate(trial.rate()),
                trial.outcome().name().toLowerCase(Locale.ROOT),
                Formats.ungrouped(Formats.number(trial.achieved())),
                Formats.percent(trial.errorRate()),
                Formats.ungrouped(Formats.millis(trial.p50Micros())),
                Formats.ungrouped(Formats.millis(trial.p95Micros())),
                Formats.ungrouped(Formats.millis(trial.p99Micros())));
    return trial.reason().isEmpty()
        ? line
        : line + " reason=\"%s\"".formatted(TerminalText.harmless(trial.reason()));
  }

  /** Returns the curve of latency against throughput: all trials, by rate. */
  static List<String> curve(List<Trial> trials, TerminalCapabilities capabilities) {
    long max = trials.stream().mapToLong(Trial::p95Micros).max().orElse(0);
    TextTable table =
        new TextTable(
                capabilities, "", "rate/s", "achieved/s", "errors", "p50 ms", "p95", "p99", "p95")
            .left(7);
    List<Trial> sorted = new ArrayList<>(trials);
    sorted.sort(Comparator.comparingDouble(Trial::rate));
    for (Trial trial : sorted) {
      table.row(
          paint(trial.outcome()),
          mark(trial.outcome(), capabilities),
          Formats.number(trial.rate()),
          Formats.threeDigits(trial.achieved()),
          Formats.percent(trial.errorRate()),
          Formats.millis(trial.p50Micros()),
          Formats.millis(trial.p95Micros()),
          Formats.millis(trial.p99Micros()),
          Bar.progress(max == 0 ? 0 : (double) trial.p95Micros() / max, BAR, capabilities)
              .replace('╌', ' ')
              .replace('-', ' '));
    }
    return table.lines();
  }

  private static String mark(Outcome outcome, TerminalCapabilities capabilities) {
    return switch (outcome) {
      case PASSED -> capabilities.text("✓", "ok");
      case FAILED -> capabilities.text("✗", "FAILED");
      case INVALID -> "?";
    };
  }

  private static TextStyle paint(Outcome outcome) {
    return switch (outcome) {
      case PASSED -> TextStyle.GOOD;
      case FAILED -> TextStyle.BAD;
      case INVALID -> TextStyle.DOUBTFUL;
    };
  }
}
