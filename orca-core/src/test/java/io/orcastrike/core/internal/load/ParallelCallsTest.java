package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.UsageException;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a drone records of calls that an iteration makes at once. */
@Timeout(30)
class ParallelCallsTest {
  private final List<Object> seen = new CopyOnWriteArrayList<>();

  @Test
  void runsAllCallsAtOnceAsOneGroup() {
    CyclicBarrier both = new CyclicBarrier(2);

    MetricsSnapshot run =
        once(
            it ->
                seen.addAll(
                    it.inParallel(
                        "page",
                        List.of(
                            () -> it.step("cart", () -> meet(both, "full")),
                            () -> it.step("offers", () -> meet(both, "none"))))));

    assertThat(seen).containsExactly("full", "none");
    assertThat(JourneyTest.texts(run))
        .containsExactlyInAnyOrder(
            "ITERATION / SUCCEEDED 1",
            "GROUP /page SUCCEEDED 1",
            "REQUEST page/cart SUCCEEDED 1",
            "REQUEST page/offers SUCCEEDED 1");
  }

  @Test
  void nestsCallsInTheGroupThatStartedThem() {
    MetricsSnapshot run =
        once(
            it -> it.inParallel("page", () -> it.inParallel("side", () -> it.step("ad", () -> 1))));

    assertThat(JourneyTest.texts(run))
        .contains("GROUP page/side SUCCEEDED 1", "REQUEST side/ad SUCCEEDED 1");
  }

  @Test
  void failsAsTheFirstFailureAfterAllCallsHaveEnded() {
    IOException first = new IOException("first");
    CompletableFuture<Thread> failing = new CompletableFuture<>();

    MetricsSnapshot run =
        once(
            it ->
                seen.add(
                    catchThrowable(
                        () ->
                            it.inParallel(
                                "page",
                                () -> it.step("later", () -> failAfter(failing, new IOException())),
                                () -> it.step("fine", () -> failing.get().join()),
                                () -> it.step("early", () -> fail(failing, first))))));

    assertThat(seen).containsExactly(first);
    assertThat(JourneyTest.texts(run))
        .containsExactlyInAnyOrder(
            "ITERATION / SUCCEEDED 1",
            "GROUP /page FAILED 1",
            "REQUEST page/early FAILED 1",
            "REQUEST page/later FAILED 1",
            "REQUEST page/fine SUCCEEDED 1");
  }

  @Test
  void reportsAMistakeThatComesAfterAnotherFailure() {
    CompletableFuture<Thread> failing = new CompletableFuture<>();

    MetricsSnapshot run =
        once(
            it ->
                it.inParallel(
                    "page",
                    () -> fail(failing, new IOException("refused")),
                    () -> failAfter(failing, new UsageException("no such field"))));

    assertThat(run.errors().toString()).contains("no such field");
  }

  @Test
  void passesAnInterruptOnToAllCallsAndWaitsForThem() {
    CountDownLatch begun = new CountDownLatch(2);
    Iteration.Action hang =
        () -> {
          begun.countDown();
          seen.add(catchThrowable(() -> new CountDownLatch(1).await()));
        };

    once(
        it -> {
          Thread own = Thread.currentThread();
          Iteration.Action interrupt =
              () -> {
                begun.await();
                own.interrupt();
              };
          seen.add(catchThrowable(() -> it.inParallel("page", hang, hang, interrupt)));
          seen.add("returned");
        });

    assertThat(seen).hasSize(4).endsWith("returned");
    assertThat(seen.subList(0, 3)).hasOnlyElementsOfType(InterruptedException.class);
  }

  @Test
  void endsCallsThatHangWhenTheRunIsStopped() {
    AtomicInteger begun = new AtomicInteger();
    Iteration.Action hang =
        () -> {
          begun.incrementAndGet();
          new CountDownLatch(1).await();
        };
    Bench bench =
        Bench.started(
            Plans.of(
                users(1).hold(ofMinutes(9)),
                it -> it.inParallel("page", () -> it.step("ad", hang), () -> it.step("ad", hang))));

    bench
        .at(0)
        .until(() -> begun.get() == 2)
        .at(60_000)
        .stop()
        .until(bench.load::isStopped)
        .at(100_000);

    assertThat(JourneyTest.texts(bench.ended()))
        .contains("ITERATION / FAILED 1", "GROUP /page FAILED 1", "REQUEST page/ad FAILED 2");
    assertThat(bench.load.inFlight()).isZero();
  }

  @Test
  void givesEachCallTheSameRandomNumbersInEveryRun() {
    Scenario draw =
        it -> {
          Callable<Long> number = () -> it.random().nextLong();
          seen.addAll(it.inParallel("page", List.of(number, number, number)));
        };

    once(draw);
    once(draw);

    assertThat(seen.subList(0, 3)).doesNotHaveDuplicates().isEqualTo(seen.subList(3, 6));
  }

  @Test
  void makesNoStepOfNoCalls() {
    assertThat(JourneyTest.texts(once(it -> it.inParallel("page"))))
        .noneMatch(each -> each.contains("page"));
  }

  private static String meet(CyclicBarrier barrier, String result) throws Exception {
    barrier.await(20, SECONDS);
    return result;
  }

  private static void fail(CompletableFuture<Thread> failing, Exception failure) throws Exception {
    failing.complete(Thread.currentThread());
    throw failure;
  }

  private static void failAfter(CompletableFuture<Thread> failing, Exception failure)
      throws Exception {
    failing.get().join();
    throw failure;
  }

  private static MetricsSnapshot once(Scenario body) {
    Plan plan = Plans.of(iterations(1), body);
    return Bench.started(plan).at(0).ended();
  }

  @Test
  void takesAsLongAsTheSlowestCallWithoutItsPauses() {
    CountDownLatch answer = new CountDownLatch(1);
    CompletableFuture<Thread> slow = new CompletableFuture<>();
    Iteration.Action waits =
        () -> {
          slow.complete(Thread.currentThread());
          answer.await();
        };
    Bench run =
        Bench.started(
            Plans.of(
                iterations(1),
                it ->
                    it.inParallel(
                        "page",
                        () -> it.inParallel("side", () -> it.pause(ofSeconds(9))),
                        () -> it.step("cart", waits))));
    run.at(0).until(() -> slow.isDone() && isPausing(run)).at(2_000);
    answer.countDown();
    run.until(() -> !slow.join().isAlive());

    assertThat(run.at(9_000).ended().series())
        .extracting(
            series -> series.key().step(), series -> series.times().max().orElseThrow() / 1_000_000)
        .containsExactlyInAnyOrder(
            tuple("", 2L), tuple("page", 2L), tuple("cart", 2L), tuple("side", 0L));
  }

  @Test
  void leavesOutThePausesOfCallsThatWereInterrupted() {
    CompletableFuture<Thread> own = new CompletableFuture<>();
    Scenario thinks =
        it -> {
          own.complete(Thread.currentThread());
          seen.add(catchThrowable(() -> it.inParallel("page", () -> it.pause(ofMinutes(9)))));
        };
    Bench run = Bench.started(Plans.of(iterations(1), thinks));

    run.at(0).until(() -> isPausing(run)).at(5_000);
    own.join().interrupt();

    assertThat(run.ended().series())
        .isNotEmpty()
        .allMatch(each -> each.times().max().orElse(0) == 0);
    assertThat(seen).singleElement().isInstanceOf(InterruptedException.class);
  }

  @Test
  void takesNoGroupAsStuckWhileAllOfItsCallsPause() {
    CompletableFuture<Thread> quick = new CompletableFuture<>();
    Bench run = besideAPause(_ -> quick.complete(Thread.currentThread()));

    run.until(() -> quick.isDone() && !quick.join().isAlive());

    assertThat(stoppedAfterAMinute(run)).containsExactly("ITERATION / INTERRUPTED 1");
  }

  @Test
  void takesAGroupAsStuckIfOneOfItsCallsHangsBesideAPause() {
    assertThat(stoppedAfterAMinute(besideAPause(_ -> new CountDownLatch(1).await())))
        .containsExactlyInAnyOrder("ITERATION / FAILED 1", "REQUEST /page FAILED 1");
  }

  @Test
  void failsEachCallThatHangsButNoneThatHasJustBegun() {
    CountDownLatch asked = new CountDownLatch(4);
    Callable<Object> hang =
        () -> {
          asked.countDown();
          new CountDownLatch(1).await();
          return 1;
        };
    Scenario page =
        it ->
            it.inParallel(
                "page",
                () -> it.step("cart", hang),
                () -> it.step("offers", hang),
                () -> it.inParallel("side", () -> it.step("ad", hang)),
                () -> {
                  it.pause(ofSeconds(99));
                  it.step("young", hang);
                });
    Bench run = Bench.started(Plans.of(iterations(1), page));
    run.at(0).until(() -> isPausing(run) && asked.getCount() == 1);
    run.at(99_000).until(() -> asked.getCount() == 0);
    run.load.failStuck(run.clock.nanos());
    MetricsSnapshot recorded = run.ended();

    assertThat(JourneyTest.texts(recorded))
        .containsExactlyInAnyOrder(
            "ITERATION / FAILED 1",
            "GROUP /page FAILED 1",
            "GROUP page/side FAILED 1",
            "REQUEST page/cart FAILED 1",
            "REQUEST page/offers FAILED 1",
            "REQUEST side/ad FAILED 1");
    assertThat(recorded.errors())
        .extracting(each -> each.key().step())
        .containsExactlyInAnyOrder("cart", "offers", "ad");
  }

  /** Starts a group in which one call pauses for nine minutes. */
  private static Bench besideAPause(Scenario other) {
    Scenario page = it -> it.inParallel("page", () -> it.pause(ofMinutes(9)), () -> other.run(it));
    Bench run = Bench.started(Plans.of(iterations(1), page));
    return run.at(0).until(() -> isPausing(run));
  }

  private static List<String> stoppedAfterAMinute(Bench run) {
    return JourneyTest.texts(run.at(60_000).stop().until(run.load::isStopped).at(100_000).ended());
  }

  @Test
  void countsAGroupsWaitFromTheLastPauseOfTheCallThatHasWaitedLongest() {
    CountDownLatch answer = new CountDownLatch(1);
    CountDownLatch asked = new CountDownLatch(1);
    CompletableFuture<Thread> first = new CompletableFuture<>();
    Scenario takesTurns =
        it ->
            it.inParallel(
                "page",
                () -> {
                  first.complete(Thread.currentThread());
                  answer.await();
                },
                () -> {
                  it.pause(ofSeconds(99));
                  asked.countDown();
                  new CountDownLatch(1).await();
                });
    Bench run = Bench.started(Plans.of(iterations(1), takesTurns));
    run.at(0).until(() -> isPausing(run)).at(99_000).until(() -> asked.getCount() == 0);
    answer.countDown();
    run.until(() -> first.isDone() && !first.join().isAlive());
    run.load.failStuck(run.clock.nanos());
    run.load.abort();

    assertThat(JourneyTest.texts(run.ended())).containsExactly("ITERATION / INTERRUPTED 1");
  }

  private static boolean isPausing(Bench run) {
    return run.hasLongPause() || run.clock.isAwaitedBeyond(run.t0, "orca-parallel");
  }

  @Test
  void rejectsAnIterationThatWasKept() {
    Scenario keeps =
        it -> {
          Iteration first = it.userState("kept", () -> it);
          it.inParallel("page", () -> first.step("cart", () -> 1));
        };

    MetricsSnapshot run = Bench.started(Plans.of(iterations(2).users(1), keeps)).at(0).ended();

    assertThat(run.errors().toString()).contains("belongs to an iteration that has ended");
  }

  @Test
  void failsAPollThatIsCutOffAfterFarLongerThanAnyThatSucceeded() {
    AtomicInteger attempts = new AtomicInteger();
    Scenario waits =
        it -> {
          it.inParallel(
              "page",
              () ->
                  it.poll(
                      "job", ofSeconds(1), ofMinutes(5), attempts::incrementAndGet, n -> n == 2));
          it.inParallel(
              "page", () -> it.poll("job", ofMinutes(1), ofMinutes(5), () -> 1, _ -> false));
        };
    Bench bench =
        Bench.started(
            Plans.of(arrivalRate(perSecond(1)).hold(ofSeconds(1)).grace(ofSeconds(5)), waits));

    bench.at(0).until(() -> bench.clock.isAwaitedBeyond(bench.t0, "orca-parallel"));
    bench.at(1_000).until(bench.load::isStopped);
    bench.until(
        () -> bench.clock.isAwaitedBeyond(bench.t0 + 60_000 * Bench.MILLI, "orca-parallel"));

    assertThat(JourneyTest.texts(bench.at(6_000).ended()))
        .contains("ITERATION / FAILED 1", "GROUP page/job FAILED 1");
  }
}
