package io.orcastrike.report.internal.text;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.Notices;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.report.internal.table.ThresholdList;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.DroneResult.State;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Profile;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.TimeShare;
import io.orcastrike.result.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** The top of the summary: verdict, validity and where the time went. */
record SummaryHead(RunReport report, TerminalCapabilities capabilities) {
  private static final int MAX_TEXTS = 10;
  private static final int MAX_SHARES = 5;
  private static final int MAX_COLUMNS = 98;
  private static final int NARROW_COLUMNS = 80;

  /** The verdict and its reasons. */
  List<String> verdict() {
    int drones = report.info().drones().size();
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s  %s  run %s  %s s, %s"
            .formatted(
                TextStyle.of(StatusStyle.of(report.verdict()))
                    .on(report.verdict().name().replace('_', ' '), capabilities),
                TerminalText.harmless(report.info().plan()),
                report.info().runId(),
                Formats.threeDigits(report.elapsed().toNanos() / 1e9),
                Formats.plural(drones, "drone")));
    List<Notice> shown = shownReasons();
    shown.forEach(reason -> lines.addAll(lines(reason)));
    lines.addAll(more(report.reasons().size() - shown.size()));
    return lines;
  }

  private List<Notice> shownReasons() {
    List<ThresholdResult> further = new ThresholdList(report.thresholds()).furtherFailures();
    return Notices.reasons(report).stream()
        .filter(reason -> further.stream().noneMatch(each -> isAbout(reason, each)))
        .limit(MAX_TEXTS)
        .toList();
  }

  private static boolean isAbout(Notice reason, ThresholdResult threshold) {
    return reason.isAbout(Notice.Kind.THRESHOLD, threshold.expression());
  }

  /** Moves a long explanation to lines of its own, so that a terminal does not break an id. */
  private List<String> lines(Notice reason) {
    String whole = "  " + TerminalText.harmless(reason.toString());
    if (reason.explanation().isEmpty()
        || !capabilities.terminal()
        || TerminalText.columns(whole) <= NARROW_COLUMNS) {
      return List.of(whole);
    }
    List<String> lines = new ArrayList<>();
    lines.add("  " + TerminalText.harmless(reason.text()));
    wrapped(reason.explanation()).forEach(line -> lines.add("    " + line));
    return List.copyOf(lines);
  }

  /** Returns the whole of an explanation; on a terminal, in lines that leave room to indent. */
  List<String> wrapped(String explanation) {
    return capabilities.terminal()
        ? TerminalText.wrapped(explanation, NARROW_COLUMNS - 5, Integer.MAX_VALUE)
        : List.of(explanation);
  }

  /** Tells whether a threshold's explanation is empty, or already shown with the verdict. */
  boolean explains(ThresholdResult threshold) {
    return threshold.explanation().isEmpty()
        || shownReasons().stream().anyMatch(reason -> isAbout(reason, threshold));
  }

  /** What coincided with slow responses in the target. */
  List<String> findings() {
    return findings(report.findings().stream().map(Finding::text).toList(), capabilities);
  }

  /** Returns findings in full; on a terminal, in lines that are indented below the first. */
  static List<String> findings(List<String> texts, TerminalCapabilities capabilities) {
    List<String> lines = new ArrayList<>();
    for (String text : texts) {
      String label = "target  ";
      List<String> parts =
          capabilities.terminal()
              ? TerminalText.wrapped(text, NARROW_COLUMNS - 11, Integer.MAX_VALUE)
              : List.of(TerminalText.harmless(text));
      for (String part : parts) {
        lines.add("  " + TextStyle.BOLD.on(label + part, capabilities));
        label = " ".repeat(label.length());
      }
    }
    return lines;
  }

  /** What the thread dumps cost the target. */
  List<String> profiles() {
    return texts(
        report.profiles().stream().map(SummaryHead::cost).toList(), TextStyle.PLAIN, capabilities);
  }

  private static String cost(Profile profile) {
    return "profile from %s; sampling paused %s for %s of the time, max %s ms"
        .formatted(
            Formats.plural((long) profile.slowDumps() + profile.fastDumps(), "dump"),
            profile.source(),
            Formats.percent(profile.pausedShare()),
            Formats.millis(profile.longestPause().toNanos() / 1e3));
  }

  /** Returns one line per text, up to a limit. */
  static List<String> texts(
      List<String> texts, TextStyle paint, TerminalCapabilities capabilities) {
    List<String> lines = new ArrayList<>();
    texts.stream()
        .limit(MAX_TEXTS)
        .forEach(text -> lines.add("  " + paint.on(TerminalText.harmless(text), capabilities)));
    lines.addAll(more(texts.size() - MAX_TEXTS));
    return lines;
  }

  private static List<String> more(int omitted) {
    return omitted > 0 ? List.of("  and %s more in result.json".formatted(omitted)) : List.of();
  }

  /** The main figures of all requests. */
  List<String> requests() {
    Stats all = report.measured();
    if (all.count() == 0) {
      return List.of();
    }
    StringJoiner figures = new StringJoiner(", ", "  total   ", "");
    figures.add(Formats.plural(all.count(), "request"));
    figures.add(Formats.percent(all.errorRate().orElseThrow()) + " failed");
    all.throughput().ifPresent(rate -> figures.add(Formats.number(rate) + "/s succeeded"));
    all.times().percentile(95).ifPresent(p95 -> figures.add("p95 " + Formats.millis(p95) + " ms"));
    return List.of(figures.toString());
  }

  /** How well the load was generated. */
  List<String> drones() {
    if (report.drones().isEmpty()) {
      return List.of();
    }
    long complete =
        report.drones().stream().filter(drone -> drone.state() == State.COMPLETE).count();
    Optional<DroneHealth> worst = RunTables.worstHealth(report.drones());
    String figures =
        "  drones  %s of %s complete  %s  Orca's cpu max %s, gc %s"
            .formatted(
                complete,
                report.drones().size(),
                RunTables.worstLag(report.drones()),
                Formats.percent(RunTables.cpuShare(worst)),
                Formats.percent(RunTables.gcShare(worst)));
    Validity validity = Validity.of(report);
    return List.of(
        figures + paint(validity).on(capabilities.text("  → ", "  -> ") + validity, capabilities));
  }

  /** What the clients reported about themselves, such as the TLS provider. */
  List<String> setup() {
    List<String> texts =
        report.setup().entrySet().stream()
            .map(each -> "setup   %s: %s".formatted(each.getKey(), each.getValue()))
            .toList();
    return texts(texts, TextStyle.PLAIN, capabilities);
  }

  private static TextStyle paint(Validity validity) {
    return switch (validity) {
      case AS_PLANNED -> TextStyle.GOOD;
      case LATE, UNDECIDED, INCOMPLETE, PARTIAL, NO_LOAD, UNKNOWN -> TextStyle.DOUBTFUL;
      case NOT_AS_PLANNED -> TextStyle.BAD;
    };
  }

  /** Where the time went: the largest shares that fit in a line. */
  List<String> timeShares() {
    TerminalLine line = new TerminalLine(capabilities, MAX_COLUMNS).add("  time    ");
    String separator = "";
    List<TimeShare> shares = TimeShare.of(report.measured(), report.warmUp());
    List<String> scenarios = shares.stream().map(TimeShare::scenario).toList();
    List<String> steps = shares.stream().map(TimeShare::step).toList();
    for (TimeShare share : shares.stream().limit(MAX_SHARES).toList()) {
      String place = share.step().isEmpty() ? "outside of steps" : share.step();
      String piece =
          "%s%s / %s %s"
              .formatted(
                  separator,
                  TerminalText.brief(share.scenario(), scenarios, 24),
                  TerminalText.brief(place, steps, 24),
                  Formats.percent(share.share()));
      if (!line.fits(piece)) {
        break;
      }
      line.add(piece);
      separator = capabilities.text(" · ", " | ");
    }
    return separator.isEmpty() ? List.of() : List.of(line.toString());
  }
}
