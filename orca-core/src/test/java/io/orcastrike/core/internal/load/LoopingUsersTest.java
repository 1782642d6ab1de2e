package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.PauseSums;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Pacing, failures, loops and sessions of users, on a clock that the test sets. */
@Timeout(30)
@SuppressWarnings("NullAway.Init") // each test starts its own bench
@Tag("slow")
class LoopingUsersTest {
  private final List<Long> starts = new CopyOnWriteArrayList<>();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final Semaphore target = new Semaphore(0);
  private volatile Bench bench;

  @AfterEach
  void abort() {
    bench.load.abort();
    bench.until(() -> bench.load.activeUsers() == 0);
  }

  @Test
  void spreadsFirstStartsOverOneIntervalOfPacing() {
    start(users(5).hold(ofSeconds(2)).pacing(ofSeconds(1)), _ -> {});

    for (int i = 0; i < 10; i++) {
      awaitStart(i * 200, i + 1);
    }

    assertThat(starts)
        .containsExactly(0L, 200L, 400L, 600L, 800L, 1_000L, 1_200L, 1_400L, 1_600L, 1_800L);
  }

  @Test
  void startsLateUserLateWithoutDropsOrCatchingUp() {
    start(users(1).hold(ofSeconds(4)).pacing(ofMillis(500)), _ -> target.acquire());
    bench.at(0).until(target::hasQueuedThreads).at(3_000);
    target.release(3);
    bench.until(() -> starts.size() == 2 && bench.hasLongPause());
    bench.at(3_499).until(bench::hasLongPause);
    awaitStart(3_500, 3);
    MetricsSnapshot snapshot = bench.at(4_000).ended();

    assertThat(starts).containsExactly(0L, 3_000L, 3_500L);
    assertThat(Counts.of(snapshot, 0).checkBalance().dropped())
        .isEqualTo(IterationTotals.Dropped.ZERO);
    assertThat(snapshot.series())
        .filteredOn(series -> series.key().isIteration())
        .singleElement()
        .satisfies(
            series ->
                assertThat(series.times().percentile(60)).as("the two late ones").hasValue(0));
  }

  @Test
  void pacesFixedIterationsAndEndsWithTheLast() {
    start(iterations(3).users(2).pacing(ofSeconds(10)), _ -> {});

    awaitStart(0, 1);
    awaitStart(5_000, 2);
    awaitStart(10_000, 3);

    assertThat(bench.counts().checkBalance().succeeded()).isEqualTo(3);
    assertThat(starts).containsExactly(0L, 5_000L, 10_000L);
  }

  @Test
  void rampsUpUsersOfFixedIterations() {
    start(iterations(3).users(3).rampUp(ofSeconds(2)), _ -> target.acquire());

    for (int i = 0; i < 3; i++) {
      int users = i + 1;
      bench.at(i * 1_000).until(() -> starts.size() >= users);
    }

    assertThat(starts).containsExactly(0L, 1_000L, 2_000L);
  }

  @Test
  void keepsOneFixedIterationForEachUserWhoHasYetToJoin() {
    start(iterations(4).users(3).rampUp(ofSeconds(2)), it -> calls.add("user " + it.user()));

    awaitStart(0, 2);
    awaitStart(1_000, 3);
    awaitStart(2_000, 4);

    assertThat(bench.counts().checkBalance().succeeded()).isEqualTo(4);
    assertThat(calls).containsExactly("user 0", "user 0", "user 1", "user 2");
  }

  @Test
  void sendsNothingOnceTheTimeToCleanUpIsOver() {
    start(
        users(1).hold(ofSeconds(1)).grace(ofSeconds(1)),
        it -> {
          for (int i = 0; i < 5; i++) {
            try {
              it.step("page", () -> calls.add("sent"));
              it.pause(ofHours(1));
            } catch (InterruptedException _) {
              // as a test does that carries on after any exception
            }
          }
        });
    bench.at(0).until(bench::hasLongPause).at(1_000).until(bench.load::isStopped);
    bench.at(2_000).until(() -> calls.size() == 2);

    assertThat(bench.at(7_000).counts().checkBalance().interrupted()).isEqualTo(1);
    assertThat(calls).hasSize(2);
  }

  @Test
  void waitsOneSecondAfterFailureWhileThinkTimeIsUnknown() {
    start(users(1).hold(ofMillis(2_500)), _ -> fail());

    for (int i = 0; i < 3; i++) {
      awaitStart(i * 1_000, i + 1);
      bench.until(bench::hasLongPause);
    }
    MetricsSnapshot.DroneStats drone = bench.at(2_500).ended().drone();

    assertThat(starts).containsExactly(0L, 1_000L, 2_000L);
    assertThat(drone.pauses())
        .hasEntrySatisfying("load", sums -> assertThat(sums.failedMillis()).isEqualTo(2_500));
  }

  @Test
  void countsOnlyTheWaitBeforeStop() {
    start(users(1).hold(ofHours(1)), _ -> fail());
    bench.at(0).until(bench::hasLongPause).at(300).stop();

    assertThat(bench.ended().drone().pauses().values())
        .extracting(PauseSums::failedMillis)
        .containsExactly(300L);
  }

  @Test
  void waitsForTheMeanPauseAfterFailure() {
    start(
        users(1).hold(ofHours(1)),
        it -> {
          if (it.number() >= 2) {
            fail();
          }
          it.pause(ofSeconds(it.number() == 0 ? 2 : 4));
        });

    List<Long> expected = List.of(0L, 2_000L, 6_000L, 9_000L, 12_000L);
    for (long millis : expected) {
      if (millis > 0) {
        bench.at(millis - 1).until(bench::hasLongPause);
      }
      bench.at(millis).until(() -> starts.size() > expected.indexOf(millis));
      bench.until(bench::hasLongPause);
    }

    assertThat(starts).isEqualTo(expected);
  }

  @Test
  void doesNotWaitAfterFailureIfScenarioSucceedsWithoutPauses() {
    start(
        users(1).hold(ofHours(1)),
        it -> {
          if (it.number() == 1) {
            fail();
          }
          target.acquire(it.number() == 0 ? 0 : 1);
        });

    bench.at(0).until(target::hasQueuedThreads);

    assertThat(starts).containsExactly(0L, 0L, 0L);
  }

  @Test
  void doesNotWaitAfterFailureOfFixedIterations() {
    start(iterations(3), _ -> fail());

    assertThat(bench.at(0).counts().checkBalance().failed()).isEqualTo(3);
  }

  @Test
  void keepsPacingAfterFailure() {
    start(users(1).hold(ofHours(1)).pacing(ofMillis(200)), _ -> fail());

    awaitStart(0, 1);
    awaitStart(200, 2);

    assertThat(starts).containsExactly(0L, 200L);
  }

  @Test
  void measuresLogoutOfLoopsThatEndInRampDownAndAtTheEnd() {
    List<Semaphore> answers = List.of(new Semaphore(0), new Semaphore(0));
    start(
        users(2).hold(ofSeconds(1)).rampTo(1, ofMillis(1)).hold(ofSeconds(5)).warmUp(ofMillis(500)),
        it -> {
          while (it.isActive()) {
            answers.get((int) it.user()).acquire();
          }
          it.step("logout", () -> calls.add("logout " + it.user()));
        });
    bench.at(0).until(() -> answers.stream().allMatch(Semaphore::hasQueuedThreads)).at(2_000);
    answers.forEach(Semaphore::release);
    Semaphore first = answers.getFirst();
    bench.until(() -> bench.load.activeUsers() == 1);
    bench.until(() -> first.availablePermits() == 0 && first.hasQueuedThreads());
    assertThat(calls).containsExactly("logout 1");
    bench.at(7_000);
    first.release();

    assertThat(bench.ended().series())
        .allMatch(each -> each.key().outcome() == IterationOutcome.SUCCEEDED)
        .allMatch(each -> !each.key().warmUp())
        .extracting(SeriesStats::count)
        .containsExactly(2L, 2L); // iterations and logouts
    assertThat(calls).containsExactly("logout 1", "logout 0");
  }

  @Test
  void endsLoopWhenRunIsStopped() {
    start(
        users(1).hold(ofHours(1)),
        it -> {
          while (it.isActive()) {
            target.acquire();
          }
        });
    bench.at(0).until(target::hasQueuedThreads).stop().until(bench.load::isStopped);
    target.release();

    assertThat(bench.counts().checkBalance().succeeded()).isEqualTo(1);
  }

  @Test
  void interruptsRemovedUserAfterGracePeriod() {
    start(
        users(2).hold(ofSeconds(1)).rampTo(1, ofMillis(1)).hold(ofHours(1)).grace(ofSeconds(2)),
        it -> {
          try {
            it.pause(ofHours(2));
          } finally {
            it.step("logout", () -> calls.add("logout " + it.user()));
          }
        });
    bench.at(0).until(() -> starts.size() == 2);
    awaitCurve(2_000);
    bench.at(3_999);
    assertThat(bench.load.inFlight()).isEqualTo(2);

    bench.at(4_000).until(() -> bench.load.activeUsers() == 1);

    assertThat(calls).containsExactly("logout 1");
  }

  @Test
  void letsRequestOfRemovedUserFinishDespiteShortGrace() {
    start(
        users(1).hold(ofSeconds(1)).rampTo(0, ofMillis(1)).hold(ofSeconds(9)).grace(ofSeconds(1)),
        it -> {
          it.step("slow", () -> target.acquire());
          it.pause(ofHours(1));
        });
    bench.at(0).until(target::hasQueuedThreads);
    awaitCurve(1_500);
    bench.at(5_000);
    target.release();
    bench.until(() -> bench.load.activeUsers() == 0);
    MetricsSnapshot snapshot = bench.at(11_000).ended();

    assertThat(snapshot.errors()).isEmpty();
    assertThat(Counts.of(snapshot, 0).checkBalance().interrupted()).isEqualTo(1);
    assertThat(snapshot.series()).anyMatch(each -> each.key().step().equals("slow"));
  }

  @Test
  void keepsUserWhomTheCurveTakesBackWithinGracePeriod() {
    start(
        users(1)
            .hold(ofSeconds(1))
            .rampTo(0, ofMillis(1))
            .hold(ofSeconds(1))
            .rampTo(1, ofMillis(1))
            .hold(ofHours(1))
            .grace(ofSeconds(2)),
        it -> {
          it.pause(ofSeconds(10));
          calls.add("end");
        });
    bench.at(0).until(bench::hasLongPause);
    awaitCurve(1_500);
    awaitCurve(2_500);
    bench.at(9_000).at(10_000).until(() -> starts.size() == 2);

    assertThat(calls).containsExactly("end");
  }

  @Test
  void abortsUserWhoWasCutOffEvenIfTheCurveTakesItBack() {
    start(
        users(1)
            .hold(ofSeconds(1))
            .rampTo(0, ofMillis(1))
            .hold(ofSeconds(3))
            .rampTo(1, ofMillis(1))
            .hold(ofHours(1))
            .grace(ofSeconds(1)),
        it -> {
          try {
            it.pause(ofHours(1));
          } finally {
            try {
              target.acquire();
            } catch (InterruptedException _) {
              calls.add("aborted");
            }
          }
        });
    bench.at(0).until(bench::hasLongPause);
    awaitCurve(1_500);
    bench.at(2_500).until(target::hasQueuedThreads);
    awaitCurve(5_000);
    bench.at(7_500).until(() -> !calls.isEmpty());

    assertThat(calls).containsExactly("aborted");
  }

  @Test
  void endsLoopsOfFixedIterationsWithTimedUsersOfAnotherDrone() {
    Plan plan =
        Plan.named("plan")
            .load("publisher", users(1).hold(ofSeconds(30)))
            .scenario("publish", _ -> {})
            .load("subscribers", iterations(1))
            .scenario(
                "listen",
                it -> {
                  target.acquire();
                  calls.add("active: " + it.isActive());
                })
            .build();
    bench = new Bench(plan, 1, 2);
    bench.load.start();
    bench.at(0).until(target::hasQueuedThreads).at(30_000);
    target.release();
    bench.ended();

    assertThat(calls).containsExactly("active: false");
  }

  @Test
  void removesWaitingUserAtOnceInRampDown() {
    start(
        users(1).hold(ofSeconds(1)).rampTo(0, ofMillis(1)).hold(ofHours(1)).pacing(ofHours(1)),
        it -> it.userState("session", () -> session("closed")));
    awaitStart(0, 1);

    bench.at(2_000).until(() -> bench.load.activeUsers() == 0);

    assertThat(calls).containsExactly("closed");
  }

  @Test
  void sendsCallsOfFinallyBlockForFiveSeconds() {
    start(
        users(1).hold(ofSeconds(1)).grace(ofSeconds(1)),
        it -> {
          try {
            it.pause(ofHours(1));
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          } finally {
            it.step("confirm", () -> target.acquire());
            calls.add("confirmed");
            it.step("hang", () -> new CountDownLatch(1).await());
          }
        });
    bench.at(0).until(bench::hasLongPause).at(1_000).until(bench.load::isStopped);
    bench.at(2_000).until(target::hasQueuedThreads).at(6_999);
    target.release();
    bench.until(() -> !calls.isEmpty());
    assertThat(bench.load.isDone()).isFalse();

    assertThat(bench.at(7_000).counts().checkBalance().interrupted()).isEqualTo(1);
    assertThat(bench.load.endless()).isEmpty();
  }

  @Test
  void closesStateAfterEachIterationWithNewSessions() {
    start(
        iterations(2).newSessionPerIteration(),
        it -> it.userState("session", () -> session("closed " + it.number())));

    bench.at(0).until(() -> bench.load.isDone() && bench.load.activeUsers() == 0);

    assertThat(calls).containsExactly("closed 0", "closed 1");
  }

  @Test
  void closesResetStateOnceAndCreatesItAgain() {
    start(
        iterations(3),
        it -> {
          it.userState("login", () -> session("login " + it.number()));
          it.userState("other", () -> session("other " + it.number()));
          if (it.number() == 1) {
            it.resetUserState("login");
            it.resetUserState("unknown");
          }
        });

    bench.at(0).until(() -> bench.load.isDone() && bench.load.activeUsers() == 0);

    assertThat(calls).containsExactly("login 0", "login 2", "other 0");
  }

  @Test
  void doesNotFillDefaultLimitWithThinkTime() {
    assertThat(crowd(it -> it.pause(ofHours(1))).dropped()).isEqualTo(IterationTotals.Dropped.ZERO);
  }

  @Test
  void dropsArrivalsAtDefaultLimitIfTargetHangs() {
    assertThat(crowd(_ -> target.acquire()).dropped())
        .isEqualTo(new IterationTotals.Dropped(500, 0, 0));
  }

  /** Lets 10,500 visitors arrive, in ten waves that each start before the next. */
  private Counts crowd(Scenario visit) {
    AtomicInteger arrived = new AtomicInteger();
    bench =
        Bench.started(
            Plans.of(
                arrivalRate(perSecond(10_500)).hold(ofSeconds(1)),
                it -> {
                  arrived.incrementAndGet();
                  visit.run(it);
                }));
    for (int millis = 100; millis < 1_000; millis += 100) {
      bench.at(millis).until(() -> bench.isWaitingBeyond(bench.clock.nanos()));
      bench.until(() -> arrived.get() == bench.load.inFlight());
    }
    bench.at(1_000).until(bench.load::isStopped).load.abort();
    return bench.counts().checkBalance();
  }

  private void start(LoadProfile profile, Scenario scenario) {
    bench =
        Bench.started(
            Plans.of(
                profile,
                (Iteration it) -> {
                  starts.add(bench.millis());
                  scenario.run(it);
                }));
  }

  /** Sets the clock, and waits until so many iterations have started and ended. */
  private void awaitStart(long millis, int count) {
    bench.at(millis).until(() -> starts.size() >= count && bench.load.inFlight() == 0);
  }

  /** Sets the clock, and waits until the driver has followed the curve up to then. */
  private void awaitCurve(long millis) {
    bench.at(millis).until(() -> bench.clock.isAwaitedBeyond(bench.clock.nanos(), "orca-users"));
  }

  private AutoCloseable session(String name) {
    return () -> calls.add(name);
  }

  private static void fail() throws IOException {
    throw new IOException("refused");
  }
}
