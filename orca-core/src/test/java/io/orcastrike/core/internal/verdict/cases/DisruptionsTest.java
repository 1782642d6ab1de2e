package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.checkRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p90;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.recovery;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate.WhenFull;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Interval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;

/** Tests how the recovery is judged. "restart" begins at 10 s, and its limit is at 30 s. */
class DisruptionsTest extends Cases {
  private Plan.Builder disrupt(LoadProfile profile, Scenario scenario) {
    return plan.load("shoppers", profile)
        .scenario("buy", scenario)
        .disrupt("restart", ofSeconds(10), () -> {})
        .threshold(recovery("restart").below(ofSeconds(20)));
  }

  private boolean during(double from, double until) {
    return now() >= from && now() < until;
  }

  private void failUntil(Iteration it, double until) throws Exception {
    call(it, "pay", 10, during(10, until));
  }

  private void hangUntil(Iteration it, long until) throws Exception {
    call(it, "pay", during(10, until) ? until * 1_000 + 10 - run.millis() : 10);
  }

  private static DisruptionResult restart(RunReport report) {
    return report.disruptions().getFirst();
  }

  private static String headline(RunReport report) {
    return report.loadAnswer().headline();
  }

  @Case
  void passesAServiceThatFailsFastAndIsBackInTime(int drones) throws Exception {
    disrupt(open(10, 40), it -> failUntil(it, 24)).threshold(FEW_ERRORS).threshold(QUICK);

    RunReport report = assertPasses(drones);

    assertThat(headline(report))
        .isEqualTo(
            "case recovered 14 s after \"restart\" began (limit 20 s); 140 requests failed from"
                + " 00:10 to 00:24");
    assertThat(report.validity()).isEqualTo(Validity.AS_PLANNED);
    assertThat(report.thresholds().getFirst().observedTime()).hasValue(ofSeconds(14));
  }

  @Case
  void keepsTheExcusedPeriodOutOfTheFiguresButNotOutOfTheCharts(int drones) throws Exception {
    disrupt(open(10, 40).warmUp(ofSeconds(2)), it -> failUntil(it, 24));

    RunReport report = assertPasses(drones);

    assertThat(report.warmUp().count()).isEqualTo(20);
    assertThat(report.measured()).returns(180L, Stats::count).returns(0L, Stats::failed);
    assertThat(report.measured().throughput()).hasValue(10);
    assertThat(report.rates().startedPerSecond()).hasValue(10);
    assertThat(restart(report).excused()).returns(200L, Stats::count).returns(140L, Stats::failed);
    assertThat(report.iterationTotals().failed()).isEqualTo(140);
    assertThat(report.errors().getFirst().count()).isEqualTo(140);
    assertThat(report.timeline().stream().mapToLong(Interval::failedRequests).sum()).isEqualTo(140);
    assertThat(report.measured().points().stream().mapToLong(Stats.Point::failed).sum())
        .isEqualTo(140);
  }

  @Case
  void letsNoOtherThresholdJudgeTheExcusedPeriod(int drones) throws Exception {
    disrupt(
            open(10, 40),
            it -> {
              it.check("paid", !during(10, 24));
              failUntil(it, 24);
            })
        .threshold(errorRate().atMost(0).over(ofSeconds(3)).abort())
        .threshold(checkRate("paid").atLeast(1))
        .threshold(throughput().atLeast(perSecond(10)))
        .threshold(throughput().atLeast(perSecond(10)).over(ofSeconds(5)));

    assertPasses(drones);
  }

  @Case
  void excusesTheStallAndTheDropsOfRequestsThatHang(int drones) throws Exception {
    disrupt(open(10, 40).maxInFlight(30, WhenFull.DROP), it -> hangUntil(it, 22)).threshold(QUICK);

    RunReport report = assertPasses(drones);

    assertThat(restart(report).recoveryTime()).hasValue(ofSeconds(13));
    assertThat(report.iterationTotals().dropped().limit()).isPositive();
    assertThat(report.validity()).isEqualTo(Validity.AS_PLANNED);
  }

  @Case
  void excusesTheTimeAndThePaceThatUsersLose(int drones) throws Exception {
    disrupt(
        users(6).hold(ofSeconds(40)).pacing(ofSeconds(1)),
        it -> {
          if (during(10, 22)) {
            timeOut(it, "pay", 4_000);
          }
          call(it, "pay", 10);
        });

    assertThat(restart(assertPasses(drones)).recoveryTime().orElseThrow())
        .isBetween(ofSeconds(12), ofSeconds(16));
  }

  @Case
  void failsRequestsThatHangBeyondTheLimit(int drones) throws Exception {
    disrupt(open(10, 45), it -> hangUntil(it, 36)).threshold(QUICK);

    assertThat(headline(assertFails(drones, Kind.RECOVERY)))
        .isEqualTo(
            "case recovered only 27 s after \"restart\" began (limit 20 s); until then it was too"
                + " slow");
  }

  @Case
  void failsASingleUserWhoHangsBeyondTheLimitWithoutAnyOtherThreshold(int drones) throws Exception {
    disrupt(users(1).hold(ofSeconds(45)), it -> hangUntil(it, 32));

    assertThat(restart(assertFails(drones, Kind.RECOVERY)).recoveryTime()).hasValue(ofSeconds(23));
  }

  @Case
  void failsAServiceThatNeverRecovers(int drones) throws Exception {
    disrupt(open(10, 40), it -> failUntil(it, 99)).threshold(FEW_ERRORS);

    RunReport report = assertFails(drones, Kind.RECOVERY);

    assertThat(headline(report))
        .isEqualTo(
            "case did not recover from \"restart\" within 20 s; 300 requests failed from 00:10 to"
                + " 00:40");
    assertThat(report.loadAnswer().cause().toString()).contains("refused");
  }

  @Case
  void followsAPartialOutageBeyondTheLimit(int drones) throws Exception {
    disrupt(open(20, 60), it -> call(it, "pay", 10, during(10, 34) && it.number() % 4 == 0))
        .threshold(errorRate().below(0.1));

    RunReport report = assertFails(drones, Kind.RECOVERY);

    assertThat(failed(report)).hasSize(1);
    assertThat(restart(report).recoveryTime()).hasValue(ofSeconds(24));
  }

  @Case
  void countsARelapseWithinTheExcusedPeriod(int drones) throws Exception {
    disrupt(open(10, 40), it -> call(it, "pay", 10, during(10, 13) || during(24, 26)));

    assertThat(restart(assertPasses(drones)).recoveryTime()).hasValue(ofSeconds(16));
  }

  @Case
  void leavesALaterRelapseToTheOtherThresholds(int drones) throws Exception {
    disrupt(open(10, 50), it -> call(it, "pay", 10, during(10, 13) || during(36, 40)));

    RunReport report = assertFails(drones, Kind.ERROR_RATE);

    assertThat(restart(report).recoveryTime()).hasValue(ofSeconds(3));
    assertThat(headline(report)).contains("from 00:36 to 00:40", "failed 40 of 300 times");
  }

  @Case
  void passesAServiceThatDoesNotNotice(int drones) throws Exception {
    disrupt(open(10, 40), it -> call(it, "pay", 10)).threshold(QUICK);

    assertThat(headline(assertPasses(drones)))
        .isEqualTo("case stayed within its limits during \"restart\"; no request failed");
  }

  @Case
  void failedChecksDelayTheRecoveryWithOrWithoutAThreshold(int drones) throws Exception {
    disrupt(
            open(10, 40),
            it -> {
              it.check("has items", !during(10, 22));
              it.check("is fresh", !during(10, 25));
              call(it, "list", 10);
            })
        .threshold(checkRate("has items").atLeast(0.99));

    RunReport report = assertPasses(drones);

    assertThat(headline(report))
        .isEqualTo(
            "case recovered 15 s after \"restart\" began (limit 20 s); 2 checks failed 270 times");
    assertThat(restart(report).excusedChecks())
        .map(CheckResult::failed)
        .containsExactlyInAnyOrder(120L, 150L);
  }

  @Case
  void aCheckThatMayFailDoesNotDelayIt(int drones) throws Exception {
    disrupt(
            open(10, 40),
            it -> {
              it.check("cached", !during(10, 40) || it.number() % 2 == 0);
              call(it, "list", 10);
            })
        .threshold(checkRate("cached").atLeast(0.3));

    assertThat(headline(assertPasses(drones)))
        .isEqualTo("case kept up during \"restart\", but the check \"cached\" failed 100 times");
  }

  @Case
  void failsAMaximumOnACounterThatIsBrokenBeyondTheLimit(int drones) throws Exception {
    disrupt(
            open(10, 45),
            it -> {
              it.count("stale", during(10, 33) ? 1 : 0);
              call(it, "list", 10);
            })
        .threshold(Metric.counter("stale").atMost(40));

    assertThat(headline(assertFails(drones, Kind.RECOVERY)))
        .endsWith(
            "only 23 s after \"restart\" began (limit 20 s); until then it was beyond the"
                + " limit on \"stale\"");
  }

  @Case
  void doesNotTakeTheGapsBetweenRareEventsForTrouble(int drones) throws Exception {
    disrupt(
            open(10, 60),
            it -> {
              boolean buys = it.number() % 80 == 0;
              it.record("bought", buys);
              it.record("cart", buys ? 12 : 1);
              call(it, "list", 10);
            })
        .threshold(Metric.share("bought").atLeast(0.005))
        .threshold(Metric.maxOf("cart").atLeast(10));

    assertThat(restart(assertPasses(drones)).recoveryTime()).hasValue(Duration.ZERO);
  }

  @Case
  void seesTroubleInFewRequestsUnderALimitThatAllowsHalfOrMore(int drones) throws Exception {
    disrupt(open(1, 120), it -> call(it, "pay", during(10, 40) ? 900 : 10, during(40, 50)))
        .threshold(Metric.p50().below(ofMillis(500)))
        .threshold(errorRate().atMost(0.55));

    assertThat(restart(assertFails(drones, Kind.RECOVERY)).recoveryTime()).hasValue(ofSeconds(40));
  }

  @Case
  void doesNotWaitForTheSuccessOfACheckThatIsRecordedOnlyIfItFails(int drones) throws Exception {
    disrupt(
        open(1, 60),
        it -> {
          if (during(10, 13)) {
            it.check("fresh", false);
          }
          call(it, "list", 10);
        });

    assertThat(restart(assertPasses(drones)).recoveryTime()).hasValue(ofSeconds(3));
  }

  @Case
  void namesTheEventsOfALimitedCounterThatNoWindowFails(int drones) throws Exception {
    disrupt(
            open(10, 40),
            it -> {
              it.count("stale", during(10, 29) ? 1 : 0);
              call(it, "list", 10);
            })
        .threshold(Metric.counter("stale").atMost(100));

    assertThat(headline(assertPasses(drones)))
        .isEqualTo("case kept up during \"restart\", but the counter \"stale\" rose by 190");
  }

  @Case
  void doesNotSayThatAFrozenServiceWasAnswering(int drones) throws Exception {
    disrupt(open(10, 40), it -> hangUntil(it, 9_999)).threshold(QUICK);

    RunReport report = assertVerdict(drones, Verdict.FAILED);

    assertThat(headline(report) + report.thresholds().getFirst().observedText())
        .doesNotContain("answering");
  }

  @Case
  void blamesItIfOnlyAnotherRequestWasSlowEarlier(int drones) throws Exception {
    disrupt(
            open(10, 50),
            it -> call(it, now() < 3 ? "log in" : "pay", now() < 3 || during(10, 35) ? 600 : 10))
        .threshold(p95().eachRequest().below(ofMillis(500)));

    assertThat(headline(assertFails(drones, Kind.RECOVERY))).contains("recovered only 26 s");
  }

  @Case
  void oneFailureIsTroubleIfThePlanAllowsNone(int drones) throws Exception {
    disrupt(open(10, 40), it -> call(it, "pay", 10, it.number() == 120))
        .threshold(errorRate().atMost(0));

    assertThat(restart(assertPasses(drones)).recoveryTime()).hasValue(ofSeconds(3));
  }

  @Case
  void neverSaysThatItStayedWithinItsLimitsOverAFailure(int drones) throws Exception {
    disrupt(open(10, 40), it -> call(it, "pay", 10, it.number() == 120));

    assertThat(headline(assertPasses(drones)))
        .isEqualTo("case kept up during \"restart\", but 1 request failed from 00:12 to 00:13");
  }

  @Case
  void saysThatAServiceAnswersButIsTooSlow(int drones) throws Exception {
    disrupt(open(10, 40), it -> call(it, "pay", now() < 10 ? 10 : 3_000)).threshold(QUICK);

    RunReport report = assertFails(drones, Kind.RECOVERY);

    assertThat(headline(report)).endsWith("within 20 s; it was answering, but too slow");
    assertThat(report.thresholds().getFirst().observedText()).isEqualTo("answering, but too slow");
  }

  @Case
  void doesNotBlameTheDisruptionForAServiceThatFailedBeforeIt(int drones) throws Exception {
    disrupt(open(10, 40), it -> call(it, "pay", 10, now() >= 4));

    assertThat(headline(assertFails(drones, Kind.RECOVERY)))
        .isEqualTo(
            "case was failing from 00:04 on, before \"restart\" began, so its recovery was not"
                + " tested; 360 requests failed from 00:04 to 00:40");
  }

  @Case
  void datesTheEndOfEarlierTroubleThatGoesOnIntoThePeriod(int drones) throws Exception {
    disrupt(open(10, 40), it -> call(it, "pay", 10, during(5, 16)));

    assertThat(headline(assertFails(drones, Kind.ERROR_RATE))).contains("from 00:05 to 00:16");
  }

  @Case
  void blamesItIfEarlierFailuresHadEnded(int drones) throws Exception {
    disrupt(open(10, 40), it -> call(it, "pay", 10, during(4, 8) || now() >= 10));

    assertThat(headline(assertFails(drones, Kind.RECOVERY))).contains("did not recover");
  }

  @Case
  void ignoresErrorsInTheBackground(int drones) throws Exception {
    disrupt(open(250, 40), it -> call(it, "pay", 1, during(10, 15) || it.number() % 1_000 == 600))
        .threshold(errorRate().below(0.01));

    assertThat(restart(assertPasses(drones)).recoveryTime()).hasValue(ofSeconds(5));
  }

  @Case
  void doesNotTakeAServiceJustWithinItsLimitForOneThatIsDown(int drones) throws Exception {
    // One call in 25 is slow, and two more just before the limit.
    disrupt(
            open(20, 40),
            it -> call(it, "pay", it.number() % 25 == 0 || it.number() / 2 == 293 ? 300 : 10))
        .threshold(p95().below(ofMillis(200)));

    assertThat(restart(assertPasses(drones)).recoveryTime()).hasValue(Duration.ZERO);
  }

  @Case
  void givesARangeIfUsersCallRarely(int drones) throws Exception {
    disrupt(pausing(), it -> failUntil(it, 22)).threshold(FEW_ERRORS); // a call every 3 s

    assertThat(headline(assertPasses(drones)))
        .startsWith("case recovered between 12 s and 14 s after");
  }

  @Case
  void doesNotPassIfAllUsersPauseFromTheirFailuresUntilAfterTheLimit(int drones) throws Exception {
    disrupt(inStep(22), it -> failUntil(it, 40));

    RunReport report = assertVerdict(drones, Verdict.INCONCLUSIVE);

    assertThat(headline(report)).contains("recovered between 13 s and 34 s after");
    assertThat(report.thresholds().getFirst().observedText()).isEqualTo("13 s to 34 s");
    assertThat(restart(report).minRecoveryTime()).hasValue(ofSeconds(13));
    assertThat(restart(report).recoveryTime()).hasValue(ofSeconds(34));
  }

  @Case
  void doesNotPassIfNoUserCallsInTheExcusedPeriod(int drones) throws Exception {
    disrupt(inStep(32), it -> failUntil(it, 31));

    assertThat(restart(assertVerdict(drones, Verdict.INCONCLUSIVE)).recoveryTime()).isEmpty();
  }

  private static LoadProfile inStep(int pause) {
    return users(6).hold(ofSeconds(70)).pauseBetween(ofSeconds(pause), ofSeconds(pause));
  }

  @Case
  void passesIfOnlyARareRequestIsNotMadeAgainBeforeTheLimit(int drones) throws Exception {
    disrupt(
        open(10, 50),
        it -> call(it, it.number() % 200 == 150 ? "export" : "pay", 10, during(10, 15.05)));

    assertThat(restart(assertPasses(drones)).recoveryTime()).hasValue(ofSeconds(6));
  }

  @Case
  void doesNotQuoteAnExcusedErrorForALaterFailure(int drones) throws Exception {
    disrupt(
        open(10, 50),
        it ->
            it.step(
                "pay",
                () -> {
                  if (during(10, 25) || during(40, 43)) {
                    throw now() < 30 ? new ConnectException("down") : new IOException("typo");
                  }
                }));

    assertThat(assertFails(drones, Kind.ERROR_RATE).loadAnswer().toString())
        .contains("typo")
        .doesNotContain("down");
  }

  @Case
  void doesNotTakeThePausesOfUsersForARecovery(int drones) throws Exception {
    disrupt(
        users(6).hold(ofSeconds(80)).pauseBetween(ofSeconds(30), ofSeconds(30)),
        it -> {
          it.pause(ofSeconds(11));
          failUntil(it, 60);
        });

    assertThat(restart(assertFails(drones, Kind.RECOVERY)).recoveryTime()).isEmpty();
  }

  private static LoadProfile pausing() {
    return users(0)
        .rampTo(10, ofSeconds(30))
        .hold(ofSeconds(50))
        .pauseBetween(ofSeconds(30), ofSeconds(30));
  }

  @Case
  void doesNotBlameTheServiceForJourneysThatEndLater(int drones) throws Exception {
    disrupt(
            open(2, 60),
            it -> {
              call(it, "browse", during(10, 14) ? 3_000 : 10);
              it.pause(ofSeconds(20));
              call(it, "pay", 10);
            })
        .threshold(QUICK)
        .threshold(p90().iterations().below(ofSeconds(2)));

    assertThat(restart(assertPasses(drones)).recoveryTime()).hasValue(ofSeconds(7));
  }

  @Case
  void isInconclusiveIfARequestThatFailedIsNeverMadeAgain(int drones) throws Exception {
    disrupt(
        open(10, 40),
        it -> {
          try {
            call(it, now() < 15 ? "log in" : "pay", 10, during(10, 15));
          } catch (IOException _) {
            call(it, "pay", 10);
          }
        });

    assertThat(assertVerdict(drones, Verdict.INCONCLUSIVE).loadAnswer().next().toString())
        .contains("made again");
  }

  @Case
  void isInconclusiveIfTheLoadEndsBeforeTheLimit(int drones) throws Exception {
    disrupt(iterations(150), it -> call(it, "pay", 100));

    assertVerdict(drones, Verdict.INCONCLUSIVE);
  }

  @Case
  void judgesEachOfSeveralDisruptionsByItself(int drones) throws Exception {
    disrupt(open(10, 50), it -> call(it, "pay", 10, during(10, 28) || during(30, 33)))
        .disrupt("kill", ofSeconds(30), () -> {})
        .threshold(recovery("kill").atMost(ofSeconds(3)));

    RunReport report = assertPasses(drones);

    assertThat(report.disruptions())
        .map(each -> each.recoveryTime().orElseThrow().toSeconds())
        .containsExactly(18L, 3L);
    assertThat(headline(report))
        .isEqualTo(
            "case recovered in time from 2 disruptions; 210 requests failed from 00:10 to"
                + " 00:33");
  }

  @Case
  void doesNotBlameTheServiceForAFreezeOfTheDronesAtTheLimit(int drones) throws Exception {
    run.throttle(ofMillis(900), ofMillis(29_050), ofSeconds(31));
    disrupt(open(50, 60), it -> failUntil(it, 13)).threshold(p95().below(ofMillis(200)));

    ThresholdResult recovery = assertVerdict(drones, Verdict.INVALID).thresholds().getFirst();

    assertThat(recovery.state()).isEqualTo(ThresholdResult.State.UNDECIDED);
    assertThat(recovery.bestCaseTime()).hasValue(ofSeconds(3));
  }
}
