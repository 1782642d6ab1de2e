package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.api.client.DeferredRequest;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.PauseSums;
import io.orcastrike.core.internal.metrics.StatsTree;
import io.orcastrike.core.internal.metrics.Unfinished;
import io.orcastrike.result.Stats;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a drone counts as a request, and which time it records. */
@Timeout(30)
class RequestsTest {
  private static final ArrivalRate ONE = arrivalRate(perSecond(1)).hold(ofSeconds(1));
  private static final LoadProfile WARM_FOR_A_SECOND =
      arrivalRate(perSecond(0.1)).hold(ofSeconds(10)).warmUp(ofSeconds(1));

  private Bench bench;
  private volatile boolean isDone;

  @Test
  void addsALateStartToTheFirstRequestAndTheGroupsAroundIt() {
    List<Duration> delays = new CopyOnWriteArrayList<>();
    Stats run =
        measured(
            run(
                ONE,
                400,
                it -> {
                  it.step(
                      "visit",
                      () ->
                          it.step(
                              "page",
                              () -> {
                                delays.add(delayOf(it, "first"));
                                it.step("second", () -> take(10));
                              }));
                  it.step("later", () -> delays.add(delayOf(it, "third")));
                }));

    assertThat(
            Stream.of("visit", "page", "first", "second", "later", "third")
                .map(step -> millis(run.step(step))))
        .containsExactly(410L, 410L, 400L, 10L, 0L, 0L);
    assertThat(millis(run.iterations())).isEqualTo(410);
    assertThat(delays).containsExactly(ofMillis(400), Duration.ZERO);
  }

  @Test
  void tellsTheDelayOfARequestInWhicheverStepItIsAsked() {
    List<Duration> delays = new CopyOnWriteArrayList<>();
    run(
        ONE,
        400,
        it -> {
          ClientRequest first = ClientIteration.of(it).request("first");
          delays.add(first.delay());
          first.run(() -> take(1));
          it.step("later", () -> delays.add(first.delay()));
          delays.add(ClientIteration.of(it).request("last").delay());
        });

    assertThat(delays).containsExactly(ofMillis(400), ofMillis(400), Duration.ZERO);
  }

  @Test
  void addsALateStartToARequestThatWasTimedElsewhere() {
    Stats run =
        measured(
            run(
                ONE,
                400,
                it -> {
                  it.recordRequest("first", ofMillis(5));
                  it.recordRequest("second", ofMillis(5));
                }));

    assertThat(run.requests())
        .extracting(Stats::name, RequestsTest::millis)
        .containsExactlyInAnyOrder(tuple("first", 405L), tuple("second", 5L));
  }

  @Test
  void addsNoLateStartForUsers() {
    assertThat(millis(measured(run(iterations(1), 400, it -> it.step("first", () -> take(10))))))
        .isEqualTo(10);
  }

  @Test
  void takesAnIterationWithoutStepsForOneRequest() {
    Stats good = measured(run(ONE, 400, _ -> take(10)));
    Stats bad = once(_ -> fail(10));

    assertThat(outcomes(good)).containsExactly(1L, 0L);
    assertThat(millis(good)).isEqualTo(410);
    assertThat(outcomes(bad)).containsExactly(0L, 1L);
    assertThat(millis(bad.includingFailures())).isEqualTo(10);
  }

  @Test
  void failsTheGroupsAroundACaughtFailureButNotTheIteration() {
    Stats run =
        once(
            it -> {
              it.step("visit", () -> it.step("page", () -> failAndCatch(it)));
              it.step("later", () -> it.step("home", () -> 1));
            });

    assertThat(Stream.of("visit", "page", "later").map(step -> run.step(step).failed()))
        .containsExactly(1L, 1L, 0L);
    assertThat(outcomes(run.iterations())).containsExactly(1L, 0L);
    assertThat(outcomes(run)).containsExactly(1L, 1L);
  }

  @Test
  void addsARequestWithoutATimeForAFailureOutsideOfRequests() {
    Stats run =
        once(
            it -> {
              it.step("home", () -> take(10));
              fail(500);
            });

    assertThat(outcomes(run)).containsExactly(1L, 1L);
    assertThat(run.failureTimesMicros().isEmpty()).isTrue();
    assertThat(run.requests()).extracting(Stats::name).containsExactly("home");
  }

  @Test
  void addsNoneIfARequestHasFailed() {
    assertThat(outcomes(once(it -> it.step("pay", () -> fail(1))))).containsExactly(0L, 1L);
    assertThat(
            outcomes(
                once(
                    it ->
                        it.step(
                            "page",
                            () -> {
                              failAndCatch(it);
                              fail(1);
                            }))))
        .containsExactly(0L, 1L);
  }

  @Test
  void addsOneForAPollWithoutRequests() {
    Stats good = once(it -> it.poll("job", ofMillis(1), ofSeconds(1), () -> true, done -> done));
    Stats bad = once(it -> it.poll("job", ofMillis(1), ofSeconds(1), () -> fail(1), done -> done));

    assertThat(outcomes(good)).containsExactly(1L, 0L);
    assertThat(good.timesMicros().isEmpty()).isTrue();
    assertThat(outcomes(bad)).containsExactly(0L, 1L);
  }

  @Test
  void takesARequestForWarmUpByItsStartAndAnIterationByItsEnd() {
    MetricsSnapshot snapshot =
        run(
            WARM_FOR_A_SECOND,
            0,
            it -> {
              it.step("first", () -> take(1_500));
              it.step("second", () -> take(10));
            });

    assertThat(warmUp(snapshot).requests()).extracting(Stats::name).containsExactly("first");
    assertThat(warmUp(snapshot).iterations().count()).isZero();
    assertThat(measured(snapshot).count()).isEqualTo(1);
    assertThat(measured(snapshot).iterations().count()).isEqualTo(1);
    assertThat(measured(snapshot).throughput()).hasValue(2);
  }

  @Test
  void measuresNothingOfAnIterationThatEndsInTheWarmUp() {
    MetricsSnapshot snapshot =
        run(WARM_FOR_A_SECOND, 0, it -> it.require("ok", !it.step("first", () -> take(999))));

    assertThat(outcomes(warmUp(snapshot))).containsExactly(1L, 1L);
    assertThat(measured(snapshot).children()).isEmpty();
  }

  @Test
  void addsNoneForAMeasuredIterationWhoseRequestsBeganInTheWarmUp() {
    Stats good = measured(run(WARM_FOR_A_SECOND, 0, it -> it.step("first", () -> take(1_500))));
    Stats bad = measured(run(WARM_FOR_A_SECOND, 0, it -> it.step("first", () -> fail(1_500))));

    assertThat(outcomes(good.iterations())).containsExactly(1L, 0L);
    assertThat(outcomes(bad.iterations())).containsExactly(0L, 1L);
    assertThat(List.of(good, bad)).extracting(Stats::count).containsOnly(0L);
  }

  @Test
  void addsNoneForAFinalPauseAcrossTheEndOfTheWarmUp() {
    Scenario journey =
        it -> {
          it.step("home", () -> 1);
          it.pause(ofSeconds(2));
        };
    bench = Bench.started(Plans.of(WARM_FOR_A_SECOND, journey)).at(0);
    bench.until(
        () -> bench.clock.isAwaited(bench.t0 + 2_000 * Bench.MILLI) || bench.hasLongPause());
    MetricsSnapshot snapshot =
        bench.at(2_000).until(() -> bench.load.inFlight() == 0).at(60_000).ended();

    assertThat(outcomes(warmUp(snapshot))).containsExactly(1L, 0L);
    assertThat(outcomes(measured(snapshot).iterations())).containsExactly(1L, 0L);
    assertThat(measured(snapshot).count()).isZero();
  }

  @Test
  void addsOneForAStreamThatIsHeldBeyondTheWarmUp() {
    Stats run = measured(run(WARM_FOR_A_SECOND, 0, this::holdStream));

    assertThat(outcomes(run)).containsExactly(1L, 0L);
    assertThat(run.step("connect").count()).isZero();
    assertThat(run.timesMicros().isEmpty()).isTrue();
  }

  @Test
  void measuresTheOwnFailureOfAGroupThatBeganInTheWarmUp() {
    Scenario page = it -> it.step("page", () -> it.step("first", () -> take(10)) && fail(1_500));
    MetricsSnapshot snapshot =
        run(WARM_FOR_A_SECOND, 0, it -> assertThatIOException().isThrownBy(() -> page.run(it)));

    assertThat(outcomes(warmUp(snapshot))).containsExactly(1L, 0L);
    assertThat(outcomes(measured(snapshot))).containsExactly(0L, 1L);
  }

  @Test
  void leavesARequestWithoutATimeOutOfTheThroughput() {
    Stats run = measured(run(WARM_FOR_A_SECOND, 0, this::holdStream));

    assertThat(run.count()).isEqualTo(1);
    assertThat(run.throughput()).as("the one request that was served").hasValue(1);
  }

  @Test
  void countsStatusesSizesAndTimeouts() {
    Stats run =
        once(
            it -> {
              ClientRequest home = ClientIteration.of(it).request("home");
              ClientRequest slow = ClientIteration.of(it).request("slow");
              it.step(
                  "page",
                  () -> {
                    home.run(
                        () -> {
                          home.responded("302", 100, 100);
                          home.responded("404", 1, 20);
                          return true;
                        });

                    failAndCatch(it);
                    return slow.run(
                        () -> {
                          slow.responded("", 3, 0);
                          throw new IOException(new SocketTimeoutException());
                        });
                  });
            });

    assertThat(run.statuses()).isEqualTo(Map.of("404", 1L));
    assertThat(run.sentBytes()).isEqualTo(4);
    assertThat(run.receivedBytes()).isEqualTo(20);
    assertThat(run.failed()).isEqualTo(2);
    assertThat(run.timeouts()).isEqualTo(1);
  }

  @Test
  void addsUpTheMeasuredTimeThatUsersSpentInFailedRequests() {
    Scenario body =
        it -> {
          take(700);
          failAndCatch(it); // 300 ms of it in the warm-up
          it.step("home", () -> take(100));
          failAndCatch(it);
          take(10_000);
        };

    assertThat(failedMillis(run(users(1).hold(ofSeconds(10)).warmUp(ofSeconds(1)), 0, body)))
        .isEqualTo(200 + 500);
    assertThat(failedMillis(run(WARM_FOR_A_SECOND, 0, body))).isZero();
  }

  @Test
  void countsTheTimeOfParallelFailedRequestsOnce() {
    Scenario body =
        it -> {
          take(500);
          long end = System.nanoTime() + ofMinutes(1).toNanos(); // counts as now
          for (String name : List.of("image", "script", "font")) {
            ClientIteration.of(it)
                .request(name)
                .record(end - 500 * Bench.MILLI, end, new IOException());
          }
          failAndCatch(it);
          take(10_000);
        };

    assertThat(failedMillis(run(users(1).hold(ofSeconds(10)), 0, body))).isEqualTo(500 + 500);
  }

  @Test
  void countsForHowLongAnIterationHadRunWhenItWasCutOff() {
    MetricsSnapshot snapshot = cutOff(Plans.runPlan(thinking()));

    assertThat(snapshot.unfinished())
        .containsExactly(new Unfinished("load", "scenario", 0, 1, 3_000_000_000L, 0, 0));
    assertThat(measured(snapshot).iterations().interrupted()).isEqualTo(1);
    assertThat(measured(snapshot).count()).isZero();
  }

  @Test
  void countsTheLapThatWasCutOffAlthoughTheLoopAsksAgain() {
    Scenario body =
        it -> {
          while (it.isActive()) {
            try {
              it.pause(ofMinutes(90));
            } catch (InterruptedException _) {
              // the loop ends by itself
            }
          }
        };

    assertThat(cutOff(Plans.runPlan(Plans.of(ONE.grace(ofSeconds(5)), body))).unfinished())
        .containsExactly(new Unfinished("load", "scenario", 0, 1, 3_000_000_000L, 1, 0));
  }

  @Test
  void countsNothingAsCutOffInATrial() {
    MetricsSnapshot snapshot =
        cutOff(SteadyLoadTest.shaped(thinking(), new SteadyLoad(1, Duration.ZERO, ofSeconds(1))));

    assertThat(Counts.of(snapshot, 0).interrupted()).isEqualTo(1);
    assertThat(snapshot.unfinished()).isEmpty();
  }

  private static Plan thinking() {
    return Plans.of(ONE.grace(ofSeconds(5)), it -> it.pause(ofMinutes(90)));
  }

  private static MetricsSnapshot cutOff(RunPlan plan) {
    Bench bench = new Bench(plan, 0, 1);
    bench.load.start();
    bench.at(0).until(bench::hasLongPause).at(1_000).until(bench.load::isStopped);
    return bench.at(3_000_000).ended();
  }

  private Stats once(Scenario body) {
    return measured(run(iterations(1), 0, body));
  }

  /** Runs one iteration that starts at a time, and moves the clock itself. */
  private MetricsSnapshot run(LoadProfile load, long startMillis, Scenario body) {
    isDone = false;
    bench =
        Bench.started(
            Plans.of(
                load,
                it -> {
                  try {
                    body.run(it);
                  } finally {
                    isDone = true;
                  }
                }));
    return bench
        .at(startMillis)
        .until(() -> isDone && bench.load.inFlight() == 0)
        .at(60_000)
        .ended();
  }

  private boolean take(long millis) {
    bench.clock.set(bench.clock.nanos() + millis * Bench.MILLI);
    return true;
  }

  private boolean fail(long millis) throws IOException {
    take(millis);
    throw new IOException("broken");
  }

  private void holdStream(Iteration it) throws Exception {
    ConnectionRecorder stream = ClientIteration.of(it).opened("sse");
    it.step("connect", () -> take(1_500));
    stream.closed();
  }

  private void failAndCatch(Iteration it) {
    assertThatIOException().isThrownBy(() -> it.step("pay", () -> fail(500)));
  }

  private static Stats measured(MetricsSnapshot snapshot) {
    return new StatsTree(snapshot.series()).measured(1);
  }

  private static Stats warmUp(MetricsSnapshot snapshot) {
    return new StatsTree(snapshot.series()).warmUp(1);
  }

  /** Returns the successes and the failures. */
  private static List<Long> outcomes(Stats stats) {
    return List.of(stats.succeeded(), stats.failed());
  }

  private static long millis(Stats stats) {
    return stats.max().orElseThrow().toMillis();
  }

  private static long failedMillis(MetricsSnapshot snapshot) {
    return snapshot.drone().pauses().getOrDefault("load", PauseSums.NONE).failedMillis();
  }

  @Test
  void countsAWaitAndItsTriggerAsTwoRequests() {
    MetricsSnapshot snapshot =
        run(ONE, 0, it -> confirm(it, () -> it.step("order", () -> take(40))));
    Stats run = measured(snapshot);

    assertThat(run.requests())
        .extracting(Stats::name)
        .containsExactlyInAnyOrder("order", "confirmed");
    assertThat(millis(run.step("order"))).isEqualTo(40);
    assertThat(millis(run.step("confirmed"))).isEqualTo(100);
    assertThat(snapshot.series())
        .filteredOn(each -> each.waits() > 0)
        .singleElement()
        .matches(each -> each.triggerMicros() == 40_000);
  }

  @Test
  void recordsNoWaitAfterAFailedRequestOfItsTrigger() {
    Stats run = once(it -> confirm(it, () -> it.step("order", () -> refuse())));

    assertThat(outcomes(run)).containsExactly(0L, 1L);
    assertThat(run.step("confirmed").count()).isZero();
  }

  @Test
  void failsAWaitWhoseTriggerFailsWithoutAStep() {
    Stats run = once(it -> confirm(it, RequestsTest::refuse));

    assertThat(outcomes(run.step("confirmed"))).containsExactly(0L, 1L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void failsTheRequestOfATriggerThatHangsInPlaceOfItsWait(boolean failsLater) {
    Stats run =
        once(
            it ->
                timeOutIn(
                    it,
                    hang ->
                        it.step(
                            "checkout",
                            () -> it.step("order", () -> hang.call() && failsLater && refuse()))));

    assertThat(outcomes(run)).containsExactly(0L, 1L);
    assertThat(run.step("order").timeouts()).isEqualTo(1);
    assertThat(outcomes(run.step("checkout"))).containsExactly(0L, 1L);
    assertThat(run.step("confirmed").count()).isZero();
  }

  @Test
  void recordsNoWaitThatTimesOutJustAsItsTriggerFails() {
    Stats run =
        once(
            it ->
                timeOutIn(
                    it,
                    hang -> {
                      try {
                        return it.step("order", () -> refuse());
                      } finally {
                        hang.call();
                      }
                    }));

    assertThat(outcomes(run)).containsExactly(0L, 1L);
    assertThat(run.step("order").failed()).isEqualTo(1);
  }

  @Test
  void doesNotBlameARequestThatBeganJustBeforeItsWaitTimedOut() {
    Stats run =
        once(
            it -> timeOutIn(it, hang -> it.step("cart", () -> take(40)) && it.step("order", hang)));

    assertThat(outcomes(run.step("order"))).containsExactly(1L, 0L);
    assertThat(outcomes(run.step("confirmed"))).containsExactly(0L, 1L);
  }

  @Test
  void failsAWaitWhoseTriggerHangsOutsideAStep() {
    Stats run = once(it -> timeOutIn(it, hang -> it.step("order", () -> take(40)) && hang.call()));

    assertThat(outcomes(run.step("order"))).containsExactly(1L, 0L);
    assertThat(outcomes(run.step("confirmed"))).containsExactly(0L, 1L);
  }

  @Test
  void failsAWaitWhoseTriggerGotOverAFailure() {
    Stats run =
        once(
            it -> {
              ClientRequest wait = ClientIteration.of(it).request("confirmed").asWait();
              wait.run(
                  () -> {
                    wait.trigger(() -> catchThrowable(() -> it.step("order", () -> refuse())));
                    throw new TimeoutException();
                  });
            });

    assertThat(outcomes(run.step("confirmed"))).containsExactly(0L, 1L);
  }

  private interface HangingTrigger {
    boolean run(Callable<Boolean> hang) throws Exception;
  }

  /** Lets a wait time out while its trigger hangs on another thread, which then goes on. */
  private static void timeOutIn(Iteration it, HangingTrigger trigger) throws Exception {
    CountDownLatch hangs = new CountDownLatch(1);
    CountDownLatch timedOut = new CountDownLatch(1);
    Callable<Boolean> hang =
        () -> {
          hangs.countDown();
          return timedOut.await(20, TimeUnit.SECONDS);
        };
    ClientRequest wait = ClientIteration.of(it).request("confirmed").asWait();
    try (ExecutorService sender = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        wait.run(
            () -> {
              var unused = sender.submit(() -> wait.trigger(() -> trigger.run(hang)));
              hangs.await();
              throw new TimeoutException();
            });
      } finally {
        timedOut.countDown();
      }
    }
  }

  private static boolean refuse() throws IOException {
    throw new IOException("refused");
  }

  /** Waits for a message that comes 60 ms after its trigger. */
  private void confirm(Iteration it, Callable<?> trigger) throws Exception {
    ClientRequest wait = ClientIteration.of(it).request("confirmed").asWait();
    wait.run(
        () -> {
          wait.trigger(trigger);
          return take(60);
        });
  }

  @Test
  void leavesUntimedWorkOutOfItsOwnRequestOnly() {
    Stats run =
        once(
            it -> {
              ClientRequest own = ClientIteration.of(it).request("own");
              own.run(() -> own.untimed(() -> logIn(it)));
              ClientRequest reconnect = ClientIteration.of(it).request("reconnect");
              ClientIteration.of(it).request("wait").run(() -> reconnect.untimed(() -> logIn(it)));
            });

    assertThat(run.step("own").max()).contains(Duration.ZERO);
    assertThat(run.step("wait").max()).contains(ofMillis(1));
    assertThat(run.step("login").count()).isEqualTo(2);
  }

  private boolean logIn(Iteration it) throws Exception {
    it.step("login", () -> take(1));
    return true;
  }

  @Test
  void keepsTheReportsOfOverlappingRequestsApart() {
    Stats run =
        once(
            it -> {
              ClientRequest first = ClientIteration.of(it).request("first");
              ClientRequest second = ClientIteration.of(it).request("second");
              second.run(
                  () -> {
                    second.responded("200", 1, 10);
                    first.responded("404", 2, 20);
                    return true;
                  });
              long now = System.nanoTime();
              first.record(now, now, null);
            });

    assertThat(run.step("first").statuses()).isEqualTo(Map.of("404", 1L));
    assertThat(run.step("second").statuses()).isEqualTo(Map.of("200", 1L));
  }

  @Test
  void recordsAFailedRequestWithoutFailingItsIteration() {
    Stats run = once(it -> it.recordRequest("job", ofMillis(5), new IOException("rejected")));

    assertThat(run.step("job").failed()).isEqualTo(1);
    assertThat(run.iterations().failed()).isZero();
  }

  @Test
  void extendsADeferredRequestWithItsStatusAndLateStart() {
    Stats run =
        measured(
            run(
                ONE,
                400,
                it -> {
                  DeferredRequest answer = it.step("ask", () -> deferred(it));
                  answer.resume(ofMinutes(1));
                  take(90);
                  answer.record(notBeforeNow(), null);
                  answer.record();
                }));

    assertThat(outcomes(run)).containsExactly(1L, 0L);
    assertThat(millis(run.step("answer"))).isEqualTo(500);
    assertThat(millis(run.step("ask"))).isEqualTo(410);
    assertThat(run.statuses()).isEqualTo(Map.of("200", 1L));
  }

  @Test
  void leavesOnlyPausesBeforeItsLastPartOutOfADeferredRequest() {
    Stats run =
        once(
            it -> {
              think(it, 7_000);
              DeferredRequest upload = deferred(it);
              upload.incomplete();
              think(it, 1_000);
              upload.sending();
              ClientIteration.of(it).request("other").run(() -> take(20));
              think(it, 1_000);
              upload.sending();
              think(it, 300);
              upload.record(notBeforeNow(), null);
            });

    assertThat(millis(run.step("answer"))).isEqualTo(330);
  }

  @ParameterizedTest
  @CsvSource({"300, true, 10", "300, false, 400", "0, true, 120"})
  void takesOnlyARequestAfterAPauseForTheCauseOfAnAnswer(int pause, boolean asks, long expected) {
    Stats run =
        once(
            it -> {
              DeferredRequest answer = deferred(it);
              think(it, pause);
              if (asks) {
                ClientIteration.of(it).request("other").run(() -> take(20));
              }
              it.step("read", () -> take(90));
              answer.partArrived(notBeforeNow());
              answer.record(notBeforeNow(), null);
            });

    assertThat(millis(run.step("answer"))).isEqualTo(expected);
  }

  @Test
  void timesAnAnswerThatHasBegunWhateverTheUserDoesMeanwhile() {
    Stats run =
        once(
            it -> {
              DeferredRequest answer = deferred(it);
              answer.resume(ofMinutes(1));
              answer.partArrived(notBeforeNow());
              think(it, 300);
              ClientIteration.of(it).request("other").run(() -> take(20));
              answer.resume(ofMinutes(1));
              take(70);
              answer.partArrived(notBeforeNow());
              answer.record(notBeforeNow(), null);
            });

    assertThat(outcomes(run)).containsExactly(2L, 0L);
    assertThat(millis(run.step("answer"))).isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 1"})
  void failsAnAnswerThatIsCutOffOnlyIfItIsStuck(boolean waits, long failed) {
    bench =
        Bench.started(
            Plans.of(
                ONE,
                it -> {
                  DeferredRequest answer = deferred(it);
                  answer.resume(ofSeconds(1));
                  answer.partArrived(notBeforeNow());
                  if (waits) {
                    answer.resume(ofSeconds(1));
                  }
                  isDone = true;
                  try {
                    new CountDownLatch(1).await();
                  } finally {
                    answer.record(notBeforeNow(), null);
                  }
                }));
    bench.at(0).until(() -> isDone).at(1_000).until(bench.load::isStopped);
    Stats run = measured(bench.at(700_000).ended());

    assertThat(outcomes(run)).containsExactly(0L, failed);
    assertThat(run.iterations().interrupted()).isEqualTo(1 - failed);
  }

  @ParameterizedTest
  @CsvSource({
    // grace, time of the earlier answer, whether it is between two reads, when it ends, outcomes
    "30, 1, false, 60, 2, 0, 0", // Orca waits for its end, as for any response
    "30, 1, true, 60, 2, 0, 0",
    "30, 1, false, 999, 1, 1, 0",
    "30, 1, true, 999, 1, 1, 0",
    "5, 1, false, 999, 1, 1, 0", // it is overdue when the time is up
    "0, 1, true, 999, 1, 1, 0",
    "5, 8, false, 999, 1, 0, 1", // it may be healthy
    "0, 8, true, 999, 1, 0, 1"
  })
  void judgesAnAnswerThatIsStillArrivingAfterTheLoad(
      int grace, int earlier, boolean isBetweenReads, int end, long ok, long failed, long cut) {
    Semaphore parts = new Semaphore(0);
    AtomicInteger read = new AtomicInteger(earlier - 1);
    bench =
        Bench.started(
            Plans.of(
                arrivalRate(perSecond(0.1)).hold(ofSeconds(10)).grace(ofSeconds(grace)),
                it -> {
                  ClientIteration.of(it).request("answer").run(() -> take(earlier * 1_000L - 10));
                  DeferredRequest answer = deferred(it);
                  while (bench.millis() < end * 1_000L) {
                    answer.resume(ofMinutes(1));
                    answer.partArrived(notBeforeNow());
                    if (!isBetweenReads) {
                      answer.resume(ofMinutes(1));
                    }
                    read.incrementAndGet();
                    parts.acquire();
                  }
                  answer.record(notBeforeNow(), null);
                }));
    bench.at(0).until(() -> read.get() == earlier);
    for (int second = earlier + 1; second < 100 && bench.load.inFlight() > 0; second++) {
      int expected = second;
      bench.clock.set(bench.t0 + second * 1_000 * Bench.MILLI);
      parts.release();
      while (read.get() < expected && bench.load.inFlight() > 0) { // no tick between clock and read
        assertThat(Thread.interrupted()).as("timed out").isFalse();
        Thread.yield();
      }
      bench.until(() -> expected < 10 || bench.load.isStopped());
    }
    MetricsSnapshot snapshot = bench.ended();
    Stats run = measured(snapshot);

    assertThat(outcomes(run)).containsExactly(ok, failed);
    assertThat(run.iterations().interrupted()).isEqualTo(cut);
    assertThat(snapshot.unfinished().stream().mapToLong(Unfinished::withAnswers).sum())
        .isEqualTo(cut);
  }

  @Test
  void doesNotFailAnAnswerThatTheUserReadsLate() {
    bench =
        Bench.started(
            Plans.of(
                arrivalRate(perSecond(0.1)).hold(ofSeconds(10)).grace(Duration.ZERO),
                it -> {
                  ClientIteration.of(it).request("answer").run(() -> take(1_000));
                  DeferredRequest answer = deferred(it);
                  take(8_900);
                  answer.resume(ofMinutes(1));
                  answer.partArrived(System.nanoTime() - ofSeconds(8).toNanos());
                  isDone = true;
                  new CountDownLatch(1).await();
                }));
    Stats run = measured(bench.at(0).until(() -> isDone).at(10_000).ended());

    assertThat(outcomes(run)).containsExactly(1L, 0L);
    assertThat(run.iterations().interrupted()).isEqualTo(1);
  }

  @Test
  void countsADeferredRequestThatFailsOnce() {
    Stats run =
        once(
            it ->
                it.step(
                    "ask",
                    () -> {
                      IOException failure = new IOException("no event");
                      deferred(it).record(notBeforeNow(), failure);
                      throw failure;
                    }));

    assertThat(outcomes(run)).containsExactly(0L, 1L);
    assertThat(outcomes(run.step("ask"))).containsExactly(0L, 1L);
  }

  @Test
  void recordsAForgottenDeferredRequestWithTheTimeOfItsRun() {
    Stats run =
        once(
            it -> {
              deferred(it);
              take(5_000);
            });

    assertThat(outcomes(run)).containsExactly(1L, 0L);
    assertThat(millis(run.step("answer"))).isEqualTo(10);
  }

  @Test
  void failsAResumedRequestThatIsStuckButNotItsEndedGroup() {
    bench =
        Bench.started(
            Plans.of(
                ONE,
                it -> {
                  it.step("ask", () -> deferred(it)).resume(ofSeconds(1));
                  isDone = true;
                  new CountDownLatch(1).await();
                }));
    bench.at(0).until(() -> isDone).at(1_000).until(bench.load::isStopped);
    MetricsSnapshot snapshot = bench.at(60_000).ended();
    Stats run = measured(snapshot);

    assertThat(snapshot.errors())
        .singleElement()
        .asString()
        .contains("the response began, but did not end");
    assertThat(outcomes(run.step("answer"))).containsExactly(0L, 1L);
    assertThat(outcomes(run.step("ask"))).containsExactly(1L, 0L);
  }

  /** Pauses, and moves the clock meanwhile. */
  private void think(Iteration it, int millis) throws Exception {
    ClientIteration.of(it)
        .pauseUntil(
            new CompletableFuture<Boolean>() {
              @Override
              public Boolean get() {
                take(millis);
                return true;
              }
            });
  }

  private DeferredRequest deferred(Iteration it) throws Exception {
    ClientRequest request = ClientIteration.of(it).request("answer");
    DeferredRequest deferred = request.defer();
    request.responded("200", 0, 0);
    request.run(() -> take(10));
    return deferred;
  }

  /** Returns an instant of the system's clock that counts as now on the simulated one. */
  private static long notBeforeNow() {
    return System.nanoTime() + ofMinutes(1).toNanos();
  }

  private static Duration delayOf(Iteration it, String name) throws Exception {
    ClientRequest request = ClientIteration.of(it).request(name);
    return request.run(request::delay);
  }
}
