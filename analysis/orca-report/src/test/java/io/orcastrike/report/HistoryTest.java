package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.SimulatedRun;
import io.orcastrike.report.internal.history.HistoryFolder;
import io.orcastrike.report.internal.history.Measure;
import io.orcastrike.report.internal.history.RunRecord;
import io.orcastrike.report.internal.history.RunRecord.Result;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The records that a baseline keeps of its runs, and the page that shows them. */
class HistoryTest {
  @TempDir Path folder;

  @Test
  void recordsFailedRunsButNotReadOnlyOnes() throws IOException {
    baseline().check(run(1).report());
    baseline().check(run(2).verdict(Verdict.FAILED).report());
    baseline().readOnly().check(run(3).report());
    baseline().check(run(4).verdict(Verdict.INVALID).report());
    baseline().accepting().check(run(5).verdict(Verdict.FAILED).report());
    baseline().accepting().check(run(6).errors(0.2).report());

    assertThat(records())
        .map(RunRecord::result)
        .containsExactly(
            Result.PASSED, Result.FAILED, Result.NOT_JUDGED, Result.FAILED, Result.ACCEPTED);
  }

  @Test
  void recordsFiguresWithTheLevelsOfTheComparison() throws IOException {
    baseline().check(run(1).report());
    Comparison comparison = baseline().check(run(2).errors(0.2).report()).comparison().get();

    List<RunRecord> runs = records();
    assertThat(runs.getFirst().measures()).isNotEmpty().allMatch(each -> each.level().isEmpty());
    assertThat(runs.getLast().result()).isEqualTo(Result.WORSE);
    assertThat(runs.getLast().reason()).isEqualTo(comparison.reasons().getFirst());
    List<Measure> measures = runs.getLast().measures();
    assertThat(measures)
        .filteredOn(each -> each.kind() == Measure.Kind.ERRORS)
        .first()
        .satisfies(each -> assertThat(each.value()).isCloseTo(0.2, withinPercentage(30)));
    for (Measure measure : measures) {
      assertThat(comparison.changes())
          .as("%s", measure)
          .anyMatch(
              change ->
                  change.after() == measure.value()
                      && change.before() == measure.level().orElseThrow());
    }
  }

  @Test
  void keepsLoadsApartUnlessTheParameterIsIgnored() throws IOException {
    baseline().check(run(1).report());
    baseline().check(run(2).parameter("port", "1").report());
    assertThat(records()).hasSize(1);

    baseline().ignoring("port").check(run(3).parameter("port", "2").report());
    assertThat(records()).hasSize(2);
  }

  @Test
  void removesTheOldestRecordsOfAnyLoad() throws IOException {
    Path records = Files.createDirectories(history().path());
    for (int i = 0; i < 2_000; i++) {
      Files.createFile(records.resolve(String.format(Locale.ROOT, "%013d-old.json", i)));
    }

    history().add(RunRecord.of(run(1).report(), Optional.empty(), false), warning -> {});

    assertThat(records.toFile().list()).hasSize(2_000).doesNotContain("0000000000000-old.json");
  }

  @Test
  void createsNoFolderForEachValueOfAParameter() {
    baseline().check(run(1).parameter("port", "1").report());
    baseline().check(run(2).parameter("port", "2").report());

    assertThat(folder.resolve("kept/history").toFile().list()).containsExactly("shop");
  }

  @Test
  void showsTagsAndMarksThoseThatRarelyChange() throws IOException {
    for (int day = 1; day <= 4; day++) {
      RunReport report = run(day).report();
      Map<String, String> tags = Map.of("commit", "c" + day, "release", day < 3 ? "1" : "<b>2");
      baseline()
          .check(
              RunReportData.toBuilder(report)
                  .info(RunInfoData.toBuilder(report.info()).tags(tags).build())
                  .build());
    }

    assertThat(page())
        .contains("4 runs", ">c1<", ">c4<", "#3: tag release is now &lt;b&gt;2")
        .doesNotContain("commit is now", "<b>", "<script", "NaN");
  }

  @Test
  void namesRecordsThatCannotBeRead() throws IOException {
    baseline().check(run(1).report());
    Files.writeString(history().path().resolve("cut" + history().suffix()), "{\"runId\":");
    Files.writeString(history().path().resolve("bare" + history().suffix()), "{}");

    assertThat(page()).contains("1 run ", "cannot be read", "cut--", "bare--");
  }

  @Test
  void saysSoIfThereAreNoRuns() throws IOException {
    assertThat(page()).contains("no run of this plan and load");
  }

  @Test
  void warnsIfThePageCannotBeWritten() throws IOException {
    Files.createDirectories(folder.resolve("history.html/occupied"));

    Baseline.Result result = baseline().check(run(1).report(), folder);

    assertThat(result.passed()).isTrue();
    assertThat(result.warnings()).singleElement().asString().contains("cannot write history.html");
    assertThat(folder.resolve("summary.md")).exists();
  }

  private static SimulatedRun run(int day) {
    return new SimulatedRun(day).day(day).lasting(20, 2);
  }

  private Baseline baseline() {
    return Baseline.in(folder.resolve("kept"));
  }

  private HistoryFolder history() {
    return HistoryFolder.of(folder.resolve("kept"), run(1).report(), Set.of());
  }

  private List<RunRecord> records() throws IOException {
    return history().read(file -> {});
  }

  private String page() throws IOException {
    baseline().readOnly().check(run(1).report(), folder);
    return Files.readString(folder.resolve("history.html"));
  }
}
