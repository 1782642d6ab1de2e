package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.Unfinished;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class EndOfLoadTest {
  private static final ArrivalRate ONE =
      arrivalRate(perSecond(1)).hold(Duration.ofSeconds(1)).grace(Duration.ofMillis(500));

  private final CountDownLatch never = new CountDownLatch(1);
  private final AtomicInteger begun = new AtomicInteger();

  @Test
  void failsARequestThatTakesAllOfAShortGracePeriod() {
    Bench bench = Bench.started(Plans.of(ONE, it -> it.step("pay", () -> hang())));
    bench.at(0).until(() -> begun.get() == 1);
    bench.at(1_000).until(bench.load::isStopped);
    bench.at(1_499);
    assertThat(bench.load.isDone()).isFalse();
    bench.at(1_500);
    MetricsSnapshot snapshot = bench.ended();

    assertThat(Counts.of(snapshot, 0).checkBalance().failed()).isEqualTo(1);
    assertThat(snapshot.unfinished()).extracting(Unfinished::stuck).containsExactly(1L);
    assertThat(snapshot.series())
        .extracting(series -> series.key().kind())
        .containsExactlyInAnyOrder(SeriesKey.Kind.ITERATION, SeriesKey.Kind.REQUEST);
    assertThat(snapshot.series())
        .allSatisfy(
            series ->
                assertThat(series.times().max().orElseThrow()).isBetween(1_500_000L, 1_502_000L));
    assertThat(snapshot.errors()).extracting(error -> error.key().step()).containsExactly("pay");
    assertThat(snapshot.drone().stoppedMicros()).isEqualTo(Map.of("load", 1_000_000L));
  }

  @Test
  void doesNotBlameStepStartedDuringGracePeriod() {
    CountDownLatch resume = new CountDownLatch(1);
    Bench bench =
        Bench.started(
            Plans.of(
                ONE,
                it -> {
                  begun.incrementAndGet();
                  resume.await();
                  it.step("pay", () -> hang());
                }));
    bench.at(0).until(() -> begun.get() == 1);
    bench.at(1_000).until(bench.load::isStopped);
    bench.at(1_200);
    resume.countDown();
    bench.until(() -> begun.get() == 2).at(1_500);

    assertThat(bench.ended().unfinished())
        .extracting(Unfinished::stuck, Unfinished::interrupted)
        .containsExactly(tuple(0L, 1L));
  }

  @Test
  void abortInterruptsRunningIterations() {
    Bench bench = Bench.started(Plans.of(ONE, _ -> hang()));
    bench.at(0).until(() -> begun.get() == 1);
    bench.load.abort();
    MetricsSnapshot snapshot = bench.ended();

    Counts counts = Counts.of(snapshot, 0).checkBalance();
    assertThat(counts.interrupted()).isEqualTo(1);
    assertThat(snapshot.errors()).isEmpty();
    assertThat(bench.load.endless()).isEmpty();
  }

  @Test
  void failsOnlyTheRequestsThatHaveHungForSecondsAtAnAbort() {
    Bench bench =
        Bench.started(
            Plans.of(
                arrivalRate(perSecond(1)).hold(Duration.ofMinutes(1)),
                it -> it.step("pay", () -> hang())));
    bench.at(0).until(() -> begun.get() == 1);
    bench.at(1_000).until(() -> begun.get() == 2);
    bench.at(2_000).until(() -> begun.get() == 3);
    bench.load.abort();
    bench.load.failStuck(bench.clock.nanos());
    MetricsSnapshot snapshot = bench.ended();

    assertThat(Counts.of(snapshot, 0).checkBalance())
        .returns(1L, Counts::failed)
        .returns(2L, Counts::interrupted);
    assertThat(snapshot.errors()).extracting(error -> error.key().step()).containsExactly("pay");
  }

  @Test
  void detectsIterationsThatIgnoreInterrupts() {
    AtomicBoolean free = new AtomicBoolean();
    Bench bench =
        Bench.started(
            Plans.of(
                ONE,
                it -> {
                  begun.incrementAndGet();
                  while (!free.get()) {
                    Thread.yield();
                  }
                  it.check("after its end", true);
                  it.step("after its end", () -> "nothing counts");
                }));
    try {
      bench.at(0).until(() -> begun.get() == 1);
      bench.at(1_000).until(bench.load::isStopped);
      bench.at(1_500);
      assertThat(bench.load.isDone()).isFalse();
      bench.at(6_500).at(8_499); // 5 s to clean up, and 2 s to notice the last interrupts
      assertThat(bench.load.isDone()).isFalse();
      bench.at(8_500);
      assertThat(bench.load.isDone()).isTrue();
      assertThat(bench.load.endless()).isEqualTo(Map.of("load", 1L));
    } finally {
      free.set(true);
    }
    MetricsSnapshot snapshot = bench.until(() -> bench.load.inFlight() == 0).ended();
    assertThat(Counts.of(snapshot, 0).checkBalance().failed()).isEqualTo(1);
    assertThat(snapshot.checks()).isEmpty();
    assertThat(snapshot.series()).allMatch(series -> series.key().step().isEmpty());
  }

  @Test
  void repeatsSwallowedInterrupt() {
    Bench bench =
        Bench.started(
            Plans.of(
                ONE,
                _ -> {
                  for (int i = 0; i < 3; i++) {
                    try {
                      hang();
                    } catch (InterruptedException _) {
                      // As careless code does.
                    }
                  }
                }));
    bench.at(0).until(() -> begun.get() == 1);
    bench.load.abort();

    assertThat(bench.counts().checkBalance().interrupted()).isEqualTo(1);
  }

  @Test
  void continuesOtherWorkloadsWhenOneEnds() {
    AtomicInteger shortBegun = new AtomicInteger();
    Plan plan =
        Plan.named("plan")
            .load("short", ONE)
            .scenario("s", _ -> shortBegun.incrementAndGet())
            .load("long", users(1).hold(Duration.ofSeconds(3)).pacing(Duration.ofSeconds(1)))
            .scenario("s", _ -> begun.incrementAndGet())
            .build();
    Bench bench = Bench.started(plan);
    bench
        .at(0)
        .until(() -> begun.get() == 1 && shortBegun.get() == 1 && bench.load.inFlight() == 0);
    bench.at(1_000).until(() -> begun.get() == 2);
    assertThat(bench.load.isStopped()).isFalse();
    bench.at(2_000).until(() -> begun.get() == 3);
    bench.at(3_000);

    assertThat(bench.counts().checkBalance().succeeded()).isEqualTo(4);
    assertThat(bench.load.notReached()).isEqualTo(Map.of("short", 0L));
  }

  @Test
  void startsNothingWhenAbortedBeforeTheStart() {
    Bench bench = Bench.started(Plans.of(ONE, _ -> begun.incrementAndGet()));
    bench.load.abort();

    Counts counts = bench.counts().checkBalance();
    assertThat(counts.started()).isZero();
    assertThat(counts.notReached()).isEqualTo(1);
  }

  private void hang() throws InterruptedException {
    begun.incrementAndGet();
    never.await();
  }
}
