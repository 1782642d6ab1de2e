package io.orcastrike.cli.terminal;

import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.answer.Answer;
import io.orcastrike.report.internal.answer.RunAnswer;
import io.orcastrike.report.internal.text.AnswerText;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes GitHub Actions commands that annotate a job with a run's outcome. */
public final class GitHubAnnotations {
  private static final int MAX_ANNOTATIONS = 10;
  private static final int MAX_LINES = 20;
  private static final int MAX_LENGTH = 400;

  private GitHubAnnotations() {}

  public static boolean runs(Map<String, String> environment) {
    return "true".equals(environment.get("GITHUB_ACTIONS"));
  }

  /** Returns annotations for a run's errors and warnings: at most ten, GitHub's limit per step. */
  public static List<String> annotations(RunReport report, Deliveries deliveries) {
    List<String> all = new ArrayList<>();
    String plan = report.info().plan();
    boolean hasPassed = deliveries.outcome(report) == Verdict.PASSED;
    if (!hasPassed) {
      Answer answer = RunAnswer.of(report, deliveries);
      String title = "Orca: %s: %s".formatted(plan, answer.outcome());
      all.add(command("error", title, AnswerText.plain(answer)));
    }
    for (Notice warning : report.warnings()) {
      all.add(warning(report, warning.toString()));
    }
    deliveries.warnings().forEach(text -> all.add(warning(report, text)));
    deliveries.sinks().stream()
        .filter(delivery -> !delivery.complete())
        .forEach(delivery -> all.add(warning(report, delivery.description())));
    if (all.size() <= MAX_ANNOTATIONS) {
      return all;
    }
    List<String> max = new ArrayList<>(all.subList(0, MAX_ANNOTATIONS - 1));
    max.add(warning(report, "%s more in the run summary".formatted(all.size() - max.size())));
    return max;
  }

  /** Returns an annotation if the run is worse or not comparable. */
  public static Optional<String> annotation(RunReport report, Comparison comparison) {
    String what = "Orca: %s: ".formatted(report.info().plan());
    String why = String.join("\n", comparison.reasons());
    if (comparison.accepted()) {
      return Optional.of(command("notice", what + "accepted", why));
    }
    return switch (comparison.outcome()) {
      case WORSE -> Optional.of(command("error", what + "WORSE than its baseline", why));
      case NOT_COMPARABLE ->
          Optional.of(command("warning", what + "not comparable with its baseline", why));
      case BETTER, NOISE -> Optional.empty();
    };
  }

  /** Returns a warning about a run. */
  public static String warning(RunReport report, String text) {
    return command("warning", "Orca: " + report.info().plan(), text);
  }

  private static String command(String name, String title, String message) {
    String safe =
        message
            .lines()
            .map(line -> TerminalText.brief(line, MAX_LENGTH))
            .limit(MAX_LINES)
            .collect(Collectors.joining("\n"));
    String property =
        escaped(TerminalText.brief(title, MAX_LENGTH)).replace(":", "%3A").replace(",", "%2C");
    return "::%s title=%s::%s".formatted(name, property, escaped(safe));
  }

  private static String escaped(String text) {
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
  }
}
