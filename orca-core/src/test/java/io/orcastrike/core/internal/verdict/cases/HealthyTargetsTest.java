package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.counter;
import static io.orcastrike.api.Metric.dropped;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.max;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iteration;
import io.orcastrike.result.internal.wording.ReportedFault.Part;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs that an overeager rule would fail. */
@Tag("slow")
class HealthyTargetsTest extends Cases {
  @Case
  void passesDownloadsThatAlwaysTakeLong(int drones) throws Exception {
    plan.load("people", iterations(8).users(4))
        .scenario("download", it -> call(it, "file", 10_000));

    assertThat(assertPasses(drones).warnings()).isEmpty();
  }

  @Case
  void passesCallsThatAreSlowByNature(int drones) throws Exception {
    plan.load("l", open(3, 20))
        .scenario("s", it -> call(it, "render", 12_000))
        .load("office", users(2).hold(ofSeconds(20)))
        .scenario("report", it -> call(it, "report", 12_000));

    assertThat(assertPasses(drones).warnings()).isEmpty();
  }

  @Case
  void passesViewersWhoOutlastTheGracePeriod(int drones) throws Exception {
    // Long films outlast the grace, half of them in a download of the usual length.
    plan.load("l", open(10, 10).grace(ofSeconds(4)))
        .scenario(
            "s",
            it -> {
              for (long left = 2 + it.number() % 17; left > 0; left--) {
                call(it, "segment", 400);
                it.pause(ofMillis(400));
              }
            })
        .threshold(p95().step("segment").below(ofSeconds(2)));

    assertPasses(drones, Part.WARNING);
  }

  @Case
  void passesAThroughputBesideAStraggler(int drones) throws Exception {
    // All 20/s are served; one report of another load ends 8 s later.
    plan.load("l", open(20, 10))
        .scenario("s", it -> call(it, "browse", 20))
        .load("office", open(0.2, 10))
        .scenario("report", it -> call(it, "report", 13_000))
        .threshold(throughput().scenario("s").iterations().above(perSecond(17)));

    assertPasses(drones);
  }

  @Case
  void passesACounterThatStaysAtZero(int drones) throws Exception {
    plan.load("l", open(10, 3))
        .scenario("s", it -> call(it, "send", 20))
        .threshold(counter("duplicates").below(5));

    assertPasses(drones);
  }

  @Case
  void passesToleratedErrors(int drones) throws Exception {
    // One second of errors that the author tolerates; a check that seldom fails.
    plan.load("l", open(10, 25))
        .scenario(
            "s",
            it -> {
              if (it.number() / 10 == 8) {
                refuse(it, "call", 5);
              }
              if (it.number() % 10 == 0) {
                it.pause(ofMillis(50));
              }
              call(it, "call", 20);
              it.check("is fresh", it.number() % 50 != 0);
            })
        .threshold(errorRate().below(0.05));
    assertPasses(drones, Part.UNJUDGED);
  }

  @Case
  void passesUsersWhoAllPause(int drones) throws Exception {
    // Long silence because everybody pauses.
    plan.load("l", users(3).hold(ofSeconds(20)).grace(ofSeconds(2)))
        .scenario(
            "s",
            it -> {
              call(it, "article", 100);
              it.pause(ofSeconds(14));
            })
        .threshold(QUICK)
        .threshold(FEW_ERRORS);

    assertPasses(drones);
  }

  @Case
  void passesASpikeThatIsAbsorbed(int drones) throws Exception {
    // A queue of about 0.7 s that drains.
    plan.load("l", open(8, 8).spike(perSecond(26), ofSeconds(2)).hold(ofSeconds(12)))
        .scenario("s", it -> queue(it, 2, 100))
        .threshold(p95().below(ofSeconds(2)));

    assertPasses(drones);
  }

  @Case
  void passesACacheThatIsColdInTheWarmUp(int drones) throws Exception {
    // Slow at first, then fast.
    plan.load("l", open(10, 22).warmUp(ofSeconds(8)))
        .scenario("s", it -> call(it, "call", now() < 6 ? 2500 : 30))
        .threshold(p95().below(ofMillis(500)));

    assertPasses(drones);
  }

  @Case
  void passesAPlannedGap(int drones) throws Exception {
    // No load for a while, by plan.
    plan.load(
            "l",
            open(10, 6)
                .rampTo(perSecond(0), ofSeconds(1))
                .hold(ofSeconds(9))
                .rampTo(perSecond(10), ofSeconds(1))
                .hold(ofSeconds(6)))
        .scenario("s", it -> call(it, "call", 30))
        .threshold(p95().below(ofMillis(500)).over(ofSeconds(3)))
        .threshold(errorRate().below(0.01).over(ofSeconds(3)));

    assertPasses(drones);
  }

  @Case
  void passesARampDown(int drones) throws Exception {
    plan.load("l", users(0).rampTo(10, ofSeconds(6)).hold(ofSeconds(4)).rampTo(0, ofSeconds(10)))
        .scenario(
            "s",
            it -> {
              call(it, "call", 40);
              it.pause(ofSeconds(2));
            });

    assertPasses(drones);
  }

  @Case
  void passesGrowingTimesWithinTheLimit(int drones) throws Exception {
    // Rows are sorted by size, and the author says that 5 s are fine.
    plan.load("l", open(8, 20))
        .scenario("s", it -> call(it, "upload", 50 + it.number() * 15))
        .threshold(max().below(ofSeconds(5)));

    assertPasses(drones);
  }

  @Case
  void passesAnExpectedRefusal(int drones) throws Exception {
    // The author tests that a wrong password is refused, and catches that.
    plan.load("l", open(10, 8))
        .scenario(
            "s",
            it -> {
              it.step(
                  "wrong password",
                  () -> {
                    try {
                      throw new IOException("401");
                    } catch (IOException _) {
                      run.sleep(10);
                    }
                  });
              call(it, "login", 20);
            });

    assertPasses(drones);
  }

  @Case
  void passesUsersWhoLoopAllDay(int drones) throws Exception {
    plan.load("clerks", users(10).hold(ofSeconds(30)))
        .scenario(
            "shift",
            it -> {
              call(it, "log in", 5);
              while (it.isActive()) {
                call(it, "file", 5);
                it.pause(ofSeconds(2));
              }
            });

    assertPasses(drones);
  }

  @Case
  void passesJourneysThatBeginInTheWarmUp(int drones) throws Exception {
    plan.load("pupils", users(10).hold(ofSeconds(30)).warmUp(ofSeconds(5)))
        .scenario(
            "exam",
            it -> {
              for (int i = 0; i < 20; i++) {
                call(it, "answer", 5);
                it.pause(ofSeconds(2));
              }
            })
        .threshold(p95().step("answer").below(ofMillis(800)));

    assertPasses(drones);
  }

  @Case
  void passesLongVisitsBesideShortOnes(int drones) throws Exception {
    plan.load("guests", arrivalRate(perSecond(3)).hold(ofSeconds(10)))
        .scenario(
            "stay",
            it -> {
              call(it, "home", 5);
              if (it.number() % 2 == 0) {
                it.pause(ofSeconds(50));
                call(it, "book", 5);
              }
            });

    assertPasses(drones);
  }

  @Case
  void passesFastRequestsOfLongIterations(int drones) throws Exception {
    plan.load("l", open(10, 10))
        .scenario(
            "s",
            it -> {
              for (int i = 0; i < 8; i++) {
                call(it, "page", 100);
              }
            })
        .threshold(p95().below(ofMillis(500)));

    assertPasses(drones);
  }

  @Case
  void passesErrorsWithinLimitsOnRequestsAndIterations(int drones) throws Exception {
    plan.load("l", open(10, 10))
        .scenario(
            "s",
            it -> {
              for (int i = 0; i < 15; i++) {
                call(it, "page", 2, i == 14 && it.number() % 4 == 0);
              }
            })
        .threshold(errorRate().below(0.03))
        .threshold(errorRate().iterations().below(0.3));
    assertPasses(drones);
  }

  @Case
  void passesASlowdownWithinTheLimit(int drones) throws Exception {
    plan.load("l", arrivalRate(perSecond(10)).hold(ofSeconds(20)))
        .scenario("s", it -> call(it, "report", it.number() < 100 ? 50 : 2000))
        .scenario("t", it -> call(it, "report", 50))
        .threshold(p95().below(ofSeconds(4)));

    assertPasses(drones);
  }

  @Case
  void passesAllowedDropsOfAnotherWorkload(int drones) throws Exception {
    plan.load("l", open(10, 10))
        .scenario("s", it -> call(it, "pay", 5))
        .load("jobs", open(10, 10).maxInFlight(1, ArrivalRate.WhenFull.DROP))
        .scenario("job", it -> call(it, "export", 900))
        .threshold(dropped("jobs").atMost(1))
        .threshold(p95().step("pay").below(ofMillis(500)));

    assertPasses(drones);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 10})
  void passesDronesThatHardlyRunInTheWarmUp(int drones) throws Exception {
    run.throttle(ofMillis(170), ofMillis(4), ofSeconds(15));
    plan.load("l", open(8, 26).warmUp(ofSeconds(20)))
        .scenario("s", it -> call(it, "ping", 30))
        .threshold(QUICK);

    assertPasses(drones);
  }

  @Case
  void passesWhenEverySearchLeadsToABooking(int drones) throws Exception {
    plan.load("l", open(20, 12)).scenario("s", it -> search(it, true));

    assertPasses(drones);
  }

  @Case
  void passesWhenFewSearchesLeadToABooking(int drones) throws Exception {
    plan.load("l", open(20, 12)).scenario("s", it -> search(it, it.number() % 10 == 0));

    assertPasses(drones);
  }

  private void search(Iteration it, boolean books) throws Exception {
    call(it, "search", 100L + it.random().nextInt(20));
    if (books) {
      call(it, "book", 300);
    }
  }
}
