package io.orcastrike.core.internal.drone;

import io.orcastrike.api.Scenario;
import io.orcastrike.api.client.WarmUp;
import io.orcastrike.core.config.JvmWarmUp;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.protocol.CodecWarmUp;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up the engine once for all drones created for the same run in a process, unless a client's
 * warm-up already did. Every warm-up, the engine's or a client's, runs under its time limit.
 *
 * <p>Safe for use by many threads.
 */
public final class DroneWarmUp {
  private static final Logger LOG = LoggerFactory.getLogger(DroneWarmUp.class);

  /** Well above the longest warm-up, and below the minute that a leader waits for its drones. */
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /** Up to this heap usage, a collection takes only tens of milliseconds. */
  private static final long SMALL_HEAP = 256L << 20;

  private final Clock clock;
  private final JvmWarmUp mode;
  private final Duration limit;
  private final ReentrantLock lock = new ReentrantLock();

  /**
   * For how long the engine has run. A warm-up counts from its start, so a stuck one is not
   * repeated.
   */
  private final AtomicLong warmedNanos = new AtomicLong();

  private boolean collected;

  public DroneWarmUp(Clock clock, JvmWarmUp mode) {
    this(clock, mode, LIMIT);
  }

  /**
   * Creates a warm-up.
   *
   * @param limit the real time after which a warm-up is abandoned
   */
  DroneWarmUp(Clock clock, JvmWarmUp mode, Duration limit) {
    this.clock = clock;
    this.mode = mode;
    this.limit = limit;
  }

  /** Returns a no-op warm-up, for iterations whose timings are not evaluated. */
  public static DroneWarmUp none(Clock clock) {
    return new DroneWarmUp(clock, JvmWarmUp.NONE);
  }

  /** Returns for how long a client may warm itself up. */
  Duration clientLength(RunPlan plan) {
    return mode == JvmWarmUp.NONE ? Duration.ZERO : EngineWarmUp.clientLength(plan);
  }

  private Duration length(RunPlan plan) {
    return mode == JvmWarmUp.NONE ? Duration.ZERO : EngineWarmUp.length(plan);
  }

  /**
   * Warms up the engine for as long as the plan's rate requires. Concurrent callers wait for it.
   */
  void warm(RunPlan plan) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      Duration left = length(plan).minus(Duration.ofNanos(warmedNanos.get()));
      if (left.isPositive()) {
        warmedNanos.addAndGet(left.toNanos());
        runWithinLimit(_ -> EngineWarmUp.run(left, clock, DroneWarmUp::roundTrip));
      }
    } finally {
      lock.unlock();
    }
  }

  /** Runs a client's warm-up, whose iterations warm up the engine too. */
  void warm(WarmUp client) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      runWithinLimit(client);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Runs a warm-up on its own thread, and abandons it if it does not end in time. The run can do
   * without it, and some JDKs can lose a virtual thread (JDK-8373120, before 25.0.4). That thread
   * holds no lock, so later warm-ups do not wait for it.
   */
  private void runWithinLimit(WarmUp warmUp) throws InterruptedException {
    FutureTask<Boolean> task =
        new FutureTask<>(
            () -> {
              warmUp.run(this::runIterations);
              return true;
            });
    Thread thread = Thread.ofPlatform().daemon().name("orca-warm-up").start(task);
    try {
      if (thread.join(limit)) {
        task.get();
      } else {
        LOG.info(
            "continuing without the rest of a warm-up, which is stuck at {}",
            List.of(thread.getStackTrace()));
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("warm-up failed: " + e.getCause(), e.getCause());
    } finally {
      thread.interrupt();
    }
  }

  private void runIterations(Scenario body, Duration length) throws InterruptedException {
    if (length.isPositive()) {
      warmedNanos.addAndGet(length.toNanos());
      EngineWarmUp.run(body, length, clock, DroneWarmUp::roundTrip);
    } else if (mode != JvmWarmUp.NONE) {
      EngineWarmUp.runOnce(body);
    }
  }

  /**
   * Lets the JVM finish compiling and collecting garbage after a warm-up, so that this does not
   * happen in the first seconds of the load.
   */
  void rest(RunPlan plan) throws InterruptedException {
    if (!length(plan).isZero()) {
      if (mode == JvmWarmUp.CODE_AND_HEAP) {
        collectOnce();
      }
      CompilerIdleWait.await(clock);
    }
  }

  /** Triggers the first collection, which is slowest because it copies all long-lived objects. */
  private void collectOnce() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      Runtime jvm = Runtime.getRuntime();
      if (!collected && jvm.totalMemory() - jvm.freeMemory() <= SMALL_HEAP) {
        System.gc();
        collected = true;
      }
    } finally {
      lock.unlock();
    }
  }

  private static void roundTrip(MetricsSnapshot snapshot) {
    CodecWarmUp.roundTrip(new Message.Batch(1, 1, snapshot, true, null));
  }
}
