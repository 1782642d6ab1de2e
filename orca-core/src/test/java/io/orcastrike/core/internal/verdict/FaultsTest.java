package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.p99;
import static io.orcastrike.core.internal.metrics.SeriesKey.Kind.GROUP;
import static io.orcastrike.core.internal.metrics.SeriesKey.Kind.REQUEST;
import static io.orcastrike.core.internal.verdict.ScriptedRun.notices;
import static io.orcastrike.result.IterationOutcome.FAILED;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.ReportedFault;
import org.junit.jupiter.api.Test;

/** Each fault is reported once, by its cause, however many thresholds it broke. */
class FaultsTest {
  @Test
  void tellsAFailingRequestOnce() {
    RunReport report =
        ScriptedRun.of(errorRate().below(0.01), p95().step("pay").below(ofMillis(500)))
            .second(
                s ->
                    s.iterations(13, 15, 5)
                        .requests("home", 166, 0, 1)
                        .requests("pay", 0, 15, 1)
                        .error("pay", 500, 15))
            .report();

    assertThat(report.thresholds())
        .hasSize(2)
        .noneMatch(each -> each.state() == ThresholdResult.State.PASSED);
    assertThat(notices(report))
        .singleElement()
        .hasToString(
            "the share of failed requests was 8.29%, limit 1%, all through the run: \"pay\" failed"
                + " 15 of 15 times with status 500");
    assertThat(report.warnings()).noneMatch(each -> each.contains("pay"));
  }

  @Test
  void tellsAFailingGroupByTheRequestInsideItAndNotByARareErrorOfItsOwn() {
    ScriptedRun run =
        ScriptedRun.of(errorRate().step("checkout").below(0.01))
            .second(
                s ->
                    s.iterations(0, 16, 5)
                        .series(ScriptedRun.key(GROUP, "", "checkout", FAILED), 16, 2)
                        .series(ScriptedRun.key(REQUEST, "checkout", "pay", FAILED), 15, 1)
                        .error("pay", 500, 15)
                        .error("checkout", 1));

    assertThat(run.notices())
        .containsExactly(
            "the share of failed requests of \"checkout\" was 100%, limit 1%, all through the run:"
                + " \"pay\" failed 15 of 15 times with status 500");
  }

  @Test
  void joinsRequestsWithTheSameCauseAndSeparatesOthers() {
    ScriptedRun run =
        ScriptedRun.of()
            .second(
                s ->
                    s.iterations(100, 0, 5)
                        .requests("home", 10, 90, 1)
                        .requests("search", 0, 20, 1)
                        .requests("cart", 50, 50, 1)
                        .requests("pay", 0, 15, 1)
                        .error("home", 503, 90)
                        .error("search", 503, 20)
                        .error("cart", 503, 50)
                        .error("pay", 15));

    assertThat(notices(run.report()))
        .extracting(ReportedFault::text)
        .containsExactly(
            "the share of failed requests of scenario \"a\" was 74%, limit 5% by default, all"
                + " through the run: \"home\" failed 90 of 100 times with status 503; so did"
                + " \"cart\" (50 of 100) and 1 more",
            "the share of failed requests of \"pay\" in \"a\" was 100%, limit 10% by default, all"
                + " through the run: \"pay\" failed 15 of 15 times: broken");
  }

  @Test
  void givesTheMessageOfAnErrorWhoseCodeIsNotAnHttpStatus() {
    ScriptedRun run =
        ScriptedRun.of()
            .second(s -> s.iterations(15, 0, 5).requests("say", 0, 15, 1).error("say", 1006, 15));

    assertThat(notices(run.report()))
        .extracting(ReportedFault::text)
        .containsExactly(
            "the share of failed requests of scenario \"a\" was 100%, limit 5% by default, all"
                + " through the run: \"say\" failed 15 of 15 times: broken");
  }

  @Test
  void saysIfARequestFailedInSeveralWays() {
    ScriptedRun run =
        ScriptedRun.of()
            .second(
                s ->
                    s.iterations(15, 0, 5)
                        .requests("pay", 0, 15, 1)
                        .error("pay", 500, 10)
                        .error("pay", 5));

    assertThat(notices(run.report()))
        .extracting(ReportedFault::text)
        .containsExactly(
            "the share of failed requests of scenario \"a\" was 100%, limit 5% by default, all"
                + " through the run: \"pay\" failed 15 of 15 times, 10 of them with status 500");
  }

  @Test
  void tellsEachLimitOfThePlan() {
    ScriptedRun run =
        ScriptedRun.of(p95().below(ofMillis(100)), p99().below(ofMillis(150)))
            .second(
                s ->
                    s.iterations(100, 0, 5)
                        .requests("home", 100, 0, 1)
                        .requests("pay", 100, 0, 200));

    assertThat(run.notices())
        .containsExactly(
            "p95 of all requests was 200 ms, limit 100 ms, all through the run",
            "p99 of all requests was 200 ms, limit 150 ms, all through the run");
  }
}
