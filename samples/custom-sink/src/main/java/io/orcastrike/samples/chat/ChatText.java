package io.orcastrike.samples.chat;

import io.orcastrike.result.Answer;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Describes the outcome of a run in a few lines. */
final class ChatText {
  private static final int MAX_LINES = 5;

  /** Chats cut off what is longer, or refuse it; names and reasons come from others. */
  private static final int MAX_CHARACTERS = 500;

  private ChatText() {}

  static String of(RunOutcome outcome) {
    RunReport report = outcome.report();
    Answer answer = outcome.answer();
    StringJoiner lines = new StringJoiner("\n");
    lines.add(mark(outcome) + " " + plain(answer.firstLine()));
    add(lines, "", answer.reasons());
    add(lines, "warning: ", answer.warnings());
    lines.add(facts(report.measured(), report.iterationTotals()));
    report.measured().requests().stream()
        .filter(request -> request.p99().isPresent())
        .max(Comparator.comparing(request -> request.p99().orElseThrow()))
        .ifPresent(request -> lines.add(slowest(request)));
    lines.add("run " + plain(report.info().runId()));
    return lines.toString();
  }

  private static String mark(RunOutcome outcome) {
    return switch (outcome.report().verdict()) {
      case PASSED, SMOKE_OK ->
          outcome.passed() ? "✅" : "❌"; // a baseline or a required sink can fail it
      case FAILED, SMOKE_BROKEN, NOT_COMPLETED, NO_QUORUM, NOT_PREPARED, USAGE, INTERNAL_ERROR ->
          "❌";
      case INVALID, INCONCLUSIVE, INTERRUPTED, TERMINATED -> "⚠️";
    };
  }

  private static void add(StringJoiner lines, String before, List<String> texts) {
    texts.stream().limit(MAX_LINES).forEach(text -> lines.add(before + plain(text)));
    if (texts.size() > MAX_LINES) {
      lines.add("and %s more".formatted(texts.size() - MAX_LINES));
    }
  }

  private static String facts(Stats requests, IterationTotals totals) {
    return "%s requests, %s failed; %s iterations, %s failed, %s dropped"
        .formatted(
            requests.count(),
            requests.failed(),
            totals.succeeded() + totals.failed(),
            totals.failed(),
            totals.dropped().total());
  }

  private static String slowest(Stats request) {
    double millis = request.p99().orElseThrow().toNanos() / 1e6;
    return String.format(Locale.ROOT, "slowest: %s, p99 %.1f ms", plain(request.name()), millis);
  }

  /** In a chat, brackets and at-signs would call people, and line breaks make it long. */
  private static String plain(String text) {
    String harmless = text.replaceAll("[\\p{Cntrl}<>@*_`~|\\[\\]]", " ").strip();
    return harmless.length() <= MAX_CHARACTERS
        ? harmless
        : harmless.substring(0, cut(harmless)) + "…";
  }

  /** Not between the two halves of a character. */
  private static int cut(String text) {
    return Character.isHighSurrogate(text.charAt(MAX_CHARACTERS - 1))
        ? MAX_CHARACTERS - 1
        : MAX_CHARACTERS;
  }
}
