package io.orcastrike.report;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Recovery;
import io.orcastrike.core.Run;
import io.orcastrike.core.Script;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.core.loader.ClassPathLoader;
import io.orcastrike.fixtures.BrokenSink;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.CapacityResult;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.report.compare.SimulatedRun;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.spi.ResultSink;
import io.orcastrike.testkit.SampleReports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the API as an embedding application calls it. */
@Timeout(60)
@Tag("slow")
class EmbeddingTest {
  @TempDir Path folder;

  @Test
  void writesAllResultFilesAndLogsProgress() throws Exception {
    ResultFiles files = ResultFiles.under(folder);
    List<String> log = new CopyOnWriteArrayList<>();

    try (Run run =
        test(Duration.ofMillis(200)).results(files).sink(new ProgressLog(log::add)).start()) {
      run.await();

      assertThat(folder.resolve(run.id()).toFile().list())
          .containsExactlyInAnyOrder(
              "result.json", "report.html", "junit.xml", "summary.md", "journal-intervals");
      assertThat(files.written()).hasSize(4);
      assertThat(log.getFirst()).startsWith("run=" + run.id());
    }
  }

  @Test
  void writesFailuresOfOtherSinksIntoTheFiles() throws Exception {
    ResultFiles files = ResultFiles.in(folder);

    test(Duration.ofMillis(200))
        .results(files)
        .sink(
            new ProgressLog(
                _ -> {
                  throw new IllegalStateException("log is full");
                }))
        .start()
        .await();

    assertThat(List.of("result.json", "summary.md", "report.html"))
        .allSatisfy(
            name -> assertThat(folder.resolve(name)).content(UTF_8).contains("log is full"));
    assertThat(files.written()).hasSize(4);
  }

  @Test
  void writesOtherFilesWhenOneFails() throws Exception {
    Files.createDirectories(folder.resolve("report.html/occupied"));
    ResultFiles files = ResultFiles.in(folder);

    RunOutcome outcome = files.conclude(SampleReports.passed(), Deliveries.NONE);

    assertThat(files.written()).hasSize(3);
    assertThat(outcome.deliveries().warnings()).singleElement().asString().contains("report.html");
    assertThat(outcome.passed()).isTrue();
  }

  @Test
  void keepsForeignFilesInThePrivateFolder() throws Exception {
    Path notes = Files.writeString(PrivateFolder.makeIn(folder).resolve("notes"), "mine");

    test(Duration.ofMillis(200)).results(_ -> folder).start().await();

    assertThat(PrivateFolder.in(folder).toFile().list()).containsExactly("notes");
    assertThat(notes).hasContent("mine");
  }

  @Test
  void refusesToReplaceAForeignJournal() throws Exception {
    Path diary = Files.writeString(PrivateFolder.makeIn(folder).resolve("journal"), "Dear diary");

    assertThatThrownBy(test(Duration.ofMillis(200)).results(_ -> folder)::start)
        .hasMessageContaining("in the way");

    assertThat(diary).hasContent("Dear diary");
  }

  @Test
  void failsAndKeepsJournalWhenResultCannotBeWritten() throws Exception {
    Files.createDirectories(folder.resolve("result.json/occupied"));
    List<String> seenByOther = new CopyOnWriteArrayList<>();
    ResultSink other =
        new ResultSink() {
          @Override
          public String name() {
            return "other";
          }

          @Override
          public void concluded(RunOutcome outcome) {
            seenByOther.addAll(outcome.deliveries().failures());
          }
        };

    Run run = test(Duration.ofMillis(200)).sink(other).results(ResultFiles.in(folder)).start();
    RunReport report = run.await();

    assertThat(run.deliveries().outcome(report).exitCode()).isEqualTo(5);
    assertThat(run.deliveries().failures()).containsExactly("the result could not be saved");
    assertThat(PrivateFolder.in(folder).resolve(JournalFile.NAME)).isNotEmptyFile();
    assertThat(seenByOther).containsExactly("the result could not be saved");
    assertThat(List.of("summary.md", "junit.xml"))
        .allSatisfy(
            name ->
                assertThat(folder.resolve(name))
                    .content()
                    .contains("the result could not be saved"));
  }

  @Test
  void recoveryNeverReplacesTheLeadersResult() throws Exception {
    Recovery recovery = recoveryOfEndedRun();
    String saved = Files.readString(folder.resolve(ResultJson.NAME));

    assertThatIOException()
        .isThrownBy(recovery::report)
        .withMessageContaining("already has a result");

    assertThat(folder.resolve(ResultJson.NAME)).hasContent(saved);
  }

  @Test
  void recoversInAFolderWithTheResultOfAnEarlierRun() throws Exception {
    Recovery recovery = recoveryOfEndedRun();
    ResultJson.write(folder.resolve(ResultJson.NAME), SampleReports.passed());

    recovery.report();

    assertThat(PrivateFolder.in(folder)).doesNotExist();
    assertThat(ResultJson.read(folder.resolve(ResultJson.NAME)).report().verdict())
        .isEqualTo(Verdict.NOT_COMPLETED);
  }

  /** Leaves the folder as a leader does that dies right after it has saved its result. */
  private Recovery recoveryOfEndedRun() throws Exception {
    Path journal = PrivateFolder.in(folder).resolve(JournalFile.NAME);
    Path copy = folder.resolve("copy");
    LoadTest test =
        _ ->
            Plan.named("ended")
                .load("once", LoadProfile.iterations(1))
                .scenario("step", Script::step)
                .finalCheck("copies the journal", _ -> Files.copy(journal, copy))
                .build();
    ClassPathLoader loader = new ClassPathLoader(() -> test);
    Orca.test(loader, loader.name())
        .clock(new FreezeProofClock())
        .jvmWarmUp(JvmWarmUp.NONE)
        .results(ResultFiles.in(folder))
        .start()
        .await();
    PrivateFolder.makeIn(folder);
    Files.move(copy, journal);
    return Orca.recover(folder).results(ResultFiles.in(folder));
  }

  @Test
  void endsSearchAndKeepsJournalWhenTrialCannotBeWritten() throws Exception {
    Path trial = folder.resolve("trial-01");
    CapacityFinder.Listener obstacle =
        new CapacityFinder.Listener() {
          @Override
          public void starting(Orca.Builder run) {
            assertThat(trial.resolve("result.json/occupied").toFile().mkdirs()).isTrue();
          }
        };

    CapacityResult result =
        CapacityFinder.of(() -> test(Duration.ofHours(1)))
            .thresholds(List.of(Metric.errorRate().below(0.5)))
            .settle(Duration.ofMillis(100))
            .hold(Duration.ofSeconds(1))
            .folder(folder)
            .build()
            .find(obstacle);

    assertThat(result.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(result.warnings()).singleElement().asString().contains("trial-01");
    assertThat(PrivateFolder.in(trial).resolve(JournalFile.NAME)).isNotEmptyFile();
  }

  @Test
  void searchRejectsAStoreOfTheCaller() throws Exception {
    CapacityFinder finder =
        CapacityFinder.of(() -> test(Duration.ofHours(1)).results(ResultFiles.in(folder)))
            .thresholds(List.of(Metric.errorRate().below(0.5)))
            .build();

    assertThatThrownBy(finder::find).hasMessageContaining("remove results(...)");
  }

  @Test
  void searchReportsSinkThatFailedInATrial() throws Exception {
    CapacityFinder.Listener stopper =
        new CapacityFinder.Listener() {
          @Override
          public void started(Run run) {
            run.stop("one trial is enough");
          }
        };

    CapacityResult result =
        CapacityFinder.of(() -> test(Duration.ofHours(1)).sink(new BrokenSink()))
            .thresholds(List.of(Metric.errorRate().below(0.5)))
            .build()
            .find(stopper);

    assertThat(result.warnings()).singleElement().asString().contains("the chat is down");
  }

  @Test
  void noFileLooksGreenWhenRequiredSinkLostData() throws Exception {
    Deliveries lost = new Deliveries(List.of(), List.of("es is missing data"), List.of(), false);
    RunReport report = SampleReports.passed();

    ResultFiles.in(folder).conclude(report, lost);
    assertFilesShow("es is missing data");
    ResultFiles files =
        ResultFiles.in(folder).against(Baseline.in(folder.resolve("kept")).accepting());
    files.conclude(report, lost);
    Conclusion checked = files.conclusion(report, lost);

    assertFilesShow("es is missing data");
    assertThat(checked.exitCode()).isEqualTo(5);
    assertThat(checked.baseline().orElseThrow().storage())
        .isEqualTo(BaselineResult.Storage.INELIGIBLE);
    Path json = folder.resolve("result.json");
    assertThat(json).content().contains("\"exitCode\" : 5");
    assertThat(ResultJson.read(json).report().verdict()).isEqualTo(Verdict.PASSED);
    assertThat(ResultJson.readConclusion(json).deliveries()).isEqualTo(lost);
  }

  @Test
  void asksToSolveAFailedDeliveryEvenAfterAnInterruptedRun() {
    RunReport report = new SimulatedRun(1).verdict(Verdict.INTERRUPTED).report();

    assertThat(TextSummary.of(Conclusion.of(report, Deliveries.NONE.withResultUnsaved())).brief())
        .startsWith("INTERRUPTED")
        .contains("Solve the problem above, and run the test again.");
  }

  private void assertFilesShow(String failure) {
    assertThat(folder.resolve("junit.xml")).content(UTF_8).contains("errors=\"1\"");
    assertThat(List.of("summary.md", "junit.xml", "report.html"))
        .allSatisfy(
            name ->
                assertThat(folder.resolve(name)).content(UTF_8).contains("NOT COMPLETED", failure));
  }

  @Test
  void summarizesReportAsText() {
    assertThat(TextSummary.of(SampleReports.failed()).brief())
        .startsWith("FAILED")
        .contains("limit")
        .doesNotContain("\u001b", "Command");
  }

  @Test
  void summarizesComparisonAsText() {
    RunReport before = new SimulatedRun(1).report();
    RunReport after = new SimulatedRun(2).slower(2).report();
    TextSummary summary =
        TextSummary.of(before, after, RunComparer.runs(before, after, CompareSettings.DEFAULT));

    assertThat(summary.brief()).startsWith("WORSE").contains("\"browse\" rose");
    assertThat(summary.text()).endsWith(summary.brief()).contains("Before: run");
  }

  @Test
  void baselineRejectsSlowerRunUntilItIsAccepted() {
    Baseline baseline = Baseline.in(folder);
    for (int day = 1; day <= 3; day++) {
      assertThat(
              baseline
                  .check(new SimulatedRun(day).day(day).report())
                  .baseline()
                  .orElseThrow()
                  .storage())
          .isEqualTo(BaselineResult.Storage.STORED);
    }
    RunReport slower = new SimulatedRun(4).day(4).slower(3).report();

    assertThat(baseline.check(slower).baseline().orElseThrow().storage())
        .isEqualTo(BaselineResult.Storage.REJECTED);
    assertThat(baseline.readOnly().accepting().check(slower).passed()).isTrue();
    assertThat(baseline.check(slower).passed()).isFalse();
    assertThat(TextSummary.of(baseline.check(slower)).answer().firstLine()).startsWith("WORSE ");
    assertThat(baseline.accepting().check(slower).comparison().orElseThrow().accepted()).isTrue();

    assertThat(baseline.check(new SimulatedRun(5).day(5).slower(9).report()).passed()).isFalse();
    assertThat(baseline.check(new SimulatedRun(6).day(6).slower(3).report()).passed()).isTrue();
  }

  @Test
  void searchesCapacityUpToMaximumRate() throws Exception {
    CapacityResult result =
        CapacityFinder.of(() -> test(Duration.ofHours(1)).maxLag(Duration.ofSeconds(30)))
            .thresholds(List.of(Metric.errorRate().below(0.5)))
            .to(40)
            .settle(Duration.ofMillis(100))
            .hold(Duration.ofSeconds(1))
            .repeats(1)
            .build()
            .find();

    assertThat(result.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(result.capacity().trials())
        .extracting(Capacity.Trial::load)
        .containsExactly(20.0, 40.0);
    assertThat(result.capacity().low()).hasValue(40);
    assertThat(result.files()).isEmpty();
    assertThat(TextSummary.of(result).text())
        .containsSubsequence(
            "all requests together", "CAPACITY", "at least 40 arrivals a second", "2 times the 20");
    assertThat(ProgressLog.line(2, result.capacity().trials().getLast()))
        .startsWith("Trial 2 passed at 40 arrivals a second");
  }

  @Test
  void closingStopsRunAndWaitsForReport() throws Exception {
    Run run = test(Duration.ofHours(1)).start();

    run.close();

    assertThat(run.report().map(RunReport::verdict)).contains(Verdict.INTERRUPTED);
  }

  @Test
  void closingKeepsInterruptStatus() throws Exception {
    Run run = test(Duration.ofHours(1)).start();

    Thread.currentThread().interrupt();
    run.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(run.report()).isPresent();
  }

  private static Orca.Builder test(Duration length) {
    return new Script().load(arrivalRate(perSecond(20)).hold(length), _ -> {}).run();
  }
}
