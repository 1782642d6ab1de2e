package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultFilesTest {
  @Test
  void storesNothingWhileOtherSinksAreAtWork(@TempDir Path parent) throws IOException {
    Path kept = parent.resolve("kept");
    Path summary = parent.resolve("out/summary.md");
    ResultFiles files = ResultFiles.in(parent.resolve("out")).against(Baseline.in(kept));
    RunReport report = SampleReports.passed();

    files.ending(report, Deliveries.NONE);
    assertThat(kept).doesNotExist();
    assertThat(Files.readString(summary))
        .containsIgnoringWhitespaces("This run was not stored yet.");

    files.ended(report, Deliveries.NONE);
    assertThat(kept).isDirectoryContaining("glob:**.json");
    assertThat(Files.readString(summary)).containsIgnoringWhitespaces("This run was stored.");
  }

  @Test
  void storesNoRunWhoseResultCannotBeSaved(@TempDir Path parent) throws IOException {
    Path kept = parent.resolve("kept");
    Files.createDirectories(parent.resolve("result.json/occupied"));
    ResultFiles files = ResultFiles.in(parent).against(Baseline.in(kept));

    assertThatIOException().isThrownBy(() -> files.ended(SampleReports.passed()));

    assertThat(kept).isDirectoryNotContaining("glob:**.json");
    assertThat(Files.readString(parent.resolve("summary.md")))
        .containsIgnoringWhitespaces("NOT COMPLETED", "This run was not stored");
  }

  @Test
  void doesNotPassOnAnEarlySaveAlone(@TempDir Path folder) throws IOException {
    ResultFiles files = ResultFiles.in(folder);
    RunReport report = SampleReports.passed();
    files.ending(report, Deliveries.NONE);
    Files.delete(folder.resolve("result.json"));
    Files.createDirectories(folder.resolve("result.json/occupied"));

    assertThatIOException().isThrownBy(() -> files.ended(report));

    assertThat(files.conclusion(report, Deliveries.NONE).exitCode()).isEqualTo(5);
  }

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
