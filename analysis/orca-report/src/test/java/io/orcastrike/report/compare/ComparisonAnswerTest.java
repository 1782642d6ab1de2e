package io.orcastrike.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Selector;
import io.orcastrike.report.ResultFormats;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Profile;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.ProfileData;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the answer of a comparison, which the terminal, the comment and the page share. */
class ComparisonAnswerTest {
  private static final String LOAD = "300 users for 10 minutes";

  @Test
  void opensWithTheNewVerdictAndTheLargestChange() {
    RunReport before = run(new SimulatedRun(1).steps(4).slower(5).verdict(Verdict.FAILED), LOAD);
    RunReport after = run(new SimulatedRun(2).steps(4), LOAD);
    String largest = Comparisons.changed(compare(before, after)).getFirst();

    assertThat(largest).startsWith("p95 of \"step");
    for (String output : outputs(before, after)) {
      assertThat(output)
          .containsSubsequence("BETTER", "now passes", largest, LOAD)
          .doesNotContain("allowed", "Cause");
    }
  }

  @Test
  void comparesOnlyEachP95IfNothingChanged() {
    RunReport run = run(new SimulatedRun(1).steps(1), LOAD);

    for (String output : outputs(run, run)) {
      assertThat(output)
          .contains("NO CLEAR CHANGE", "p95")
          .doesNotContain("median of", "throughput");
    }
  }

  @Test
  void isNotGreenWhileTheRunStillFails() {
    RunReport before = run(new SimulatedRun(1).slower(2).verdict(Verdict.FAILED), LOAD);
    RunReport after = run(new SimulatedRun(2).verdict(Verdict.FAILED), LOAD);

    assertThat(SummaryMarkdown.text(before, after, compare(before, after)))
        .startsWith("## ❌ BETTER: shop still fails");
  }

  @Test
  void namesBothLoadsIfTheyDiffer() {
    RunReport before = run(new SimulatedRun(1), "100 users for 10 minutes");

    assertThat(outputs(before, run(new SimulatedRun(2), LOAD)))
        .allSatisfy(output -> assertThat(output).containsSubsequence(LOAD, "before: 100 users"));
  }

  @Test
  void suggestsAProbeIfTheTargetIsSlower() {
    assertThat(outputs(run(new SimulatedRun(1), LOAD), run(new SimulatedRun(2).slower(2), LOAD)))
        .allMatch(output -> output.contains("with a JVM probe"));
  }

  @Test
  void quotesTheFindingOfARunThatIsSlower() {
    TargetMetric threads = new TargetMetric("shop", "threads", TargetMetric.Kind.WAITING, "");
    Finding finding =
        FindingData.builder("26 threads were sleeping in Stock.find", threads, 1).build();
    RunReport after =
        RunReportData.toBuilder(run(new SimulatedRun(2).slower(2), LOAD))
            .findings(List.of(finding))
            .build();

    assertThat(outputs(run(new SimulatedRun(1), LOAD), after))
        .allMatch(output -> output.contains("26 threads were sleeping"));
    assertThat(outputs(after, after)).noneMatch(output -> output.contains("26 threads"));
  }

  @Test
  void pointsToTheFlameGraphOfARunThatIsSlower() {
    Profile.Frame frame = new Profile.Frame("Stock", "find", 7, true);
    List<Profile.Stack> stacks = List.of(new Profile.Stack(List.of(frame), "sleeping", 0, 26));
    Profile profile = new ProfileData("shop", 0, 2, 0, Duration.ZERO, List.of(), stacks);
    RunReport before = run(new SimulatedRun(1), LOAD);
    RunReport slower = run(new SimulatedRun(2).slower(2), LOAD);
    RunReport profiled = RunReportData.toBuilder(slower).profiles(List.of(profile)).build();
    String advice = "Open the flame graph";

    assertThat(outputs(before, profiled)).allMatch(output -> output.contains(advice));
    assertThat(outputs(before, slower)).noneMatch(output -> output.contains(advice));
    assertThat(outputs(profiled, profiled)).noneMatch(output -> output.contains(advice));
  }

  @Test
  void suggestsARepeatOnlyForARunThatPassed() {
    RunReport before = run(new SimulatedRun(1), LOAD);
    RunReport passed = run(new SimulatedRun(2).errors(0.05), LOAD);
    RunReport failed = run(new SimulatedRun(2).errors(0.05).verdict(Verdict.FAILED), LOAD);

    assertThat(outputs(before, passed)).allMatch(output -> output.contains("stays worse"));
    assertThat(outputs(before, failed)).noneMatch(output -> output.contains("stays worse"));
  }

  @Test
  void warnsOfALargeRiseThatNoisyEarlierRunsCannotRuleOut() {
    List<RunReport> noisy =
        Stream.of(1, 4, 16)
            .map(factor -> run(new SimulatedRun(factor).spread(0).slower(factor), LOAD))
            .toList();
    RunReport after = run(new SimulatedRun(2).spread(0).slower(6), LOAD);
    Comparison comparison = RunComparer.runs(noisy, List.of(after), CompareSettings.DEFAULT);

    for (String output : outputs(RunComparer.median(noisy), after, comparison)) {
      assertThat(output)
          .contains("NO CLEAR CHANGE", "3 earlier runs", "more runs")
          .containsPattern("rose from 80\\.\\d ms to 12\\d ms \\(allowed: 16\\d ms");
    }
  }

  @Test
  void showsTheRequestsOfTheLaterRun() {
    RunReport run = run(new SimulatedRun(1).steps(2), LOAD);

    assertThat(outputs(run, run, higherThroughput(Subjects.requests("browse"))))
        .allSatisfy(
            output -> assertThat(output).containsSubsequence("58.1/s", "step 0", "requests/s"));
  }

  private static Comparison higherThroughput(Selector key) {
    return Comparisons.of(
        List.of(
            new ChangeData(
                key,
                Comparison.Change.Kind.THROUGHPUT,
                "throughput",
                28.3,
                58.05,
                20,
                Comparison.Outcome.BETTER)));
  }

  private static List<String> outputs(RunReport before, RunReport after) {
    return outputs(before, after, compare(before, after));
  }

  private static List<String> outputs(RunReport before, RunReport after, Comparison comparison) {
    String page = ResultFormats.html(before, after, comparison);
    return Stream.of(
            TextSummary.of(before, after, comparison).unicode(true).brief(),
            ResultFormats.markdown(before, after, comparison).split("<details>", -1)[0],
            page.substring(page.indexOf("id=\"verdict\""), page.indexOf("</header>"))
                .replace("&quot;", "\""))
        .map(output -> output.replaceAll("\\s+", " "))
        .toList();
  }

  private static Comparison compare(RunReport before, RunReport after) {
    return RunComparer.runs(before, after, CompareSettings.DEFAULT);
  }

  private static RunReport run(SimulatedRun run, String load) {
    RunReport report = run.report();
    return RunReportData.toBuilder(report)
        .info(RunInfoData.toBuilder(report.info()).load(List.of(load)).build())
        .build();
  }
}
