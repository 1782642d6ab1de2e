package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.checkRate;
import static io.orcastrike.api.Metric.count;
import static io.orcastrike.api.Metric.dropped;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.failedTime;
import static io.orcastrike.api.Metric.interrupted;
import static io.orcastrike.api.Metric.lostConnections;
import static io.orcastrike.api.Metric.max;
import static io.orcastrike.api.Metric.mean;
import static io.orcastrike.api.Metric.p50;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.p99;
import static io.orcastrike.api.Metric.slowdown;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.core.internal.verdict.ScriptedRun.notices;
import static io.orcastrike.result.Verdict.FAILED;
import static io.orcastrike.result.Verdict.PASSED;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.LedgerResultDataBuilder;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import io.orcastrike.result.internal.wording.ReportedFaults;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The table of defaults in docs/reference/verdict.md, row by row. Scenario "a" is broken, and "c"
 * is not.
 */
@Tag("slow")
class DefaultThresholdsTest {
  private static final ArrivalRate ARRIVALS = arrivalRate(perSecond(10)).hold(ofSeconds(60));
  private static final LoadProfile USERS = users(10).hold(ofSeconds(60));
  private static final Threshold ON_ERRORS = errorRate().below(0.99);
  private static final Threshold SAFETY_STOP = ON_ERRORS.abort();
  private static final Threshold ON_TIME = p50().below(ofSeconds(50));
  private static final Threshold ON_OTHER_ERRORS = errorRate().scenario("c").atMost(1);
  private static final Threshold ON_OTHER_TIME = p95().scenario("c").below(ofSeconds(50));

  /** What happens in a run, whatever its thresholds. */
  private record Story(LoadProfile load, UnaryOperator<ScriptedRun> script) {
    /** Everything happens in the last second. */
    static Story of(LoadProfile load, UnaryOperator<Slices> content) {
      return new Story(load, run -> run.idle(58).second(content));
    }

    ScriptedRun with(Threshold... thresholds) {
      Plan.Builder plan =
          Plan.named("plan")
              .load("load", load)
              .scenario("a", _ -> {})
              .load("other", ARRIVALS)
              .scenario("c", _ -> {});
      List.of(thresholds).forEach(plan::threshold);
      SeriesKey healthy = Slices.key("c", "", IterationOutcome.SUCCEEDED);
      return script.apply(
          new ScriptedRun(plan.build(), 1)
              .second(s -> s.load("other", 9_000, 9_000, 0, 0).series(healthy, 9_000, 5)));
    }

    /** Checks that it passes, and that no default is shown. */
    void passes(Threshold... thresholds) {
      RunReport report = with(thresholds).report();
      assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(PASSED);
      assertThat(report.thresholds()).hasSize(thresholds.length);
      assertThat(new ReportedFaults(report).warnings())
          .noneMatch(
              each ->
                  each.part() == Part.SERVICE_WARNING
                      && each.fault() instanceof Fault.ConnectionsLost);
    }

    /** Checks that only a default fails it, and returns the one reason. */
    String fails(Threshold... thresholds) {
      RunReport report = with(thresholds).report();
      assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(FAILED);
      assertThat(report.thresholds().subList(0, thresholds.length))
          .allMatch(each -> each.state() == State.PASSED);
      assertThat(notices(report)).singleElement().returns(Part.LIMIT, ReportedFault::part);
      return report.reasons().getFirst();
    }

    /** Checks that a default breaks, for which the test is to blame. Returns the one reason. */
    String breaks(Threshold... thresholds) {
      RunReport report = with(thresholds).report();
      assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(Verdict.INCONCLUSIVE);
      assertThat(report.reasons()).singleElement().asString().contains("by default");
      return report.reasons().getFirst();
    }

    /** Checks that it passes, and returns the one warning. */
    String warns(Threshold... thresholds) {
      RunReport report = with(thresholds).report();
      assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(PASSED);
      assertThat(report.thresholds()).hasSize(thresholds.length);
      assertThat(notices(report)).isEqualTo(new ReportedFaults(report).warnings()).hasSize(1);
      return report.warnings().getFirst();
    }

    void failsBesideOtherLimits() {
      fails();
      fails(ON_OTHER_ERRORS, ON_OTHER_TIME);
    }
  }

  /** The test catches the failures of a rare request. */
  private static Story payments(int succeeded, int failed) {
    return request("pay", succeeded, failed);
  }

  private static Story request(String name, int succeeded, int failed) {
    return Story.of(
        ARRIVALS,
        s ->
            s.iterations(100, 0, 5)
                .requests("page", 10_000, 0, 1)
                .requests(name, succeeded, failed, 1)
                .error(name, failed));
  }

  /** The iterations fail outside of their many requests. */
  private static Story journeys(int succeeded, int failed) {
    return Story.of(
        ARRIVALS, s -> s.iterations(succeeded, failed, 5).requests("page", 10_000, 0, 1));
  }

  private static Story requests(int succeeded, int failed) {
    return Story.of(ARRIVALS, s -> s.iterations(10, 0, 5).requests("page", succeeded, failed, 1));
  }

  private static Story checks(int passed, int failed) {
    return Story.of(ARRIVALS, s -> s.iterations(100, 0, 5).check("a", "ok", passed, failed));
  }

  private static Story arrivalsCutOff(LoadProfile load, int cut, int all) {
    return Story.of(load, s -> s.iterations(all - cut, 0, 5).interrupted(cut, 5));
  }

  private static Story usersCutOff(int cut, int secondsEach, int otherSeconds) {
    return Story.of(
        USERS, s -> s.iterations(otherSeconds, 0, 1_000).interrupted(cut, secondsEach * 1_000L));
  }

  private static Story drops(int dropped, int all) {
    return Story.of(
        ARRIVALS.maxInFlight(5, ArrivalRate.WhenFull.DROP),
        s -> s.iterations(all - dropped, 0, 5).load(dropped, 0, dropped));
  }

  /** The ten users have 600 s. */
  private static Story timeLost(int failures, int seconds) {
    return Story.of(
        USERS,
        s -> s.iterations(1_000, failures, 5).error("", failures).lostToFailures(seconds * 1_000L));
  }

  private static Story connections(int lost, int opened) {
    return Story.of(
        ARRIVALS,
        s -> s.iterations(10, 0, 5).opened("a", "sse", opened).lost("a", "sse", lost, "reset"));
  }

  private static Story slowingDown(LoadProfile load, int fromMillis, int toMillis) {
    return new Story(
        load,
        run ->
            run.seconds(29, pay(10, fromMillis))
                .idle(toMillis / 1_000)
                .seconds(30 - toMillis / 1_000, pay(10, toMillis)));
  }

  /** Nothing finishes from second 10 on, until the waiting requests end beside many new ones. */
  private static Story stall(int millis, int waiting) {
    int seconds = Math.round(millis / 1_000f);
    return new Story(
        USERS,
        run ->
            run.seconds(9, pay(100, 5))
                .idle(seconds)
                .second(s -> pay(waiting, millis).apply(s).requests("pay", 50, 0, 5))
                .seconds(49 - seconds, pay(100, 5)));
  }

  private static UnaryOperator<Slices> pay(int count, int millis) {
    return s -> s.iterations(count, 0, millis).requests("pay", count, 0, millis);
  }

  @Test
  void failsARequestThatNeverSucceededUnlessThePlanAllowsThatByName() {
    payments(0, 2).passes();
    payments(0, 2).passes(ON_ERRORS);
    payments(0, 3).fails();
    assertThat(payments(0, 3).fails(ON_ERRORS))
        .isEqualTo(
            "failed requests of \"pay\" in \"a\" was 100%, but it must succeed once; it"
                + " failed from 00:59 (20 arrivals a second) to the end: \"pay\" failed 3 of 3"
                + " times: broken");
    payments(1, 99).passes(ON_ERRORS);
    payments(0, 3).fails(errorRate().scenario("a").atMost(1));
    payments(0, 3).fails(errorRate().eachRequest().atMost(1));
    payments(0, 3).fails(errorRate().step("page").atMost(1), ON_OTHER_ERRORS);
    payments(0, 3).passes(errorRate().step("pay").atMost(1));
    payments(0, 3).passes(errorRate().scenario("a").step("pay").atMost(1));
  }

  @Test
  void failsAScenarioThatNeverSucceededUnlessThePlanAllowsThatByName() {
    journeys(1, 2).passes();
    journeys(0, 1).fails();
    journeys(0, 2).fails();
    journeys(0, 3).fails();
    assertThat(journeys(0, 3).fails(ON_ERRORS, ON_OTHER_ERRORS))
        .isEqualTo(
            "failed iterations of \"a\" was 100%, but it must succeed once; it failed from"
                + " 00:59 (20 arrivals a second) to the end: scenario \"a\" failed 3 of 3 times");
    journeys(1, 99).passes(ON_ERRORS);
    journeys(0, 3).fails(errorRate().scenario("a").below(0.01));
    journeys(0, 3).passes(errorRate().scenario("a").atMost(1));
    journeys(0, 3).passes(errorRate().scenario("a").iterations().atMost(1));
  }

  @Test
  void takesNeitherACutOffNorADroppedIterationForASuccess() {
    ScriptedRun run =
        Story.of(
                ARRIVALS,
                s ->
                    s.iterations(0, 98, 5)
                        .interrupted(2, 5)
                        .load("load", 1, 0, 0, 1)
                        .requests("page", 10_000, 0, 1))
            .with(ON_ERRORS);
    assertThat(run.verdict()).isEqualTo(FAILED);
    assertThat(run.notices().getFirst()).contains("was 98%, but it must succeed once");
  }

  @Test
  void remembersSuccessesFromBeforeTheFirstFailure() {
    new Story(
            ARRIVALS,
            run ->
                run.second(pay(1, 5))
                    .second(s -> s.requests("pay", 0, 3, 5).requests("page", 999, 0, 5)))
        .passes(ON_ERRORS);
  }

  @Test
  void failsACheckThatNeverPassedUnlessAThresholdNamesIt() {
    checks(0, 2).passes();
    checks(0, 3).fails();
    checks(0, 3).fails(errorRate().atMost(1));
    checks(0, 3).passes(checkRate("ok").atLeast(0));
  }

  @Test
  void limitsArrivalsThatWereCutOff() {
    arrivalsCutOff(ARRIVALS, 5, 100).passes();
    assertThat(arrivalsCutOff(ARRIVALS, 6, 100).breaks())
        .isEqualTo(
            "cut-off share of scenario \"a\" was 6%, limit 5% by default: 6 of 100 arrivals of"
                + " scenario \"a\" were cut off before they finished; raise"
                + " grace(...) to let the iterations finish");
    arrivalsCutOff(ARRIVALS, 2, 4).passes();
    arrivalsCutOff(ARRIVALS, 3, 4).breaks();
    arrivalsCutOff(ARRIVALS.grace(ofSeconds(5)), 50, 100).passes();
    arrivalsCutOff(ARRIVALS.grace(ofSeconds(5)), 51, 100).breaks();
  }

  @Test
  void limitsTheTimeOfUsersInIterationsThatWereCutOff() {
    usersCutOff(3, 25, 26).passes();
    usersCutOff(3, 25, 24).fails();
    usersCutOff(2, 50, 1).passes();
  }

  @Test
  void leavesWhatWasCutOffToThePlansOwnLimitThere() {
    for (Story story : List.of(arrivalsCutOff(ARRIVALS, 80, 100), usersCutOff(4, 20, 20))) {
      story.passes(interrupted().atMost(0.9));
      story.passes(interrupted().scenario("a").atMost(0.9));
    }
    arrivalsCutOff(ARRIVALS, 80, 100).breaks(interrupted().scenario("c").atMost(0.9));
    usersCutOff(4, 20, 20).fails(interrupted().scenario("c").atMost(0.9), ON_ERRORS, ON_TIME);
  }

  @Test
  void limitsDropsAtThePlansLimit() {
    drops(10, 1_000).passes();
    assertThat(drops(11, 1_000).fails())
        .isEqualTo(
            "the share of dropped arrivals of \"load\" was 1.1%, limit 1% by default; it"
                + " failed from 00:59 (20 arrivals a second) to the end: 11 of 1,000 arrivals of"
                + " workload \"load\" were not started, because too many earlier ones were still"
                + " running; if the response times are acceptable, raise maxInFlight(...)");
    drops(2, 10).passes();
    drops(3, 10).fails();
    drops(3, 10).fails(dropped("other").atMost(1), ON_ERRORS, ON_TIME);
    drops(3, 10).passes(dropped("load").atMost(0.3));
    drops(3, 10).passes(dropped().below(0.01));
  }

  @Test
  void limitsTheFailedRequestsOfAScenario() {
    requests(95, 5).passes();
    requests(8, 2).passes();
    requests(12, 3).fails();
    assertThat(requests(94, 6).fails())
        .isEqualTo(
            "the share of failed requests of scenario \"a\" was 6%, limit 5% by default;"
                + " it failed from 00:59 (20 arrivals a second) to the end: 6 of 100 requests of"
                + " scenario \"a\" failed");
    requests(94, 6).passes(ON_ERRORS);
    requests(94, 6).passes(SAFETY_STOP);
    requests(94, 6).failsBesideOtherLimits();
  }

  @Test
  void limitsTheFailedIterationsOfAScenario() {
    journeys(95, 5).passes();
    journeys(1, 2).passes();
    journeys(1, 3).fails();
    journeys(94, 6).passes(ON_ERRORS);
    journeys(94, 6).passes(SAFETY_STOP);
    journeys(94, 6).failsBesideOtherLimits();
  }

  @Test
  void limitsTheLostConnectionsOfAScenario() {
    connections(5, 100).passes();
    connections(2, 2).passes();
    connections(3, 3).fails();
    connections(3, 3).passes(lostConnections().atMost(1));
    Story.of(
            ARRIVALS,
            s ->
                s.iterations(10, 0, 5)
                    .opened("a", "sse", 100)
                    .opened("c", "sse", 900)
                    .lost("a", "sse", 6, "reset"))
        .warns(lostConnections().atMost(0.01));
  }

  @Test
  void limitsTheFailedRequestsOfOneName() {
    payments(90, 10).passes();
    payments(1, 2).passes();
    payments(1, 3).fails();
    payments(89, 11).fails(SAFETY_STOP);
    payments(89, 11).passes(ON_ERRORS);
    payments(49, 51).failsBesideOtherLimits();
    assertThat(payments(49, 51).warns(errorRate().below(0.1)))
        .startsWith("\"pay\" failed 51 of 100 times");
    assertThat(payments(50, 50).with(errorRate().below(0.1)).report().warnings()).isEmpty();
  }

  @Test
  void limitsTheFailedChecksOfOneName() {
    checks(95, 5).passes();
    checks(1, 2).passes();
    checks(69, 31).passes(checkRate("ok").atLeast(0.5));
    checks(94, 6).failsBesideOtherLimits();
  }

  @Test
  void keepsTheDefaultsOnOtherFiguresBesideAStrictLimitOnErrors() {
    for (Story story :
        List.of(connections(10, 20), timeLost(3, 126), payments(5, 5), checks(5, 5))) {
      story.fails(errorRate().below(0.01));
      story.fails(errorRate().atMost(0.05), errorRate().iterations().below(0.01));
      story.fails(errorRate().below(0.5).abort());
      story.fails(errorRate().below(0.01).from(ofSeconds(59)));
    }
  }

  @Test
  void allowsErrorsButNeitherWrongDataNorLostConnections() {
    Threshold tolerant = errorRate().below(0.06);
    timeLost(3, 306).passes(tolerant);
    payments(5, 5).passes(tolerant);
    payments(4, 6).warns(tolerant);
    checks(5, 5).fails(tolerant);
    connections(10, 20).fails(tolerant);
  }

  @Test
  void judgesErrorsAndChecksOutsideThePeriodOfAThreshold() {
    for (Story story : List.of(timeLost(3, 126), payments(5, 5), checks(5, 5), drops(3, 10))) {
      story.fails(errorRate().atMost(0).until(ofSeconds(30)));
      story.fails(errorRate().atMost(1).until(ofSeconds(59)));
    }
    timeLost(3, 126).passes(errorRate().atMost(1).from(ofSeconds(59)));
    payments(5, 5).passes(errorRate().atMost(1).from(ofSeconds(59)));
    checks(5, 5).fails(errorRate().atMost(1).from(ofSeconds(59)));
    checks(5, 5).passes(checkRate("ok").atLeast(0).from(ofSeconds(59)));
    drops(3, 10).passes(dropped().atMost(1).from(ofSeconds(59)));
    drops(3, 10).fails(dropped().atMost(1).until(ofSeconds(59)));
  }

  @Test
  void keepsTheDefaultsBesideAStrictLimitOnErrors() {
    requests(94, 6).fails(errorRate().below(0.01));
    journeys(94, 6).fails(errorRate().below(0.05));
  }

  @Test
  void neverOverrulesALimitOnTheSameMetric() {
    payments(5, 5).passes(errorRate().step("pay").below(0.6).abort());
    payments(5, 5).passes(errorRate().eachRequest().below(0.6).abort());
    payments(5, 5).fails(errorRate().step("page").below(0.01));
  }

  @Test
  void addsNoDefaultToALimitThatFailedOnTheSameErrors() {
    RunReport report = payments(5, 5).with(errorRate().atMost(0)).report();

    assertThat(report.verdict()).isEqualTo(FAILED);
    assertThat(report.thresholds()).hasSize(1);
  }

  @Test
  void limitsFailedTime() {
    timeLost(3, 120).passes();
    timeLost(2, 126).passes();
    timeLost(3, 126).failsBesideOtherLimits();
    timeLost(3, 306).passes(failedTime("load").atMost(0.6));
  }

  @Test
  void limitsTheSlowdownOfArrivalsAndOfUsers() {
    for (LoadProfile load : List.of(ARRIVALS, USERS)) {
      slowingDown(load, 10, 990).passes();
      slowingDown(load, 1_500, 2_900).passes();
      slowingDown(load, 1_500, 3_100).fails();
      slowingDown(load, 10, 1_050).fails(ON_ERRORS);
      slowingDown(load, 10, 1_050).passes(ON_TIME);
      slowingDown(load, 10, 1_050).fails(p50().below(ofSeconds(1)).from(ofSeconds(1)).byCount());
      slowingDown(load, 10, 1_050).fails(ON_TIME.until(ofSeconds(40)));
      slowingDown(load, 10, 1_050).passes(ON_TIME.from(ofSeconds(29)));
    }
  }

  @Test
  void neverFailsAStall() {
    stall(18_400, 3).passes();
    stall(30_000, 10).passes();
  }

  @Test
  void isReplacedOnlyByALimitThatCoversTheRequest() {
    for (Metric.ErrorRate own :
        List.of(
            errorRate().scenario("a"),
            errorRate().step("pay"),
            errorRate().eachRequest(),
            errorRate().iterations())) {
      payments(5, 5).passes(own.atMost(1));
    }
    payments(5, 5).fails(errorRate().step("page").atMost(1));
    for (Metric.Latency own :
        List.of(
            mean(),
            max().scenario("a"),
            p99().step("pay"),
            p95().eachRequest(),
            p95().iterations())) {
      slowingDown(USERS, 10, 3_000).passes(own.below(ofSeconds(5)));
    }
    slowingDown(USERS, 10, 3_000).passes(slowdown().below(7));
    slowingDown(USERS, 10, 3_000).fails(throughput().above(perSecond(1)), count().above(1));
  }

  @Test
  void namesEachOfTwoRequestsThatFailedEquallyOften() {
    Story both =
        Story.of(
            ARRIVALS,
            s -> pay(1_000, 5).apply(s).requests("ads", 0, 9, 1).requests("tips", 0, 9, 1));
    assertThat(both.with().report().thresholds())
        .map(each -> each.subject().orElse(""))
        .containsExactlyInAnyOrder("ads", "tips");
  }

  @Test
  void printsTheLineThatLiftsAFailedDefault() {
    assertThat(payments(5, 5).with().report().loadAnswer().next().getLast().text())
        .isEqualTo(
            "To lift the default limit, add"
                + " .threshold(errorRate().scenario(\"a\").step(\"pay\").atMost(…))");
    payments(5, 5).passes(errorRate().scenario("a").step("pay").atMost(0.5));
  }

  @Test
  void escapesANameInTheLineThatItOffers() {
    assertThat(request("a\"b\\c$0\n", 4, 6).with().report().loadAnswer().next().getLast().text())
        .endsWith(".step(\"a\\\"b\\\\c$0\\n\").atMost(…))");
  }

  @ParameterizedTest
  @EnumSource(Anomaly.class)
  void failsOneBadWriteUnlessThePlanLimitsThat(Anomaly anomaly) {
    Anomaly another = anomaly == Anomaly.LOST ? Anomaly.DUPLICATED : Anomaly.LOST;
    assertThat(writes(anomaly, 0, ON_ERRORS)).isEqualTo(PASSED);
    assertThat(writes(anomaly, 1, ON_ERRORS)).isEqualTo(FAILED);
    assertThat(writes(anomaly, 1, another.of("orders").atMost(9))).isEqualTo(FAILED);
    assertThat(writes(anomaly, 1, anomaly.of("orders").atMost(1))).isEqualTo(PASSED);
  }

  private static Verdict writes(Anomaly anomaly, int count, Threshold threshold) {
    Function<Anomaly, Optional<AffectedWrites>> affected =
        each -> Optional.of(new AffectedWrites(each == anomaly ? count : 0, List.of(), List.of()));
    LedgerResult found =
        LedgerResultDataBuilder.builder()
            .name("orders")
            .prefix("run")
            .attempted(9)
            .acknowledged(9)
            .found(OptionalLong.of(9))
            .lost(affected.apply(Anomaly.LOST))
            .duplicated(affected.apply(Anomaly.DUPLICATED))
            .unexpected(affected.apply(Anomaly.UNEXPECTED))
            .failure("")
            .gap("")
            .build();
    Plan plan =
        Plan.named("plan")
            .load("load", USERS)
            .scenario("a", _ -> {})
            .verify(Ledger.named("orders"), ofSeconds(1), (_, _) -> {})
            .threshold(threshold)
            .build();
    return new ScriptedRun(plan, 1)
        .second(pay(9, 5))
        .report(end -> end.verified(new Verified(List.of(found), List.of())))
        .verdict();
  }

  @Test
  void failsAFinalCheckWhateverThePlanAllows() {
    Verified violated =
        new Verified(List.of(), List.of(new Verified.FinalCheck("stock", State.FAILED, "")));
    assertThat(requests(9, 0).with(ON_ERRORS).report(end -> end.verified(violated)).verdict())
        .isEqualTo(FAILED);
  }
}
