package io.orcastrike.report.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.report.CapacityFinder;
import io.orcastrike.report.Gallery;
import io.orcastrike.report.ProgressLog;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.file.SummaryMarkdown;
import io.orcastrike.report.html.ReportPage;
import io.orcastrike.report.internal.capacity.TrialDataBuilder;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.testkit.SampleReports;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.DoubleFunction;
import org.junit.jupiter.api.Test;

class SearchGalleryTest {
  private static final RunReport RUN =
      RunReportData.toBuilder(SampleReports.passed())
          .info(
              RunInfoData.toBuilder(SampleReports.passed().info())
                  .targets(List.of("https://bank.example"))
                  .build())
          .thresholds(List.of(limit("p95(each request) < 1 s"), limit("errorRate < 1%")))
          .build();

  @Test
  void found() throws Exception {
    Gallery.assertIs("search-found", TextSummary.of(search(20, SearchGalleryTest::upTo80)));
  }

  @Test
  void unfinished() throws Exception {
    Gallery.assertIs("search-unfinished", TextSummary.of(search(3, SearchGalleryTest::upTo80)));
  }

  @Test
  void neverFailed() throws Exception {
    Gallery.assertIs(
        "search-never-failed", TextSummary.of(search(20, users -> passed(users).build())));
  }

  @Test
  void neverPassed() throws Exception {
    Gallery.assertIs(
        "search-never-passed", TextSummary.of(search(20, users -> slow(users).build())));
  }

  @Test
  void mixed() throws Exception {
    Set<Double> seen = new HashSet<>();
    CapacityFinder.Result found =
        search(200, users -> (seen.add(users) ? slow(users) : passed(users)).build());
    Gallery.assertIs("search-mixed", TextSummary.of(found));
    assertThat(SummaryMarkdown.text(found.search(), found.best(), found.failed()))
        .startsWith("## ⚠️ MIXED");
  }

  @Test
  void listsThresholdsInWords() {
    assertThat(TextSummary.of(search(20, SearchGalleryTest::upTo80)).text().lines())
        .containsSequence("thresholds", "  p95 of each request: limit 1 s");
  }

  @Test
  void drawsTheLimit() {
    CapacitySearchResult found = search(20, SearchGalleryTest::upTo80).search();
    assertThat(ReportPage.of(RUN).capacity(found, Optional.empty()).html())
        .contains(">p95 of each request: limit 1 s<");
  }

  @Test
  void outOfReach() throws Exception {
    DoubleFunction<Trial> target =
        users ->
            users < 80
                ? passed(users).build()
                : passed(users).outcome(Outcome.INVALID).reason("drone-1 was short of CPU").build();
    Gallery.assertIs("search-out-of-reach", TextSummary.of(search(20, target)));
  }

  @Test
  void showsTheFigureThatFailedBesideEachTrial() {
    assertThat(TextSummary.of(search(20, SearchGalleryTest::upTo80)).text())
        .containsPattern("FAILED +100 .* 636 +p95 of \"log in\" was 1.72 s, limit 1 s");
    assertThat(ProgressLog.line(3, upTo80(100)))
        .isEqualTo("Trial 3 failed at 100 users: p95 of \"log in\" was 1.72 s, limit 1 s");
  }

  @Test
  void opensMarkdownWithTheCapacity() {
    CapacityFinder.Result found = search(20, SearchGalleryTest::upTo80);
    assertThat(
            SummaryMarkdown.text(found.search(), found.best(), found.failed())
                .lines()
                .findFirst()
                .orElseThrow())
        .containsSubsequence("FOUND", "handles 71 users", "but not 100");
  }

  @Test
  void warnsOfDisturbedTrialsThatDecided() {
    CapacityFinder.Result found =
        search(
            20,
            users ->
                (users < 80 ? passed(users) : slow(users))
                    .disturbances(List.of("it was busy"))
                    .build());
    RunReport best =
        RunReportData.toBuilder(RUN)
            .faults(List.of(new Fault.Message(Notice.Kind.DEFAULT_THRESHOLD, "it slowed down")))
            .build();

    assertThat(TextSummary.of(found).brief())
        .contains("Warning  At 100 users, it was busy")
        .containsOnlyOnce("busy");
    var warned =
        new CapacityFinder.Result(
            found.search(),
            Verdict.PASSED,
            Optional.of(best),
            Optional.empty(),
            List.of(),
            List.of());
    assertThat(
            List.of(
                TextSummary.of(warned).brief(),
                SummaryMarkdown.text(found.search(), Optional.of(best), Optional.empty()),
                ReportPage.of(best)
                    .capacity(found.search(), Optional.empty())
                    .html()
                    .split("</dl>", 2)[0]))
        .allSatisfy(
            text ->
                assertThat(text)
                    .containsOnlyOnce("it was busy")
                    .containsOnlyOnce("it slowed down"));
  }

  @Test
  void advisesFixingTheRunThatEndedIt() {
    assertThat(
            SummaryMarkdown.text(
                search(3, SearchGalleryTest::upTo80).search(),
                Optional.empty(),
                Optional.of(new EarlyEnd(RUN, Verdict.NOT_COMPLETED, Optional.empty()))))
        .contains("Fix what ended the search");
  }

  private static CapacityFinder.Result search(int maxTrials, DoubleFunction<Trial> target) {
    CapacitySearch search = new CapacitySearch(LoadUnit.USERS, 25, 1, 400, 0.5, 3, maxTrials);
    List<Trial> trials = new ArrayList<>();
    while (search.next(trials).isPresent()) {
      trials.add(target.apply(search.next(trials).getAsDouble()));
    }
    return new CapacityFinder.Result(
        Capacities.result(search, search.conclude(List.of(), trials)),
        Verdict.UNKNOWN,
        Optional.of(RUN),
        Optional.empty(),
        List.of(),
        List.of());
  }

  private static Trial upTo80(double users) {
    return users < 80
        ? passed(users).build()
        : slow(users)
            .diagnosis(
                List.of("38 threads were using the CPU in BCrypt.key\nwhile p95 was above 1 s"))
            .build();
  }

  private static TrialDataBuilder slow(double users) {
    return passed(users)
        .outcome(Outcome.FAILED)
        .reason("responses were too slow")
        .breaches(List.of("p95 of \"log in\" was 1.72 s, limit 1 s"));
  }

  private static TrialDataBuilder passed(double users) {
    return TrialDataBuilder.builder()
        .load(users)
        .unit(LoadUnit.USERS)
        .achieved(OptionalDouble.of(users * 0.4))
        .p95Micros(OptionalLong.of(636_000))
        .outcome(Outcome.PASSED)
        .reason("")
        .runId("run");
  }

  private static ThresholdResult limit(String rule) {
    return ThresholdResultData.builder(
            Threshold.parse(rule), ThresholdResult.Origin.PLAN, ThresholdResult.State.PASSED)
        .build();
  }
}
