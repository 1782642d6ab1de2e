package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.max;
import static io.orcastrike.api.Metric.mean;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.recovery;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.Users;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Limits on time under users, who send nothing while they wait. */
@Tag("slow")
class SlowSecondsTest extends Cases {
  private static final Threshold HALF_A_SECOND = p95().below(ofMillis(500));

  @Case
  void failsUsersWhoAllFreezeAndKeepsTheFigureOfTheRequests(int drones) throws Exception {
    freezing(users(10).hold(ofSeconds(40)), 12, 8, 999).threshold(QUICK);

    RunReport report = assertFails(drones, Kind.LATENCY);

    assertThat(report.thresholds().getFirst().observedTime()).isEqualTo(report.measured().p95());
    assertThat(report.loadAnswer().headline())
        .isEqualTo(
            "case was too slow at 10 users: most users waited over 2 s for \"pay\" from 00:12 to"
                + " 00:20");
    assertThat(report.loadAnswer().warnings()).isEmpty();
  }

  @Test
  void judgesEachWorkloadByItselfAndNamesIt() throws Exception {
    freezing(users(4).hold(ofSeconds(40)), 12, 8, 999)
        .load("others", users(30).hold(ofSeconds(40)))
        .scenario("other", it -> call(it, "home", 500))
        .threshold(QUICK);

    assertThat(assertFails(1, Kind.LATENCY).loadAnswer().headline())
        .contains("most users of \"shoppers\" waited over 2 s for \"pay\"");
  }

  @Case
  void namesEachFreezeOfSeveral(int drones) throws Exception {
    freezing(users(5).hold(ofSeconds(60)), 5, 4, 15).threshold(HALF_A_SECOND);

    assertThat(assertFails(drones, Kind.LATENCY).loadAnswer().headline())
        .contains("4 times, at 00:05, 00:20, 00:35 and later", "most users waited over 500 ms");
  }

  /** The server's own schedule of freezes is the judge, on both sides of each limit. */
  @ParameterizedTest
  @CsvSource({
    "3, 0, 10, 60, PASSED",
    "3, 0.3, 10, 60, PASSED",
    "3, 2.4, 10, 60, FAILED",
    "2, 4, 10, 60, PASSED",
    "3, 4, 10, 60, FAILED",
    "3, 2, 999, 20, PASSED",
    "3, 3, 999, 20, FAILED",
    "3, 5, 999, 100, PASSED",
    "3, 6, 999, 100, FAILED",
    "3, 120, 999, 200, FAILED",
    "3, 400, 999, 450, FAILED",
    "3, 30, 999, 450, FAILED",
    "20, 4, 15, 45, FAILED"
  })
  void addsUpTheFreezesOfThreeUsersOrMore(
      int users, double length, int every, int seconds, Verdict verdict) throws Exception {
    freezing(users(users).hold(ofSeconds(seconds)), 5, length, every).threshold(HALF_A_SECOND);

    assertVerdict(1, verdict);
  }

  /** The freeze lasts from 00:20 to 00:24, in a load of two minutes. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          p95 < 500 ms                          | PASSED
          p99 < 500 ms                          | FAILED
          p99 < 500 ms by count                 | PASSED
          p99 < 3 s                             | PASSED
          p99 < 500 ms by count over 90 s       | PASSED
          p95 < 500 ms over 40 s                | FAILED
          p95 < 500 ms over 100 s               | PASSED
          p95 < 500 ms until 40 s               | FAILED
          p99 < 500 ms until 20 s               | PASSED
          p99 < 500 ms from 15 s                | FAILED
          p99 < 500 ms from 26 s                | PASSED
          mean < 500 ms until 40 s              | FAILED
          p99(step pay) < 500 ms                | FAILED
          p99(step visit) < 500 ms              | PASSED
          p99(iterations) < 500 ms              | PASSED
          p99(each request) < 500 ms            | FAILED
          p99(each request except pay) < 500 ms | PASSED
          p99(scenario other) < 500 ms          | PASSED
          """)
  void judgesOnlyTheRequestsAndTheTimeThatALimitCovers(String limit, Verdict verdict)
      throws Exception {
    plan.load("shoppers", users(4).hold(ofSeconds(120)))
        .scenario("buy", it -> it.step("visit", () -> call(it, "pay", 100 + frozen(20, 4, 999))))
        .load("others", users(10).hold(ofSeconds(120)))
        .scenario("other", it -> call(it, "home", 200))
        .threshold(Threshold.parse(limit));

    assertVerdict(1, verdict);
  }

  @Test
  void failsAServiceThatTakesTwiceItsLimitForTheLastQuarter() throws Exception {
    plan.load("shoppers", users(3).hold(ofSeconds(65)))
        .scenario("buy", it -> call(it, "pay", now() < 50 ? 100 : 950))
        .threshold(HALF_A_SECOND);

    assertFails(1, Kind.LATENCY);
  }

  @Test
  void failsUsersWhoFreezeInDifferentRequestsOfMany() throws Exception {
    plan.load("shoppers", users(4).hold(ofSeconds(160)))
        .scenario(
            "browse",
            it -> {
              for (int i = 0; i < 100; i++) {
                call(it, "page " + (i + 25 * it.user()) % 100, 50 + frozen(130, 20, 999));
              }
            })
        .threshold(p95().eachRequest().below(ofSeconds(1)));

    assertFails(1, Kind.LATENCY);
  }

  @Case
  void abortsOnceTheWaitsHaveBrokenTheLimit(int drones) throws Exception {
    freezing(users(6).hold(ofSeconds(200)), 12, 8, 999).threshold(QUICK.abort());

    assertFails(drones, Kind.LATENCY);
    assertThat(run.abortMillis()).isBetween(20_000L, 24_000L);
  }

  /** Otherwise a service would do better by not answering at all. */
  @Test
  void countsWaitsThatEndInTimeouts() throws Exception {
    plan.load("shoppers", users(3).hold(ofSeconds(40)))
        .scenario(
            "buy",
            it -> {
              boolean isDown = now() > 20 && now() < 22;
              call(it, "pay", isDown ? 6_000 : 50, isDown);
            })
        .threshold(HALF_A_SECOND);

    assertFails(1, Kind.LATENCY);
  }

  @Test
  void countsATimeoutInTheMaximum() throws Exception {
    plan.load("shoppers", open(10, 12))
        .scenario("buy", it -> call(it, "pay", it.number() == 50 ? 30_000 : 50, it.number() == 50))
        .threshold(max().below(ofSeconds(2)));

    assertFails(1, Kind.LATENCY);
  }

  @Case
  void countsNoFreezeInTheWarmUpOrAnExcusedPeriod(int drones) throws Exception {
    freezing(users(5).hold(ofSeconds(55)).warmUp(ofSeconds(15)), 5, 9, 25)
        .disrupt("restart", ofSeconds(30), () -> {})
        .threshold(recovery("restart").below(ofSeconds(15)))
        .threshold(HALF_A_SECOND);

    assertVerdict(drones, Verdict.PASSED);
  }

  @Case
  void failsALimitDuringADeploymentThatFreezesAtOnce(int drones) throws Exception {
    freezing(users(10).hold(ofSeconds(35)), 4.95, 8, 999)
        .disrupt("deploy", ofSeconds(5), () -> {})
        .threshold(recovery("deploy").below(ofSeconds(20)))
        .threshold(QUICK.during("deploy"));

    assertThat(failed(assertFails(drones, Kind.LATENCY)))
        .map(ThresholdResult::during)
        .containsExactly(Optional.of("deploy"));
  }

  @Test
  void countsAllOfAWaitThatEndsDuringADeployment() throws Exception {
    freezing(users(8).hold(ofSeconds(50)), 10, 11.4, 999)
        .disrupt("deploy", ofSeconds(20), () -> {})
        .threshold(recovery("deploy").below(ofSeconds(20)))
        .threshold(HALF_A_SECOND.during("deploy"));

    assertFails(1, Kind.LATENCY);
  }

  @Case
  void countsNoColdStartEvenBehindAQuickFirstPage(int drones) throws Exception {
    plan.load("shoppers", users(5).hold(ofSeconds(30)))
        .scenario(
            "buy",
            it -> {
              call(it, "home", 20);
              call(it, "pay", Math.max(20, 8_000 - run.millis()));
            })
        .threshold(p95().eachRequest().below(ofMillis(500)));

    assertVerdict(drones, Verdict.PASSED);
  }

  /** Nearly all users wait for a poll at any time, beside a few slow calls of a frequent name. */
  @Test
  void passesLongPollsThatAreRareAmongTheCalls() throws Exception {
    AtomicLong calls = new AtomicLong();
    plan.load(
            "readers", users(1).rampTo(60, ofSeconds(40)).hold(ofSeconds(120)).grace(ofSeconds(60)))
        .scenario(
            "read",
            it -> {
              for (int i = 0; i < 25; i++) {
                call(it, "item", calls.incrementAndGet() % 120 == 0 ? 1_500 : 20);
              }
              call(it, "poll", 40_000);
            })
        .threshold(p95().below(ofMillis(900)));

    assertVerdict(1, Verdict.PASSED);
  }

  /**
   * A quarter of the calls take longer than the limit, which by chance is most of some seconds'.
   */
  @Test
  void passesAMeanThatFewUsersMeetNarrowly() throws Exception {
    plan.load("shoppers", users(5).hold(ofSeconds(300)).pauseBetween(ofSeconds(1), ofSeconds(1)))
        .scenario("buy", it -> call(it, "pay", it.random().nextInt(4) == 0 ? 130 : 70))
        .threshold(mean().below(ofMillis(100)));

    assertPasses(1);
  }

  /** The users start together, and so they all reach the slow page at the same time. */
  @Test
  void passesAMeanWithOnePageThatIsAlwaysSlow() throws Exception {
    plan.load("shoppers", users(10).hold(ofSeconds(60)).warmUp(ofSeconds(20)))
        .scenario(
            "buy",
            it -> {
              for (String page : List.of("home", "search", "item", "cart", "report")) {
                call(it, page, page.equals("report") ? 4_000 : 20);
                it.pause(ofMillis(500));
              }
            })
        .threshold(mean().below(ofSeconds(1)));

    assertVerdict(1, Verdict.PASSED);
  }

  @Case
  void leavesAFreezeOfTheDronesUndecided(int drones) throws Exception {
    run.throttle(ofSeconds(4), ofSeconds(11), ofSeconds(60));
    freezing(users(9).hold(ofSeconds(60)), 0, 0, 999).threshold(HALF_A_SECOND);

    assertThat(failed(run.run(plan.build(), drones))).isEmpty();
  }

  @Case
  void failsAFreezeOfTheServiceAlthoughTheDronesAreOftenLate(int drones) throws Exception {
    run.throttle(ofMillis(120), ofMillis(1_500), ofSeconds(40));
    freezing(users(10).hold(ofSeconds(40)), 12, 10, 999).threshold(QUICK);

    assertFails(drones, Kind.LATENCY);
  }

  private Plan.Builder freezing(Users load, double from, double length, int every) {
    return plan.load("shoppers", load)
        .scenario(
            "buy",
            it -> {
              call(it, "pay", 20 + frozen(from, length, every));
              it.pause(ofMillis(100));
            });
  }
}
