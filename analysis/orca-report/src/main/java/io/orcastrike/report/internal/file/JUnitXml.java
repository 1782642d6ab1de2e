package io.orcastrike.report.internal.file;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.answer.ConclusionAnswer;
import io.orcastrike.report.internal.text.AnswerText;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.wording.Breach;
import io.orcastrike.result.internal.wording.ThresholdResults;
import io.orcastrike.result.internal.wording.Trust;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The text of {@code junit.xml}: a test case for each threshold, and one for the verdict. */
public final class JUnitXml {
  private static final String NO_TIME = "0.000";

  private JUnitXml() {}

  /**
   * Returns the document. A baseline that has an outcome, or could not be written, is one more test
   * case.
   */
  public static String text(Conclusion run) {
    RunReport report = run.report();
    List<Case> cases = new ArrayList<>();
    report.thresholds().forEach(each -> cases.add(ofThreshold(report, each)));
    String text = AnswerText.plain(new ConclusionAnswer(run).answer());
    Result verdict =
        switch (run.runOutcome()) {
          case PASSED, SMOKE_OK -> Result.PASSED;
          case FAILED, SMOKE_BROKEN -> Result.FAILURE;
          default -> Result.ERROR;
        };
    // Only the verdict has the run's duration, since build servers sum the times.
    String name = report.info().isSmoke() ? "smoke run" : "verdict";
    cases.add(new Case(name, seconds(report), verdict, "verdict", text));
    if (run.isUnstored()) {
      cases.add(new Case("baseline", NO_TIME, Result.ERROR, "baseline", text));
    } else if (run.baseline().filter(BaselineResult::rejects).isPresent()) {
      cases.add(new Case("baseline", NO_TIME, Result.FAILURE, "baseline", text));
    } else if (run.baseline().flatMap(BaselineResult::outcome).isPresent()) {
      cases.add(Case.passed("baseline"));
    }
    return """
    <?xml version="1.0" encoding="UTF-8"?>
    <testsuite name="%s" tests="%s" failures="%s" errors="%s" skipped="%s" time="%s">
    %s%s</testsuite>
    """
        .formatted(
            suite(report),
            cases.size(),
            count(cases, Result.FAILURE),
            count(cases, Result.ERROR),
            count(cases, Result.SKIPPED),
            seconds(report),
            properties(report),
            cases.stream().map(each -> each.xml(suite(report))).collect(Collectors.joining()));
  }

  private static long count(List<Case> cases, Result result) {
    return cases.stream().filter(each -> each.result == result).count();
  }

  private static Case ofThreshold(RunReport report, ThresholdResult limit) {
    String name = limit.expression();
    String type = Formats.words(limit.state()).toLowerCase(Locale.ROOT);
    String text = new Breach(report, limit).inFull();
    if (limit.state() == State.UNDECIDED || limit.state() == State.INCONCLUSIVE) {
      return new Case(name, NO_TIME, Result.ERROR, type, text);
    }
    if (!new Trust(report).hasLoad() && !ThresholdResults.isBreach(report, limit)) {
      return new Case(name, NO_TIME, Result.SKIPPED, "", "");
    }
    return limit.state() == State.PASSED
        ? Case.passed(name)
        : new Case(
            name,
            NO_TIME,
            Result.FAILURE,
            limit.state() == State.FAILED ? "threshold" : type,
            text);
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
    return "    <property name=\"%s\" value=\"%s\"/>\n".formatted(name, escape(value));
  }

  private static String suite(RunReport report) {
    return escape("orca." + report.info().plan());
  }

  private static String seconds(RunReport report) {
    return String.format(Locale.ROOT, "%.3f", report.elapsed().toNanos() / 1e9);
  }

  private enum Result {
    PASSED,
    SKIPPED,
    FAILURE,
    ERROR
  }

  private record Case(String name, String seconds, Result result, String type, String text) {
    static Case passed(String name) {
      return new Case(name, NO_TIME, Result.PASSED, "", "");
    }

    String xml(String suite) {
      String details = "type=\"%s\" message=\"%s\"".formatted(type, escape(text));
      String inside =
          switch (result) {
            case PASSED -> text.isEmpty() ? "" : "<system-out>" + escape(text) + "</system-out>";
            case SKIPPED -> "<skipped message=\"not judged\"/>";
            case FAILURE -> "<failure " + details + "/>";
            case ERROR -> "<error " + details + "/>";
          };
      return "  <testcase classname=\"%s\" name=\"%s\" time=\"%s\""
              .formatted(suite, escape(name), seconds)
          + (inside.isEmpty() ? "/>\n" : ">\n    " + inside + "\n  </testcase>\n");
    }
  }

  /**
   * Returns text for an element or an attribute in double quotes. Control characters, and those
   * that XML 1.0 does not have at all (section 2.2), become visible, as in {@code \\u001b}.
   */
  private static String escape(String text) {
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
