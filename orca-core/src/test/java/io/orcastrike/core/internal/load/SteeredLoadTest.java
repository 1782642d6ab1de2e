package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.ArrivalRate.WhenFull;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.result.IterationTotals;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SteeredLoadTest {
  private static final long SECOND = 1_000_000_000L;
  private static final ArrivalRate TEN = arrivalRate(perSecond(10)).hold(Duration.ofSeconds(10));

  private final AtomicInteger begun = new AtomicInteger();
  private final Semaphore target = new Semaphore(0);

  /** Goes through the run in steps; each step's starts have begun before the next. */
  private void through(Bench bench, int fromMillis, int toMillis, int stepMillis) {
    for (int at = fromMillis; at <= toMillis; at += stepMillis) {
      bench.at(at);
      long due = bench.t0 + at * Bench.MILLI;
      bench.until(() -> bench.load.isStopped() || bench.isWaitingBeyond(due));
    }
  }

  @Test
  void increasesRateAtGivenInstant() {
    Bench bench = Bench.started(Plans.of(TEN, it -> begun.incrementAndGet()));
    bench.load.steer(new LoadChange(5 * SECOND, 2));
    through(bench, 0, 4_950, 50);
    bench.until(() -> begun.get() == 50);
    through(bench, 5_000, 6_000, 50);
    bench.until(() -> begun.get() == 71);
    through(bench, 6_000, 10_000, 50);
    Counts counts = bench.counts().checkBalance();
    assertThat(counts.planned()).isEqualTo(150);
    assertThat(counts.started()).isEqualTo(150);
  }

  @Test
  void compensatesForLateRateDecreaseByWaiting() {
    Bench bench = Bench.started(Plans.of(TEN, it -> begun.incrementAndGet()));
    through(bench, 0, 4_000, 100);
    bench.until(() -> begun.get() == 41);
    bench.load.steer(new LoadChange(3 * SECOND, 0.25));
    through(bench, 4_100, 7_300, 100);
    assertThat(begun).as("up to number 40, which is now due at 7.0 s").hasValue(41);
    through(bench, 7_400, 10_000, 100);
    MetricsSnapshot snapshot = bench.ended();
    Counts counts = Counts.of(snapshot, bench.notReached()).checkBalance();
    assertThat(counts.started()).isEqualTo(48);
    assertThat(snapshot.drone().excess()).as("numbers 31 to 40").isEqualTo(10);
  }

  @Test
  void dropsOverdueArrivalsAfterLateRateIncrease() {
    Bench bench = Bench.started(Plans.of(TEN, it -> begun.incrementAndGet()));
    through(bench, 0, 5_000, 100);
    bench.until(() -> begun.get() == 51);
    bench.load.steer(new LoadChange(2 * SECOND, 2));
    bench.at(5_000).until(() -> begun.get() > 51);
    through(bench, 5_050, 10_000, 50);
    MetricsSnapshot snapshot = bench.ended();
    Counts counts = Counts.of(snapshot, bench.notReached()).checkBalance();
    assertThat(counts.planned()).isEqualTo(180);
    // By 5.0 s numbers to 80 were due; the last second of them is made good.
    assertThat(counts.dropped()).isEqualTo(new IterationTotals.Dropped(0, 0, 9));
    assertThat(snapshot.drone().excess()).isZero();
  }

  @Test
  void doesNotCountQueuedArrivalsAsLateWhenSteered() {
    Bench bench =
        Bench.started(
            Plans.of(
                TEN.maxInFlight(1, WhenFull.QUEUE).grace(Duration.ZERO),
                it -> {
                  begun.incrementAndGet();
                  target.acquire();
                }));
    bench.at(0).until(() -> begun.get() == 1);
    bench.at(5_000);
    bench.load.steer(new LoadChange(6 * SECOND, 2));
    target.release(100_000);
    bench.until(() -> begun.get() == 51);
    through(bench, 5_050, 10_000, 50);
    Counts counts = bench.counts().checkBalance();
    assertThat(counts.dropped()).isEqualTo(IterationTotals.Dropped.ZERO);
    assertThat(counts.started()).isEqualTo(140);
  }

  @Test
  void countsRemainderAsNotReachedWhenStoppedAfterRateChange() {
    Bench bench = Bench.started(Plans.of(TEN, it -> begun.incrementAndGet()));
    bench.load.steer(new LoadChange(SECOND, 0.5));
    through(bench, 0, 1_100, 100);
    bench.until(() -> begun.get() == 11);
    bench.load.stop();
    Counts counts = bench.counts().checkBalance();
    assertThat(counts.started()).isEqualTo(11);
    assertThat(counts.notReached()).isEqualTo(44);
  }

  @Test
  void keepsMaxDurationAfterRateChange() {
    Bench bench =
        Bench.started(
            Plans.of(
                TEN.maxDuration(Duration.ofSeconds(4)).grace(Duration.ZERO),
                it -> begun.incrementAndGet()));
    bench.load.steer(new LoadChange(2 * SECOND, 0.5));
    through(bench, 0, 4_000, 100);
    Counts counts = bench.counts().checkBalance();
    assertThat(counts.started()).isEqualTo(30);
    assertThat(counts.notReached()).isZero();
  }

  @Test
  void countsOnlyOwnNumbersAsExcessAfterLateRateDecrease() {
    Bench bench = new Bench(Plans.of(TEN, it -> begun.incrementAndGet()), 1, 3);
    bench.load.start();
    through(bench, 0, 4_000, 100);
    bench.until(() -> begun.get() == 14);
    bench.load.steer(new LoadChange(3 * SECOND, 0.25));
    through(bench, 4_100, 10_000, 100);
    MetricsSnapshot snapshot = bench.ended();
    assertThat(Counts.of(snapshot, bench.notReached()).checkBalance().started()).isEqualTo(16);
    assertThat(snapshot.drone().excess()).as("numbers 31, 34, 37 and 40").isEqualTo(4);
  }
}
