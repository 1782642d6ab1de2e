package io.orcastrike.cli.terminal;

import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.answer.ConclusionAnswer;
import io.orcastrike.report.internal.answer.RunAnswer;
import io.orcastrike.report.internal.answer.StyledAnswer;
import io.orcastrike.report.internal.text.AnswerText;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes GitHub Actions commands that annotate a job with a run's outcome. */
public final class GitHubAnnotations {
  private static final int MAX_ANNOTATIONS = 10;
  private static final int MAX_LINES = 50;
  private static final int MAX_LENGTH = 400;

  private GitHubAnnotations() {}

  public static boolean runs(Map<String, String> environment) {
    return "true".equals(environment.get("GITHUB_ACTIONS"));
  }

  /** Returns annotations for a run's errors and warnings: at most ten, GitHub's limit per step. */
  public static List<String> annotations(Conclusion run) {
    RunReport report = run.report();
    StyledAnswer answer = new ConclusionAnswer(run).answer();
    String level =
        run.passed() ? run.baseline().map(GitHubAnnotations::levelOfPass).orElse("") : "error";
    List<String> all = new ArrayList<>();
    if (!level.isEmpty()) {
      String title = "Orca: %s: %s".formatted(report.info().plan(), answer.outcome());
      all.add(command(level, title, AnswerText.plain(answer)));
    }
    RunAnswer.warnings(report, run.deliveries()).forEach(text -> all.add(warning(report, text)));
    if (all.size() <= MAX_ANNOTATIONS) {
      return all;
    }
    List<String> max = new ArrayList<>(all.subList(0, MAX_ANNOTATIONS - 1));
    max.add(warning(report, "%s more in the run summary".formatted(all.size() - max.size())));
    return max;
  }

  /** Returns the level of the answer's annotation; empty if it needs none. */
  private static String levelOfPass(BaselineResult baseline) {
    return baseline.comparison().map(it -> it.accepted() ? "notice" : "").orElse("warning");
  }

  private static String warning(RunReport report, String text) {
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
