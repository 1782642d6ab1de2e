package io.orcastrike.core.internal.drone;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orcastrike.api.Plan;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.time.FreezeProofClock;
import io.orcastrike.spi.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class DroneWarmUpTest {
  /** Of the plan of 100 per second. */
  private static final Duration LENGTH = Duration.ofMillis(400);

  private final AtomicInteger touched = new AtomicInteger();
  private final CountingClock clock = new CountingClock();
  private DroneWarmUp warmUp;

  @BeforeEach
  void begin() {
    warmUp = new DroneWarmUp(clock, JvmWarmUp.CODE);
  }

  @Test
  void skipsWarmUpForLowRates() throws InterruptedException {
    warmUp.warm(plan(5));

    assertThat(clock.asked()).isZero();
  }

  @Test
  void warmsUpOnceWithoutTestCode() throws InterruptedException {
    warmUp.warm(plan(100));
    int asked = clock.asked();
    warmUp.warm(plan(100));

    assertThat(asked).isPositive();
    assertThat(clock.asked()).isEqualTo(asked);
    assertThat(touched).hasValue(0);
  }

  @Test
  void skipsWarmUpAlreadyDoneByClient() throws InterruptedException {
    AtomicInteger calls = new AtomicInteger();
    warmUp.warm(runner -> runner.run(it -> it.step("call", calls::incrementAndGet), LENGTH));
    int asked = clock.asked();
    warmUp.warm(plan(100));

    assertThat(calls).hasPositiveValue();
    assertThat(clock.asked()).isEqualTo(asked);
  }

  @Test
  void finishesWarmUpStartedByClient() throws InterruptedException {
    warmUp.warm(runner -> runner.run(it -> it.pause(Duration.ofMillis(1)), LENGTH.dividedBy(4)));
    int asked = clock.asked();
    warmUp.warm(plan(100));

    assertThat(clock.asked()).isGreaterThan(asked);
  }

  @Test
  void runsOneClientIterationForLowRates() throws InterruptedException {
    Duration length = warmUp.clientLength(plan(5));

    warmUp.warm(runner -> runner.run(_ -> touched.incrementAndGet(), length));

    assertThat(touched).hasValue(1);
    assertThat(clock.asked()).isZero();
  }

  @Test
  void doesNothingWhenDisabled() throws InterruptedException {
    DroneWarmUp disabled = new DroneWarmUp(clock, JvmWarmUp.NONE);
    disabled.warm(plan(100));
    disabled.rest(plan(100));
    disabled.warm(runner -> runner.run(_ -> touched.incrementAndGet(), Duration.ZERO));

    assertThat(touched).hasValue(0);
    assertThat(clock.asked()).isZero();
    assertThat(disabled.clientLength(plan(100))).isZero();
  }

  @Test
  void abandonsStuckWarmUpAndRunsTheNext() throws InterruptedException {
    DroneWarmUp impatient = new DroneWarmUp(clock, JvmWarmUp.CODE, Duration.ofMillis(10));
    Semaphore stuck = new Semaphore(0);
    CountDownLatch next = new CountDownLatch(1);
    try {
      impatient.warm(_ -> stuck.acquireUninterruptibly());
      impatient.warm(_ -> next.countDown());

      next.await();
      assertThat(Thread.currentThread().isInterrupted()).isFalse();
    } finally {
      stuck.release();
    }
  }

  @Test
  void reportsFailedWarmUpOnce() {
    IOException failure = new IOException("no loopback");

    assertThatIllegalStateException()
        .isThrownBy(
            () ->
                warmUp.warm(
                    _ -> {
                      throw failure;
                    }))
        .withMessage("warm-up failed: java.io.IOException: no loopback")
        .withCause(failure);
  }

  private RunPlan plan(double rate) {
    return RunPlan.of(
        Plan.named("plan")
            .load("load", arrivalRate(perSecond(rate)).hold(Duration.ofSeconds(10)))
            .scenario("touched", _ -> touched.incrementAndGet())
            .build(),
        new PlanOverrides(0, 1, Optional.empty()),
        DroneWarmUpTest.class.getClassLoader());
  }

  /** Counts how often a warm-up asks for the time. */
  private static final class CountingClock implements Clock {
    private final Clock clock = new FreezeProofClock();
    private final AtomicInteger asked = new AtomicInteger();

    int asked() {
      return asked.get();
    }

    @Override
    public long nanos() {
      asked.incrementAndGet();
      return clock.nanos();
    }

    @Override
    public long wallNanos() {
      return clock.wallNanos();
    }

    @Override
    public void sleepUntil(long nanos) throws InterruptedException {
      clock.sleepUntil(nanos);
    }
  }
}
