package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Element;

class ResultFileFormatsTest {
  @TempDir Path folder;

  static Stream<Named<RunReport>> reports() {
    return Stream.of(
        named("passed", SampleReports.passed()),
        named("failed", SampleReports.failed()),
        named("hostile", SampleReports.hostile()),
        named("large", SampleReports.big()),
        named("never started", SampleReports.neverBegan()));
  }

  @ParameterizedTest
  @MethodSource("reports")
  void writesWellFormedFiles(RunReport report) throws Exception {
    ResultFiles.in(folder.resolve("results")).conclude(report, Deliveries.NONE);

    assertJson(report);
    assertJUnitXml(report);
    assertSummary(report);
    assertThat(Files.readString(folder.resolve("results/report.html")))
        .isEqualTo(ResultFormats.html(Conclusion.of(report, Deliveries.NONE)));
  }

  private void assertJson(RunReport report) throws IOException {
    JsonNode json = new ObjectMapper().readTree(folder.resolve("results/result.json").toFile());
    assertThat(json.get("verdict").asText()).isEqualTo(report.verdict().name());
    assertThat(json.at("/info/runId").asText()).isEqualTo(report.info().runId());
    assertThat(json.at("/totals/planned").asLong()).isEqualTo(report.iterationTotals().planned());
    assertThat(json.at("/measured/count").asLong()).isEqualTo(report.measured().count());
    assertThat(json.get("errors")).hasSize(report.errors().size());
    assertThat(json.get("timeline")).hasSize(report.timeline().size());
  }

  private void assertJUnitXml(RunReport report) throws Exception {
    Element suite =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(folder.resolve("results/junit.xml").toFile())
            .getDocumentElement();
    int cases = report.thresholds().size() + 1;
    assertThat(suite.getAttribute("tests")).isEqualTo(String.valueOf(cases));
    assertThat(suite.getElementsByTagName("testcase").getLength()).isEqualTo(cases);
    int problems =
        suite.getElementsByTagName("failure").getLength()
            + suite.getElementsByTagName("error").getLength();
    assertThat(problems == 0).isEqualTo(report.verdict() == Verdict.PASSED);
  }

  private void assertSummary(RunReport report) throws IOException {
    String text = Files.readString(folder.resolve("results/summary.md"));
    assertThat(text)
        .containsPattern("\\A## \\S+ " + report.verdict().name().replace('_', ' ') + "[:,] ")
        .contains(report.info().runId());
    long requests = report.measured().count();
    if (requests > 0) {
      assertThat(text).contains(String.format(Locale.ROOT, "| %,d |", requests));
    }
    assertThat(text.lines().filter(line -> !line.startsWith("Run `"))) // code shows markup as it is
        .noneMatch(line -> line.contains("<script"));
    assertThat(text.lines().filter(line -> line.startsWith("|")))
        .allMatch(line -> line.endsWith("|"));
  }

  @Test
  void limitsPageSizeForLargeRun() {
    String page = ReportPage.of(SampleReports.big()).html();
    assertThat(page.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(1_500_000);
  }

  @Test
  void limitsPageSizeForLargePair() {
    RunReport big = SampleReports.big();
    Conclusion pair =
        OldBuild.at(Map.of("url", "old"))
            .compare(calling(big, "old"), calling(big, "new"), Deliveries.NONE);

    assertThat(pair.comparison().orElseThrow().typicalTimes()).isNotEmpty();
    assertThat(ReportPage.of(pair).html().getBytes(StandardCharsets.UTF_8))
        .hasSizeLessThan(2_500_000);
  }

  private static RunReport calling(RunReport run, String target) {
    return RunReportData.toBuilder(run)
        .info(RunInfoData.toBuilder(run.info()).targets(List.of(target)).build())
        .build();
  }
}
