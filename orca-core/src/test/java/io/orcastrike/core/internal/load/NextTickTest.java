package io.orcastrike.core.internal.load;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A drone that sleeps must be awake whenever its load has something to end. */
@Timeout(30)
class NextTickTest {
  private final Semaphore calls = new Semaphore(0);
  private final Semaphore target = new Semaphore(0);

  @Test
  void waitsForTheEndOfTheWarmUpAndThenOfTheLoad() {
    Bench bench = start(users(1).hold(ofSeconds(60)).warmUp(ofSeconds(10)), _ -> target.acquire());

    assertThat(nextTickMillis(bench.at(0))).isEqualTo(10_000);
    assertThat(nextTickMillis(bench.at(10_000))).isEqualTo(60_000);
    assertThat(calls.availablePermits()).isZero();
    bench.load.abort();
    bench.ended();
  }

  @Test
  void asksForATickWhenTheLastIterationEnds() throws InterruptedException {
    Bench bench = start(iterations(1), _ -> target.acquire());
    bench.at(0).until(target::hasQueuedThreads);
    assertThat(nextTickMillis(bench)).isPositive();

    target.release();
    calls.acquire();

    assertThat(nextTickMillis(bench)).isZero();
    bench.ended();
  }

  @Test
  void asksForTicksWhileARampDownRemovesAUser() throws InterruptedException {
    Bench bench =
        start(users(2).hold(ofSeconds(1)).rampTo(0, ofSeconds(60)), _ -> target.acquire());
    bench.at(0).until(() -> target.getQueueLength() == 2).at(2_000);

    calls.acquire();

    assertThat(nextTickMillis(bench)).isEqualTo(2_000);
    bench.load.abort();
    bench.ended();
  }

  private Bench start(LoadProfile load, Scenario code) {
    Bench bench =
        new Bench(Plan.named("shop").load("load", load).scenario("buy", code).build(), 0, 1);
    bench.load.onTickNeeded(calls::release);
    bench.load.start();
    return bench;
  }

  private static long nextTickMillis(Bench bench) {
    return (bench.load.nextTick(bench.clock.nanos()) - bench.t0) / Bench.MILLI;
  }
}
