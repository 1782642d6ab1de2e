package io.orcastrike.report.compare;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.meanOf;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.p99;
import static io.orcastrike.api.Metric.percentileOf;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.report.compare.Comparisons.changed;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
@Tag("slow")
class LimitedTimesTest {
  private static final Threshold FIRST_TOKEN = p95().step("chat > TTFT").below(ofSeconds(2));

  private int runs;

  @Test
  void isWorseIfTheFirstTokenComesLater(@TempDir Path folder) throws Exception {
    RunReport old = firstToken(FIRST_TOKEN, _ -> 200);
    RunReport slow = firstToken(FIRST_TOKEN, _ -> 1_000);
    Baseline.in(folder).check(old);

    assertThat(TextSummary.of(old, slow, compare(old, slow)).brief())
        .startsWith("WORSE")
        .containsIgnoringWhitespaces("but p95 of \"chat > TTFT\" rose from 200 ms to 1 s");
    assertThat(Baseline.in(folder).check(slow).exitCode()).isEqualTo(99);
  }

  @Test
  void seesNoChangeInAPhaseOfTheSameBuild() throws Exception {
    Comparison comparison =
        compare(
            firstToken(FIRST_TOKEN, number -> 160 + number % 80),
            firstToken(FIRST_TOKEN, number -> 170 + number % 90));

    assertThat(comparison.outcome()).isEqualTo(Outcome.NOISE);
  }

  @Test
  void comparesAPhaseFromTheRunThatAddsItsThreshold() throws Exception {
    RunReport old = firstToken(p95().below(ofSeconds(2)), _ -> 200);

    assertThat(compare(old, firstToken(FIRST_TOKEN, _ -> 1_000)).outcome())
        .isEqualTo(Outcome.WORSE);
  }

  @Test
  void leavesOutAPhaseThatNoThresholdNames() throws Exception {
    Threshold limit = p95().eachRequest().below(ofSeconds(2));

    assertThat(compare(firstToken(limit, _ -> 200), firstToken(limit, _ -> 1_000)).outcome())
        .isEqualTo(Outcome.NOISE);
  }

  @Test
  void comparesThePercentileThatAThresholdNames() throws Exception {
    Threshold limit = p99().step("chat > TTFT").below(ofSeconds(2));
    RunReport stalling = firstToken(limit, number -> number % 25 == 0 ? 1_500 : 200);

    assertThat(changed(compare(firstToken(limit, _ -> 200), stalling)))
        .containsExactly("p99 of \"chat > TTFT\" rose from 200 ms to 1.5 s");
  }

  @ParameterizedTest
  @CsvSource({
    "delay ms, 20, 200, 50000, WORSE",
    "delay ms, 200, 20, 250, BETTER",
    "delay ms, 1, 4, 50, NOISE",
    "delay ms, 0, 0, 50, NOISE",
    "delay ms, 0, 40, 50, WORSE",
    "delay in seconds, 0.2, 1, 2, WORSE",
    "delay in microseconds, 300, 900, 250000, NOISE"
  })
  void comparesACustomTiming(String name, double was, double is, double limit, Outcome outcome)
      throws Exception {
    Threshold threshold = percentileOf(name, 99).below(limit);
    RunReport before = run(threshold, it -> it.record(name, was));
    RunReport after = run(threshold, it -> it.record(name, is));

    Comparison comparison = compare(before, after);

    assertThat(comparison.outcome()).isEqualTo(outcome);
    assertThat(changed(comparison)).allMatch(it -> it.startsWith("p95 of \"" + name + "\""));
  }

  @Test
  void showsAWorseCustomTimingInEveryFile(@TempDir Path folder) throws Exception {
    Threshold limit = percentileOf("delay ms", 99).below(250);
    Baseline baseline = Baseline.in(folder.resolve("kept"));
    baseline.check(run(limit, it -> it.record("delay ms", 20)));

    ResultFiles.in(folder)
        .against(baseline)
        .conclude(run(limit, it -> it.record("delay ms", 200)), Deliveries.NONE);

    assertThat(ResultJson.read(folder.resolve("result.json")).exitCode()).isEqualTo(99);
    for (String name : List.of("report.html", "history.html", "summary.md", "junit.xml")) {
      assertThat(folder.resolve(name)).content().contains("delay ms", "rose from 20.0 to 200");
    }
  }

  @Test
  void toleratesOneHiccupInACustomTiming() throws Exception {
    Threshold limit = percentileOf("delay ms", 99).below(250);
    RunReport steady = run(limit, it -> it.record("delay ms", 20));
    RunReport hiccup = run(limit, it -> it.record("delay ms", it.number() / 20 == 7 ? 80 : 20));

    assertThat(compare(steady, hiccup).outcome()).isEqualTo(Outcome.NOISE);
  }

  @Test
  void leavesOutACustomValueOfWhichMoreIsBetter() throws Exception {
    Threshold limit = meanOf("tokens per second").above(10);
    RunReport before = run(limit, it -> it.record("tokens per second", 20));
    RunReport after = run(limit, it -> it.record("tokens per second", 200));

    assertThat(compare(before, after).outcome()).isEqualTo(Outcome.NOISE);
  }

  private static Comparison compare(RunReport before, RunReport after) {
    return RunComparer.runs(before, after, CompareSettings.DEFAULT);
  }

  private RunReport firstToken(Threshold limit, LongUnaryOperator millis) throws Exception {
    return run(
        limit, it -> it.recordPhase("chat", "TTFT", ofMillis(millis.applyAsLong(it.number()))));
  }

  private RunReport run(Threshold limit, Consumer<Iteration> recording) throws Exception {
    SimulatedRun run = new SimulatedRun();
    Plan plan =
        Plan.named("chat")
            .load("users", arrivalRate(perSecond(20)).hold(ofSeconds(20)))
            .scenario(
                "ask",
                it -> {
                  it.step("chat", () -> run.sleep(40));
                  recording.accept(it);
                })
            .threshold(limit)
            .build();
    RunReport report = run.run(plan, 1);
    return RunReportData.toBuilder(report)
        .info(RunInfoData.toBuilder(report.info()).runId("run-" + ++runs).build())
        .build();
  }
}
