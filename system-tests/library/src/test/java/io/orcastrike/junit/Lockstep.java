package io.orcastrike.junit;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Plan;
import io.orcastrike.core.Orca;
import io.orcastrike.core.Run;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.fixtures.ManualClock;
import io.orcastrike.result.RunReport;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.function.LongUnaryOperator;

/**
 * One run on three drones, on a clock that advances by a tick of 10 ms only when all that was due
 * has happened. Its counts, times and verdict are the same however busy the machine is.
 */
final class Lockstep {
  private static final int TICK_MILLIS = 10;

  private static final int DRONES = 3;

  /** On each drone, one thread drives the load, and one wakes the probe that measures the lag. */
  private static final int DRONE_THREADS = 2 * DRONES;

  /** Ends the load, and is too short to count as a freeze of the drones. */
  private static final Duration LAST_TICK = Duration.ofMillis(100);

  private final ManualClock clock = new ManualClock();
  private final ProbedClock probed = new ProbedClock();
  private final BlockingQueue<Call> arriving = new LinkedBlockingQueue<>();
  private final Queue<Call> unanswered = new PriorityQueue<>(Comparator.comparingLong(Call::due));

  /** A request that waits for its answer, which is due at a time of the clock. */
  private record Call(Thread iteration, long due, CountDownLatch answer) {}

  private interface Action {
    void at(int tick) throws InterruptedException;
  }

  Clock clock() {
    return probed;
  }

  /** Begins a run on this clock. */
  Orca.Builder builder(Plan plan) {
    return Truth.run(plan).clock(probed).jvmWarmUp(JvmWarmUp.NONE);
  }

  /**
   * Runs a load of one workload.
   *
   * @param until the time of the last tick; the load must end within 100 ms after it
   * @param users how many users wait for their next turn between two ticks
   */
  RunReport run(Orca.Builder builder, Duration until, int users) throws Exception {
    return run(builder, until, _ -> clock.awaitSleepers(DRONE_THREADS + users));
  }

  /**
   * Runs a scenario "call" with one step "get". Requests that are open at the last tick are
   * answered then.
   *
   * @param load with one arrival at each tick, which is 100 a second
   * @param millis how long the target takes, by the number of the iteration
   * @param starts tells whether an arrival is expected to start, by its number
   */
  RunReport runCalls(ArrivalRate load, LongUnaryOperator millis, IntPredicate starts)
      throws Exception {
    Plan plan =
        Plan.named("lockstep").load("load", load).scenario("call", it -> call(it, millis)).build();
    Duration until = load.duration().minusMillis(TICK_MILLIS);
    return run(
        builder(plan),
        until,
        tick -> {
          if (starts.test(tick)) {
            unanswered.add(arriving.take());
          }
          answerUpTo(tick == ticks(until) ? Long.MAX_VALUE : clock.nanos());
        });
  }

  private RunReport run(Orca.Builder builder, Duration until, Action action) throws Exception {
    Run run = builder.start();
    try {
      clock.advanceToNext(DRONE_THREADS); // to the start of the load
      for (int tick = 0; tick <= ticks(until); tick++) {
        clock.awaitSleepers(DRONE_THREADS);
        probed.awaitProbes();
        action.at(tick);
        clock.advance(tick == ticks(until) ? LAST_TICK : Duration.ofMillis(TICK_MILLIS));
      }
      return run.await();
    } finally {
      run.abort("the test is over");
    }
  }

  private void call(Iteration it, LongUnaryOperator millis) throws Exception {
    it.step(
        "get",
        () -> {
          long due = clock.nanos() + Duration.ofMillis(millis.applyAsLong(it.number())).toNanos();
          Call call = new Call(Thread.currentThread(), due, new CountDownLatch(1));
          arriving.add(call);
          call.answer.await();
        });
  }

  /** Answers the requests that are due, and waits until their iterations have been recorded. */
  private void answerUpTo(long nanos) throws InterruptedException {
    while (!unanswered.isEmpty() && unanswered.element().due <= nanos) {
      Call call = unanswered.remove();
      call.answer.countDown();
      call.iteration.join();
    }
  }

  private static long ticks(Duration time) {
    return time.toMillis() / TICK_MILLIS;
  }

  /**
   * The clock as the run sees it. The probes do not sleep on it, so without a wait for them the
   * ticks could run ahead, and a drone would seem late.
   */
  private final class ProbedClock implements Clock {
    private final Map<Thread, Long> lastRead = new ConcurrentHashMap<>();

    @Override
    public long nanos() {
      long now = clock.nanos();
      if (Thread.currentThread().getName().equals("orca-probe")) {
        lastRead.put(Thread.currentThread(), now);
      }
      return now;
    }

    @Override
    public long wallNanos() {
      return clock.wallNanos();
    }

    @Override
    public void sleepUntil(long nanos) throws InterruptedException {
      clock.sleepUntil(nanos);
    }

    /** Waits until every probe has seen this tick, and waits for the next. */
    void awaitProbes() throws InterruptedException {
      lastRead.keySet().forEach(LockSupport::unpark); // in a warm-up, nothing else wakes them
      long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
      while (lastRead.keySet().stream().filter(this::awaitsNextTick).count() < DRONES) {
        if (System.nanoTime() - deadline > 0) {
          throw new AssertionError("the probes did not wake within 30 s: " + lastRead);
        }
        Thread.sleep(Duration.ofNanos(50_000));
      }
    }

    private boolean awaitsNextTick(Thread probe) {
      // In this order: a probe that has read the new time has left its previous wait.
      if (lastRead.getOrDefault(probe, -1L) != clock.nanos()) {
        return false;
      }
      Object blocker = LockSupport.getBlocker(probe);
      return blocker != null && blocker.getClass().getSimpleName().equals("TimerProbe");
    }
  }
}
