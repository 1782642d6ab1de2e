package io.orcastrike.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.report.compare.SimulatedRun;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.report.internal.parameter.RunLoad;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A port that changes in every build starts no new series. */
class BaselinePortsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          port       | %s                                               | 8081  |
          port       | %s                                               | 8081  | http://localhost:%s
          PORT       | %s                                               | 40001 | http://docker:%s
          serverPort | %s                                               | 8081  | grpc://[::1]:%s
          DB_PORT    | %s                                               | 32768 |
          target     | http://127.0.0.1:%s                              | 8081  |
          target     | https://***@Shop.localhost:%s/api?a=$1           | 8081  |
          target     | http://[::1]:%s/                                 | 8081  |
          target     | http://[0:0:0:0:0:0:0:1]:%s                      | 8081  |
          target     | ::1:%s                                           | 8081  |
          target     | http://0.0.0.0:%s                                | 8081  |
          target     | localhost/127.0.0.1:%s                           | 8081  |
          target     | dns:///localhost:%s                              | 8081  |
          target     | http://172.17.0.1:%s                             | 32768 |
          target     | http://[fd00::2]:%s                              | 65534 |
          brokers    | docker:%1$s,PLAINTEXT://docker:%1$s              | 32768 |
          db         | jdbc:postgresql://localhost:%s/test?ssl=false    | 5432  |
          db         | jdbc:sqlserver://docker:%s;encrypt=false         | 49152 |
          db         | jdbc:oracle:thin:@host.docker.internal:%s:xe     | 49152 |
          """)
  void ignoresARandomPort(String name, String form, int port, String called) {
    assertThat(load(name, form, port + 1, called)).isEqualTo(load(name, form, port, called));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          target  | staging:%s                       | 8081  |
          target  | http://staging:%s                | 32766 |
          target  | http://[fd00::1]:%s              | 8081  |
          target  | http://notlocalhost:%s           | 8081  |
          target  | http://127.0.0.1.example:%s      | 8081  |
          target  | http://localhost:8080/items/%s   | 40000 |
          target  | http://shop%s:40000              | 1     |
          port    | %s                               | 8081  | http://staging:%s
          dbPort  | %s                               | 5432  |
          users   | %s                               | 40000 | http://localhost:%s
          export  | %s                               | 40000 |
          portion | %s                               | 40000 |
          ids     | 1:%s                             | 40000 |
          rows    | orders:%s                        | 70000 |
          """)
  void keepsOtherValuesApart(String name, String form, int number, String called) {
    assertThat(load(name, form, number + 1, called)).isNotEqualTo(load(name, form, number, called));
  }

  @Test
  void findsASlowBuildOnAnotherPort() throws IOException {
    check(baseline(), run(1).report());

    assertThat(check(baseline(), run(2).report()).exitCode()).isZero();
    assertThat(check(baseline(), run(3).slower(5).report()).comparison().orElseThrow().outcome())
        .isEqualTo(Comparison.Outcome.WORSE);
    assertThat(page()).contains("3 runs");
  }

  @Test
  void comparesTwoResultsAsTheSameSetup() {
    Comparison comparison =
        RunComparer.runs(run(1).report(), run(2).report(), CompareSettings.DEFAULT);

    assertThat(comparison.setUp()).isEmpty();
  }

  @Test
  void joinsTheRunsAndHistoriesThatPiledUpForEachPort() throws IOException {
    for (int day = 1; day <= 23; day++) {
      Path alone = folder.resolve("day" + day);
      RunReport report = run(day).report();
      Baseline.in(alone).check(report);
      ResultJson.write(folder.resolve("kept/shop--" + report.info().runId() + ".json"), report);
      moveRecords(alone, "port " + day);
    }

    Conclusion readOnly = check(baseline().readOnly(), run(24).report());
    assertThat(readOnly.comparison().orElseThrow().runsBefore()).isEqualTo(20);
    assertThat(page()).contains("23 runs");

    check(baseline(), run(24).report());
    assertThat(folder.resolve("kept").toFile().list((_, name) -> name.endsWith(".json")))
        .hasSize(20)
        .noneMatch(name -> name.startsWith("shop--004"));
    check(baseline(), run(25).report());
    assertThat(page()).contains("25 runs");
  }

  @Test
  void continuesTheHistoryOfAFixedPortWithItsFailedRuns() throws IOException {
    baseline().check(run(1).report());
    baseline().check(run(2).verdict(Verdict.FAILED).report());
    moveRecords(folder.resolve("kept"), "port 8080");
    baseline().check(run(3).parameter("users", "5").report());

    check(baseline(), run(4).report());

    assertThat(page()).contains("3 runs");
  }

  @Test
  void continuesTheHistoryWhenThePortIsNoLongerIgnoredByName() throws IOException {
    baseline().ignoring("target").check(run(1).report());

    check(baseline(), run(2).report());

    assertThat(page()).contains("2 runs");
  }

  @Test
  void takesNoHistoryThatAnotherLoadShares() throws IOException {
    baseline().ignoring("users").check(run(1).parameter("users", "5").report());
    baseline().ignoring("users").check(run(2).parameter("users", "9").report());

    check(baseline(), run(3).parameter("users", "5").report());

    assertThat(page()).contains("1 run ");
  }

  /** Moves a baseline's records to the one under test, with the digest of some other text. */
  private void moveRecords(Path from, String load) throws IOException {
    String ending = UUID.nameUUIDFromBytes(load.getBytes(UTF_8)).toString().substring(0, 8);
    Path to = Files.createDirectories(folder.resolve("kept/history/shop"));
    try (Stream<Path> records = Files.list(from.resolve("history/shop"))) {
      for (Path record : records.toList()) {
        String name = record.getFileName().toString();
        Files.move(record, to.resolve(name.replaceFirst("--\\w+", "--" + ending)));
      }
    }
  }

  private static RunLoad load(String name, String form, int number, String called) {
    RunReport report =
        new SimulatedRun(1).lasting(2, 2).parameter(name, form.formatted(number)).report();
    List<String> targets = called == null ? List.of() : List.of(called.formatted(number));
    return RunLoad.of(
        RunReportData.toBuilder(report)
            .info(RunInfoData.toBuilder(report.info()).targets(targets).build())
            .build(),
        Set.of());
  }

  private static SimulatedRun run(int day) {
    return new SimulatedRun(day)
        .day(day)
        .lasting(20, 2)
        .parameter("target", "http://127.0.0.1:" + (8080 + day));
  }

  private Baseline baseline() {
    return Baseline.in(folder.resolve("kept"));
  }

  private Conclusion check(Baseline baseline, RunReport report) {
    ResultFiles files = ResultFiles.in(folder.resolve("out")).against(baseline);
    files.conclude(report, Deliveries.NONE);
    return files.conclusion(report, Deliveries.NONE);
  }

  private String page() throws IOException {
    return Files.readString(folder.resolve("out/history.html"));
  }
}
