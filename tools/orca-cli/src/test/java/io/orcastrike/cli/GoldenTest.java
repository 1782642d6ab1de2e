package io.orcastrike.cli;

import io.orcastrike.cli.terminal.Console;
import io.orcastrike.cli.terminal.LiveBlock;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.SampleReports;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares terminal output with the golden files. */
class GoldenTest {
  private static final Map<String, TerminalCapabilities> LOOKS =
      Map.of(
          "unicode", new TerminalCapabilities(true, false, true),
          "ascii", new TerminalCapabilities(true, false, false),
          "colour", new TerminalCapabilities(true, true, true));

  @ParameterizedTest
  @CsvSource({
    "80, unicode",
    "80, ascii",
    "80, colour",
    "120, unicode",
    "120, ascii",
    "120, colour",
    "200, unicode",
    "200, ascii",
    "200, colour",
  })
  void rendersLiveBlockOfFailingRun(int width, String capabilities) throws Exception {
    block(
        "block-%s-%s.txt".formatted(width, capabilities), Examples.progress(), width, capabilities);
  }

  @ParameterizedTest
  @CsvSource({"80", "120", "200"})
  void rendersLiveBlockOfInvalidRun(int width) throws Exception {
    block("crowded-%s.txt".formatted(width), Examples.crowded(), width, "unicode");
  }

  @Test
  void rendersLiveBlockWithHostileNames() throws Exception {
    RunReport report = SampleReports.hostile();
    String text =
        lines(LiveBlock.lines(report.info(), SampleReports.progress(report, 7), unicode(), 80));
    Golden.assertIs("block-hostile.txt", text);
  }

  @Test
  void rendersLiveBlockWithWideNames() throws Exception {
    RunReport report = SampleReports.named("\u8ca8\u7269\u8239");
    String text =
        lines(LiveBlock.lines(report.info(), SampleReports.progress(report, 7), unicode(), 80));
    Golden.assertIs("block-wide-names.txt", text);
  }

  @ParameterizedTest
  @CsvSource({"unicode", "ascii", "colour"})
  void rendersSummaryOfFailedRun(String capabilities) throws Exception {
    summary("summary-%s.txt".formatted(capabilities), Examples.report(), capabilities);
  }

  @Test
  void rendersSummaryOfPassedRun() throws Exception {
    summary("summary-passed.txt", SampleReports.passed(), "unicode");
  }

  @Test
  void rendersSummaryOfRunThatNeverStarted() throws Exception {
    summary("summary-never-began.txt", SampleReports.neverBegan(), "unicode");
  }

  @Test
  void rendersSummaryWithHostileNames() throws Exception {
    summary("summary-hostile.txt", SampleReports.hostile(), "unicode");
  }

  @Test
  void rendersSummaryOfLargestRun() throws Exception {
    summary("summary-big.txt", SampleReports.big(), "unicode");
  }

  private static void block(String file, Progress progress, int width, String capabilities)
      throws Exception {
    Golden.assertIs(
        file, lines(LiveBlock.lines(Examples.INFO, progress, LOOKS.get(capabilities), width)));
  }

  private static void summary(String file, RunReport report, String capabilities) throws Exception {
    Golden.assertIs(
        file,
        Console.styled(TextSummary.of(report), LOOKS.get(capabilities))
            .warnings(List.of("a file could not be written"))
            .files(List.of(Path.of("out/result.json")))
            .text()
            .replace(System.lineSeparator(), "\n"));
  }

  private static TerminalCapabilities unicode() {
    return LOOKS.get("unicode");
  }

  private static String lines(List<String> lines) {
    return String.join("\n", lines);
  }
}
