package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.SimulatedRun;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A baseline of format 9 holds passwords in clear, and their digest names its history. */
class BaselinePasswordsTest {
  @TempDir Path folder;

  @Test
  void continuesSeriesAndHistoryWithoutRepeatingThePassword() throws IOException {
    Path kept = folder.resolve("kept");
    Baseline.in(kept).check(run(1).parameter("password", "Tr0ub4dor").report());
    for (Path file : filesIn(kept)) {
      String old = Files.readString(file).replace(ResultJson.schema(), "orca.result/9");
      Files.delete(file);
      String name = file.getFileName().toString().replaceFirst("--\\w{8}\\.", "--0123abcd.");
      Files.writeString(file.resolveSibling(name), old);
    }
    RunReport report = run(2).parameter("password", "***").slower(5).report();
    ResultFiles files = ResultFiles.in(folder.resolve("out")).against(Baseline.in(kept));

    assertThat(files.conclude(report, Deliveries.NONE).exitCode()).isEqualTo(99);

    assertThat(folder.resolve("out/history.html")).content().contains("2 runs");
    assertThat(filesIn(folder.resolve("out")))
        .allSatisfy(file -> assertThat(file).content().doesNotContain("Tr0ub4dor"));
  }

  @Test
  void continuesWhenAPasswordIsNoLongerAParameter() {
    Baseline.in(folder).check(run(1).parameter("api-key", "***").report());

    Conclusion run = Baseline.in(folder).check(run(2).report());

    assertThat(run.comparison().orElseThrow().setUp()).isEmpty();
  }

  private static SimulatedRun run(int day) {
    return new SimulatedRun(day).day(day).lasting(20, 2);
  }

  private static List<Path> filesIn(Path place) throws IOException {
    try (Stream<Path> files = Files.walk(place)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}
