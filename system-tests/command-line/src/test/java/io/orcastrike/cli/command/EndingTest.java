package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.cli.option.BaselineOptions;
import io.orcastrike.cli.option.OutputOptions;
import io.orcastrike.junit.JUnitEnding;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.SimulatedRun;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

/** However a run ends, all outputs agree on its outcome and its first line. */
@Tag("slow")
class EndingTest {
  private static final Deliveries LOST =
      new Deliveries(List.of(), List.of("es is missing data"), List.of(), false);

  /** What the baseline holds. */
  enum Stored {
    NO_BASELINE,
    NOTHING,
    EQUAL,
    FASTER,
    UNREADABLE,
    UNWRITABLE
  }

  @ParameterizedTest
  @CsvSource({
    "PASSED, NO_BASELINE, 0, PASSED",
    "PASSED, NOTHING, 0, PASSED",
    "PASSED, EQUAL, 0, NO CLEAR CHANGE",
    "PASSED, FASTER, 99, WORSE",
    "PASSED, UNREADABLE, 98, NOT COMPARABLE",
    "PASSED, UNWRITABLE, 5, NOT COMPLETED",
    "FAILED, NO_BASELINE, 99, FAILED",
    "FAILED, NOTHING, 99, FAILED",
    "FAILED, EQUAL, 99, WORSE",
    "FAILED, FASTER, 99, WORSE",
    "FAILED, UNREADABLE, 99, FAILED",
    "FAILED, UNWRITABLE, 99, WORSE",
    "INVALID, NO_BASELINE, 98, INVALID",
    "INVALID, NOTHING, 98, INVALID",
    "INVALID, EQUAL, 98, INVALID",
    "INVALID, FASTER, 98, INVALID",
    "INVALID, UNREADABLE, 98, INVALID",
    "INVALID, UNWRITABLE, 98, INVALID"
  })
  void outputsAgree(
      Verdict verdict, Stored stored, int exitCode, String outcome, @TempDir Path folder)
      throws Exception {
    RunReport report =
        (verdict == Verdict.FAILED ? run(2).breaksThreshold() : run(2)).verdict(verdict).report();
    BaselineOptions baseline = baseline(stored, folder.resolve("kept"), report);

    assertEnding(report, LOST, baseline, folder.resolve("lost"), 5, "NOT COMPLETED");
    assertEnding(report, Deliveries.NONE, baseline, folder.resolve("delivered"), exitCode, outcome);
  }

  private static void assertEnding(
      RunReport report,
      Deliveries deliveries,
      BaselineOptions baseline,
      Path out,
      int exitCode,
      String outcome)
      throws Exception {
    TestConsole console = new TestConsole();
    OutputOptions output = new OutputOptions();
    output.out = out;
    Runner runner = new Runner(console.console(), output, baseline, false);
    RunFiles files = runner.newFiles();
    RunOutcome told = files.store().conclude(report, deliveries);
    Conclusion conclusion = files.store().conclusion(report, deliveries);

    assertThat(runner.finish(conclusion, files, (_, _) -> {})).isEqualTo(exitCode);
    JsonNode json = new ObjectMapper().readTree(out.resolve("result.json").toFile());
    assertThat(json.get("exitCode").asInt()).isEqualTo(exitCode);
    assertThat(json.at("/answer/outcome").asText()).isEqualTo(outcome);
    String headline = json.at("/answer/headline").asText();
    String first = outcome + "  " + headline;
    assertThat(firstLine(console.out())).isEqualTo(first);

    assertThat(junitXml(out, "not(//failure | //error)")).isEqualTo(String.valueOf(exitCode == 0));
    assertThat(firstLine(junitXml(out, exitCode == 0 ? "//system-out" : "(//@message)[last()]")))
        .isEqualTo(first);
    assertThat(firstLine(Files.readString(out.resolve("summary.md"))).replace("\\", ""))
        .endsWith(" " + outcome + ": " + headline);
    assertPage(out, outcome, headline);

    RunOutcome read = ResultJson.read(out.resolve("result.json"));
    assertThat(read.exitCode()).isEqualTo(exitCode);
    assertThat(read.passed()).isEqualTo(exitCode == 0);
    assertThat(read.answer().firstLine()).isEqualTo(first);
    assertThat(told.exitCode()).isEqualTo(exitCode);
    assertThat(told).hasToString(first);

    JUnitEnding junit = JUnitEnding.of(conclusion);
    assertThat(junit.passed()).isEqualTo(exitCode == 0);
    assertThat(firstLine(junit.text())).isEqualTo(first);

    Files.delete(out.resolve("report.html"));
    TestConsole later = console.again();
    assertThat(later.run("report", out.toString())).isZero();
    assertThat(later.out()).isEqualTo(console.out());
    assertPage(out, outcome, headline);
  }

  private static void assertPage(Path out, String outcome, String headline) throws IOException {
    String page = Files.readString(out.resolve("report.html"));
    String said = page.split("<p class=\"said\">", 2)[1].split("</p>", 2)[0];
    assertThat(said.replaceAll("<[^>]*>", "").replace("&quot;", "\"").replace("&#39;", "'").strip())
        .endsWith(outcome + " " + headline);
  }

  private static String junitXml(Path out, String path) throws Exception {
    return XPathFactory.newDefaultInstance()
        .newXPath()
        .evaluate(path, new InputSource(out.resolve("junit.xml").toUri().toString()));
  }

  private static String firstLine(String text) {
    return text.strip().lines().findFirst().orElseThrow();
  }

  private static BaselineOptions baseline(Stored stored, Path kept, RunReport report)
      throws IOException {
    Files.createDirectory(kept);
    switch (stored) {
      case NO_BASELINE, NOTHING -> {}
      case EQUAL -> Baseline.in(kept).check(run(1).report());
      case FASTER -> Baseline.in(kept).check(run(1).slower(0.1).report());
      case UNREADABLE -> Files.writeString(kept.resolve("shop--1.json"), "{");
      case UNWRITABLE -> {
        Baseline.in(kept).check(run(1).report());
        // Permissions would not stop root.
        Files.createDirectories(kept.resolve("shop--" + report.info().runId() + ".json/occupied"));
      }
    }
    BaselineOptions options = new BaselineOptions();
    options.folder = stored == Stored.NO_BASELINE ? null : kept;
    return options;
  }

  private static SimulatedRun run(int day) {
    return new SimulatedRun(day).day(day).lasting(20, 2);
  }
}
