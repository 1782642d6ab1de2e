package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.cli.TestConsole;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.testkit.SampleReports;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportCommandTest {
  @TempDir Path folder;

  private TestConsole console;

  @BeforeEach
  void leaveAResult() throws Exception {
    console = new TestConsole().in(folder);
    ResultJson.write(folder.resolve("orca-out/run/result.json"), SampleReports.failed());
  }

  @Test
  void writesReportNextToResult() {
    assertThat(console.run("report", "orca-out/run")).isZero();
    assertThat(console.out())
        .startsWith("FAILED  shop")
        .endsWith("Report   orca-out/run/report.html\n");
    assertThat(folder.resolve("orca-out/run/report.html"))
        .content()
        .contains("FAILED")
        .contains("20260101-000000-7f3a");
  }

  @Test
  void writesReportToGivenPath() {
    assertThat(console.run("report", "orca-out/run/result.json", "--out", "new/shop.html"))
        .isZero();
    assertThat(console.out()).endsWith("new/shop.html\n");
    assertThat(folder.resolve("new/shop.html")).content().contains("FAILED");
    assertThat(folder.resolve("orca-out/run/report.html")).doesNotExist();
  }

  @Test
  void printsTheTablesBeforeTheAnswerIfVerbose() {
    console.run("report", "orca-out/run");
    TestConsole verbose = console.again();

    assertThat(verbose.run("report", "orca-out/run", "-v")).isZero();

    assertThat(verbose.out()).contains("all thresholds").endsWith(console.out());
    assertThat(console.out()).doesNotContain("all thresholds");
  }

  @Test
  void reportsInvalidResultFile() throws Exception {
    assertThat(console.run("report", "missing")).isEqualTo(2);
    assertThat(console.err()).contains("result not found").contains("where: missing");
    Files.writeString(folder.resolve("other.json"), "{\"schema\": \"other\"}");
    console = console.again();
    assertThat(console.run("report", "other.json")).isEqualTo(2);
    assertThat(console.err())
        .contains("unsupported schema (expected \"orca.result/16\", found \"other\"")
        .contains("other.json")
        .contains("try: a run's output folder, orca-out/RUN");
    console = console.again();
    assertThat(console.run("report", "orca-out/run", "--out", "other.json/page.html")).isEqualTo(2);
    assertThat(console.err()).contains("cannot write the report");
    assertThat(console.out()).isEmpty();
  }
}
