package io.orcastrike.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.cli.TestConsole;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads what earlier releases wrote. Users keep such files, so if a test fails, change the reader
 * and never the archive. RELEASING.md adds an archive for each release.
 */
class EarlierReleasesTest {
  private static final JsonMapper JSON = new JsonMapper();

  @TempDir Path folder;

  static List<Path> releases() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/releases"))) {
      return files.filter(file -> file.toString().endsWith(".zip")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void reportsResults(Path release) throws IOException {
    unpack(release);

    assertThat(orca(0, "report", "passed")).startsWith("NO CLEAR CHANGE");
    assertThat(orca(0, "report", "failed")).startsWith("WORSE").contains("payment refused");
    assertThat(orca(0, "report", "diagnosed")).startsWith("FAILED").contains("Cause");
    assertThat(ResultJson.read(result("diagnosed")).report().findings()).isNotEmpty();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void comparesResults(Path release) throws IOException {
    unpack(release);

    assertThat(orca(99, "compare", "passed", "failed")).startsWith("WORSE");
    assertThat(orca(98, "compare", "passed", "diagnosed")).startsWith("NOT COMPARABLE");
    try (Stream<Path> baseline = Files.list(folder.resolve("baseline"))) {
      Path stored = baseline.filter(Files::isRegularFile).findAny().orElseThrow();
      assertThat(orca(0, "compare", stored.toString(), "passed")).startsWith("NO CLEAR CHANGE");
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void continuesBaselineAndHistory(Path release) throws IOException {
    unpack(release);
    RunReport passed = ResultJson.read(result("passed")).report();
    ResultFiles files =
        ResultFiles.in(folder.resolve("next")).against(Baseline.in(folder.resolve("baseline")));

    files.ended(passed);

    Conclusion run = files.conclusion(passed, Deliveries.NONE);
    BaselineResult baseline = run.baseline().orElseThrow();
    assertThat(run.exitCode()).isZero();
    assertThat(baseline.warnings()).isEmpty();
    assertThat(Files.readString(folder.resolve("next/history.html")))
        .contains(baseline.reference().orElseThrow().info().runId())
        .contains(ResultJson.read(result("failed")).report().info().runId());
  }

  /** The reader ignores unknown fields, so a renamed one would be lost without an error. */
  @ParameterizedTest
  @MethodSource("releases")
  void keepsEveryFieldAndFigure(Path release) throws IOException {
    unpack(release);

    for (String run : List.of("passed", "failed", "diagnosed")) {
      ObjectNode stored = (ObjectNode) JSON.readTree(result(run).toFile());
      stored.remove(List.of("answer", "reasons", "warnings")); // each release words them anew
      JsonNode read = JSON.readTree(ResultJson.text(ResultJson.readConclusion(result(run))));

      assertKept(run, stored, read);
    }
  }

  private static void assertKept(String path, JsonNode stored, JsonNode read) {
    assertThat(read.getNodeType()).as(path).isEqualTo(stored.getNodeType());
    if (stored.isObject()) {
      stored
          .fieldNames()
          .forEachRemaining(key -> assertKept(path + "/" + key, stored.path(key), read.path(key)));
    } else if (stored.isArray()) {
      for (int i = 0; i < stored.size(); i++) {
        assertKept(path + "/" + i, stored.path(i), read.path(i));
      }
    } else if (stored.isNumber()) {
      assertThat(read.doubleValue()).as(path).isEqualTo(stored.doubleValue());
    }
  }

  private Path result(String run) {
    return folder.resolve(run).resolve(ResultJson.NAME);
  }

  private String orca(int exitCode, String... arguments) {
    TestConsole console = new TestConsole().in(folder);
    assertThat(console.run(arguments)).as("%s%s", console.out(), console.err()).isEqualTo(exitCode);
    return console.out();
  }

  private void unpack(Path release) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(release);
        Stream<Path> entries = Files.walk(zip.getPath("/"))) {
      for (Path entry : entries.skip(1).toList()) {
        Files.copy(entry, folder.resolve("." + entry));
      }
    }
  }
}
