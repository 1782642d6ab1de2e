package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p90;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.p99;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** Runs that must not pass unnoticed. */
@Tag("slow")
class BrokenTargetsTest extends Cases {
  @Case
  void failsWhenTheOnlyRequestFails(int drones) throws Exception {
    plan.load("smoke", iterations(1).users(1)).scenario("buy", it -> refuse(it, "pay", 40));

    assertFails(drones, Kind.ERROR_RATE);
  }

  @Case
  void failsATargetThatFlaps(int drones) throws Exception {
    // 800 ms instead of 30 ms, two thirds of the time, never for 7 s on end.
    plan.load("l", open(10, 36))
        .scenario("s", it -> call(it, "find", it.number() % 60 < 40 ? 800 : 30))
        .threshold(p90().below(ofMillis(400)).over(ofSeconds(1)));

    assertFails(drones, Kind.LATENCY);
  }

  @Case
  void failsUsersWhoseCallsTimeOut(int drones) throws Exception {
    // After a quarter of the time every call times out.
    plan.load("l", users(2).hold(ofSeconds(36)))
        .scenario(
            "s",
            it -> {
              if (it.number() < 200) {
                call(it, "query", 90);
              } else {
                refuse(it, "query", 10_000);
              }
            })
        .threshold(QUICK);

    assertThat(reasons(assertFails(drones, Kind.ERROR_RATE))).contains("\"query\" hung");
  }

  @Case
  void failsJobsThatNeverBecomeReady(int drones) throws Exception {
    // Three of four exports never become ready.
    plan.load("l", open(5, 10).grace(ofSeconds(10)))
        .scenario(
            "s",
            it -> {
              call(it, "order export", 30);
              do {
                it.pause(ofMillis(700));
              } while (it.number() % 4 != 0);
              call(it, "download", 30);
            })
        .threshold(FEW_ERRORS);

    assertFails(drones, Kind.INTERRUPTED);
  }

  @Case
  void failsACheckThatNeverPasses(int drones) throws Exception {
    // One check of two never holds.
    plan.load("l", open(15, 4))
        .scenario(
            "s",
            it -> {
              call(it, "account", 20);
              it.check("is html", true);
              it.check("is logged in", false);
            })
        .threshold(QUICK);

    assertFails(drones, Kind.CHECK_RATE);
  }

  @Case
  void failsARareStepThatNeverSucceeds(int drones) throws Exception {
    // One visit of 25 pays, and no payment succeeds.
    plan.load("l", open(50, 12))
        .scenario(
            "s",
            it -> {
              call(it, "browse", 20);
              if (it.number() % 25 == 0) {
                refuse(it, "pay", 5);
              }
            })
        .threshold(QUICK);

    assertFails(drones, Kind.ERROR_RATE);
  }

  @Case
  void failsAnOverloadedTarget(int drones) throws Exception {
    // 15/s against 3 slots of 500 ms: 6/s.
    plan.load("l", open(15, 10)).scenario("s", it -> queue(it, 3, 500));

    assertFails(drones, Kind.SLOWDOWN);
  }

  @Case
  void failsASmallWorkloadThatIsStarved(int drones) throws Exception {
    // Nine of ten arrivals of the small load are dropped.
    plan.load("l", open(60, 10))
        .scenario("s", it -> call(it, "browse", 20))
        .load("buyers", open(2, 10).maxInFlight(1, ArrivalRate.WhenFull.DROP))
        .scenario("buy", it -> call(it, "pay", 5000))
        .threshold(FEW_ERRORS);

    assertFails(drones, Kind.DROPPED);
  }

  @Case
  void doesNotCompleteIterationsThatRunOutOfTime(int drones) throws Exception {
    plan.load("l", iterations(400).users(4).maxDuration(ofSeconds(5)))
        .scenario("s", it -> call(it, "upload", 1000));

    assertVerdict(drones, Verdict.NOT_COMPLETED);
  }

  @Case
  void noticesLostJobsBesideOneSlowSuccess(int drones) throws Exception {
    // 7 of 10 jobs never finish; one succeeds after 15 s.
    plan.load("l", open(5, 16).grace(ofSeconds(8)))
        .scenario(
            "s",
            it -> {
              call(it, "submit", 20);
              if (it.number() == 0) {
                for (int i = 0; i < 30; i++) {
                  it.pause(ofMillis(500));
                }
              }
              while (it.number() % 10 >= 3) {
                call(it, "state", 10);
                it.pause(ofMillis(500));
              }
            });

    assertBlamesTest(drones, Kind.INTERRUPTED); // they might all have taken 15 s
  }

  @Case
  void failsARampBeyondCapacity(int drones) throws Exception {
    // Serves 10/s; the ramp passes that after 40% of the time.
    plan.load("l", arrivalRate(perSecond(0)).rampTo(perSecond(25), ofSeconds(24)))
        .scenario("s", it -> queue(it, 2, 200));

    assertFails(drones, Kind.SLOWDOWN);
  }

  @Case
  void failsStairsBeyondCapacity(int drones) throws Exception {
    plan.load("l", open(4, 6).steps(3, perSecond(6), ofSeconds(6)))
        .scenario("s", it -> queue(it, 2, 200));

    assertFails(drones, Kind.SLOWDOWN);
  }

  @Case
  void failsATargetThatNeverRecoversFromASpike(int drones) throws Exception {
    // A spike tips it over, and it never recovers at the old rate.
    plan.load("l", open(8, 8).spike(perSecond(30), ofSeconds(3)).hold(ofSeconds(14)))
        .scenario("s", it -> queue(it, 2, now() < 9 ? 100 : 300));

    assertFails(drones, Kind.SLOWDOWN);
  }

  @Case
  void failsErrorsLateInARampOfUsers(int drones) throws Exception {
    // Errors from the 12th user on.
    plan.load("l", users(1).rampTo(20, ofSeconds(20)))
        .scenario(
            "s",
            it -> {
              if (now() > 12) {
                refuse(it, "call", 300);
              }
              call(it, "call", 100);
            });

    assertFails(drones, Kind.ERROR_RATE);
  }

  @Case
  void noticesATargetThatFreezesAndRecovers(int drones) throws Exception {
    // Frozen for 40% of the run, then well again.
    plan.load("l", users(8).hold(ofSeconds(25)))
        .scenario(
            "s",
            it -> call(it, "call", now() > 6 && now() < 16 ? (long) ((16 - now()) * 1000) : 50))
        .threshold(p99().below(ofMillis(500)));

    assertFails(drones, Kind.LATENCY);
  }

  @Case
  void noticesSlowCallsThatAreFew(int drones) throws Exception {
    // 60 times slower from second 6 on, so the slow calls are few.
    plan.load("l", users(5).hold(ofSeconds(24)))
        .scenario("s", it -> call(it, "call", now() < 6 ? 50 : 3000))
        .threshold(p95().below(ofMillis(500)));

    assertFailsOrWarns(drones);
  }

  @Case
  void failsWhenHalfOfTheUsersCannotLogIn(int drones) throws Exception {
    // Half of the users can never log in, and wait before trying again.
    plan.load("l", users(10).hold(ofSeconds(15)))
        .scenario(
            "s",
            it -> {
              if (it.user() % 2 == 1) {
                it.pause(ofSeconds(3));
                refuse(it, "login", 20);
              }
              call(it, "browse", 30);
            });

    assertFails(drones, Kind.ERROR_RATE);
  }

  @Case
  void noticesAStepThatIsMostlySkipped(int drones) throws Exception {
    // The list is empty from second 3 on, so the step with the threshold hardly runs.
    plan.load("l", open(10, 15))
        .scenario(
            "s",
            it -> {
              call(it, "search", 20);
              if (it.check("has results", now() < 3)) {
                call(it, "book", 40);
              }
            })
        .threshold(p95().step("book").below(ofMillis(500)));

    assertFailsOrWarns(drones);
  }

  @Case
  void failsSlowRequestsOfJourneysFromTheWarmUp(int drones) throws Exception {
    plan.load("pupils", users(10).hold(ofSeconds(50)).warmUp(ofSeconds(5)))
        .scenario(
            "exam",
            it -> {
              for (int i = 0; i < 15; i++) {
                call(it, "answer", now() > 8 && now() < 28 ? 2000 : 5);
                it.pause(ofSeconds(1));
              }
            })
        .threshold(p95().step("answer").below(ofMillis(800)));

    assertFails(drones, Kind.LATENCY);
  }

  @Case
  void failsALastStepLongAfterTheLoad(int drones) throws Exception {
    plan.load("guests", arrivalRate(perSecond(2)).hold(ofSeconds(8)))
        .scenario(
            "stay",
            it -> {
              call(it, "home", 5);
              it.pause(ofSeconds(25));
              if (it.number() % 4 != 0) {
                it.pause(ofSeconds(20));
                refuse(it, "book", 5);
              }
            });

    assertFails(drones, Kind.ERROR_RATE);
  }

  @Case
  void failsErrorsThatAreCaught(int drones) throws Exception {
    plan.load("clerks", users(10).hold(ofSeconds(20)))
        .scenario(
            "shift",
            it -> {
              try {
                call(it, "file", 5, it.random().nextInt(10) < 6);
              } catch (IOException _) {
                /* carry on */
              }
              it.pause(ofSeconds(1));
            });

    assertFails(drones, Kind.ERROR_RATE);
  }

  @Case
  void failsAThroughputThatOnlyLateRequestsWouldReach(int drones) throws Exception {
    plan.load("clerks", users(5).hold(ofSeconds(10)))
        .scenario(
            "shift",
            it -> {
              for (int i = 0; i < 30; i++) {
                call(it, "file", 5);
                it.pause(ofSeconds(1));
              }
            })
        .threshold(throughput().step("file").above(perSecond(8)));

    assertFails(drones, Kind.THROUGHPUT);
  }

  @Case
  void failsRequestsThatHangAfterTheLoad(int drones) throws Exception {
    plan.load("guests", arrivalRate(perSecond(2)).hold(ofSeconds(8)))
        .scenario(
            "stay",
            it -> {
              call(it, "home", 5);
              it.pause(ofSeconds(15));
              call(it, "book", it.number() % 2 == 0 ? 900_000 : 5);
            });

    assertFails(drones, Kind.ERROR_RATE);
  }

  @Case
  void failsAStepThatNeverSucceedsDespiteALimitOnErrors(int drones) throws Exception {
    plan.load("l", open(10, 10))
        .scenario(
            "s",
            it -> {
              for (int i = 0; i < 5; i++) {
                call(it, "page", 2);
              }
              if (it.number() % 20 == 0) {
                refuse(it, "pay", 2);
              }
            })
        .threshold(errorRate().below(0.1));

    assertFails(drones, Kind.ERROR_RATE);
  }

  @Case
  void doesNotPassWhenNoUserEndsAJourney(int drones) throws Exception {
    plan.load("l", users(5).hold(ofSeconds(5)).grace(ofSeconds(2)))
        .scenario(
            "s",
            it -> {
              for (int i = 0; i < 20; i++) {
                call(it, "page", 2);
                it.pause(ofSeconds(1));
              }
              refuse(it, "pay", 2);
            });

    assertBlamesTest(drones, Kind.INTERRUPTED);
  }

  @Case
  void failsExceptionsOfJourneysFromTheWarmUp(int drones) throws Exception {
    plan.load("l", users(12).hold(ofSeconds(9)).warmUp(ofSeconds(3)))
        .scenario(
            "s",
            it -> {
              call(it, "page", 2);
              it.pause(ofSeconds(10));
              call(it, "pay", 2);
              if (it.user() % 3 == 0) {
                throw new IllegalStateException("no receipt");
              }
            })
        .threshold(errorRate().below(0.02));

    assertFails(drones, Kind.ERROR_RATE);
  }

  @Case
  void failsAGroupWithACaughtError(int drones) throws Exception {
    plan.load("l", open(10, 10))
        .scenario(
            "s",
            it ->
                it.step(
                    "checkout",
                    () -> {
                      call(it, "cart", 2);
                      try {
                        call(it, "voucher", 2, it.number() % 25 == 0);
                      } catch (IOException _) {
                        /* carry on */
                      }
                    }))
        .threshold(errorRate().step("checkout").atMost(0));

    assertFails(drones, Kind.ERROR_RATE);
  }
}
