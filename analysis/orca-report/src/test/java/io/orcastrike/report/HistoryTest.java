package io.orcastrike.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.orcastrike.core.RandomCases;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.SimulatedRun;
import io.orcastrike.report.internal.answer.ConclusionAnswer;
import io.orcastrike.report.internal.answer.StyledAnswer.Part;
import io.orcastrike.report.internal.history.BaselinePath;
import io.orcastrike.report.internal.history.HistoryFolder;
import io.orcastrike.report.internal.history.Measure;
import io.orcastrike.report.internal.history.RunRecord;
import io.orcastrike.report.internal.history.RunRecord.Result;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The records that a baseline keeps of its runs, and the page that shows them. */
@Tag("slow")
class HistoryTest {
  private static final ObjectMapper JSON = new ObjectMapper();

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
  void neitherComparesNorStoresAnInvalidRun() {
    baseline().check(run(1).report());

    Conclusion invalid = baseline().check(run(2).slower(3).verdict(Verdict.INVALID).report());

    assertThat(invalid.baseline().orElseThrow())
        .returns(Optional.empty(), BaselineResult::outcome)
        .returns(Optional.empty(), BaselineResult::reference)
        .returns(BaselineResult.Storage.INELIGIBLE, BaselineResult::storage);
    assertThat(new ConclusionAnswer(invalid).answer().baseline())
        .contains(
            Part.of(
                "Baseline",
                List.of("This run was not stored or compared, because it is invalid.")));
  }

  @Test
  void recordsFiguresWithTheAllowancesOfTheComparison() throws IOException {
    baseline().check(run(1).report());
    Comparison comparison = baseline().check(run(2).errors(0.2).report()).comparison().get();

    List<RunRecord> runs = records();
    assertThat(runs.getFirst().measures()).isNotEmpty().allMatch(each -> each.allowed().isEmpty());
    assertThat(runs.getLast().result()).isEqualTo(Result.WORSE);
    assertThat(runs.getLast().reason()).contains("error rate of \"browse\" rose");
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
                      && change.allowed() == measure.allowed().orElseThrow());
    }
  }

  @Test
  void keepsLoadsApartUnlessTheParameterIsIgnored() throws IOException {
    baseline().check(run(1).report());
    baseline().check(run(2).parameter("build", "1").report());
    assertThat(records()).hasSize(1);

    baseline().ignoring("build").check(run(3).parameter("build", "2").report());
    assertThat(records()).hasSize(3);
  }

  @Test
  void removesTheOldestRecordsOfAnyLoad() throws IOException {
    Path records = Files.createDirectories(historyPath());
    for (int i = 0; i < 2_000; i++) {
      Files.createFile(records.resolve(String.format(Locale.ROOT, "%013d-old.json", i)));
    }

    history().add(RunRecord.of(Conclusion.of(run(1).report(), Deliveries.NONE), ""), _ -> {});

    assertThat(records.toFile().list()).hasSize(2_000).doesNotContain("0000000000000-old.json");
  }

  @Test
  void createsNoFolderForEachValueOfAParameter() {
    baseline().check(run(1).parameter("build", "1").report());
    baseline().check(run(2).parameter("build", "2").report());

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
    String ending = onlyFileIn(historyPath()).getFileName().toString().replaceFirst(".*--", "--");
    Files.writeString(historyPath().resolve("cut" + ending), "{\"runId\":");
    Files.writeString(historyPath().resolve("bare" + ending), "{}");

    assertThat(page()).contains("1 run ", "cannot be read", "cut--", "bare--");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /measures         | [null]
          /measures         | {}
          /schema           | null
          /schema           | "orca.result/3"
          /measures/0/kind  | null
          /measures/0/value | null
          /measures/0/value | 1.7e308
          /measures/0/allowed | "Infinity"
          /labels/test      | null
          /startedAt        | "+1000000000-01-01T00:00:00Z"
          """)
  void warnsOfADamagedRecord(String pointer, String value) throws IOException {
    baseline().check(run(1).report());
    Path record = onlyFileIn(historyPath());
    replace(record, JSON.readTree(record.toFile()), pointer, value);

    Conclusion result = writeFiles(baseline().readOnly(), run(1).report());

    assertThat(result.passed()).isTrue();
    assertThat(result.baseline().orElseThrow().warnings())
        .containsExactly(
            "history.html leaves out 1 record (damaged, or from another Orca version and not"
                + " comparable); delete "
                + record);
  }

  @Test
  void doesNotCompareWithARunOfAnEarlierSchema() throws IOException {
    baseline().check(run(1).report());
    Path stored = onlyFileIn(folder.resolve("kept"));
    replace(stored, JSON.readTree(stored.toFile()), "/schema", "\"orca.result/3\"");

    Conclusion result = baseline().check(run(2).report());

    assertThat(result.comparison()).isEmpty();
    assertThat(result.baseline().orElseThrow().storage())
        .isEqualTo(BaselineResult.Storage.REJECTED);
    assertThat(result.exitCode()).isEqualTo(98);
    assertThat(result.baseline().orElseThrow().warnings())
        .singleElement()
        .asString()
        .contains("before Orca's first release", "not comparable", stored.toString());
  }

  @Test
  void rejectsOnlyTheLoadWhoseRunsAreUnreadable() throws IOException {
    baseline().accepting().check(run(1).report());
    Path stored = onlyFileIn(folder.resolve("kept"));
    baseline().check(run(2).parameter("rate", "2").report());
    Files.writeString(stored, "{");

    for (Baseline each : List.of(baseline(), baseline().readOnly())) {
      Conclusion result = each.check(run(3).report());
      assertThat(result.exitCode()).isEqualTo(98);
      assertThat(TextSummary.of(result).brief()).contains("its baseline cannot be read");
    }
    baseline().check(run(4).parameter("rate", "3").verdict(Verdict.FAILED).report());
    assertThat(baseline().check(run(5).parameter("rate", "3").report()).passed())
        .as("the first good run of a new load")
        .isTrue();
    Conclusion accepted = baseline().accepting().check(run(6).report());
    assertThat(accepted.passed()).isTrue();
    assertThat(TextSummary.of(accepted).brief())
        .startsWith("ACCEPTED, with")
        .doesNotContain("NOT COMPARABLE", "its baseline cannot be read");
    assertThat(baseline().check(run(7).report()).comparison()).isPresent();
  }

  @Test
  void survivesANullAnywhereInAStoredFile() throws IOException {
    int stride = Math.ceilDiv(6, RandomCases.times(1)); // -Pmachine tries every place
    baseline().check(run(1).report());
    RunReport next = run(2).report();
    for (Path file : List.of(onlyFileIn(historyPath()), onlyFileIn(folder.resolve("kept")))) {
      JsonNode intact = JSON.readTree(file.toFile());
      List<String> pointers = pointers(intact, "");
      for (int i = 0; i < pointers.size(); i += stride) {
        String pointer = pointers.get(i);
        replace(file, intact, pointer, "null");
        assertThatNoException()
            .as("%s in %s", pointer, file)
            .isThrownBy(() -> writeFiles(baseline().readOnly(), next));
      }
      JSON.writeValue(file.toFile(), intact);
    }
  }

  /** Returns the places below a node; of an array, only the first element. */
  private static List<String> pointers(JsonNode node, String at) {
    List<String> names = new ArrayList<>(node.has(0) ? List.of("0") : List.of());
    node.fieldNames().forEachRemaining(names::add);
    List<String> all = new ArrayList<>();
    for (String name : names) {
      String step = JsonPointer.empty().appendProperty(name).toString();
      all.add(at + step);
      all.addAll(pointers(node.at(step), at + step));
    }
    return all;
  }

  private static void replace(Path file, JsonNode intact, String pointer, String value)
      throws IOException {
    JsonNode copy = intact.deepCopy();
    JsonPointer place = JsonPointer.compile(pointer);
    if (copy.at(place.head()) instanceof ArrayNode array) {
      array.set(0, JSON.readTree(value));
    } else {
      ((ObjectNode) copy.at(place.head()))
          .set(place.last().getMatchingProperty(), JSON.readTree(value));
    }
    JSON.writeValue(file.toFile(), copy);
  }

  private static Path onlyFileIn(Path place) throws IOException {
    try (Stream<Path> files = Files.list(place)) {
      List<Path> all = files.filter(Files::isRegularFile).toList();
      assertThat(all).hasSize(1);
      return all.getFirst();
    }
  }

  @Test
  void keepsARunWithoutLoadInTheSameHistory() throws IOException {
    RunReport withLoad = run(1).report();
    RunReport without = RunReportData.toBuilder(withLoad).workloadTotals(Map.of()).build();

    assertThat(withLoad.workloads()).isNotEmpty();
    baseline().check(without);
    assertThat(records()).hasSize(1);
  }

  @Test
  void saysSoIfThereAreNoRuns() throws IOException {
    assertThat(page()).contains("no run of this plan, load and parameters");
  }

  @Test
  void warnsIfThePageCannotBeWritten() throws IOException {
    Files.createDirectories(folder.resolve("history.html/occupied"));

    Conclusion result = writeFiles(baseline(), run(1).report());

    assertThat(result.passed()).isTrue();
    assertThat(result.baseline().orElseThrow().warnings())
        .singleElement()
        .asString()
        .contains("cannot write history.html");
    assertThat(folder.resolve("summary.md")).exists();
  }

  private Conclusion writeFiles(Baseline baseline, RunReport report) throws IOException {
    ResultFiles files = ResultFiles.in(folder).against(baseline);
    files.conclude(report, Deliveries.NONE);
    return files.conclusion(report, Deliveries.NONE);
  }

  private static SimulatedRun run(int day) {
    return new SimulatedRun(day).day(day).lasting(20, 2);
  }

  private Baseline baseline() {
    return Baseline.in(folder.resolve("kept"));
  }

  private HistoryFolder history() {
    return new HistoryFolder(BaselinePath.of(folder.resolve("kept")), run(1).report(), Set.of());
  }

  private Path historyPath() {
    return folder.resolve("kept/history/shop");
  }

  private List<RunRecord> records() throws IOException {
    return history().read(_ -> {});
  }

  private String page() throws IOException {
    writeFiles(baseline().readOnly(), run(1).report());
    return Files.readString(folder.resolve("history.html"));
  }
}
