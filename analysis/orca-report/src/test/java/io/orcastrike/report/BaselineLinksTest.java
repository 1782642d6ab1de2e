package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.SimulatedRun;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A baseline follows the link that names it, and none inside it. */
@DisabledOnOs(OS.WINDOWS)
class BaselineLinksTest {
  @TempDir Path folder;
  private Path kept;
  private Path other;

  @BeforeEach
  void storeARunElsewhere() throws IOException {
    kept = Files.createDirectory(folder.resolve("kept"));
    other = folder.resolve("other");
    Baseline.in(other).check(run(1));
  }

  @Test
  void usesAFolderThatIsNamedThroughALink() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), other);

    BaselineResult result = check(Baseline.in(link)).baseline().orElseThrow();

    assertThat(result.comparison()).isPresent();
    assertThat(result.storage()).isEqualTo(BaselineResult.Storage.STORED);
    assertThat(result.warnings()).isEmpty();
    assertThat(page()).contains("2 runs");
  }

  @Test
  void readsNoRunThroughALink() throws IOException {
    Path link = linkFirstFile("");

    Conclusion run = check(Baseline.in(kept));

    assertThat(run.comparison()).isEmpty();
    assertThat(run.exitCode()).isEqualTo(98);
    assertThat(warnings(run))
        .containsExactly("skipping a baseline run: not a regular file: " + link);
  }

  @Test
  void readsNoRecordThroughALink() throws IOException {
    Path link = linkFirstFile("history/shop");

    assertThat(warnings(check(Baseline.in(kept)))).singleElement().asString().endsWith("" + link);
    assertThat(page()).contains("1 run ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"history", "history/shop"})
  void neitherWritesNorPrunesThroughALinkedFolder(String name) throws IOException {
    for (int i = 0; i < 2_000; i++) {
      Files.createFile(other.resolve("history/shop/0-" + i + ".json"));
    }
    List<Path> before = filesIn(other);
    Files.createDirectories(kept.resolve(name).getParent());
    Path link = Files.createSymbolicLink(kept.resolve(name), other.resolve(name));

    Conclusion run = check(Baseline.in(kept));

    assertThat(filesIn(other)).isEqualTo(before);
    assertThat(warnings(run)).isNotEmpty().allMatch(it -> it.endsWith("in the way: " + link));
  }

  @Test
  void followsNoLinkInPlaceOfAModulesFolder() throws IOException {
    Files.createFile(folder.resolve("settings.gradle"));
    Path module = Files.createDirectory(folder.resolve("pay"));
    Files.createSymbolicLink(Files.createDirectory(kept.resolve("modules")).resolve("pay"), other);
    List<Path> before = filesIn(other);

    Conclusion run = check(Baseline.in(Path.of("kept")).ofModule(module).accepting());

    assertThat(run.comparison()).isEmpty();
    assertThat(run.passed()).isFalse();
    assertThat(filesIn(other)).isEqualTo(before);
  }

  private Path linkFirstFile(String subfolder) throws IOException {
    try (Stream<Path> files = Files.list(other.resolve(subfolder))) {
      Path file = files.filter(Files::isRegularFile).findFirst().orElseThrow();
      Path place = Files.createDirectories(kept.resolve(subfolder));
      return Files.createSymbolicLink(place.resolve(file.getFileName()), file);
    }
  }

  private static List<Path> filesIn(Path place) throws IOException {
    try (Stream<Path> files = Files.walk(place)) {
      return files.sorted().toList();
    }
  }

  private static RunReport run(int day) {
    return new SimulatedRun(day).day(day).lasting(20, 2).report();
  }

  private Conclusion check(Baseline baseline) {
    RunReport report = run(2);
    ResultFiles files = ResultFiles.in(folder.resolve("out")).against(baseline);
    files.conclude(report, Deliveries.NONE);
    return files.conclusion(report, Deliveries.NONE);
  }

  private static List<String> warnings(Conclusion run) {
    return run.baseline().orElseThrow().warnings();
  }

  private String page() throws IOException {
    return Files.readString(folder.resolve("out/history.html"));
  }
}
