package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.ResultFiles;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.testkit.ResultSinkContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.io.TempDir;

class SummaryMarkdownContractTest extends ResultSinkContract {
  @TempDir Path folder;

  @Override
  protected ResultSink sink() {
    return ResultFiles.in(folder.resolve("results"));
  }

  @Override
  protected ResultSink brokenSink() throws IOException {
    return ResultFiles.in(Files.writeString(folder.resolve("file"), "no folder"));
  }

  @Override
  protected void assertReported(RunReport report) throws IOException {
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
}
