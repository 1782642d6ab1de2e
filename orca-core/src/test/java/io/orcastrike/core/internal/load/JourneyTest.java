package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.Unfinished;
import io.orcastrike.result.CheckResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a drone records of visitors who make several requests and think between them. */
@Timeout(30)
class JourneyTest {
  private static final ArrivalRate ONE = arrivalRate(perSecond(1)).hold(ofSeconds(1));

  private final AtomicInteger reached = new AtomicInteger();

  @Test
  void tellsRequestsFromGroupsAndPhases() {
    List<String> series =
        once(
            it -> {
              it.step(
                  "log in",
                  () -> {
                    it.step("form", () -> 1);
                    it.recordRequest("credentials", ofMillis(3));
                  });
              it.step("Shop > Pay", () -> 1);
              it.recordPhase("Shop > Pay", "database", ofMillis(1));
              it.poll("paid", ofMillis(1), ofSeconds(1), () -> 1, _ -> true);
            });

    assertThat(series)
        .containsExactlyInAnyOrder(
            "ITERATION / SUCCEEDED 1",
            "GROUP /log in SUCCEEDED 1",
            "REQUEST log in/form SUCCEEDED 1",
            "REQUEST log in/credentials SUCCEEDED 1",
            "REQUEST /Shop > Pay SUCCEEDED 1",
            "PHASE Shop > Pay/Shop > Pay > database SUCCEEDED 1",
            "GROUP /paid SUCCEEDED 1");
  }

  @Test
  void countsTheFailureOfARequestInAGroupOnce() {
    assertThat(
            once(it -> it.step("checkout", () -> it.step("pay", () -> it.require("paid", false)))))
        .containsExactlyInAnyOrder(
            "ITERATION / FAILED 1", "GROUP /checkout FAILED 1", "REQUEST checkout/pay FAILED 1");
  }

  @Test
  void countsTheOwnFailureOfAGroupOnce() {
    assertThat(
            once(
                it ->
                    it.step(
                        "outer",
                        () ->
                            it.step(
                                "checkout",
                                () -> it.require("paid", it.step("pay", () -> false))))))
        .containsExactlyInAnyOrder(
            "ITERATION / FAILED 1",
            "GROUP /outer FAILED 1",
            "GROUP outer/checkout FAILED 1",
            "REQUEST checkout/pay SUCCEEDED 1",
            "UNTIMED / FAILED 1");
  }

  @Test
  void nestsStepsOfOtherThreadsInAGroupButNotInACall() {
    List<String> series =
        once(
            it ->
                it.step(
                    "page",
                    () ->
                        ClientIteration.of(it)
                            .request("html")
                            .run(
                                () -> {
                                  try (ExecutorService threads =
                                      Executors.newVirtualThreadPerTaskExecutor()) {
                                    return threads.submit(() -> it.step("image", () -> 1)).get();
                                  }
                                })));

    assertThat(series)
        .contains(
            "GROUP /page SUCCEEDED 1",
            "REQUEST page/html SUCCEEDED 1",
            "REQUEST page/image SUCCEEDED 1");
  }

  @Test
  void goesByTheClockForWarmUpAndThroughput() {
    Bench bench =
        Bench.started(
            Plans.of(
                users(1).hold(ofSeconds(25)).warmUp(ofSeconds(5)),
                it -> {
                  for (int page = 0; page < 4; page++) {
                    it.step("page", () -> it.check("right", true));
                    it.count("pages", 1);
                    it.pause(ofSeconds(10));
                  }
                }));
    for (long millis = 0; millis <= 30_000; millis += 10_000) {
      awaitPause(bench.at(millis), millis + 10_000);
    }

    MetricsSnapshot snapshot = bench.at(40_000).ended();

    assertThat(of(snapshot, SeriesKey.Kind.REQUEST))
        .extracting(series -> series.key().warmUp(), SeriesStats::count, SeriesStats::duringLoad)
        .containsExactlyInAnyOrder(tuple(true, 1L, 0L), tuple(false, 3L, 2L));
    assertThat(snapshot.checks()).extracting(CheckResult::passed).containsExactly(3L);
    assertThat(snapshot.counters()).containsExactly(new MetricsSnapshot.Counter("pages", 3));
  }

  @Test
  void letsAVisitorThinkForMinutesAfterTheLoad() {
    Bench bench = thinking(ONE, ofMinutes(9));

    bench.at(539_000);
    assertThat(bench.load.isDone()).isFalse();

    assertThat(bench.at(540_000).counts().succeeded()).isEqualTo(1);
  }

  @Test
  void interruptsAVisitorAfterTenMinutes() {
    MetricsSnapshot snapshot = thinking(ONE, ofMinutes(11)).at(601_000).ended();

    assertThat(snapshot.unfinished())
        .extracting(Unfinished::stuck, Unfinished::interrupted)
        .containsExactly(tuple(0L, 1L));
  }

  @Test
  void doesNotWaitForJourneysOnceStopped() {
    MetricsSnapshot snapshot = thinking(ONE, ofMinutes(9)).at(60_000).stop().at(65_000).ended();

    assertThat(Counts.of(snapshot, 0).interrupted()).isEqualTo(1);
    assertThat(snapshot.unfinished()).isEmpty();
  }

  @Test
  void failsARequestThatAnotherThreadWaitsForUntilItsTimeoutHasPassed() {
    CountDownLatch answer = new CountDownLatch(1);
    Bench bench =
        Bench.started(
            Plans.of(
                ONE,
                it ->
                    it.step(
                        "checkout",
                        () -> {
                          try (ExecutorService threads =
                              Executors.newVirtualThreadPerTaskExecutor()) {
                            return threads.submit(
                                () ->
                                    ClientIteration.of(it)
                                        .request("pay")
                                        .timeout(ofSeconds(60))
                                        .run(
                                            () -> {
                                              reached.set(1);
                                              answer.await();
                                              return 1;
                                            }));
                          }
                        })));
    bench.at(0).until(() -> reached.get() == 1).at(1_000).until(bench.load::isStopped).at(61_000);
    assertThat(bench.load.inFlight()).isEqualTo(1);

    assertThat(texts(bench.at(62_000).ended()))
        .containsExactlyInAnyOrder(
            "ITERATION / FAILED 1", "GROUP /checkout FAILED 1", "REQUEST checkout/pay FAILED 1");
  }

  @Test
  void letsTheStepThatCreatedARequestWaitForIt() {
    Scenario body =
        it ->
            it.step(
                "read",
                () -> {
                  ClientRequest request = ClientIteration.of(it).request("news");
                  Thread.startVirtualThread(() -> request.mayWait(ofSeconds(60))).join();
                  reached.set(1);
                  new CountDownLatch(1).await();
                });
    Bench bench = Bench.started(Plans.of(ONE, body));
    bench.at(0).until(() -> reached.get() == 1).at(1_000).until(bench.load::isStopped).at(61_000);
    assertThat(bench.load.inFlight()).isEqualTo(1);

    assertThat(texts(bench.at(62_000).ended()))
        .containsExactlyInAnyOrder("ITERATION / FAILED 1", "REQUEST /read FAILED 1");
  }

  @Test
  void failsAPollThatIsCutOffAfterFarLongerThanAnyThatSucceeded() {
    assertThat(pollingAfterAJobOf(1_000))
        .contains("ITERATION / FAILED 1", "GROUP /job FAILED 1", "UNTIMED / FAILED 1");
    assertThat(pollingAfterAJobOf(2_000)).contains("ITERATION / INTERRUPTED 1");
  }

  /** One job is done after this time. The next is still not when the run ends, after 6 s. */
  private static List<String> pollingAfterAJobOf(long millis) {
    Bench bench =
        Bench.started(
            Plans.of(
                ONE.grace(ofSeconds(5)),
                it -> {
                  AtomicInteger attempts = new AtomicInteger();
                  it.poll(
                      "job",
                      ofMillis(millis),
                      ofMinutes(5),
                      attempts::incrementAndGet,
                      n -> n == 2);
                  it.poll("job", ofMinutes(1), ofMinutes(5), () -> 1, _ -> false);
                }));
    awaitPause(bench.at(0), millis);
    awaitPause(bench.at(1_000).until(bench.load::isStopped).at(millis), millis + 60_000);
    return texts(bench.at(6_000).ended());
  }

  /** Returns a load that has just ended, whose visitor is thinking within a group. */
  private static Bench thinking(ArrivalRate load, Duration time) {
    Bench bench =
        Bench.started(
            Plans.of(
                load,
                it ->
                    it.step(
                        "read",
                        () -> {
                          it.step("home", () -> 1);
                          it.pause(time);
                        })));
    awaitPause(bench.at(0), time.toMillis());
    return bench.at(1_000).until(bench.load::isStopped);
  }

  private static void awaitPause(Bench bench, long untilMillis) {
    long end = bench.t0 + untilMillis * Bench.MILLI;
    bench.until(
        () ->
            bench.clock.isAwaitedBeyond(end - 1, "orca-user-")
                || bench.clock.isAwaitedBeyond(end - 1, "orca-iteration-")
                || bench.hasLongPause());
  }

  private static List<String> once(Scenario body) {
    return texts(Bench.started(Plans.of(iterations(1), body)).at(0).ended());
  }

  static List<String> texts(MetricsSnapshot snapshot) {
    return snapshot.series().stream()
        .map(
            series ->
                "%s %s/%s %s %s"
                    .formatted(
                        series.key().kind(),
                        series.key().parent(),
                        series.key().step(),
                        series.key().outcome(),
                        series.count()))
        .toList();
  }

  private static List<SeriesStats> of(MetricsSnapshot snapshot, SeriesKey.Kind kind) {
    return snapshot.series().stream().filter(series -> series.key().kind() == kind).toList();
  }

  @Test
  void leavesAPauseOnAnotherThreadOutOfItsOwnStepsOnly() {
    Bench bench =
        Bench.started(
            Plans.of(
                iterations(1),
                it ->
                    it.step(
                        "page",
                        () -> {
                          Thread.ofVirtual()
                              .name("orca-user-branch")
                              .start(
                                  new FutureTask<>(
                                      () -> {
                                        it.step("branch", () -> it.pause(ofSeconds(2)));
                                        return 1;
                                      }))
                              .join();
                        })));
    awaitPause(bench.at(0), 2_000);

    assertThat(bench.at(2_000).ended().series())
        .extracting(
            series -> series.key().kind(), series -> series.times().max().orElseThrow() / 1_000_000)
        .containsExactlyInAnyOrder(
            tuple(SeriesKey.Kind.ITERATION, 2L),
            tuple(SeriesKey.Kind.GROUP, 2L),
            tuple(SeriesKey.Kind.REQUEST, 0L));
  }
}
