package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultFilesTest {
  @Test
  void forgetsFailuresAfterASuccessfulRetry(@TempDir Path parent) throws IOException {
    Path blocked = Files.createFile(parent.resolve("results"));
    ResultFiles files = ResultFiles.in(blocked);
    assertThatIOException().isThrownBy(() -> files.ended(SampleReports.passed()));
    Files.delete(blocked);

    files.ended(SampleReports.passed());

    assertThat(files.warnings()).isEmpty();
    assertThat(files.isResultUnsaved()).isFalse();
  }
}
