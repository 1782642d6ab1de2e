package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.ResultFiles;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.testkit.ResultSinkContract;
import io.orcastrike.testkit.SampleReports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HtmlReportContractTest extends ResultSinkContract {
  @TempDir Path folder;

  @Override
  protected ResultSink sink() {
    return ResultFiles.in(folder.resolve("run"));
  }

  @Override
  protected ResultSink brokenSink() throws Exception {
    return ResultFiles.in(Files.createFile(folder.resolve("file")).resolve("run"));
  }

  @Override
  protected void assertReported(RunReport report) throws Exception {
    assertThat(folder.resolve("run")).isDirectoryContaining("glob:**report.html");
    assertThat(Files.readString(folder.resolve("run/report.html")))
        .isEqualTo(ReportPage.of(report).html());
  }

  @Test
  void limitsPageSizeForLargeRun() {
    String page = ReportPage.of(SampleReports.big()).html();
    assertThat(page.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(1_500_000);
  }
}
