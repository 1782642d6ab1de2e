package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.checkRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.share;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.SmokeRules;
import java.time.Duration;
import java.util.function.LongPredicate;

/** Runs that look for leaks, as a client with {@code requireNoLeaks()} does. */
class LeaksTest extends Cases {
  private static final long IN_WARM_UP = 1;
  private static final long LATER = 40;

  @Case
  void passesWithoutLeaks(int drones) throws Exception {
    load(it -> read(it, true, false));

    assertThat(assertPasses(drones).thresholds()).isEmpty();
  }

  @Case
  void failsOnOneLeakAlthoughThePlanAllowsErrors(int drones) throws Exception {
    leakIn(number -> number == LATER).threshold(errorRate().atMost(1));

    assertThat(failed(assertFails(drones, Kind.CHECK_RATE)))
        .flatMap(ThresholdResult::faults)
        .containsExactly(new Fault.CheckFailed("no leaks", 1, 90));
  }

  @Case
  void failsOnOneLeakInTheWarmUp(int drones) throws Exception {
    leakIn(number -> number == IN_WARM_UP);

    assertThat(assertFails(drones, Kind.CHECK_RATE).loadAnswer().firstLine())
        .contains("leaked data", "failed 1 of 90 times");
  }

  @Case
  void breaksASmokeRunAlthoughItAllowsErrors(int drones) throws Exception {
    leakIn(number -> number == IN_WARM_UP);

    assertThat(SmokeRules.apply(assertFails(drones, Kind.CHECK_RATE), 1).verdict())
        .isEqualTo(Verdict.SMOKE_BROKEN);
  }

  @Case
  void failsOnOneLeakAlthoughTheDronesWereFrozen(int drones) throws Exception {
    run.throttle(ofSeconds(20), ofMillis(500), ofSeconds(30));
    leakIn(number -> number == IN_WARM_UP);

    assertThat(assertFails(drones, Kind.CHECK_RATE).faults(Fault.LoadNotGenerated.class))
        .isNotEmpty();
  }

  @Case
  void failsOnALeakAmongTooManyNames(int drones) throws Exception {
    load(
        it -> {
          for (int i = 0; i < 1_100; i++) {
            it.check("item " + i, true);
          }
          if (now() > 20) {
            read(it, true, it.user() == 0 && now() >= 29);
          } else {
            call(it, "home", 1_000);
          }
        });

    assertFails(drones, Kind.CHECK_RATE);
  }

  @Case
  void reportsManyLeaksOnce(int drones) throws Exception {
    leakIn(number -> number % 2 == 0);

    assertThat(failed(assertFails(drones, Kind.CHECK_RATE))).hasSize(1);
  }

  @Case
  void leadsWithLeaksThatAlsoFailMostRequests(int drones) throws Exception {
    load(it -> {
          boolean leaks = it.number() % 10 > 0;
          read(it, true, leaks);
          if (leaks) {
            refuse(it, "profile", 10);
          }
          call(it, "profile", 10);
        })
        .threshold(share("own marks seen").above(0));

    RunReport report = assertVerdict(drones, Verdict.FAILED);

    assertThat(failed(report)).map(ThresholdResult::kind).contains(Kind.ERROR_RATE);
    assertThat(report.loadAnswer().firstLine()).contains("leaked data");
    assertThat(report.loadAnswer().toString())
        .contains("shares between users")
        .doesNotContain("To allow this", "service's log");
  }

  @Case
  void leavesTheFailureToThePlansOwnThreshold(int drones) throws Exception {
    leakIn(number -> number == IN_WARM_UP)
        .threshold(checkRate("no leaks").atLeast(1))
        .threshold(share("own marks seen").above(0));

    assertThat(assertFails(drones, Kind.CHECK_RATE).thresholds())
        .map(ThresholdResult::origin, ThresholdResult::state)
        .containsExactly(tuple(Origin.PLAN, State.FAILED), tuple(Origin.PLAN, State.PASSED));
  }

  @Case
  void isNotReplacedByAThresholdThatAllowsNoLeak(int drones) throws Exception {
    leakIn(number -> number == IN_WARM_UP)
        .threshold(checkRate("no leaks").atLeast(1).from(ofSeconds(10)));

    assertFails(drones, Kind.CHECK_RATE);
  }

  @Case
  void passesIfThePlanAllowsTheLeaks(int drones) throws Exception {
    leakIn(number -> number == LATER).threshold(checkRate("no leaks").atLeast(0.9));

    assertPasses(drones);
  }

  @Case
  void failsIfThePlanAllowsLeaksOnlyAtAnotherTime(int drones) throws Exception {
    leakIn(number -> number == LATER)
        .threshold(checkRate("no leaks").atLeast(0.9).until(Duration.ofSeconds(7)));

    assertThat(failed(assertFails(drones, Kind.CHECK_RATE)))
        .singleElement()
        .returns(ThresholdResult.Origin.DEFAULT, ThresholdResult::origin);
  }

  @Case
  void cannotJudgeARunInWhichNobodySawTheirOwnMark(int drones) throws Exception {
    load(it -> read(it, false, false));

    RunReport report = assertVerdict(drones, Verdict.INCONCLUSIVE);

    assertThat(failed(report)).isEmpty();
    assertThat(report.loadAnswer().toString())
        .contains("could not be judged", "no user saw their own mark", "user.mark()")
        .doesNotContain("service's log");
  }

  @Case
  void passesIfUsersSawTheirMarksOnlyInTheWarmUp(int drones) throws Exception {
    load(it -> read(it, now() < 2, false));

    assertPasses(drones);
  }

  @Case
  void passesWithoutOwnMarksIfThePlanExpectsNone(int drones) throws Exception {
    load(it -> read(it, false, false)).threshold(share("own marks seen").atLeast(0));

    assertPasses(drones);
  }

  @Case
  void asksForNoMarksFromABrokenService(int drones) throws Exception {
    load(
        it -> {
          read(it, false, false);
          refuse(it, "pay", 10);
        });

    assertThat(reasons(assertFails(drones, Kind.ERROR_RATE))).doesNotContain("own mark");
  }

  @Case
  void allowsOneFailureOfTheTestsOwnCheckOfThatName(int drones) throws Exception {
    load(
        it -> {
          call(it, "heap", 1_000);
          it.check("no leaks", it.number() != LATER);
        });

    assertVerdict(drones, Verdict.PASSED);
  }

  private Plan.Builder load(Scenario visit) {
    return plan.load("guests", users(3).hold(ofSeconds(30)).warmUp(ofSeconds(5)))
        .scenario("visit", visit);
  }

  /** The request does not even fail, which is more than a test can do by catching its error. */
  private Plan.Builder leakIn(LongPredicate iterations) {
    return load(it -> read(it, true, iterations.test(it.number())));
  }

  private void read(Iteration it, boolean hasOwnMark, boolean leaks) throws Exception {
    call(it, "cart", 10);
    it.record("own marks seen", hasOwnMark);
    it.check("no leaks", !leaks);
    it.pause(ofMillis(990));
  }
}
