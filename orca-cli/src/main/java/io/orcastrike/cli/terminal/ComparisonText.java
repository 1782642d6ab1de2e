package io.orcastrike.cli.terminal;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Difference;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.report.internal.text.TextStyle;
import io.orcastrike.report.internal.text.TextTable;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Formats a comparison of two runs. GitHub Actions commands in names are neutralized. */
public record ComparisonText(
    RunReport before, RunReport after, Comparison comparison, TerminalCapabilities capabilities) {
  private static final int MAX_ROWS = 60;
  private static final int MAX_CHARACTERS = 60;

  public String text() {
    List<String> lines = new ArrayList<>();
    lines.add(headline());
    lines.add("");
    lines.addAll(scenarios());
    if (!comparison.reasons().isEmpty()) {
      lines.add("");
      comparison.reasons().forEach(reason -> lines.add("  " + TerminalText.harmless(reason)));
    }
    if (!comparison.smallest().isEmpty()) {
      lines.add("");
      lines.add("  smallest detectable changes: " + comparison.smallest());
    }
    if (!comparison.setUp().isEmpty()) {
      lines.add("");
      lines.add(TextStyle.BOLD.on("setup differences", capabilities));
      lines.addAll(setUp());
    }
    return GitHubAnnotations.inert(
        String.join(System.lineSeparator(), lines) + System.lineSeparator());
  }

  /** Returns the outcome and which runs it is about. */
  public String headline() {
    return "%s  %s  run %s against %s"
        .formatted(
            paint(comparison.outcome())
                .on(comparison.outcome().name().replace('_', ' '), capabilities),
            TerminalText.harmless(after.info().plan()),
            after.info().runId(),
            before.info().runId());
  }

  private List<String> scenarios() {
    Set<SeriesKey> scenarios = new LinkedHashSet<>();
    for (RunReport report : List.of(before, after)) {
      report.series().stream()
          .map(SeriesStats::key)
          .filter(key -> key.isIteration() && !key.warmUp())
          .forEach(
              key ->
                  scenarios.add(key.with(io.orcastrike.result.IterationOutcome.SUCCEEDED, false)));
    }
    TextTable table =
        new TextTable(capabilities, "latency in ms", "p50 before", "after", "p95 before", "after")
            .left(0);
    for (SeriesKey key : scenarios.stream().limit(MAX_ROWS).toList()) {
      table.row(
          TextStyle.PLAIN,
          capabilities.brief(key.scenario(), MAX_CHARACTERS),
          percentile(before, key, 50),
          percentile(after, key, 50),
          percentile(before, key, 95),
          percentile(after, key, 95));
    }
    return table.lines();
  }

  private static String percentile(RunReport report, SeriesKey key, double percent) {
    Distribution times = report.find(key).map(SeriesStats::judged).orElse(Distribution.EMPTY);
    return times.isEmpty() ? "-" : Formats.millis(times.percentile(percent));
  }

  private List<String> setUp() {
    TextTable table = new TextTable(capabilities, "", "before", "after").left(0, 1, 2);
    for (Difference each : comparison.setUp()) {
      table.row(
          TextStyle.PLAIN,
          capabilities.brief(each.what(), MAX_CHARACTERS),
          capabilities.brief(each.before().isEmpty() ? "-" : each.before(), MAX_CHARACTERS),
          capabilities.brief(each.after().isEmpty() ? "-" : each.after(), MAX_CHARACTERS));
    }
    return table.lines();
  }

  private static TextStyle paint(Outcome outcome) {
    return switch (outcome) {
      case BETTER -> TextStyle.GOOD;
      case WORSE -> TextStyle.BAD;
      case NOISE -> TextStyle.PLAIN;
      case NOT_COMPARABLE -> TextStyle.DOUBTFUL;
    };
  }
}
