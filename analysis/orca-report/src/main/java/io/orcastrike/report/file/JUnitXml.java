package io.orcastrike.report.file;

import io.orcastrike.api.Experimental;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.answer.Answer;
import io.orcastrike.report.internal.answer.BaselineAnswer;
import io.orcastrike.report.internal.answer.RunAnswer;
import io.orcastrike.report.internal.file.AtomicFile;
import io.orcastrike.report.internal.table.ThresholdRow;
import io.orcastrike.report.internal.text.AnswerText;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.OutcomeSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** Writes {@code junit.xml} for build servers: a test case for each threshold, and the verdict. */
@Experimental
public final class JUnitXml implements OutcomeSink {
  private final Path folder;

  /** Creates a sink that writes into a folder, creating the folder if needed. */
  public JUnitXml(Path folder) {
    this.folder = folder;
  }

  @Override
  public String name() {
    return "junit.xml";
  }

  @Override
  public void ended(RunReport report, Deliveries deliveries) throws IOException {
    AtomicFile.write(folder.resolve("junit.xml"), text(report, deliveries));
  }

  /**
   * Writes the file of a run with a baseline. If anything was compared, it has one more test case,
   * which fails if the run is worse or not comparable, and was not accepted.
   */
  public static void write(Path folder, BaselineResult checked) throws IOException {
    Answer answer = new BaselineAnswer(checked).answer();
    AtomicFile.write(
        folder.resolve("junit.xml"),
        text(checked.report(), checked.deliveries(), answer, checked.comparison()));
  }

  /** Returns the document. */
  static String text(RunReport report) {
    return text(report, Deliveries.NONE);
  }

  private static String text(RunReport report, Deliveries deliveries) {
    return text(report, deliveries, RunAnswer.of(report, deliveries), Optional.empty());
  }

  private static String text(
      RunReport report, Deliveries deliveries, Answer answer, Optional<Comparison> comparison) {
    Verdict outcome = deliveries.outcome(report);
    StringBuilder cases = new StringBuilder();
    int failures = 0;
    int errors = 0;
    for (ThresholdResult threshold : report.thresholds()) {
      switch (threshold.state()) {
        case PASSED -> {}
        case FAILED, NO_DATA -> failures++;
        case UNDECIDED, INCONCLUSIVE -> errors++;
      }
      addCase(cases, report, threshold.expression(), "0.000", problem(threshold));
    }
    if (outcome == Verdict.FAILED) {
      failures++;
    } else if (outcome != Verdict.PASSED) {
      errors++;
    }
    addCase(cases, report, "verdict", seconds(report), problem(answer, outcome));
    if (comparison.isPresent()) {
      String problem =
          comparison.get().exitCode() == 0
              ? ""
              : element("failure", "baseline", AnswerText.plain(answer));
      failures += problem.isEmpty() ? 0 : 1;
      addCase(cases, report, "baseline", "0.000", problem);
    }
    return """
    <?xml version="1.0" encoding="UTF-8"?>
    <testsuite name="%s" tests="%s" failures="%s" errors="%s" skipped="0" time="%s">
    %s%s</testsuite>
    """
        .formatted(
            suite(report),
            report.thresholds().size() + (comparison.isPresent() ? 2 : 1),
            failures,
            errors,
            seconds(report),
            properties(report),
            cases);
  }

  /**
   * Adds a test case. Only the verdict has the run's duration, since build servers sum the times.
   */
  private static void addCase(
      StringBuilder to, RunReport report, String name, String seconds, String problem) {
    to.append(
        "  <testcase classname=\"%s\" name=\"%s\" time=\"%s\""
            .formatted(suite(report), Xml.escape(name), seconds));
    to.append(problem.isEmpty() ? "/>\n" : ">\n    " + problem + "\n  </testcase>\n");
  }

  private static String problem(ThresholdResult threshold) {
    String observed =
        threshold.observed().isPresent()
            ? "observed " + threshold.observedText()
            : "nothing observed";
    String breach = new ThresholdRow(threshold).breachText();
    String since = breach.isEmpty() ? "" : ", " + breach;
    String why = threshold.explanation().isEmpty() ? "" : ": " + threshold.explanation();
    return switch (threshold.state()) {
      case PASSED -> "";
      case FAILED -> element("failure", "threshold", observed + since + why);
      case NO_DATA ->
          element("failure", "no data", "no measurements for this threshold's metric" + why);
      case UNDECIDED -> element("error", "undecided", observed + why);
      case INCONCLUSIVE -> element("error", "inconclusive", observed + why);
    };
  }

  private static String problem(Answer answer, Verdict outcome) {
    String text = AnswerText.plain(answer);
    return outcome == Verdict.PASSED
        ? "<system-out>%s</system-out>".formatted(Xml.escape(text))
        : element(outcome == Verdict.FAILED ? "failure" : "error", "verdict", text);
  }

  /** Returns run details as properties, since some build servers reject them as attributes. */
  private static String properties(RunReport report) {
    RunInfo info = report.info();
    return """
      <properties>
    %s%s%s%s  </properties>
    """
        .formatted(
            property("run", info.runId()),
            property("test", info.test()),
            property("startedAt", info.startedAt().toString()),
            property("seed", String.valueOf(info.seed())));
  }

  private static String property(String name, String value) {
    return "    <property name=\"%s\" value=\"%s\"/>\n".formatted(name, Xml.escape(value));
  }

  private static String element(String name, String type, String message) {
    return "<%s type=\"%s\" message=\"%s\"/>".formatted(name, type, Xml.escape(message));
  }

  private static String suite(RunReport report) {
    return Xml.escape("orca." + report.info().plan());
  }

  private static String seconds(RunReport report) {
    return String.format(Locale.ROOT, "%.3f", report.elapsed().toNanos() / 1e9);
  }

  /** Escapes text for XML 1.0. */
  private static final class Xml {
    private Xml() {}

    /**
     * Returns text for an element or an attribute in double quotes. Control characters, and those
     * that XML 1.0 does not have at all (section 2.2), become visible, as in {@code \\u001b}.
     */
    static String escape(String text) {
      StringBuilder escaped = new StringBuilder(text.length() + 16);
      text.codePoints().forEach(character -> append(escaped, character));
      return escaped.toString();
    }

    private static void append(StringBuilder escaped, int character) {
      switch (character) {
        case '<' -> escaped.append("&lt;");
        case '>' -> escaped.append("&gt;");
        case '&' -> escaped.append("&amp;");
        case '"' -> escaped.append("&quot;");
        case '\t', '\n', '\r' -> escaped.append("&#").append(character).append(';');
        default -> {
          if (isInXml(character) && !Character.isISOControl(character)) {
            escaped.appendCodePoint(character);
          } else {
            escaped.append(String.format(Locale.ROOT, "\\u%04x", character));
          }
        }
      }
    }

    private static boolean isInXml(int character) {
      return (character >= 0x20 && character <= 0xd7ff)
          || (character >= 0xe000 && character <= 0xfffd)
          || character >= 0x10000;
    }
  }
}
